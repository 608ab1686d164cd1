import { runLabel } from "../../components/kubernetes/names";
import { suggestion } from "../../components/shared/suggestion";
import { UserError } from "../shared/errors";
import { valueAtPath } from "../shared/property-path";
import type { StoredResource } from "../plan/stored-state";

/** A service or a job of a stack's state. */
export interface Workload {
  name: string;
  namespace: string;
  isJob: boolean;
  /** Of its ServiceAccount, which no other cluster has. */
  uid: string;
  /** `<urn>::<id>` */
  provider: string | undefined;
}

/** Of a Kubernetes object in a stack's state. */
export function metadataOf({ outputs }: StoredResource): Pick<Workload, "name" | "namespace" | "uid"> {
  const field = (name: string) => String(valueAtPath(outputs, `metadata.${name}`));
  return { name: field("name"), namespace: field("namespace"), uid: field("uid") };
}

/** Each has one ServiceAccount with its name, also while it has no pods. */
export function workloadsIn(resources: readonly StoredResource[]): Workload[] {
  const types = new Map(resources.map(({ urn, type }) => [urn, type]));
  return resources
    .flatMap((resource) => {
      const { type, parent = "", provider } = resource;
      const owner = types.get(parent);
      const isJob = owner === "omega:index:ServiceJob";
      if (type !== "kubernetes:core/v1:ServiceAccount" || !(isJob || owner === "omega:index:AgenticService")) return [];
      return { ...metadataOf(resource), isJob, provider };
    })
    .sort((one, other) => Number(one.isJob) - Number(other.isJob) || one.name.localeCompare(other.name));
}

/** @throws UserError with the names that there are */
export function workloadNamed(name: string | undefined, workloads: readonly Workload[]): Workload {
  const found = workloads.find((each) => each.name === name);
  if (found !== undefined) return found;
  const names = workloads.map((each) => each.name);
  if (name === undefined) throw new UserError(`which service or job? ${names.join(", ")}`);
  const meant = suggestion(name, names);
  const fix = meant === undefined ? `it has ${names.join(", ")}` : `did you mean ${meant}?`;
  throw new UserError(`the stack has no service or job "${name}": ${fix}`);
}

const nameLabel = "app.kubernetes.io/name";

/** Selects a workload's own objects. */
export const selectorOf = (...workloads: Workload[]): string =>
  `${nameLabel} in (${workloads.map(({ name }) => name).join(",")}),!${runLabel}`;

export const belongsTo = ({ name }: Workload, labels: Record<string, string> = {}): boolean =>
  labels[nameLabel] === name;
