/** The default price plans, from lowest to highest. Constructors also take every other name in `requestsPerMinute`. */
export enum TenantTier {
  Free = "free",
  Pro = "pro",
  Enterprise = "enterprise",
}

export const tiers: readonly TenantTier[] = [TenantTier.Free, TenantTier.Pro, TenantTier.Enterprise];

/** Its position among the default tiers, or -1. */
export const defaultTierIndex = (name: string): number => tiers.findIndex((tier: string) => tier === name);

export const isDefaultTier = (name: string): name is TenantTier => defaultTierIndex(name) !== -1;
