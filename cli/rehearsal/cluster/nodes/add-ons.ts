/** Programs that a cluster with real nodes gets only once a stack needs them, because each can take minutes to build. */

import { existsSync } from "node:fs";
import type { PlannedResource } from "../../../plan/plan";
import type { ToolName } from "../../toolchain";
import { ProcessGroup } from "../control-plane/processes";
import { isBuiltIn } from "./small-stack";

/** kube-router enforces NetworkPolicies. KWOK provisions volumes, and simulates load balancers and some operators. */
export const allAddOns = ["kwok", "kube-router"] as const satisfies ToolName[];

export type AddOn = (typeof allAddOns)[number];

/** The add-ons that a stack's objects need. */
export function addOnsFor(resources: readonly PlannedResource[]): AddOn[] {
  const objects = resources.filter(({ type }) => type.startsWith("kubernetes:"));
  // The plan doesn't show what a chart, a manifest or an operator will create.
  if (!objects.every(isBuiltIn)) return [...allAddOns];
  const needed: AddOn[] = [];
  if (objects.some(hasVolumeOrLoadBalancer)) needed.push("kwok");
  if (objects.some(({ type }) => type.includes(":NetworkPolicy"))) needed.push("kube-router");
  return needed;
}

/** It searches the text, so that lists, patches and secret values count too. */
function hasVolumeOrLoadBalancer({ type, props }: PlannedResource): boolean {
  return type.includes(":PersistentVolume") || /"(volumeClaimTemplates?|LoadBalancer)"/.test(JSON.stringify(props));
}

const processOf: Record<AddOn, string> = { kwok: "kwok", "kube-router": "node-1-kube-router" };

/** Adds those that have ever run in the cluster of this folder: the objects of another stack may need them after a restart. */
export function withEarlierAddOns(folder: string, needed: readonly AddOn[]): AddOn[] {
  const processes = new ProcessGroup(folder);
  return allAddOns.filter((name) => needed.includes(name) || existsSync(processes.logFile(processOf[name])));
}
