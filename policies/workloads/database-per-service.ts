import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { type PodVariable, variablesOf } from "../resources/environment-variables";
import { hasReason, namespaceOf, replicatedWorkloads } from "../resources/kubernetes";
import { podOf } from "../resources/pods";
import { at, textOf, unknown, type Value } from "../resources/values";

interface DatabaseConfig {
  allowSeparateLogins: boolean;
}

export const databasePerService = definePolicy<DatabaseConfig>({
  name: "database-per-service",
  family: "workloads",
  principle: "Ω7",
  severity: "high",
  since: "0.2.0",
  description: "No two services use the same database with the same login.",
  protects: "a migration or a bug of one service that breaks the data of another",
  fix: "give each service its own database, or its own login with rights to its own tables; for a pooler or an exporter, say why in its pod's annotation omega-policies/shared-database",
  url: "https://microservices.io/patterns/data/database-per-service.html",
  settings: {
    allowSeparateLogins: {
      type: "boolean",
      default: true,
      description: "Whether services may share a database if each has its own login.",
    },
  },
  stack: (resources, { allowSeparateLogins }) => {
    const owners = new Map<string, { resource: Resource; image: string }>();
    return [...replicatedWorkloads(resources)]
      .sort((one, other) => one.name.localeCompare(other.name))
      .flatMap((resource) => {
        const pod = podOf(resource);
        const image = at(pod?.spec, "containers", 0, "image");
        if (typeof image !== "string" || hasReason(at(pod?.metadata, "annotations"), "shared-database") !== false)
          return [];
        // Workloads with one image are one service, such as an API and its worker, or two versions.
        const own = { resource, image: image.replace(/@.*/, "").replace(/:[^:/]*$/, "") };
        return connectionsOf(resource, resources).flatMap(({ path, database, login }): Finding[] => {
          const parts = allowSeparateLogins ? [...database, login] : database;
          if (parts.includes(unknown)) return [];
          const key = JSON.stringify(parts);
          const owner = owners.get(key) ?? own;
          owners.set(key, owner);
          const reason = `leads to the same database${allowSeparateLogins ? " and login" : ""} as in ${owner.resource.name}`;
          return owner.image === own.image ? [] : [{ resource, path, reason }];
        });
      });
  },
});

interface Connection {
  path: string;
  /** What identifies the database. */
  database: Value[];
  login: Value;
}

/** `postgres://user:password@host:5432/name`, also after `jdbc:`. */
const databaseUrl =
  /^(?:jdbc:)?(?:postgres(?:ql)?|mysql|mariadb|mongodb|sqlserver|mssql|cockroachdb)(?:\+\w+)?:\/\/(?:([^:@/]*)(?::[^@]*)?@)?([^:/?;]+)[^/?]*(?:\/([^?]*))?/;

const urlName =
  /^(.*(?:DATABASE|DATASOURCE|DB|POSTGRES(?:QL)?|MYSQL|MARIADB|MONGO(?:DB)?)_)(?:URL|URI|DSN|CONNECTION_STRING)$/;
const hostName = /^(PG|.*(?:DATABASE|DB|POSTGRES(?:QL)?|MYSQL|MARIADB|MONGO(?:DB)?)_)(?:WRITER_)?HOST(?:NAME)?$/;

/** Connections in a URL, in a Secret with a URL, or in variables with one prefix such as DB_HOST, DB_NAME and DB_USER. */
function connectionsOf(workload: Resource, resources: readonly Resource[]): Connection[] {
  const variables = variablesOf(workload, resources);
  const byName = new Map(variables.map((variable) => [variable.name, variable]));
  const namespace = namespaceOf(workload);
  const identify = ({ value, secret }: PodVariable): Value => {
    if (secret === undefined) return typeof value === "string" && !value.includes("$(") ? value : unknown;
    const parts: Value[] = [namespace, at(secret, "name"), at(secret, "key")];
    return parts.includes(unknown) ? unknown : parts.map(textOf).join("/");
  };
  const sibling = (prefix: string | undefined, ...suffixes: string[]): Value => {
    const found = suffixes.map((suffix) => byName.get(`${prefix}${suffix}`)).find((each) => each !== undefined);
    return found === undefined ? undefined : identify(found);
  };
  return variables.flatMap((variable): Connection[] => {
    const { name, value, secret, path } = variable;
    const prefix = (urlName.exec(name) ?? hostName.exec(name))?.[1];
    const login = sibling(prefix, "USER", "USERNAME");
    const [, user, host, database] = (typeof value === "string" && databaseUrl.exec(value)) || [];
    if (host !== undefined) {
      const written = user ?? /[?&;]user=([^&;]*)/.exec(textOf(value))?.[1];
      const place: Value[] = [serverOf(host, namespace), known(database || unknown)];
      return [{ path, database: place, login: known(written ?? login ?? unknown) }];
    }
    if (urlName.test(name)) return secret === undefined ? [] : [{ path, database: [identify(variable)], login }];
    if (prefix === undefined) return [];
    const server = secret === undefined ? serverOf(identify(variable), namespace) : identify(variable);
    return [
      { path, database: [server, sibling(prefix, "NAME", "DATABASE", "DB") ?? unknown], login: login ?? unknown },
    ];
  });
}

/** A text with a reference to another variable is unknown. */
const known = (text: Value): Value => (typeof text === "string" && text.includes("$") ? unknown : text);

/** One spelling for a Service's names. A server in the pod itself, or a proxy there, is unknown. */
function serverOf(host: Value, namespace: Value): Value {
  if (typeof host !== "string" || /^(localhost|127\.|\/|$)|\$/.test(host)) return unknown;
  const name = host
    .toLowerCase()
    .replace(/:\d+$/, "")
    .replace(/\.svc(\..*)?$/, "");
  if (name.includes(".")) return name;
  return namespace === unknown ? unknown : `${name}.${textOf(namespace)}`;
}
