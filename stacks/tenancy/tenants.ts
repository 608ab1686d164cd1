import { tierLimits } from "../../components/gateway/rate-limits";
import { placed } from "../../components/shared/arguments";
import { tenantProblems } from "../../components/tenancy/tenant-problems";
import { directoryProblems, type TenantDirectoryArgs } from "../../components/tenancy/tenant-directory";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections } from "../schema";
import { tenantIsolationErrors } from "./lifecycle";
import { storageErrors } from "./storage";
import type { TenancySection, TenantsSection } from "../schema/tenants";

interface Sections extends Pick<PlatformSections, "regions" | "gateway" | "database" | "entities" | "observability"> {
  tenants: TenantsSection;
  tenancy: TenancySection;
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
    return [...errors, ...tenantIsolationErrors(sections), ...storageErrors(sections)];
  }
  const around = { hosts: [], regions: sections.regions.map(({ name }) => name), limits: ratesByTier(sections) };
  return [
    ...Object.keys(tenancy)
      .filter((key) => key !== "tiers" && key !== "storageQuota")
      .map((key) => ({
        path: `tenancy.${key}`,
        reason: "needs the section edge, which is missing",
      })),
    ...tenantProblems(tenants, around),
    ...tenants.flatMap(({ customDomains }, index) =>
      customDomains.length === 0
        ? []
        : [{ path: `tenants[${index}].customDomains`, reason: "need the section edge, which is missing" }],
    ),
    ...tenantIsolationErrors(sections),
    ...storageErrors(sections),
  ];
}

const ratesByTier = ({ gateway }: Pick<Sections, "gateway">) =>
  Object.fromEntries(
    tierLimits(gateway?.rateLimits.requestsPerMinute).map(({ tier, requestsPerMinute }) => [tier, requestsPerMinute]),
  );

function directoryArgs({ tenants, tenancy, regions }: Pick<Sections, "tenants" | "tenancy" | "regions">) {
  const { domain, customDomainTarget } = tenancy;
  return {
    // A tenant that leaves is treated as suspended until all of its data is deleted.
    tenants: tenants.map(({ offboarding, ...tenant }) => ({
      ...tenant,
      suspended: tenant.suspended || offboarding !== undefined,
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
