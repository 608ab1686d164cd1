import { type ArgumentProblem, boundsProblems, wholeNumberProblems } from "../shared/arguments";

/** How a service handles the events that it consumes. */
export interface ConsumerSettings {
  /**
   * Seconds before each retry of a failed event, e.g. [10, 60, 3600]. Other events go on meanwhile. It takes 1 to 10 delays of a day at most, and each
   * has a topic.
   * @default 2, 4
   */
  retryDelaysSeconds?: number[];
  /** Hours after which dead letters are deleted. From 168 to 8760. @default 336 */
  deadLetterRetentionHours?: number;
  /** Seconds that the library gives a handler for one event. From 1 to 600. @default as long as a request to the service */
  timeoutSeconds?: number;
  /** Partitions of a topic whose events the library handles at once, in each replica. From 1 to 1000. @default 10 */
  concurrency?: number;
}

export const consumerDefaults = { retryDelaysSeconds: [2, 4], deadLetterRetentionHours: 336 };

export const consumerBounds = {
  // The policy bounded-stores asks for a week, so that there is time to look at them.
  deadLetterRetentionHours: [168, 8760],
  // ConsumerStalled fires after ten minutes without progress.
  timeoutSeconds: [1, 600],
  concurrency: [1, 1000],
} as const;

/** A retry topic keeps events for three days, so two are left for a consumer that is down. */
export const retryDelayBounds = [1, 86_400] as const;
const mostRetries = 10;

export function consumerProblems(consumer: ConsumerSettings): ArgumentProblem[] {
  const { retryDelaysSeconds: delays = consumerDefaults.retryDelaysSeconds } = consumer;
  const path = "retryDelaysSeconds";
  const problems = delays.flatMap((delay, index) =>
    wholeNumberProblems(`${path}[${index}]`, delay, ...retryDelayBounds),
  );
  if (delays.length === 0) {
    problems.push({ path, reason: "is empty, but dead letters are resent through the first retry topic: add a delay" });
  }
  if (delays.length > mostRetries) {
    problems.push({
      path,
      reason: `has ${delays.length} delays, and may have ${mostRetries}: use fewer and longer ones`,
    });
  }
  return [...problems, ...boundsProblems("", consumer, consumerBounds)];
}
