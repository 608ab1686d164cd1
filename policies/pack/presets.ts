/** The levels that policies have unless a configuration gives them others. */

import type { Level } from "./config";
import { isEnforced, type PackSettings, presetsSince } from "./pack-settings";

/** Replicas, a health check and a bulkhead, a workload that the pack couldn't check, and a secret in plain text. */
export const recommendedPolicies = [
  "minimum-replicas",
  "health-probes",
  "bulkhead-limits",
  "checked-workloads",
  "sealed-bindings",
];

/** Whether it is one of these, in a project that has moved to a version with presets. `strict` stops all that `recommended` does. */
export const isInEachPreset = (policy: string, pack: PackSettings): boolean =>
  recommendedPolicies.includes(policy) && isEnforced(presetsSince, pack);

export function presetLevel({ name, level = "mandatory" }: { name: string; level?: Level }, pack: PackSettings): Level {
  if (isInEachPreset(name, pack)) return "mandatory";
  return pack.preset === "recommended" ? "disabled" : level;
}
