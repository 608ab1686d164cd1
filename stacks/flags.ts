import { flagProblems } from "../components/flags/flag-problems";
import type { FlagStoreArgs } from "../components/flags/flag-store";
import { tierLimits } from "../components/gateway/rate-limits";
import { featureFlags } from "../components/tenancy/feature-flags";
import type { ConfigurationError } from "./configuration/configuration-error";
import type { PlatformSections } from "./schema";
import type { FlagsSection } from "./schema/flags";
import type { TenantsSection } from "./schema/tenants";

interface Sections extends Pick<PlatformSections, "gateway"> {
  flags: FlagsSection;
  tenants: TenantsSection;
}

/** Names that flags may use: tenants, and the tiers that tokens can have. */
const contextOf = ({ tenants, gateway }: Sections) => ({
  tenants: tenants.map(({ id }) => id),
  tiers: tierLimits(gateway?.rateLimits.requestsPerMinute).map(({ tier }) => tier),
});

/** Flags for the tenants' features, and the section's own, which replace them. */
const allFlags = ({ tenants, flags }: Pick<Sections, "tenants" | "flags">) => ({ ...featureFlags(tenants), ...flags });

/** Rules of flags, also together with tenants. */
export function flagErrors(sections: Sections): ConfigurationError[] {
  // A feature with an invalid name is reported at its tenant.
  const places = Object.keys(featureFlags(sections.tenants)).map((key) => `flags.${key}`);
  return flagProblems(allFlags(sections), contextOf(sections)).filter(({ path }) => !places.includes(path));
}

export const flagArgs = (sections: Sections): Omit<FlagStoreArgs, "accountId"> => ({
  flags: allFlags(sections),
  ...contextOf(sections),
});
