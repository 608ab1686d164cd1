import type { ResourceUnderTest } from "../../policies/rules";
import type { PromiseName } from "../../policies/workload-kinds/kind";

/** A change that breaks a promise: of the workload, or of the resource that `target` names. */
export type Defect = [path: string, value: unknown, target?: string];

/** A good workload. For each promise it has a defect, or the status that no setting can turn into a failure. */
export interface Sample extends Record<PromiseName, Defect | "passed" | "exempt" | "not checked"> {
  /** The version that added its kind, if that is later than 0.5.0. */
  since?: "0.6.0";
  type: string;
  good: Record<string, unknown>;
  beside?: ResourceUnderTest[];
  /** For a kind that production accepts only with an exemption. */
  isOutsideProduction?: true;
}
