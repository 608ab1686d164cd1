import type * as pulumi from "@pulumi/pulumi";
import { perRun } from "./run-state";

/** Former names that a child has claimed, for each run of a program. */
const claimed = perRun(() => new Set<string>());

/**
 * Alias of a child whose name in older stacks doesn't begin with its component's. Only one such child could exist there, and the
 * engine refuses two aliases of one resource. So the first child that asks gets it.
 *
 * @param kind of the child, with its parent's, e.g. `CounterStore$TcpBoundary`
 */
export function formerName(kind: string, name: string, former: string): pulumi.Alias[] {
  const names = claimed();
  const isFirst = !names.has(`${kind}::${former}`);
  names.add(`${kind}::${former}`);
  return isFirst && name !== former ? [{ name: former }] : [];
}
