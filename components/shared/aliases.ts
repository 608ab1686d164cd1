import * as pulumi from "@pulumi/pulumi";

/** Former names that a child has claimed, for each run of a program. */
const claimed = new WeakMap<object, Set<string>>();

/**
 * Alias of a child whose name in older stacks doesn't begin with its component's. Only one such child could exist there, and the
 * engine refuses two aliases of one resource. So the first child that asks gets it.
 *
 * @param kind of the child, with its parent's, e.g. `CounterStore$TcpBoundary`
 */
export function formerName(kind: string, name: string, former: string): pulumi.Alias[] {
  const run = pulumi.runtime.getMonitor() ?? claimed;
  const names = claimed.get(run) ?? new Set();
  const isFirst = !names.has(`${kind}::${former}`);
  claimed.set(run, names.add(`${kind}::${former}`));
  return isFirst && name !== former ? [{ name: former }] : [];
}
