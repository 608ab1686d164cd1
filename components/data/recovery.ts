import { type ArgumentProblem, ifKnown, wholeNumberProblems } from "../shared/arguments";
import type { DeepInput } from "../shared/inputs";

/** RPO and RTO for the loss of a store. */
export interface RecoveryObjectives {
  /** Recovery point: seconds of the newest writes that may be lost, from 0 to 86,400. */
  pointSeconds: number;
  /** Recovery time: seconds until the store can be used again, from 1 to 86,400. */
  timeSeconds: number;
}

const annotations = { point: "omega-platform/recovery-point-seconds", time: "omega-platform/recovery-time-seconds" };

/** The objectives as annotations of Kubernetes objects or as tags in a cloud, where policies read them. */
export function recoveryAnnotations({ pointSeconds, timeSeconds }: RecoveryObjectives): Record<string, string> {
  return { [annotations.point]: String(pointSeconds), [annotations.time]: String(timeSeconds) };
}

export function recoveryProblems(path: string, recovery: DeepInput<RecoveryObjectives>): ArgumentProblem[] {
  return ifKnown(recovery, ({ pointSeconds, timeSeconds }) => [
    ...wholeNumberProblems(`${path}.pointSeconds`, pointSeconds, 0, 86_400),
    ...wholeNumberProblems(`${path}.timeSeconds`, timeSeconds, 1, 86_400),
  ]);
}
