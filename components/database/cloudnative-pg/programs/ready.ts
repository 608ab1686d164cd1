import type { Live, PersistentVolumeClaim, Pod } from "../../../kubernetes/live";
import { quantity } from "../../../kubernetes/quantity";
import { Obstacle, waitFor } from "../../programs/wait";
import { type Context, timeouts } from "./context";
import { type Cluster, conditionOf, type FailoverQuorum, nameOf } from "./objects";

const healthy = "Cluster in healthy state";
const stuck = /^(Cluster (cannot|has|is unrecoverable)|Unable|Invalid|Waiting for user|Instance Status Extraction)/;
/** The operator sees a change within this time. */
const settleSeconds = 6;

export const backupSidecar = "plugin-barman-cloud";
export const growthFix = 'See "Grow the disk" in docs/components/postgres.md';

export const amountOf = (value: string | undefined): number => quantity(value) ?? 0;

/** Waits until the Cluster is as its spec says. */
export const ready = (context: Context): Promise<void> =>
  waitFor(context.system, () => clusterObstacle(context), { settleSeconds });

/** A Cluster's status has no observedGeneration, so this compares its pods and volumes with its spec. */
export async function clusterObstacle(context: Context): Promise<Obstacle | undefined> {
  const cluster = await context.api.find<Cluster>(context.clusterPath);
  // Manifests are applied in any order.
  if (cluster === undefined) return new Obstacle(`the Cluster ${context.name} doesn't exist`, timeouts.infrastructure);
  const pods = await context.pods();
  const { phase = "no status", phaseReason } = cluster.status ?? {};
  const reported = `CloudNativePG reports "${phase}"${phaseReason ? `: ${phaseReason}` : ""}`;
  const fix = "See the log of CloudNativePG's operator";
  if (stuck.test(phase)) return new Obstacle(reported, timeouts.operator, { fix });

  const ofPod = pods.map((pod) => podObstacle(pod, context.namespace)).find(Boolean);
  if (ofPod !== undefined) return ofPod;

  const jobs = pods.filter(({ metadata }) => metadata?.labels?.["cnpg.io/jobRole"] !== undefined);
  // A copy for a replica, and pg_upgrade, take as long as the data needs.
  if (jobs.some(({ status }) => status?.phase === "Running")) return new Obstacle(reported, Infinity);
  if (phase !== healthy) {
    const failed = jobs.find(({ status }) => status?.phase === "Failed");
    if (failed === undefined) return new Obstacle(reported, timeouts.restart, { fix });
    const readLog = `See kubectl -n ${context.namespace} logs ${nameOf(failed)}`;
    return new Obstacle(`${reported}, and its job has failed`, timeouts.infrastructure, { fix: readLog });
  }

  const claims = await context.resizedClaims(cluster);
  const ofVolume = claims.map((claim) => volumeObstacle(claim, cluster.spec.storage.size)).find(Boolean);
  if (ofVolume !== undefined) return ofVolume;

  const found = await difference(context, cluster, pods);
  if (found === undefined) return undefined;
  return new Obstacle(`CloudNativePG hasn't applied the change: ${found}`, timeouts.operator, { fix });
}

function podObstacle(pod: Live<Pod>, namespace: string): Obstacle | undefined {
  const name = nameOf(pod);
  const scheduled = conditionOf(pod, "PodScheduled");
  if (scheduled?.status === "False") {
    const fix = "Each instance needs a node of its own with room for database.size";
    return new Obstacle(`no node takes ${name}: ${scheduled.message ?? ""}`, timeouts.infrastructure, { fix });
  }
  const containers = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const reasons = containers.map(({ state }) => state?.waiting?.reason ?? "");
  const failure = reasons.find((reason) => /Err|BackOff|Invalid/.test(reason));
  if (failure === undefined) return undefined;
  const trouble = failure.includes("Image") ? "can't pull its image" : "can't start";
  const fix = `See kubectl -n ${namespace} describe pod ${name}`;
  return new Obstacle(`${name} ${trouble}`, timeouts.infrastructure, { fix });
}

function volumeObstacle(claim: Live<PersistentVolumeClaim>, size: string): Obstacle | undefined {
  const capacity = claim.status?.capacity?.storage;
  if (amountOf(capacity) >= amountOf(size)) return undefined;
  const reason = `the volume ${nameOf(claim)} has ${capacity ?? "nothing"} instead of ${size}`;
  if (amountOf(claim.spec?.resources?.requests?.storage) < amountOf(size)) {
    return new Obstacle(`${reason}: its claim wasn't expanded`, timeouts.operator, { fix: growthFix });
  }
  const stage = claim.status?.conditions?.find(({ message }) => message)?.message;
  return new Obstacle(stage ? `${reason}: ${stage}` : reason, timeouts.infrastructure, { fix: growthFix });
}

async function difference(context: Context, { spec }: Cluster, pods: Live<Pod>[]): Promise<string | undefined> {
  const instances = pods.filter(({ metadata }) => metadata?.labels?.["cnpg.io/podRole"] === "instance");
  if (instances.length !== spec.instances) return `it has ${instances.length} instances instead of ${spec.instances}`;
  for (const pod of instances) {
    const found = podDifference(pod, spec);
    if (found !== undefined) return `${nameOf(pod)} ${found}`;
  }
  if (!spec.postgresql?.synchronous?.failoverQuorum) return undefined;
  const quorum = await context.api.find<FailoverQuorum>(context.operatorPath(`failoverquorums/${context.name}`));
  const standbys = quorum?.status?.standbyNumber ?? 0;
  return standbys > 0 ? undefined : "commits don't wait for a replica";
}

function podDifference(pod: Live<Pod>, spec: Cluster["spec"]): string | undefined {
  // This is the operator's own record. Admission webhooks may change the pod's images and resources.
  const record = pod.metadata?.annotations?.["cnpg.io/podSpec"];
  const made: Live<Pod>["spec"] = record === undefined ? pod.spec : JSON.parse(record);
  const { image = "no image", resources } = made?.containers?.find(({ name }) => name === "postgres") ?? {};
  if (spec.imageName !== undefined && image !== spec.imageName) return `runs ${image} instead of ${spec.imageName}`;

  const requests = Object.entries(spec.resources?.requests ?? {});
  const hasSize = requests.every(([key, value]) => amountOf(resources?.requests?.[key]) === amountOf(value));
  if (!hasSize) return "has its old size";
  if ((made?.priorityClassName ?? "") !== (spec.priorityClassName ?? "")) return "has its old priority";

  const needsSidecar = spec.plugins?.some(({ name }) => name.startsWith("barman-cloud."));
  const hasSidecar = pod.spec?.initContainers?.some(({ name }) => name === backupSidecar);
  if (needsSidecar && !hasSidecar) return "has no backup sidecar";

  const isReady = !pod.metadata?.deletionTimestamp && conditionOf(pod, "Ready")?.status === "True";
  return isReady ? undefined : "isn't ready";
}
