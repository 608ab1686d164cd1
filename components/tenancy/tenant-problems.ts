import type { ArgumentProblem } from "../shared/arguments";
import { externalIdHint, externalIdProblems } from "../shared/external-ids";
import { isDnsLabel } from "../kubernetes/names";
import { type Tenant, tenantHosts, type TierLimits } from "./tenant";

/** Settings to which tenants must fit. */
export interface TenantContext {
  /** Domain in which each tenant has the host `<id>.<domain>`. */
  domain?: string;
  /** Name of the platform's zone, which can't contain custom domains. */
  zone?: string;
  /** The platform's own hosts, also with wildcards such as `*.shop.example`. No tenant can have them. */
  hosts: readonly string[];
  /** Names of the regions. */
  regions: readonly string[];
  limits: TierLimits;
}

export function isHostName(host: string): boolean {
  const labels = host.split(".");
  const isAddress = /^\d+$/.test(labels.at(-1) ?? "");
  return host.length <= 253 && labels.length > 1 && !isAddress && labels.every((label) => isDnsLabel(label));
}

/** https://developers.cloudflare.com/cloudflare-for-saas/reference/status-codes/custom-hostnames/, codes 1409 and 1411 */
const reserved = ["test", "example", "invalid", "localhost", "example.com", "example.net", "example.org"];
/** Longest common name of a certificate: RFC 5280, ub-common-name. */
const longestCustomDomain = 64;

export const isWithin = (host: string, domain: string | undefined): domain is string =>
  domain !== undefined && (host === domain || host.endsWith(`.${domain}`));

/** Problems of tenants, each on its own and compared with the others. */
export function tenantProblems(tenants: readonly Tenant[], around: TenantContext): ArgumentProblem[] {
  const owners = new Map<string, string>();
  const ids = new Set<string>();
  const ofEach = tenants.flatMap((tenant, index) => {
    const path = `tenants[${index}]`;
    const problems = ownProblems(path, tenant, around);
    if (ids.has(tenant.id)) {
      problems.push({ path: `${path}.id`, reason: `"${tenant.id}" is another tenant's too` });
      // Two tenants with the same id also have the same hosts.
      return problems;
    }
    ids.add(tenant.id);
    tenantHosts(tenant, around.domain).forEach((host, position) => {
      const owner = isOfPlatform(host, around) ? "the platform itself" : owners.get(host);
      const place = customDomainAt(tenant, around.domain, position);
      if (owner !== undefined) problems.push({ path: `${path}.${place}`, reason: `${host} belongs to ${owner}` });
      owners.set(host, `tenant "${tenant.id}"`);
    });
    return problems;
  });
  return [...ofEach, ...externalIdProblems(tenants)];
}

function isOfPlatform(host: string, { hosts, domain }: TenantContext): boolean {
  const wildcard = host.replace(/^[^.]*/, "*");
  // All hosts in the tenants' domain belong to tenants.
  return hosts.includes(host) || (wildcard !== `*.${domain}` && hosts.includes(wildcard));
}

function customDomainAt({ id }: Tenant, domain: string | undefined, position: number): string {
  const first = tenantHosts({ id }, domain).length;
  return position < first ? "id" : `customDomains[${position - first}]`;
}

export const unknownTierReason = (tier: string, known: readonly string[]): string =>
  `"${tier}" must be one of ${known.join(", ")}. To add a tier, name it in the gateway's rateLimits.requestsPerMinute`;

function ownProblems(path: string, tenant: Tenant, around: TenantContext): ArgumentProblem[] {
  const { id, tier, dataRegion, customDomains = [], features = [] } = tenant;
  const problems: ArgumentProblem[] = [];
  const report = (field: string, reason: string) => problems.push({ path: `${path}.${field}`, reason });
  if (!isDnsLabel(id)) {
    report("id", `"${id}" must be a DNS label: 1 to 63 of a-z, 0-9 and inner hyphens. ${externalIdHint}`);
  }
  if (!Object.hasOwn(around.limits, tier)) report("tier", unknownTierReason(tier, Object.keys(around.limits)));
  if (!around.regions.includes(dataRegion)) {
    report("dataRegion", `"${dataRegion}" must be one of ${around.regions.join(", ")}`);
  }
  customDomains.forEach((host, index) => {
    const reason = customDomainProblem(host, around);
    if (reason !== undefined) report(`customDomains[${index}]`, reason);
  });
  features.forEach((feature, index) => {
    const field = `features[${index}]`;
    if (!isDnsLabel(feature)) report(field, `"${feature}" must be named by a-z, 0-9 and inner hyphens`);
  });
  return problems;
}

function customDomainProblem(host: string, { domain, zone }: TenantContext): string | undefined {
  if (!isHostName(host)) return `"${host}" must be a host name in small letters, such as shop.example.net`;
  if (isWithin(host, domain)) return `${host} is in ${domain}, where each tenant has only <id>.${domain}`;
  if (isWithin(host, zone)) return `${host} is in the platform's own zone ${zone}`;
  const top = reserved.find((each) => host.endsWith(`.${each}`));
  if (top !== undefined) return `${host} is in ${top}, which no certificate is issued for`;
  if (host.length > longestCustomDomain) {
    return `${host} has ${host.length} characters, may have ${longestCustomDomain}: a certificate names no longer ones`;
  }
  return undefined;
}
