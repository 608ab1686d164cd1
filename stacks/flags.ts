import type { Flag } from "../components/flags/flag";
import { flagProblems } from "../components/flags/flag-problems";
import type { FlagStoreArgs } from "../components/flags/flag-store";
import { featureFlags } from "../components/tenancy/feature-flags";
import type { ConfigurationError } from "./configuration/configuration-error";
import type { FlagsSection } from "./schema/flags";
import type { TenantsSection } from "./schema/tenants";
import { type TierSections, tiersOf } from "./tenancy/tiers";

interface Sections extends TierSections {
  flags: FlagsSection;
  tenants: TenantsSection;
}

/** Names that flags may use: tenants, and the tiers that tokens can have. */
const contextOf = (sections: Sections) => ({
  tenants: sections.tenants.map(({ id }) => id),
  tiers: tiersOf(sections).map(({ tier }) => tier),
});

function flagsOfFeatures(sections: Sections): Record<string, Flag> {
  const byTier = tiersOf(sections).map(({ tier, features }) => [tier, features] as const);
  return featureFlags(sections.tenants, Object.fromEntries(byTier));
}

/** Flags for the tenants' features, and the section's own, which replace them. */
const allFlags = (sections: Sections) => ({ ...flagsOfFeatures(sections), ...sections.flags });

/** Rules of flags, also together with tenants. */
export function flagErrors(sections: Sections): ConfigurationError[] {
  // A feature with an invalid name is reported at its tenant.
  const places = Object.keys(flagsOfFeatures(sections)).map((key) => `flags.${key}`);
  return flagProblems(allFlags(sections), contextOf(sections)).filter(({ path }) => !places.includes(path));
}

export const flagArgs = (sections: Sections): Omit<FlagStoreArgs, "accountId"> => ({
  flags: allFlags(sections),
  ...contextOf(sections),
});
