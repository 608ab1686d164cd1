import { scaleToZeroAnnotation } from "../../components/kubernetes/names";
import { belongsTo, selectorOf, type Workload, workloadNamed } from "./deployed";
import { type Job, type Live, type LiveObject, ofKind, type Pod } from "./kubectl";
import { isReady, joined, reasonOf } from "./reasons";
import type { Target } from "./targets";

/** Prints the state of all services and jobs, or of those with these names. */
export async function status({ workloads: all, kubectl }: Target, names: string[]): Promise<void> {
  const workloads = names.length === 0 ? all : names.map((name) => workloadNamed(name, all));
  const objects: LiveObject[] = [];
  for (const namespace of new Set(workloads.map((each) => each.namespace))) {
    const there = kubectl.in(namespace);
    const found = await Promise.all([
      there.get("deployments,pods,jobs,cronjobs", `--selector=${selectorOf(...workloads)}`),
      there.get("events", "--field-selector=type=Warning"),
    ]);
    objects.push(...found.flat());
  }
  console.log(statusReport(workloads, objects, Date.now()));
}

interface Row {
  state: string;
  image: string | undefined;
  /** Why it isn't ready. */
  notes: string[];
}

export function statusReport(workloads: readonly Workload[], objects: readonly LiveObject[], now: number): string {
  const rows = workloads.map((workload) => {
    const own = objects.filter(
      ({ kind, metadata }) =>
        metadata?.namespace === workload.namespace && (kind === "Event" || belongsTo(workload, metadata.labels)),
    );
    return { ...workload, ...(workload.isJob ? jobRow(workload, own, now) : serviceRow(workload, own)) };
  });
  const table = [{ name: "NAME", namespace: "NAMESPACE", state: "STATUS", image: "IMAGE", notes: [] }, ...rows];
  const columns = ["name", "namespace", "state"] as const;
  const widths = columns.map((column) => Math.max(...table.map((row) => row[column].length)));
  return table
    .flatMap((row) => [
      [...columns.map((column, index) => row[column].padEnd(widths[index] ?? 0)), row.image ?? "-"].join("  "),
      ...row.notes.map((note) => `  ${note}`),
    ])
    .join("\n");
}

const imageIn = (spec: Live<Pod>["spec"], container: string): string | undefined =>
  spec?.containers?.find(({ name }) => name === container)?.image;

function serviceRow({ name }: Workload, objects: readonly LiveObject[]): Row {
  const [deployment] = ofKind("Deployment", objects);
  if (deployment === undefined) return { state: "stopped", image: undefined, notes: [] };
  const image = imageIn(deployment.spec?.template?.spec, name);
  const pods = ofKind("Pod", objects).filter(
    ({ metadata, status: { phase } = {} }) =>
      metadata?.deletionTimestamp === undefined && phase !== "Failed" && phase !== "Succeeded",
  );
  const ready = pods.filter(isReady);
  // With a canary release the Deployment has no replicas, and a Rollout has the pods.
  const wanted = deployment.spec?.replicas || pods.length;
  if (wanted === 0 && deployment.metadata?.annotations?.[scaleToZeroAnnotation] !== undefined) {
    return { state: "scaled to zero", image, notes: [] };
  }
  const others = ready.map(({ spec }) => imageIn(spec, name)).filter((each) => each !== image);
  const failures = (deployment.status?.conditions ?? []).filter(
    ({ type, status: value }) => type === "ReplicaFailure" || (type === "Progressing" && value === "False"),
  );
  const notes = [
    ...[...new Set(others)].map((old) => `${others.filter((each) => each === old).length} ready with the image ${old}`),
    ...failures.map(({ reason, message }) => joined(reason, message)),
    ...podNotes(
      pods.filter((pod) => !isReady(pod)),
      objects,
    ),
  ];
  const restarts = pods
    .flatMap((pod) => pod.status?.containerStatuses ?? [])
    .reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  const restarted = restarts === 0 ? "" : `, ${restarts} restart${restarts === 1 ? "" : "s"}`;
  const progress = deployment.status?.conditions?.find(({ type }) => type === "Progressing");
  // A release may change only variables. The condition names the newest ReplicaSet, whose pods begin with its name.
  const [, newest] = (deployment.spec?.replicas && /replica ?set "([^"]+)"/i.exec(progress?.message ?? "")) || [];
  const isNew = ({ metadata, spec }: Live<Pod>): boolean =>
    newest === undefined ? imageIn(spec, name) === image : metadata?.name?.startsWith(podPrefix(newest)) === true;
  const old = ready.filter((pod) => !isNew(pod)).length;
  const phase = progress?.status === "False" ? "rollout failed: " : old > 0 ? "rollout incomplete: " : "";
  const counts = `${ready.length - old}/${wanted} ${old === 0 ? "ready" : `new ready, ${old} old`}`;
  return { state: `${phase}${counts}${restarted}`, image, notes };
}

/** Kubernetes keeps 58 characters of it in a generated name. */
const podPrefix = (replicaSet: string): string => `${replicaSet}-`.slice(0, 58);

/** One line for each reason, with the newest pod that has it. */
function podNotes(pods: readonly Live<Pod>[], objects: readonly LiveObject[]): string[] {
  const events = ofKind("Event", objects);
  const reasons = pods.map((pod) => reasonOf(pod, events));
  return [...new Set(reasons)].map((reason) => {
    const more = reasons.filter((each) => each === reason).length - 1;
    return `${pods[reasons.indexOf(reason)]?.metadata?.name}${more === 0 ? "" : ` and ${more} more`}: ${reason}`;
  });
}

function jobRow({ name }: Workload, objects: readonly LiveObject[], now: number): Row {
  const [[job], [cronJob]] = [ofKind("Job", objects), ofKind("CronJob", objects)];
  const image = imageIn((cronJob?.spec?.jobTemplate ?? job)?.spec?.template?.spec, name);
  if (job === undefined) return { state: "not run yet", image, notes: [] };
  const end = endOf(job);
  if (end?.type === "Complete") return { state: `succeeded ${age(end.lastTransitionTime, now)} ago`, image, notes: [] };
  const pods = ofKind("Pod", objects).filter(
    (pod) => !isReady(pod) && pod.metadata?.ownerReferences?.some(({ uid }) => uid === job.metadata?.uid),
  );
  const notes = [...(end === undefined ? [] : [joined(end.reason, end.message)]), ...podNotes(pods, objects)];
  const state =
    end === undefined
      ? `running for ${age(job.metadata?.creationTimestamp, now)}`
      : `failed ${age(end.lastTransitionTime, now)} ago`;
  return { state, image, notes };
}

const endOf = (job: Live<Job>) =>
  job.status?.conditions?.find(
    ({ type, status: value }) => (type === "Complete" || type === "Failed") && value === "True",
  );

const units = [
  ["d", 86_400],
  ["h", 3600],
  ["m", 60],
] as const;

function age(time: string | undefined, now: number): string {
  const seconds = Math.max(0, (now - Date.parse(time ?? "")) / 1000 || 0);
  const [unit, length] = units.find(([, each]) => seconds >= 2 * each) ?? ["s", 1];
  return `${Math.floor(seconds / length)}${unit}`;
}
