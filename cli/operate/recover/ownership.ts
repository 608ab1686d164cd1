import type { LiveObject } from "../../../components/kubernetes/live";

/** How far the cluster's clock may be behind that of Pulumi. */
const clockSkewMilliseconds = 5000;

type Metadata = NonNullable<LiveObject["metadata"]>;

/** @param since the stack's last successful update, or its creation, in milliseconds since 1970 */
export function isOlder({ creationTimestamp = "" }: Metadata, since: number): boolean {
  return !(Date.parse(creationTimestamp) >= since - clockSkewMilliseconds);
}

/**
 * Why an object can't be the one that the killed update created under its name. That update may have been about to fail with "already
 * exists". Undefined: it is the stack's.
 */
export function whyForeign(declared: Metadata, live: Metadata, since: number): string | undefined {
  if (isOlder(live, since)) return `it has existed since ${live.creationTimestamp}`;
  const managers = (live.managedFields ?? []).map(({ manager = "" }) => manager);
  // An object that has only a name has no managed field.
  if (managers.length > 0 && !managers.some((manager) => manager.startsWith("pulumi-kubernetes"))) {
    return `it was created by ${managers[0]}`;
  }
  for (const field of ["labels", "annotations"] as const) {
    const other = Object.entries(declared[field] ?? {}).find(([key, value]) => live[field]?.[key] !== value);
    if (other !== undefined) return `its ${field} differ in ${other[0]}`;
  }
  return undefined;
}
