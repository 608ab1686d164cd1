import type { Refusal } from "./refusal";

/** Up to which AWS makes one, and for which the provider waits by default. */
const replicatorSeconds = 30 * 60;

export const waitRefusals: readonly Refusal[] = [
  {
    type: "aws:msk/replicator:Replicator",
    source: "https://docs.aws.amazon.com/msk/latest/developerguide/msk-replicator-troubleshooting.html",
    problem: ({ createSeconds }) =>
      createSeconds === undefined || (createSeconds || replicatorSeconds) > replicatorSeconds
        ? undefined
        : "timeout while waiting for state to become 'RUNNING': AWS may take 30 minutes, so customTimeouts.create must be longer",
  },
];
