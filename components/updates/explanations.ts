import { type Live, type LiveObject, ofKind, type Pod } from "../kubernetes/live";
import { runLabel, syncWaveAnnotation } from "../kubernetes/names";
import { containersOf, isReady, joined, podNotes, unpulledContainer } from "../kubernetes/reasons";
import type { ClusterAccess } from "./cluster-access";
import { type DeclaredObject, referenceOf } from "./declared-object";

/** Undefined for a kind that has no pods of its own. */
function podSelector({ kind, metadata, spec }: DeclaredObject): string | undefined {
  if (kind === "Job") return `job-name=${metadata.name}`;
  const labels = Object.entries(spec?.selector?.matchLabels ?? {});
  return labels.length === 0 ? undefined : labels.map(([key, value]) => `${key}=${value}`).join(",");
}

const mainContainer = ({ spec }: DeclaredObject): string => spec?.template?.spec?.containers?.[0]?.name ?? "";

const kubectlFor = ({ metadata }: DeclaredObject): string => `kubectl -n ${metadata.namespace ?? "default"}`;

const isTroubled = (pod: Live<Pod>): boolean =>
  !isReady(pod) && pod.metadata?.deletionTimestamp === undefined && pod.status?.phase !== "Succeeded";

/** A workload's pods that aren't ready, and the warnings of their namespace. */
export async function troubledPods(cluster: ClusterAccess, object: DeclaredObject): Promise<LiveObject[]> {
  const { namespace } = object.metadata;
  const selector = podSelector(object);
  if (selector === undefined) return [];
  const all = await cluster.get(namespace, "pods", `--selector=${selector},!${runLabel}`);
  // A crashing worker is ready for a moment after each restart.
  const isCrashing = (pod: Live<Pod>): boolean =>
    containersOf(pod).some(({ lastState }) => {
      const millisecondsSince = Date.now() - Date.parse(lastState?.terminated?.finishedAt ?? "");
      return millisecondsSince < longestBackOffMilliseconds;
    });
  const pods = withoutOldPulls(ofKind("Pod", all)).filter((pod) => isTroubled(pod) || isCrashing(pod));
  if (pods.length === 0) return [];
  // An account may lack the right to read events.
  const events = await cluster.get(namespace, "events", "--field-selector=type=Warning").catch(() => []);
  return [...pods, ...events];
}

/**
 * A pod of the release before may still fail to pull, although this update has brought the fix.
 *
 * @param pods the newest first
 */
export function withoutOldPulls(pods: readonly Live<Pod>[]): Live<Pod>[] {
  const releaseOf = (pod: Live<Pod> | undefined): string | undefined => pod?.metadata?.labels?.["pod-template-hash"];
  return pods.filter((pod) => unpulledContainer(pod) === undefined || releaseOf(pod) === releaseOf(pods[0]));
}

/** The kubelet restarts a container after five minutes at most. */
const longestBackOffMilliseconds = 330_000;

/** The object itself, and its troubled pods. */
export async function evidenceOf(cluster: ClusterAccess, object: DeclaredObject): Promise<LiveObject[]> {
  const found = await Promise.all([
    cluster.get(object.metadata.namespace, referenceOf(object)),
    troubledPods(cluster, object),
  ]);
  return found.flat();
}

/** The first line of an explanation. Undefined if the provider's error isn't that of a wait, e.g. a refusal or Ctrl-C. */
export function headlineOf(object: DeclaredObject, error: string): string | undefined {
  const isTimeout = /timed out waiting/.test(error);
  if (object.kind === "HTTPRoute" && isTimeout) {
    const fix = 'If it comes later, set pulumi.com/skipAwait to "true" in ingress.annotations';
    return `The Gateway didn't accept the HTTPRoute "${object.metadata.name}" in time. ${fix}.`;
  }
  if (object.kind !== "Job") {
    return isTimeout ? `The ${object.kind} "${object.metadata.name}" didn't become ready in time.` : undefined;
  }
  const job = `The job "${mainContainer(object)}"`;
  if (!/BackoffLimitExceeded|DeadlineExceeded/.test(error)) return isTimeout ? `${job} didn't end in time.` : undefined;
  const isAfterUpdate = object.metadata.annotations?.[syncWaveAnnotation] !== undefined;
  return isAfterUpdate
    ? `${job} failed after the services were updated, or their old pods didn't stop in time.`
    : `${job} failed, so what waits for it was not updated.`;
}

/**
 * Why an object isn't ready, and last the command that shows more.
 *
 * @param evidence empty if the cluster can't be read
 */
export function detailsOf(object: DeclaredObject, evidence: readonly LiveObject[]): string[] {
  const live = evidence.find(({ kind }) => kind === object.kind);
  const pods = ofKind("Pod", evidence);
  return [...podNotes(pods, evidence), ...conditionNotes(live), nextCommand(object, pods)];
}

/** Types of conditions that mean trouble when they are true. */
const negativeConditions = ["Failed", "NotReady", "ReplicaFailure", "Warning"];

function conditionNotes(live: LiveObject | undefined): string[] {
  const status = live !== undefined && "status" in live ? live.status : undefined;
  const conditions = status !== undefined && "conditions" in status ? (status.conditions ?? []) : [];
  return conditions
    .filter(({ type = "", status: value }) => (value === "True") === negativeConditions.includes(type))
    .map(({ reason, message }) => joined(reason, message))
    .filter(Boolean);
}

function nextCommand(object: DeclaredObject, pods: readonly Live<Pod>[]): string {
  const kubectl = kubectlFor(object);
  for (const pod of pods) {
    const crashed = containersOf(pod).find(
      ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode,
    );
    if (crashed === undefined) continue;
    // A container that waits or runs again has its error in the log before.
    const previous = crashed.state?.terminated === undefined ? " --previous" : "";
    return `Read its log: ${kubectl} logs ${pod.metadata?.name ?? ""} -c ${crashed.name ?? ""}${previous}`;
  }
  const unpulled = pods.find((pod) => unpulledContainer(pod) !== undefined);
  if (unpulled !== undefined) return `For more: ${kubectl} describe pod ${unpulled.metadata?.name ?? ""}`;
  const selector = podSelector(object);
  if (selector === undefined) return `For more: ${kubectl} describe ${referenceOf(object)}`;
  const source = object.kind === "Job" ? `job/${object.metadata.name}` : `--selector=${selector}`;
  return `Read its log: ${kubectl} logs ${source} -c ${mainContainer(object)}`;
}
