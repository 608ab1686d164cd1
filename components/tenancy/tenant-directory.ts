import { PlatformZone } from "../shared/platform-zone";
import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown } from "../shared/arguments";
import { dataOptions, disposable, type ProtectionArgs } from "../shared/protection";
import { keyValueTitle } from "../shared/key-value-title";
import { originlessRecord } from "../shared/originless-record";
import { tierLimits } from "../gateway/rate-limits";
import { type DeepInput, derived, isPending, type Plain, unwrapped } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { type Tenant, tenantEntries, tenantParts, type TierLimits } from "./tenant";
import { isHostName, isWithin, tenantProblems } from "./tenant-problems";

export interface TenantDirectoryArgs extends ProtectionArgs {
  /** Cloudflare account of the Worker that looks tenants up. */
  accountId: pulumi.Input<string>;
  /** Name of the key-value store, unique in the account. @default `<project>-<stack>-<component's name>` */
  title?: pulumi.Input<string>;
  /** Zone of the platform, with the tenants' hosts. */
  zone: PlatformZone;
  tenants: Tenant[];
  /** Names of the regions. Each tenant's data is in one of them. */
  regions: DeepInput<string[]>;
  /** The platform's own hosts, also with wildcards such as `*.shop.example`. No tenant can have them. */
  hosts: DeepInput<string[]>;
  /**
   * Domain in which each tenant has the host `<id>.<domain>`: the zone, or a domain in it. Below the zone's first level it needs Cloudflare's
   * Advanced Certificate Manager.
   * @default tenants have only their custom domains
   */
  domain?: string;
  /**
   * Host in the zone to which the CNAME records of custom domains point. Required if a tenant has a custom domain. A zone can
   * have one.
   */
  customDomainTarget?: pulumi.Input<string>;
  /** Requests a minute by tier. They replace or extend the defaults: free 60, pro 600, enterprise 6000. */
  requestsPerMinute?: DeepInput<Record<string, number>>;
  /** true: if `requestsPerMinute` names a tier other than the defaults, only the tiers that it names exist. @default false */
  ownTiersOnly?: pulumi.Input<boolean>;
  /**
   * Whether Workers of release 0.1 read the store too, such as the stable version of a canary. They need an entry for each tenant and host.
   * @default false
   */
  hasSingleEntries?: boolean;
}

/**
 * The platform's tenants, in a store in which the edge finds them by host and by id. Custom domains get certificates of their own
 * (Cloudflare for SaaS). The Worker's routes must include all these hosts.
 *
 * @see `Edge`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { TenantDirectory, TenantIsolation, TenantTier } from "omega-platform";
 *
 * new TenantDirectory("tenants", {
 *   accountId: "0123456789abcdef0123456789abcdef",
 *   zone: { id: "0123456789abcdef0123456789abcdef", name: "shop.example" },
 *   regions: ["us-east"],
 *   hosts: ["api.shop.example"],
 *   domain: "shop.example",
 *   tenants: [
 *     { id: "acme", tier: TenantTier.Pro, isolation: TenantIsolation.SharedDatabase, dataRegion: "us-east" },
 *   ],
 * });
 */
export class TenantDirectory extends pulumi.ComponentResource {
  /** Id for the Worker's binding. */
  readonly namespaceId: pulumi.Output<string>;
  readonly namespace: cloudflare.WorkersKvNamespace;

  constructor(name: string, args: WithLiterals<TenantDirectoryArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: TenantDirectoryArgs, options?: pulumi.ComponentResourceOptions) {
    super(
      "omega:index:TenantDirectory",
      name,
      {},
      checked(`TenantDirectory "${name}"`, args, argumentProblems, options),
    );
    const { accountId, title = keyValueTitle(name), tenants, domain, customDomainTarget } = args;
    const child = { parent: this };
    const namespace = new cloudflare.WorkersKvNamespace(
      `${name}-namespace`,
      { accountId, title },
      { ...child, ...dataOptions(args) },
    );
    const entriesBy = (rates?: Record<string, number>) => {
      const records = tenantEntries(tenants, domain, limitsOf(rates));
      const single = args.hasSingleEntries === true ? records.map(({ key, value }) => [key, value] as const) : [];
      return Object.fromEntries(
        [...tenantParts(records), ...single].map(([key, value]) => [key, JSON.stringify(value)]),
      );
    };
    const values = derived(args.requestsPerMinute, entriesBy);
    // The keys don't depend on the rates.
    const anyRates = Object.fromEntries(tenants.map(({ tier }) => [tier, 1]));
    const entries = Object.keys(isPending(values) ? entriesBy(anyRates) : values).map(
      (keyName) =>
        new cloudflare.WorkersKv(
          `${name}-${keyName.replace(":", "-")}`,
          { accountId, namespaceId: namespace.id, keyName, value: unwrapped(values, (all) => all[keyName] ?? "") },
          { ...child, ...disposable },
        ),
    );
    if (domain !== undefined) this.makeHosts(name, domain, args.zone);
    const customDomains = tenants.flatMap((tenant) => tenant.customDomains ?? []);
    if (customDomainTarget !== undefined) this.makeCustomDomains(name, customDomains, customDomainTarget, args.zone);
    // A Worker that is bound to the store must find its entries there. Their URNs are known in previews, and resolve once they
    // are created.
    this.namespaceId = pulumi.all([namespace.id, entries.map(({ urn }) => urn)]).apply(([id]) => id);
    this.namespace = namespace;
    this.registerOutputs({ namespaceId: this.namespaceId });
  }

