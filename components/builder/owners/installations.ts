/** What a cluster can have only once, by the keys of `operators` that switch it off. */

import { byOperator, charts, type Operator, operators, releaseName } from "../../foundation/operators/charts";
import type { Chart } from "../../foundation/operators/definition";
import { bulkheads, priorityClassName } from "../../mesh/bulkheads";
import { rootNamespace } from "../../mesh/service-mesh";
import { type StoredResource, type StoredState, textAt } from "../../shared/stored-state";
import type { Placement } from "../placement";

export type InstallationKey = Operator | "istio" | "priorityClasses";

export interface Installation {
  /** Its name in a sentence. */
  title: string;
  /** Cluster-wide objects that get the owner's annotation, each as `<kind>/<name>`. */
  objects: string[];
  /** Its first Helm release, as `<namespace>/<name>`. */
  release?: string;
  /** A cluster-wide object that shows an installation without Helm, in whichever namespace. */
  sign?: string;
  /** The builder's part that creates it. */
  part: "operators" | "istio" | "priorities";
  /** The names that its first object and that release have in the stack, after the part's name. */
  children: string[];
}

function ofOperator(operator: Operator): Installation {
  const own = operators[operator];
  const all: Chart[] = operator === "strimzi" ? [own, charts.drainCleaner] : [own];
  const withNamespace = all.filter(({ podSecurity }) => podSecurity !== undefined);
  const objects = withNamespace.map(({ namespace }) => `Namespace/${namespace}`);
  const name = releaseName(own);
  const children = [`${name}-namespace`, name];
  return { title: own.title, objects, release: `${own.namespace}/${name}`, part: "operators", children };
}

export const installations: Record<InstallationKey, Installation> = {
  istio: {
    title: "Istio",
    objects: [`Namespace/${rootNamespace}`],
    release: `${rootNamespace}/istio-base`,
    part: "istio",
    children: ["namespace", "base"],
  },
  ...byOperator(ofOperator),
  vitess: { ...ofOperator("vitess"), sign: "PriorityClass/vitess-operator-control-plane" },
  priorityClasses: {
    title: "the priority classes",
    objects: bulkheads.map((bulkhead) => `PriorityClass/${priorityClassName(bulkhead)}`),
    part: "priorities",
    children: [...bulkheads],
  },
};

export const isInstallationKey = (key: string): key is InstallationKey => key in installations;

/** The stack's resource for one of an installation's `objects`. */
export function storedObject(state: StoredState, object: string): StoredResource | undefined {
  const [kind = "", name] = object.split("/");
  return state.ofKind(kind).find(({ outputs }) => textAt(outputs, "metadata", "name") === name);
}

/** The stack's resource for an installation's `release`. */
export const storedRelease = (state: StoredState, release: string | undefined): StoredResource | undefined =>
  state
    .ofKind("Release")
    .find(({ outputs }) => `${textAt(outputs, "namespace")}/${textAt(outputs, "name")}` === release);

/** Whether the region's last update has installed it. The stack may have another mesh, whose installations don't count. */
export function isStored(key: InstallationKey, state: StoredState, placement: Placement): boolean {
  const { objects, release, part, children } = installations[key];
  const names = children.map((child) => `${placement.of(part).name}-${child}`);
  const own = state.filter(({ name }) => names.includes(name));
  return (storedRelease(own, release) ?? storedObject(own, objects[0] ?? "")) !== undefined;
}

/** What a region needs of its cluster. */
export interface Needs {
  installed: readonly InstallationKey[];
  /** What it has switched off. */
  used: readonly InstallationKey[];
}

/** The whole setting with which a region leaves these to others too. `install: false` would also remove what it alone installs. */
export function switchesOff(shared: readonly InstallationKey[], { installed, used }: Needs): string {
  const isAll = installed.every((key) => shared.includes(key));
  const keys = isAll ? ["install"] : [...used, ...shared];
  return `{ ${keys.map((key) => `${key}: false`).join(", ")} }`;
}

/** E.g. "Istio, KEDA and Strimzi". */
export const titlesOf = (keys: readonly InstallationKey[]): string =>
  new Intl.ListFormat("en-GB").format(keys.map((key) => installations[key].title));
