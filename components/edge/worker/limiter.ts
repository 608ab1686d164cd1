import type { Grant, Limiter, LimiterNamespace } from "./bindings";
import { Memory } from "./memory";
import { leaseSeconds, SlidingWindow } from "./sliding-window";

/** Its times are milliseconds since 1970. */
interface Lease {
  granted: number;
  /** Those that are left. */
  tokens: number;
  /** By the counter's clock. */
  grantedAt?: number;
  /** Counted from the request for it, so that it never ends too late. */
  until: number;
  /** While a request asks for the next lease. It is a time, because the runtime may end that request silently. */
  renewingUntil?: number;
}

export interface Admission {
  isAdmitted: boolean;
  /** 0 if the request is admitted. */
  retrySeconds: number;
}

const admitted: Admission = { isAdmitted: true, retrySeconds: 0 };

const noLease: Lease = { granted: 0, tokens: 0, until: 0 };
const leaseMilliseconds = 1000 * leaseSeconds;

/** The tokens of one second, and at least five. Under a low limit each request would wait for the counter otherwise. */
const largestLease = (requestsPerMinute: number): number => Math.max(5, Math.ceil(requestsPerMinute / 60));

/** A lease follows the isolate's demand, because its tokens are missing in all other isolates. */
function wantedAfter({ granted, tokens, until }: Lease, now: number): number {
  if (now < until) return 2 * granted;
  const isRecent = now < until + leaseMilliseconds;
  return isRecent ? granted - tokens : 1;
}

/**
 * Enforces rate limits with leases from the tenant's counter, which is the only one in the world. While that is down, each
 * isolate counts on its own. Then a tenant may use its limit once in each isolate, and nobody is refused for a fault of the
 * platform.
 */
export class LimitKeeper {
  private readonly leases = new Memory<Lease>(10_000);
  private readonly refusals = new Memory<true>(10_000);
  private readonly alone = new Memory<SlidingWindow>(1000);

  /** @param locationHint where the tenant's data is, as Cloudflare names it */
  async admit(
    limiters: LimiterNamespace,
    tenant: string,
    requestsPerMinute: number,
    locationHint?: string,
  ): Promise<Admission> {
    if (this.takeToken(tenant)) return admitted;
    if (this.refusals.get(tenant, Date.now()) !== undefined) return { isAdmitted: false, retrySeconds: 1 };
    try {
      const limiter = limiters.get(limiters.idFromName(tenant), locationHint === undefined ? {} : { locationHint });
      // Of a burst only one request asks for spare tokens.
      const isRenewing = Date.now() < (this.leases.last(tenant)?.renewingUntil ?? 0);
      const { granted, retrySeconds } = isRenewing
        ? await limiter.lease(1, requestsPerMinute)
        : await this.renew(limiter, tenant, requestsPerMinute);
      if (granted > 0 || this.takeToken(tenant)) return admitted;
      this.refusals.set(tenant, true, Date.now() + 1000);
      return { isAdmitted: false, retrySeconds };
    } catch {
      return this.countAlone(tenant, requestsPerMinute);
    }
  }

  private takeToken(tenant: string): boolean {
    const lease = this.leases.get(tenant, Date.now());
    if (lease === undefined || lease.tokens === 0) return false;
    lease.tokens--;
    return true;
  }

  /** Gives back what is left of the last lease, and gets the next one. Its first token is the caller's. */
  private async renew(limiter: Limiter, tenant: string, requestsPerMinute: number): Promise<Grant> {
    const now = Date.now();
    const until = now + leaseMilliseconds;
    const last = this.leases.last(tenant) ?? noLease;
    const size = Math.min(wantedAfter(last, now), largestLease(requestsPerMinute));
    const unused = last.grantedAt === undefined ? undefined : { tokens: last.tokens, grantedAt: last.grantedAt };
    this.leases.set(tenant, { ...noLease, renewingUntil: until }, until);
    const grant = await limiter.lease(size, requestsPerMinute, unused);
    const { granted, grantedAt } = grant;
    if (granted > 0) this.leases.set(tenant, { granted, tokens: granted - 1, grantedAt, until }, until);
    return grant;
  }

  private countAlone(tenant: string, requestsPerMinute: number): Admission {
    const now = Date.now();
    const window = this.alone.last(tenant) ?? new SlidingWindow();
    this.alone.set(tenant, window, now + 120_000);
    const { granted, retrySeconds } = window.lease(1, requestsPerMinute, now);
    return { isAdmitted: granted > 0, retrySeconds };
  }
}
