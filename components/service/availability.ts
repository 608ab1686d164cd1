import type { types } from "@pulumi/kubernetes";

const surgePercent = 25;

/** Old replicas stop only after new ones are ready. */
export const rollingUpdate: types.input.apps.v1.DeploymentStrategy = {
  type: "RollingUpdate",
  rollingUpdate: { maxUnavailable: 0, maxSurge: `${surgePercent}%` },
};

/** Pods of two or more replicas while a rollout replaces them. */
export const podsInRollout = (replicas: number): number => replicas + Math.ceil((replicas * surgePercent) / 100);

/** Most times that a rollout starts new pods and waits for them. */
export const mostRolloutRounds = 100 / surgePercent;

/** A worker is ready as soon as it runs. This covers a crash in its first ten seconds, and the time until the kubelet reports it. */
export const workerReadySeconds = 12;

/** The old pod stops before the new one starts, for services that must not run twice. */
export const oneAtATime: types.input.apps.v1.DeploymentStrategy = { type: "Recreate" };

/** A share, rounded up: one of two replicas, 25 of a hundred. So draining a large service's nodes doesn't take forever. */
export function disruptionBudgetSpec(
  matchLabels: Record<string, string>,
): types.input.policy.v1.PodDisruptionBudgetSpec {
  return { maxUnavailable: "25%", unhealthyPodEvictionPolicy: "AlwaysAllow", selector: { matchLabels } };
}
