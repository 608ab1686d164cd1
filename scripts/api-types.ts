/** Writes components/kubernetes/api-types.ts from the OpenAPI documents of a real API server. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { LocalClusters } from "../tests/harness/clusters";

const kinds: Record<string, string[]> = {
  v1: ["ConfigMap", "Namespace", "PersistentVolumeClaim", "Pod", "Secret", "Service", "ServiceAccount"],
  "apps/v1": ["DaemonSet", "Deployment", "StatefulSet"],
  "autoscaling/v2": ["HorizontalPodAutoscaler"],
  "batch/v1": ["CronJob", "Job"],
  "networking.k8s.io/v1": ["Ingress", "NetworkPolicy"],
  "policy/v1": ["PodDisruptionBudget"],
};

interface Schema {
  $ref?: string;
  allOf?: Schema[];
  type?: string;
  format?: string;
  enum?: string[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema;
}

type Types = Record<string, Record<string, string>>;

/** Only the server writes these fields. */
const unchecked = ["status", "managedFields"];

/** @param get answers a path of the API server */
export function readApiTypes(get: (path: string) => string): Types {
  const types: Types = {};
  for (const [apiVersion, names] of Object.entries(kinds)) {
    const document = get(`/openapi/v3/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}`);
    const { schemas } = (JSON.parse(document) as { components: { schemas: Record<string, Schema> } }).components;
    const named = (id: string): string => {
      const name = id.slice(id.lastIndexOf(".") + 1);
      const { properties, type } = schemas[id] ?? {};
      if (properties === undefined) return type === "object" ? "any" : (type ?? name);
      if (name in types) return name;
      const fields: Types[string] = (types[name] = {});
      for (const [key, field] of Object.entries(properties)) fields[key] = unchecked.includes(key) ? "any" : of(field);
      return name;
    };
    const of = (schema: Schema): string => {
      const reference = (schema.allOf?.[0] ?? schema).$ref;
      if (reference !== undefined) return named(reference.slice(reference.lastIndexOf("/") + 1));
      if (schema.items !== undefined) return `${of(schema.items)}[]`;
      if (schema.additionalProperties !== undefined) return `${of(schema.additionalProperties)}{}`;
      return schema.enum?.join("|") ?? (schema.type === "integer" ? schema.format : schema.type) ?? "any";
    };
    for (const id of Object.keys(schemas)) if (names.some((name) => id.endsWith(`.${name}`))) named(id);
  }
  return Object.fromEntries(Object.entries(types).sort(([one], [other]) => (one < other ? -1 : 1)));
}

async function write(): Promise<void> {
  const clusters = new LocalClusters();
  try {
    await clusters.startClusters(["one"]);
    const get = (path: string) => clusters.kubectl(`get --raw ${path}`);
    const { major, minor } = JSON.parse(get("/version")) as { major: string; minor: string };
    const text = `// Written by \`npm run api-types\`.

/** The version of Kubernetes that these types are from. */
export const apiRelease = "${major}.${minor}";

/** The kinds that have a type here, by their apiVersion. */
export const apiKinds: Readonly<Record<string, readonly string[]>> = ${JSON.stringify(kinds)};

/** The fields of each type. \`X[]\` is a list, \`X{}\` a map, and \`A|B\` one of these texts. */
export const apiTypes: Readonly<Record<string, Readonly<Record<string, string>>>> = ${JSON.stringify(readApiTypes(get))};
`;
    writeFileSync(join(__dirname, "../components/kubernetes/api-types.ts"), text);
  } finally {
    await clusters.remove();
  }
}

if (require.main === module) void write();
