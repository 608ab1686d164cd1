/** The argument `dependsOn` of a `Service` or a `Job`. */

import type { Workload } from "../builder/model";
import { calledServices } from "../service/contract-graph";
import { noPort } from "../service/ports";
import { isAddress } from "../service/startup-wait";
import type { ArgumentProblem } from "../shared/arguments";
import type { Declarations } from "./declarations";
import type { AnyUse } from "./uses";

/** A program names a store by its kind or by its own name. For both, the name of the store's connection. */
export function connectionNames(
  uses: readonly AnyUse[],
  { databases, cache, events }: Declarations,
): Map<string, string> {
  const names = new Map<string, string>();
  for (const use of uses) {
    if (use.kind === "granted") names.set(use.settings.store, use.settings.store);
    const store = [...databases, cache, events].find((each) => each?.resource === use.targets[0]);
    if (store === undefined) continue;
    const connection = use.kind === "cache" ? store.name : use.kind;
    for (const name of [use.kind, store.name, store.resourceName]) names.set(name, connection);
  }
  return names;
}

export function startupProblems(
  { workload, uses }: { workload: Workload; uses: readonly AnyUse[] },
  declared: Declarations,
): ArgumentProblem[] {
  const stores = connectionNames(uses, declared);
  const isReachable = (name: string): boolean =>
    declared.services.some((other) => other.workload.name === name && other.workload.port !== noPort) &&
    (!declared.mesh.inMesh || calledServices(workload).includes(name));
  return (workload.settings.dependsOn ?? []).flatMap((entry, index) => {
    if (isAddress(entry) || stores.has(entry) || isReachable(entry)) return [];
    const reason = `"${entry}" must name a store or a service of this stack in uses, or an address such as db:3306`;
    return { path: `dependsOn[${index}]`, reason };
  });
}
