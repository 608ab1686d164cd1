/** Why a service does without a protection. In production the policies accept only a reason that a person gave. */
export interface ServiceExceptions {
  /** Why it has only one replica. */
  singleReplica?: string;
  /** Why it may scale to zero. */
  idle?: string;
  /** Why it has no health check. */
  unprobed?: string;
}

type Annotations = Record<string, string>;

// Without a reason each annotation has a note, which excuses nothing in production: policies/resources/platform-notes.ts.

export const singleReplicaAnnotation = ({ singleReplica }: ServiceExceptions = {}): Annotations => ({
  "omega-policies/single-replica": singleReplica ?? "its configuration says exactly one",
});

export const unprobedAnnotation = ({ unprobed }: ServiceExceptions = {}): Annotations => ({
  "omega-policies/unprobed": unprobed ?? "it has no port, and its configuration no command",
});

/** For an autoscaler that may go below two replicas. */
export const idleAnnotation = (min: number, { idle }: ServiceExceptions = {}): Annotations | undefined =>
  min < 2 ? { "omega-policies/idle": idle ?? `its configuration says replicas.min: ${min}` } : undefined;
