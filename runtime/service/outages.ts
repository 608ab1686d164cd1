import { isConflict, isUnavailable } from "../events/database-errors";
import { OutageError } from "../events/outage";

/** The drivers' errors aren't wrapped, because services tell them apart by their classes and codes. */
const outages = new WeakSet<object>();

const mostCauses = 5;

export const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Notes that an error means a lost or missing connection to a store. */
export function asOutage(error: unknown): unknown {
  if (isObject(error)) outages.add(error);
  return error;
}

/** Whether the error, or one of its causes, says that a store is down. */
export function isOutage(error: unknown, depth = 0): boolean {
  if (!isObject(error) || isConflict(error)) return false;
  if (outages.has(error) || error instanceof OutageError) return true;
  if ("cause" in error && depth < mostCauses) return isOutage(error.cause, depth + 1);
  return isUnavailable(error);
}
