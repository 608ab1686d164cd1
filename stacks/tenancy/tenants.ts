import { placed } from "../../components/shared/arguments";
import { withEnums } from "../../components/shared/literals";
import type { Tenant } from "../../components/tenancy/tenant";
import { tenantProblems, unknownTierReason } from "../../components/tenancy/tenant-problems";
import { directoryProblems, type TenantDirectoryArgs } from "../../components/tenancy/tenant-directory";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections } from "../schema";
import { isSuspended, tenantIsolationErrors } from "./lifecycle";
import { storageErrors } from "./storage";
import { type TierSections, tiersOf } from "./tiers";
import type { TenantsSection } from "../schema/tenants";

interface Sections extends TierSections, Pick<PlatformSections, "regions" | "database" | "entities" | "observability"> {
  tenants: TenantsSection;
}

/** Settings of the edge to which tenants must fit. */
export interface EdgeContext {
  /** Name of the zone. */
  zone: string;
  /** All hosts of the platform, also with wildcards such as `*.shop.example`. */
  hosts: string[];
}

/**
 * Rules of tenants, also together with the regions, the database and the edge.
 *
 * @param edge undefined if the platform has none
 */
export function tenantErrors(sections: Sections, edge: EdgeContext | undefined): ConfigurationError[] {
  const { tenants, tenancy } = sections;
  if (edge !== undefined) {
    const args = { ...directoryArgs(sections), hosts: edge.hosts, zone: { name: edge.zone } };
    const errors = placed({ "": "tenancy", tenants: "tenants" }, directoryProblems(args, ratesByTier(sections)));
    return [...errors, ...allowanceErrors(sections), ...tenantIsolationErrors(sections), ...storageErrors(sections)];
  }
  const around = { hosts: [], regions: sections.regions.map(({ name }) => name), limits: ratesByTier(sections) };
  return [
    ...Object.keys(tenancy)
      .filter((key) => key !== "tiers" && key !== "storageQuota")
      .map((key) => ({
        path: `tenancy.${key}`,
        reason: "needs the section edge, which is missing",
      })),
    ...tenantProblems(withEnums<Tenant[]>(tenants), around),
    ...allowanceErrors(sections),
    ...tenants.flatMap(({ customDomains }, index) =>
      customDomains.length === 0
        ? []
        : [{ path: `tenants[${index}].customDomains`, reason: "need the section edge, which is missing" }],
    ),
    ...tenantIsolationErrors(sections),
    ...storageErrors(sections),
  ];
}

const ratesByTier = (sections: TierSections): Record<string, number> =>
  Object.fromEntries(tiersOf(sections).map(({ tier, requestsPerMinute }) => [tier, requestsPerMinute]));

function allowanceErrors(sections: TierSections): ConfigurationError[] {
  const known = tiersOf(sections).map(({ tier }) => tier);
  return Object.keys(sections.tenancy.tiers)
    .filter((tier) => !known.includes(tier))
    .map((tier) => ({ path: `tenancy.tiers.${tier}`, reason: unknownTierReason(tier, known) }));
}

function directoryArgs({ tenants, tenancy, regions }: Pick<Sections, "tenants" | "tenancy" | "regions">) {
  const { domain, customDomainTarget } = tenancy;
  return {
    tenants: tenants.map(({ offboarding, ...tenant }) => ({
      ...withEnums<Tenant>(tenant),
      suspended: isSuspended({ suspended: tenant.suspended, offboarding }),
    })),
    domain,
    customDomainTarget,
    regions: regions.map(({ name }) => name),
  };
}

export const tenantArgs = (sections: Sections): Omit<TenantDirectoryArgs, "accountId" | "zone" | "hosts"> => ({
  ...directoryArgs(sections),
  requestsPerMinute: ratesByTier(sections),
});