  private makeHosts(name: string, domain: string, zone: PlatformZone): void {
    const host = `*.${domain}`;
    originlessRecord(`${name}-hosts`, zone, host, "Hosts of the tenants, answered by the Worker", { parent: this });
    // The certificate that every zone has covers only its first level:
    // https://developers.cloudflare.com/ssl/edge-certificates/universal-ssl/limitations/
    if (domain === zone.name) return;
    new cloudflare.CertificatePack(
      `${name}-certificate`,
      {
        zoneId: zone.id,
        type: "advanced",
        hosts: [zone.name, domain, host],
        certificateAuthority: "google",
        validationMethod: "txt",
        validityDays: 90,
      },
      { parent: this, ...disposable },
    );
  }

  /** https://developers.cloudflare.com/cloudflare-for-platforms/cloudflare-for-saas/start/advanced-settings/worker-as-origin/ */
  private makeCustomDomains(
    name: string,
    customDomains: string[],
    target: pulumi.Input<string>,
    zone: PlatformZone,
  ): void {
    const comment = "What customers' domains are CNAMEs of";
    const record = originlessRecord(`${name}-target`, zone, target, comment, { parent: this });
    const origin = new cloudflare.CustomHostnameFallbackOrigin(
      `${name}-origin`,
      { zoneId: zone.id, origin: record.name },
      { parent: this, ...disposable, dependsOn: [record] },
    );
    for (const hostname of customDomains) {
      new cloudflare.CustomHostname(
        `${name}-domain-${hostname}`,
        {
          zoneId: zone.id,
          hostname,
          // Validated by HTTP: Cloudflare does it as soon as the customer's CNAME record exists, and again at each renewal.
          ssl: {
            method: "http",
            type: "dv",
            // The API always answers with it. Left out, it would differ at every refresh.
            wildcard: false,
            settings: { minTlsVersion: "1.2", tls13: "on", http2: "on" },
          },
        },
        { parent: this, ...disposable, dependsOn: [origin] },
      );
    }
  }
}

/** All problems of a directory. */
export function directoryProblems(
  args: Plain<Omit<TenantDirectoryArgs, "accountId" | "title" | "requestsPerMinute" | "zone" | "protectData">> & {
    zone: { name: string };
  },
  limits: TierLimits,
): ArgumentProblem[] {
  const { tenants, regions, hosts, zone, domain, customDomainTarget } = args;
  const inZone = Object.entries({ domain, customDomainTarget }).flatMap(([path, host]) => {
    if (host === undefined || (isHostName(host) && isWithin(host, zone.name))) return [];
    return [{ path, reason: `${host} must be a host name in the zone ${zone.name}` }];
  });
  const target: ArgumentProblem[] = [];
  if (customDomainTarget === undefined) {
    const index = tenants.findIndex(({ customDomains = [] }) => customDomains.length > 0);
    if (index !== -1) {
      const reason = `is missing: the custom domains of tenants[${index}] need a host to point to`;
      target.push({ path: "customDomainTarget", reason });
    }
  } else if (hosts.includes(customDomainTarget) || customDomainTarget === zone.name) {
    target.push({
      path: "customDomainTarget",
      reason: `${customDomainTarget} is already a host of the platform: choose another one`,
    });
  }
  const taken = customDomainTarget === undefined ? hosts : [...hosts, customDomainTarget];
  return [
    ...inZone,
    ...target,
    ...tenantProblems(tenants, {
      regions,
      hosts: taken,
      limits,
      zone: zone.name,
      domain,
    }),
  ];
}

const limitsOf = (rates?: Record<string, number>, ownTiersOnly?: boolean): TierLimits =>
  Object.fromEntries(tierLimits(rates, ownTiersOnly).map((each) => [each.tier, each.requestsPerMinute]));

const argumentProblems = ({ accountId, title, zone, ...args }: TenantDirectoryArgs): ArgumentProblem[] =>
  ifKnown(args, (known) =>
    directoryProblems({ ...known, zone }, limitsOf(known.requestsPerMinute, known.ownTiersOnly)),
  );
