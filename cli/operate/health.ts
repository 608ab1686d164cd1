import type { Deployment, Live } from "../../components/kubernetes/live";
import type { TableRow } from "./table";

/** `pending` may still become healthy. `failed` needs a new update. */
export type Health = "healthy" | "pending" | "failed";

/** A row of `status`. Its first cell is a name. */
export interface HealthRow extends TableRow {
  health: Health;
}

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
export function rolloutHealth({ metadata, status = {} }: Rollout, deployment: Live<Deployment>): Health {
  const isCurrent =
    status.observedGeneration === String(metadata.generation) &&
    status.workloadObservedGeneration === String(deployment.metadata?.generation);
  if (!isCurrent) return "pending";
  if (status.phase === "Degraded") return "failed";
  return status.phase === "Healthy" ? "healthy" : "pending";
}

/** One who may see services needn't have rights in the platform's namespaces. What is there doesn't count then. */
export const isForbidden = (error: unknown): boolean => error instanceof Error && /forbidden/i.test(error.message);
