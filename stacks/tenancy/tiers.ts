/** A stack's tiers. The gateway's rates name them, and `tenancy.tiers` says what else their tenants get. */

import { type TierLimit, tierLimits } from "../../components/gateway/rate-limits";
import { defaultsOf } from "../../components/shared/dated-defaults";
import { isDefaultTier } from "../../components/shared/tenant-tier";
import { tierFeatures } from "../../components/tenancy/tenant";
import { defaultAllowances, type TierAllowance } from "../../components/tenancy/tiers";
import type { PlatformSections } from "../schema";

export type TierSections = Pick<PlatformSections, "defaultsVersion" | "gateway" | "tenancy">;

/** A tier with a name of its own has only the allowances that are set. */
export interface Tier extends TierLimit, Partial<TierAllowance> {
  features: string[];
}

export function tiersOf(sections: TierSections): Tier[] {
  const ownTiersOnly = defaultsOf(sections.defaultsVersion).ownTiersOnly || sections.gateway === undefined;
  return tierLimits(ratesOf(sections), ownTiersOnly).map(({ tier, requestsPerMinute }) => ({
    tier,
    requestsPerMinute,
    features: tierFeatures(tier),
    ...(isDefaultTier(tier) ? defaultAllowances[tier] : {}),
    ...sections.tenancy.tiers[tier],
  }));
}

/** Without a gateway `tenancy.tiers` names the tiers. Their rates then only divide the database's connections, in equal parts. */
function ratesOf({ gateway, tenancy }: TierSections): Record<string, number> {
  if (gateway !== undefined) return gateway.rateLimits.requestsPerMinute;
  const names = Object.keys(tenancy.tiers);
  return names.every(isDefaultTier) ? {} : Object.fromEntries(names.map((name) => [name, 1]));
}
