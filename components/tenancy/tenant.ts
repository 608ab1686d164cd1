import { nameInTokens } from "../shared/external-ids";
import { defaultTierIndex, TenantTier, tiers } from "../shared/tenant-tier";
import type { TenantIsolation } from "../database/tenancy";
import { murmur3 } from "../flags/evaluate";

/** A customer whose users and data are separated from all others. */
export interface Tenant {
  /** Unique DNS label. Never use it again for another tenant. */
  id: string;
  /**
   * The identity provider's id of its organisation, e.g. org_9ybsU1dN2dKfDkBi or a GUID. Tokens then name the tenant only by this, and
   * services still get `id`.
   * @default its id
   */
  externalId?: string;
  /** Price plan: free, pro, enterprise, or another name in the gateway's rateLimits.requestsPerMinute. */
  tier: TenantTier;
  /** How the tenant's data is separated from that of others. It can't be changed later. */
  isolation: TenantIsolation;
  /** Region that stores the tenant's data. It can't be changed later. */
  dataRegion: string;
  /** true: requests never go to another region, even if dataRegion is down. @default false */
  staysInRegion?: boolean;
  /** Its own host names, in addition to `<id>.<domain of the tenants>`. @default none */
  customDomains?: string[];
  /** true: all requests of the tenant get 403. Its data stays. @default false */
  suspended?: boolean;
  /** Features in addition to those of the tier. @default none */
  features?: string[];
}

/** A tenant's entry in the edge's key-value store. */
export interface TenantRecord {
  id: string;
  tier: TenantTier;
  dataRegion: string;
  staysInRegion: boolean;
  isolation: TenantIsolation;
  /** Rate limit over all regions and data centres. */
  requestsPerMinute: number;
  suspended: boolean;
}

/** Each tier also has the features of the one below. */
const ownFeatures: Readonly<Record<TenantTier, readonly string[]>> = {
  [TenantTier.Free]: ["core"],
  [TenantTier.Pro]: ["advanced", "integrations"],
  [TenantTier.Enterprise]: ["sso", "audit"],
};

/** Features that a tenant of this tier may use by default. A tier with a name of its own has none. */
export function tierFeatures(tier: string): string[] {
  return tiers.slice(0, defaultTierIndex(tier) + 1).flatMap((each) => ownFeatures[each]);
}

/** Requests a minute by tier. There may be tiers without tenants. */
export type TierLimits = Readonly<Record<string, number>>;

/** @throws Error if the limits lack the tenant's tier; `tenantProblems` reports that before */
export function tenantRecord(tenant: Tenant, limits: TierLimits): TenantRecord {
  const { id, tier, isolation, dataRegion, staysInRegion = false, suspended = false } = tenant;
  const requestsPerMinute = limits[tier];
  if (requestsPerMinute === undefined) throw new Error(`tier ${tier} of tenant ${id} has no limit`);
  return { id, tier, isolation, dataRegion, staysInRegion, requestsPerMinute, suspended };
}

export const hostKey = (host: string): string => `host:${host}`;
export const tenantKey = (name: string): string => `tenant:${name}`;

export interface TenantEntry {
  key: string;
  value: TenantRecord;
}

/**
 * Keys by which the edge finds a tenant: its name in tokens, and each of its hosts.
 *
 * @param domain in which each tenant has the host `<id>.<domain>`, if there is one
 */
export function tenantEntries(
  tenants: readonly Tenant[],
  domain: string | undefined,
  limits: TierLimits,
): TenantEntry[] {
  return tenants.flatMap((tenant) => {
    const value = tenantRecord(tenant, limits);
    const keys = [tenantKey(nameInTokens(tenant)), ...tenantHosts(tenant, domain).map(hostKey)];
    return keys.map((key) => ({ key, value }));
  });
}

/** Records by key, as in one entry of the store. */
export type TenantPart = Readonly<Record<string, TenantRecord>>;

/**
 * Few enough for Cloudflare's limit of 1200 calls in five minutes, and with 10,000 tenants 100 KB each. Another number would move
 * the keys.
 */
const parts = 64;

/** Key of the entry with the record. */
export const partKey = (key: string): string => `part:${murmur3(key) % parts}`;

/** Entries of the store, independent of the order in which tenants are declared. */
export function tenantParts(entries: readonly TenantEntry[]): Map<string, TenantPart> {
  const found = new Map<string, Record<string, TenantRecord>>();
  for (const { key, value } of [...entries].sort((one, other) => (one.key < other.key ? -1 : 1))) {
    const part = partKey(key);
    found.set(part, { ...found.get(part), [key]: value });
  }
  return found;
}

/** Hosts of a tenant. The one in the tenants' domain comes first, if there is such a domain. */
export function tenantHosts(
  { id, customDomains = [] }: Pick<Tenant, "id" | "customDomains">,
  domain: string | undefined,
): string[] {
  return [...(domain === undefined ? [] : [`${id}.${domain}`]), ...customDomains];
}
