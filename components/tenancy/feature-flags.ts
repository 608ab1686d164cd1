import type { Flag } from "../flags/flag";
import { tiers } from "../shared/tenant-tier";
import { type Tenant, tierFeatures } from "./tenant";

/** Key of the flag that says whether a tenant has the feature. */
export const featureFlagKey = (feature: string): string => `feature-${feature}`;

const defaultFeatures = Object.fromEntries(tiers.map((tier) => [tier, tierFeatures(tier)]));

/**
 * A flag for each feature of a tier or a tenant, which is on for those that have it. Services evaluate it with the request's
 * tenant and tier. Without tenants there are no flags.
 *
 * @param featuresByTier all features of each tier. Default: those of free, pro and enterprise
 */
export function featureFlags(
  tenants: readonly Pick<Tenant, "id" | "features">[],
  featuresByTier: Readonly<Record<string, readonly string[]>> = defaultFeatures,
): Record<string, Flag> {
  if (tenants.length === 0) return {};
  const beyond = tenants.flatMap(({ id, features = [] }) => features.map((feature) => ({ id, feature })));
  const features = new Set([...Object.values(featuresByTier).flat(), ...beyond.map(({ feature }) => feature)]);
  const on = (names: string[]) => Object.fromEntries(names.map((name) => [name, "on"]));
  return Object.fromEntries(
    [...features].map((feature) => {
      const inTiers = Object.entries(featuresByTier).flatMap(([tier, own]) => (own.includes(feature) ? tier : []));
      const ofTenants = beyond.filter((each) => each.feature === feature).map(({ id }) => id);
      const flag: Flag = {
        tiers: inTiers.length === 0 ? undefined : on(inTiers),
        tenants: ofTenants.length === 0 ? undefined : on(ofTenants),
      };
      return [featureFlagKey(feature), flag];
    }),
  );
}
