import type { Deployment, Live } from "./live";

/** `pending` may still become healthy. `failed` needs a new update. */
export type Health = "healthy" | "pending" | "failed";

/** Argo Rollouts' object, which has the pods of a service with canaries. */
export interface Rollout {
  metadata: { name: string; namespace: string; generation: number };
  status?: { phase?: string; message?: string; observedGeneration?: string; workloadObservedGeneration?: string };
}

export function deploymentHealth({ metadata, spec, status = {} }: Live<Deployment>): Health {
  if ((status.observedGeneration ?? 0) < (metadata?.generation ?? 0)) return "pending";
  const counts = [status.replicas, status.updatedReplicas, status.availableReplicas];
  if (counts.every((count = 0) => count === spec?.replicas)) return "healthy";
  return status.conditions?.some(({ reason }) => reason === "ProgressDeadlineExceeded") ? "failed" : "pending";
}

/** Right after an update the Rollout's phase is still that of the release before. */
export function rolloutHealth(
  { metadata, status = {} }: Pick<Rollout, "status"> & { metadata: { generation: number } },
  deployment: Live<Deployment>,
): Health {
  const isCurrent =
    status.observedGeneration === String(metadata.generation) &&
    status.workloadObservedGeneration === String(deployment.metadata?.generation);
  if (!isCurrent) return "pending";
  if (status.phase === "Degraded") return "failed";
  return status.phase === "Healthy" ? "healthy" : "pending";
}
