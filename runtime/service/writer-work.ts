import type { Log } from "../events";
import { pause } from "../events/pause";
import { messageOf } from "./errors";

export interface WriterWorkOptions {
  /** @throws if the database doesn't say */
  isWriter: () => Promise<boolean>;
  /** Is called again after it has failed. */
  begin: () => Promise<void>;
  /** Is called after each check that finds this region still the writer. */
  maintain: () => Promise<void>;
  end: () => Promise<void>;
  log: Log;
}

const checkMilliseconds = 3_000;
/** After so many failed checks in a row the writer may have moved. A short outage ends no work. */
const mostFailedChecks = 10;

/** Work that runs only while this region has the database's writer. It follows a failover without a restart. */
export class WriterWork {
  private state: "idle" | "beginning" | "running" = "idle";
  private failure: string | undefined;
  private failedChecks = 0;
  private following: Promise<void> | undefined;
  private readonly stopping = new AbortController();

  constructor(
    private readonly options: WriterWorkOptions,
    private readonly intervalMilliseconds: number = checkMilliseconds,
  ) {}

  get isRunning(): boolean {
    return this.state === "running";
  }

  /** @throws if this region is the writer, and the work can't begin */
  async start(): Promise<void> {
    await this.follow();
    this.following ??= this.followRegularly();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.end();
    await this.following;
  }

  /** For a health check. @throws while the work fails */
  check(): void {
    if (this.failure !== undefined) throw new Error(this.failure);
  }

  private async followRegularly(): Promise<void> {
    const { signal } = this.stopping;
    await pause(this.intervalMilliseconds, signal);
    while (!signal.aborted) {
      try {
        await this.follow();
        this.failure = undefined;
      } catch (error) {
        const message = "work of the writer's region fails";
        if (this.failure === undefined) this.options.log({ level: "error", message, error: messageOf(error) });
        this.failure = messageOf(error);
      }
      await pause(this.intervalMilliseconds, signal);
    }
  }

  private async follow(): Promise<void> {
    const { log } = this.options;
    // The database's own health check reports the error.
    const isWriter = await this.options.isWriter().catch(() => undefined);
    if (this.stopping.signal.aborted) return;
    this.failedChecks = isWriter === undefined ? this.failedChecks + 1 : 0;
    if (isWriter === undefined && this.failedChecks < mostFailedChecks) return;
    if (isWriter !== true) {
      const message = isWriter === false ? "this region is no longer the writer" : "events wait for a writer";
      if (this.state !== "idle") log({ level: "info", message });
      return this.end();
    }
    if (this.state === "running") return this.options.maintain();
    this.state = "beginning";
    await this.options.begin();
    this.state = "running";
    if (this.stopping.signal.aborted) return this.end();
    log({ level: "info", message: "this region is the writer" });
  }

  private async end(): Promise<void> {
    if (this.state === "idle") return;
    this.state = "idle";
    await this.options.end();
  }
}
