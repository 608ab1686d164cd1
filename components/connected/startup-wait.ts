/** The argument `dependsOn` of a `Service` or a `Job`. */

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
