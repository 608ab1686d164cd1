import { CircuitState, type IBackoff, type IBreaker } from "cockatiel";
import type { CallSettings } from "./settings";

/** One step changes a threshold by at most this share. */
const step = 0.1;

/** Bounds of both thresholds, as multiples of the configured ones. */
const bounds = { consecutiveFailures: [0.6, 4], ejectionSeconds: [0.1, 1] } as const;

/** Where calls fail at random, single failures are several times as common as long runs. */
const singlesOfNoise = 2;

export type Thresholds = CallSettings["breaker"];

/**
 * Tells a circuit breaker when to open and for how long, and learns both. It starts at the configured thresholds.
 *
 * - A short outage ends before the first probe. After one, the breaker opens sooner and for less time.
 * - A failed probe, or opening again soon, moves both thresholds back towards the configured ones.
 * - A run of failures that ends just before the breaker opens is noise, if single failures came before it. After one, it tolerates
 *   more. Without them it was an outage that few calls met.
 */
export class AdaptiveBreaker implements IBreaker, IBackoff<unknown> {
  /** Cockatiel's name for what it saves of a breaker: the failures in a row. */
  state = 0;
  readonly thresholds: Thresholds;
  private closedAt = -Infinity;
  private failedAt = -Infinity;
  private wasShort = false;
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
    if (this.state === 1) this.singles += 1;
    if (state === CircuitState.HalfOpen) {
      this.closedAt = Date.now();
    } else if (this.state >= Math.max(1, this.limit - 2) && this.state < this.limit) {
      if (this.singles >= singlesOfNoise && this.isLongAgo(this.closedAt)) this.move("consecutiveFailures", Infinity);
      if (this.state > 1) this.singles = 0;
    } else if (this.state === 0 && this.isLongAgo(this.failedAt)) {
      this.afterQuietTime();
    }
    this.state = 0;
  }

  /** @returns whether the breaker opens */
  failure(state: CircuitState): boolean {
    this.failedAt = Date.now();
    const isProbe = state === CircuitState.HalfOpen;
    if (!isProbe && ++this.state < this.limit) return false;
    this.singles = 0;
    this.wasShort = !isProbe && this.isLongAgo(this.closedAt);
    if (!this.wasShort) {
      this.move("consecutiveFailures", 1);
      this.move("ejectionSeconds", 1);
    }
    return true;
  }

  /** Only now is it known that an outage is over. Noise that has ended is forgotten, a step for each quiet time. */
  private afterQuietTime(): void {
    if (!this.isLongAgo(this.closedAt)) return;
    if (this.wasShort) this.move("ejectionSeconds", 0);
    const isRaised = this.thresholds.consecutiveFailures > this.configured.consecutiveFailures;
    if (this.wasShort || isRaised) this.move("consecutiveFailures", isRaised ? 1 : 0);
    this.wasShort = false;
    this.failedAt = Date.now();
  }

  private get limit(): number {
    return Math.max(1, Math.round(this.thresholds.consecutiveFailures));
  }

  private isLongAgo(time: number): boolean {
    return Date.now() - time >= 1_000 * this.configured.ejectionSeconds;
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
