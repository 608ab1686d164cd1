import { isAbsolute, join } from "node:path";
import { stringify } from "yaml";
import { readManifests } from "./shared/manifest-files";
import { namedObject } from "./tables/mocks";
import { isObject } from "./shared/properties";
import type { PlannedResource } from "./plan";
import { kindOf } from "./shared/urn";

export interface Manifests {
  /** Text of each file, by its path in the folder. */
  files: Map<string, string>;
  /** Objects without a file, each with the reason. */
  leftOut: string[];
}

interface KubernetesObject extends Record<string, unknown> {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string; annotations?: Record<string, string> };
}

/** Folder of the Applications: `kubectl` doesn't read it with the others, and only Argo CD knows their kind. */
export const applicationsFolder = "argo-cd";

/**
 * The Kubernetes objects of a plan, for Argo CD and kubectl.
 *
 * @param resources of a plan without made-up answers
 */
export function manifestsOf(resources: PlannedResource[]): Manifests {
  const files = new Map<string, string>();
  const leftOut: string[] = [];
  for (const resource of resources.filter(({ type }) => type.startsWith("kubernetes:"))) {
    const reason = reasonAgainst(resource);
    for (const object of objectsOf(resource)) {
      if (reason === undefined) files.set(fileOf(object), text(object));
      else leftOut.push(`${titleOf(object)}: ${reason}`);
    }
  }
  return { files: new Map([...files].sort(byName)), leftOut: leftOut.sort() };
}

const byName = ([one]: [string, string], [other]: [string, string]): number => (one < other ? -1 : 1);

function reasonAgainst({ type, props, secretProperties }: PlannedResource): string | undefined {
  if (kindOf(type) === "Secret" || secretProperties.length > 0) return "has secret values";
  const [unknown] = unknownPaths(props);
  return unknown === undefined ? undefined : `${unknown} is known only after an update`;
}

function* unknownPaths(value: unknown, path = ""): Generator<string> {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* unknownPaths(item, `${path}[${index}]`);
  } else if (isObject(value)) {
    if (value.__pulumiUnknown === true) yield path;
    else
      for (const [key, item] of Object.entries(value)) yield* unknownPaths(item, path === "" ? key : `${path}.${key}`);
  }
}

function objectsOf({ type, name, props }: PlannedResource): KubernetesObject[] {
  if (type !== "kubernetes:helm.sh/v3:Release") return [objectOf(name, props)];
  const chart = String(props.chart);
  // Argo CD can't reach a chart of the program's own. Ours has only definitions.
  return isAbsolute(chart)
    ? readManifests(join(chart, "templates"), "CustomResourceDefinition")
    : [applicationOf(props)];
}

/** Without what only Pulumi's provider reads. */
function objectOf(name: string, props: PlannedResource["props"]): KubernetesObject {
  const { apiVersion, kind, metadata, ...rest } = namedObject(name, props) as KubernetesObject;
  const { annotations = {}, ...others } = metadata;
  const kept = Object.entries(annotations).filter(([key]) => !key.startsWith("pulumi.com/"));
  return {
    apiVersion,
    kind,
    metadata: { ...others, ...(kept.length === 0 ? {} : { annotations: Object.fromEntries(kept) }) },
    ...rest,
  };
}

/** A Helm release as Argo CD installs it. */
function applicationOf({
  name,
  chart,
  version,
  namespace,
  repositoryOpts,
  values,
}: Record<string, unknown>): KubernetesObject {
  const reference = String(chart);
  // Argo CD writes registries without their protocol.
  const path = reference.replace(/^oci:\/\//, "");
  const repository = isObject(repositoryOpts) ? repositoryOpts.repo : path.slice(0, path.lastIndexOf("/"));
  return {
    apiVersion: "argoproj.io/v1alpha1",
    kind: "Application",
    metadata: { name: String(name), namespace: "argocd" },
    spec: {
      project: "default",
      source: {
        repoURL: repository,
        chart: path.split("/").at(-1),
        targetRevision: version,
        helm: { releaseName: name, valuesObject: values },
      },
      destination: { server: "https://kubernetes.default.svc", namespace },
      // Definitions of some charts are too long for the annotation of a client-side apply.
      syncPolicy: { syncOptions: ["ServerSideApply=true"] },
    },
  };
}

/**
 * `2_shop_cart.deployment.apps.yaml`, by which kubectl applies namespaces first. It depends on no other object, so that a new one
 * renames no file. No name of an object has an underscore.
 */
function fileOf({ apiVersion, kind, metadata: { name, namespace } }: KubernetesObject): string {
  if (kind === "Application") return `${applicationsFolder}/${name}.yaml`;
  const step = kind === "Namespace" || kind === "CustomResourceDefinition" ? "1" : "2";
  const group = apiVersion.includes("/") ? apiVersion.split("/").slice(0, 1) : [];
  const resource = [name, kind.toLowerCase(), ...group, "yaml"].join(".");
  return [step, ...(namespace === undefined ? [] : [namespace]), resource].join("_");
}

const titleOf = ({ kind, metadata: { name, namespace } }: KubernetesObject): string =>
  `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;

/** Kubernetes reads YAML 1.1, in which `on` is a boolean unless it is quoted. */
const text = (object: KubernetesObject): string =>
  stringify(object, { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false });
