import { stripVTControlCharacters } from "node:util";
import { errorLine } from "../shared/error-line";
import { type Event, type Live, type LiveObject, ofKind, type Pod } from "./kubectl";

/** A program's own text, as one line that can't move the cursor. */
const oneLine = (text = ""): string =>
  stripVTControlCharacters(errorLine(text))
    .replace(/\p{Cc}/gu, " ")
    .slice(0, 300);

export const joined = (...parts: (string | undefined)[]): string => parts.map(oneLine).filter(Boolean).join(": ");

export const isReady = ({ status }: Live<Pod>): boolean =>
  status?.conditions?.some((each) => each.type === "Ready" && each.status === "True") === true;

export const isLiving = ({ metadata, status: { phase } = {} }: Live<Pod>): boolean =>
  metadata?.deletionTimestamp === undefined && phase !== "Failed" && phase !== "Succeeded";

export const containersOf = ({ status }: Live<Pod>) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** Why a pod isn't ready, or has failed, in Kubernetes' words. */
export function reasonOf(pod: Live<Pod>, events: readonly Live<Event>[] = []): string {
  const { conditions = [], reason, message, phase } = pod.status ?? {};
  if (reason !== undefined) return joined(reason, message);
  const unscheduled = conditions.find(({ type, status }) => type === "PodScheduled" && status === "False");
  if (unscheduled !== undefined) return joined(unscheduled.reason, unscheduled.message);
  const [warning] = events
    .filter(({ type, involvedObject }) => type === "Warning" && involvedObject?.uid === pod.metadata?.uid)
    .sort((one, other) => (other.lastTimestamp ?? "").localeCompare(one.lastTimestamp ?? ""));
  const unready = containersOf(pod).filter(({ ready }) => ready !== true);
  for (const { name, state: { waiting, terminated } = {}, lastState } of unready) {
    const ended = terminated ?? (waiting?.reason === "CrashLoopBackOff" ? lastState?.terminated : undefined);
    if (ended !== undefined && (ended.exitCode !== 0 || waiting !== undefined)) {
      const cause = ended.reason === "Error" || ended.reason === "Completed" ? "" : ` (${ended.reason})`;
      return joined(waiting?.reason, `${name} ended with exit code ${ended.exitCode}${cause}`, ended.message);
    }
    if (waiting?.message !== undefined) return joined(waiting.reason, waiting.message);
  }
  if (warning !== undefined) return joined(warning.reason, warning.message);
  return unready[0]?.state?.waiting?.reason ?? (phase === "Running" ? "starting" : (phase ?? "Pending"));
}

/** One line for each reason, with the newest pod that has it. */
export function podNotes(pods: readonly Live<Pod>[], objects: readonly LiveObject[]): string[] {
  const events = ofKind("Event", objects);
  const reasons = pods.map((pod) => reasonOf(pod, events));
  return [...new Set(reasons)].map((reason) => {
    const more = reasons.filter((each) => each === reason).length - 1;
    return `${pods[reasons.indexOf(reason)]?.metadata?.name}${more === 0 ? "" : ` and ${more} more`}: ${reason}`;
  });
}
