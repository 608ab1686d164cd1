import type { Grant, UnusedTokens } from "./bindings";

/** Seconds after which a lease is invalid. */
export const leaseSeconds = 2;

/**
 * Seconds over which leases are counted: a minute and the lifetime of a lease. So no more than the limit is ever used within a
 * minute. A tenant that sends without pause gets 60/62 of it.
 */
const windowSeconds = 60 + leaseSeconds;

/** Counts the tokens of the last 62 seconds, by second. */
export class SlidingWindow {
  private readonly counts = new Map<number, number>();

  lease(tokens: number, perMinute: number, nowMilliseconds: number, unused?: UnusedTokens): Grant {
    if (unused !== undefined) this.giveBack(unused);
    const granted = this.take(tokens, perMinute, nowMilliseconds);
    const retrySeconds = granted > 0 ? 0 : this.retrySeconds(perMinute, nowMilliseconds);
    return { granted, retrySeconds, grantedAt: nowMilliseconds };
  }

  /** @returns how many tokens were available */
  take(tokens: number, perMinute: number, nowMilliseconds: number): number {
    const second = Math.floor(nowMilliseconds / 1000);
    const granted = Math.min(tokens, Math.max(0, perMinute - this.taken(second)));
    if (granted > 0) this.counts.set(second, (this.counts.get(second) ?? 0) + granted);
    return granted;
  }

  /** Seconds until there is a token again. */
  retrySeconds(perMinute: number, nowMilliseconds: number): number {
    const now = Math.floor(nowMilliseconds / 1000);
    let taken = this.taken(now);
    if (taken < perMinute) return 0;
    for (const [second, count] of [...this.counts].sort(([one], [other]) => one - other)) {
      taken -= count;
      if (taken < perMinute) return second + windowSeconds + 1 - now;
    }
    return windowSeconds;
  }

  private giveBack({ tokens, grantedAt }: UnusedTokens): void {
    const second = Math.floor(grantedAt / 1000);
    const count = this.counts.get(second);
    if (count !== undefined) this.counts.set(second, Math.max(0, count - tokens));
  }

  private taken(now: number): number {
    let sum = 0;
    for (const [second, count] of this.counts) {
      // The current second counts as a whole one.
      if (second < now - windowSeconds) this.counts.delete(second);
      else sum += count;
    }
    return sum;
  }
}
