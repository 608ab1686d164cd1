import { stringify } from "yaml";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";
import { isDefaultTier } from "../shared/tenant-tier";

export interface TierLimit {
  /** The tier's name in the header. */
  tier: string;
  /** Requests of each of its tenants to a region, from 1 to 10 million. */
  requestsPerMinute: number;
}

/** Requests a minute of each tenant. A tier has ten times the rate of the one below. */
export const defaultTierLimits: Readonly<Record<string, number>> = { free: 60, pro: 600, enterprise: 6000 };

/**
 * The default tiers, replaced or extended by the given ones.
 *
 * @param ownTiersOnly whether a given tier with another name takes the default tiers away
 */
export function tierLimits(given: Readonly<Record<string, number>> = {}, ownTiersOnly = false): TierLimit[] {
  const isComplete = ownTiersOnly && !Object.keys(given).every(isDefaultTier);
  const rates = isComplete ? given : { ...defaultTierLimits, ...given };
  return Object.entries(rates).map(([tier, requestsPerMinute]) => ({ tier, requestsPerMinute }));
}

export const isTierName = (tier: string): boolean => /^[A-Za-z0-9][\w.-]*$/.test(tier);

export const rateBounds = [1, 10_000_000] as const;

export function rateLimitProblems(
  given: Readonly<Record<string, number>> = {},
  backstopRequestsPerSecond?: number,
): ArgumentProblem[] {
  const names = Object.keys(given)
    .filter((tier) => !isTierName(tier))
    .map((tier) => ({
      path: `requestsPerMinute.${tier}`,
      reason: "must begin with a letter or digit, and have only letters, digits, dots, dashes and underscores",
    }));
  return [
    ...names,
    ...Object.entries(given).flatMap(([tier, value]) =>
      wholeNumberProblems(`requestsPerMinute.${tier}`, value, ...rateBounds),
    ),
    ...wholeNumberProblems("backstopRequestsPerSecond", backstopRequestsPerSecond, ...rateBounds),
  ];
}

const ratesOf = (limits: readonly TierLimit[]) => limits.map(({ requestsPerMinute }) => requestsPerMinute);

/** Name of the gateway's limits. The limiter may serve other clients too. */
export const limitDomain = "omega-gateway";
/** Descriptor keys of the gateway's lookups, in this order. */
export const tierKey = "tier";
export const tenantKey = "tenant";

/** The limiter's file with each tier's limit. A tenant without a tier, or whose tier has no entry, gets the lowest one. */
export function limiterConfiguration(limits: readonly TierLimit[]): string {
  const eachTenant = (requestsPerMinute: number) => ({
    key: tenantKey,
    rate_limit: { unit: "minute", requests_per_unit: requestsPerMinute },
  });
  const lowest = eachTenant(Math.min(...ratesOf(limits)));
  const descriptors = [
    ...limits.map(({ tier, requestsPerMinute }) => ({
      key: tierKey,
      value: tier,
      descriptors: [eachTenant(requestsPerMinute)],
    })),
    { key: tierKey, descriptors: [lowest] },
    lowest,
  ];
  return stringify({ domain: limitDomain, descriptors }, { aliasDuplicateObjects: false });
}

/** Envoy's format of a limit: the size of the bucket, and what is added in each interval. */
export interface TokenBucket {
  max_tokens: number;
  tokens_per_fill: number;
  fill_interval: string;
}

/**
 * What each gateway instance allows a tenant while the limiter is down. The limiter's minutes begin at a full minute, so a tenant
 * may send two minutes' requests around it. With a bucket of that size the gateway refuses nothing that the limiter allows.
 */
export function tenantBucket(requestsPerMinute: number): TokenBucket {
  return { max_tokens: 2 * requestsPerMinute, tokens_per_fill: requestsPerMinute, fill_interval: "60s" };
}

/** All requests that one gateway instance accepts. */
export function instanceBucket(requestsPerSecond: number): TokenBucket {
  return { max_tokens: requestsPerSecond, tokens_per_fill: requestsPerSecond, fill_interval: "1s" };
}

/** So high that a replica's one thread is busy first. The autoscaler watches CPU, and would add no replica for refused requests. */
const leastBackstop = 10_000;
const tenantsAtFullRate = 10;

export function defaultBackstop(limits: readonly TierLimit[]): number {
  const ofHighestTier = Math.ceil((tenantsAtFullRate * Math.max(...ratesOf(limits))) / 60);
  return Math.max(leastBackstop, ofHighestTier);
}
