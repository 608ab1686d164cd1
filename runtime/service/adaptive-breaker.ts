import { CircuitState, type IBackoff, type IBreaker } from "cockatiel";
import type { CallSettings } from "./settings";

/** One step changes a threshold by at most this share. */
const step = 0.1;

/** Bounds of both thresholds, as multiples of the configured ones. */
const bounds = { consecutiveFailures: [0.6, 4], ejectionSeconds: [0.1, 1] } as const;

/** Where calls fail at random, single failures are several times as common as long runs. */
const singlesOfNoise = 2;

/** A service struggles while more than this share of its recent calls fail. */
const strugglingRate = 0.4;

/** The error rate is a moving average over about this many calls. */
const recentCalls = 50;

export type Thresholds = CallSettings["breaker"];

/**
 * Tells a circuit breaker when to open and for how long, and learns both. It starts at the configured thresholds.
 *
 * - A short outage ends before the first probe. After one, the breaker opens for less time, and then also sooner.
 * - A run of failures that ends just before the breaker opens is noise, if single failures came before it. After one, it tolerates
 *   more. Without them it was an outage that few calls met.
 * - A failed probe, or a failure of a struggling service, moves both thresholds back towards the configured ones.
 */
export class AdaptiveBreaker implements IBreaker, IBackoff<unknown> {
  /** Cockatiel's name for what it saves of a breaker: the failures in a row. */
  state = 0;
  readonly thresholds: Thresholds;
  private errorRate = 0;
  private quietSince = -Infinity;
  private hasProbeFailed = false;
  /** Failures between two successes, since the last long run. */
  private singles = 0;

  constructor(private readonly configured: Thresholds) {
    this.thresholds = { ...configured };
  }

  /** Milliseconds until the next probe. */
  get duration(): number {
    return 1_000 * this.thresholds.ejectionSeconds;
  }

  next(): IBackoff<unknown> {
    return { duration: this.duration, next: () => this.next() };
  }

  success(state: CircuitState): void {
    this.errorRate -= this.errorRate / recentCalls;
    if (this.state === 1) this.singles += 1;
    if (state === CircuitState.HalfOpen) {
      if (!this.hasProbeFailed && !this.isStruggling) this.afterShortOutage();
      this.hasProbeFailed = false;
      this.singles = 0;
    } else if (this.state >= Math.max(1, this.limit - 2) && this.state < this.limit) {
      if (this.singles >= singlesOfNoise && !this.isStruggling) this.move("consecutiveFailures", Infinity);
      if (this.state > 1) this.singles = 0;
    } else if (this.isRaised && Date.now() - this.quietSince >= 1_000 * this.configured.ejectionSeconds) {
      // Noise that has ended is forgotten, a step for each quiet time.
      this.move("consecutiveFailures", 1);
      this.quietSince = Date.now();
    }
    this.state = 0;
  }

  /** @returns whether the breaker opens */
  failure(state: CircuitState): boolean {
    this.quietSince = Date.now();
    const isProbe = state === CircuitState.HalfOpen;
    // Calls in flight still fail after it has opened. At a high rate they would make each short outage look like a struggle.
    if (!isProbe && this.state >= this.limit) return true;
    if (isProbe) this.hasProbeFailed = true;
    else this.errorRate += (1 - this.errorRate) / recentCalls;
    if (isProbe || this.isStruggling) {
      this.move("consecutiveFailures", 1);
      this.move("ejectionSeconds", 1);
    }
    return ++this.state >= this.limit || isProbe;
  }

  /** Opening sooner also means opening more often, so it waits until an opening costs callers half as much. */
  private afterShortOutage(): void {
    this.move("ejectionSeconds", 0);
    const isCheap = this.thresholds.ejectionSeconds <= this.configured.ejectionSeconds / 2;
    if (isCheap && this.singles < singlesOfNoise) this.move("consecutiveFailures", 0);
  }

  private get isStruggling(): boolean {
    return this.errorRate > strugglingRate;
  }

  private get isRaised(): boolean {
    return this.thresholds.consecutiveFailures > this.configured.consecutiveFailures;
  }

  private get limit(): number {
    return Math.max(1, Math.round(this.thresholds.consecutiveFailures));
  }

  /** Takes one step towards a multiple of the configured threshold. */
  private move(threshold: keyof Thresholds, multiple: number): void {
    const clamp = (value: number, least: number, most: number): number => Math.min(Math.max(value, least), most);
    const [least, most] = bounds[threshold];
    const now = this.thresholds[threshold];
    const target = this.configured[threshold] * clamp(multiple, least, most);
    this.thresholds[threshold] = clamp(target, now * (1 - step), now * (1 + step));
  }
}
