/** What is remembered for one run of a program. A process may have many runs: plans, unit tests, or the Automation API's updates. */

import * as pulumi from "@pulumi/pulumi";

/** Each value, by the function that has created it. */
type RunState = Map<() => unknown, unknown>;

/** Plans in one process share the SDK's state, but each has its own monitor. */
const byMonitor = new WeakMap<object, RunState>();
const outsideRuns: RunState = new Map();

export function runState(): RunState {
  const monitor = pulumi.runtime.getMonitor();
  if (monitor === undefined) return outsideRuns;
  const state: RunState = byMonitor.get(monitor) ?? new Map();
  byMonitor.set(monitor, state);
  return state;
}

/** Returns a getter for a value that is created once in each run. */
export function perRun<Value>(create: () => Value): () => Value;
export function perRun(create: () => unknown): () => unknown {
  return () => {
    const state = runState();
    if (!state.has(create)) state.set(create, create());
    return state.get(create);
  };
}
