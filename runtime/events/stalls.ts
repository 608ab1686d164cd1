import type { Log } from "./kafka";
import { metricText } from "./metrics";

/** Work that is due, and hasn't advanced. */
export interface Wait {
  /** For people, e.g. `orders/3`. */
  work: string;
  /** By `performance.now()`. */
  since: number;
}

/** Longer than a change of leader, or the recovery from a silent connection. */
export const stallMilliseconds = 30_000;
const checkMilliseconds = 5_000;

/** Makes work that has stopped visible, whatever the cause: in the log, in a metric, and for health checks. */
export class Stalls {
  private timer: NodeJS.Timeout | undefined;
  private logged = new Set<string>();

  constructor(
    private readonly part: "consumer" | "outbox" | "publisher",
    private readonly waits: () => Wait[],
    private readonly log: Log,
    private readonly limitMilliseconds = stallMilliseconds,
  ) {}

  start(): void {
    this.timer ??= setInterval(() => this.report(), checkMilliseconds).unref();
  }

  stop(): void {
    clearInterval(this.timer);
    this.timer = undefined;
  }

  /** @throws with the work that is stalled */
  check(): void {
    const all = this.stalled.map(({ work }) => work);
    if (all.length > 0) throw new Error(`The ${this.part} makes no progress: ${all.join(", ")}`);
  }

  get metrics(): string {
    const seconds = Math.max(0, ...this.stalled.map(({ since }) => Math.round((performance.now() - since) / 1_000)));
    const help = `Seconds for which work of the ${this.part} has made no progress, or 0 if none is stalled.`;
    return metricText(`omega_${this.part}_stalled_seconds`, help, [["", seconds]]);
  }

  private get stalled(): Wait[] {
    return this.waits().filter(({ since }) => performance.now() - since > this.limitMilliseconds);
  }

  private report(): void {
    const current = new Set(this.stalled.map(({ work }) => work));
    const begun = [...current].filter((work) => !this.logged.has(work));
    const ended = [...this.logged].filter((work) => !current.has(work));
    if (begun.length > 0) this.log({ level: "error", message: `${this.part} is stalled`, work: begun });
    if (ended.length > 0) this.log({ level: "info", message: `${this.part} is no longer stalled`, work: ended });
    this.logged = current;
  }
}
