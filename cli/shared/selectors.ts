import { selects } from "../../policies/resources/kubernetes";
import { toValue } from "../../policies/resources/values";
import { isRecord } from "./records";

/** Whether a label selector is known to match. As in Kubernetes, an empty one matches all, and a missing one nothing. */
export const matchesSelector = (selector: unknown, labels: unknown): boolean =>
  isRecord(selector) && selects(toValue(selector), toValue(labels)) === true;
