import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, boundsProblems, checked, ifKnown, wholeNumberProblems } from "../shared/arguments";
import { CacheProfile, cacheTiers } from "../cache/tiers";
import type { ZoneArgs } from "../shared/platform-zone";
import { type DeepInput, derived, field, picked, type Plain, unwrapped } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { disposable } from "../shared/protection";
import { ownRuleProblems, withOwnRules, type ZoneRule } from "./own-rules";
import { CloudflarePlan, defaultPlan, planLimits } from "./plan";
import {
  answerRules,
  cacheRules,
  firewallRules,
  headerRules,
  managedRules,
  paranoiaLevels,
  rateLimitRules,
  type ZoneHosts,
} from "./zone-rules";

export interface EdgeZoneArgs {
  zone: pulumi.Input<ZoneArgs>;
  /** The plan decides which features the zone has. @default pro */
  plan?: CloudflarePlan;
  /** Hosts at which the Worker reaches the regions. */
  originHosts: DeepInput<string[]>;
  /** Host of the static assets' bucket. @default it has none */
  assetsHost?: pulumi.Input<string>;
  /** Whether assetsHost follows each object's own Cache-Control. @default false: all objects are cached for a year */
  respectsAssetHeaders?: boolean;
  /** Hosts for machines, such as the flags' host: neither challenged nor limited by address. @default none */
  machineHosts?: DeepInput<string[]>;
  /**
   * Paths that machines call without a token, e.g. webhooks. robots, Browser Integrity Check and the block of other people's Workers don't apply to
   * them, or to paths below. Your services must check who calls, e.g. by a signature.
   * @default none
   */
  machinePaths?: DeepInput<string[]>;
  /** Zones of other people's Workers that may call every path without a token, e.g. `partner.workers.dev`. @default none */
  allowedWorkerZones?: DeepInput<string[]>;
  /** Methods besides GET, HEAD, OPTIONS, POST, PUT, PATCH and DELETE, e.g. PROPFIND for WebDAV. @default none */
  extraMethods?: DeepInput<string[]>;
  /**
   * Your own rules for visitors' requests, by Cloudflare's phase: http_request_firewall_custom, http_request_firewall_managed, http_ratelimit,
   * http_request_dynamic_redirect, http_request_transform or http_response_headers_transform.
   * @default none
   */
  rules?: Record<string, DeepInput<ZoneRule[]>>;
  /** Settings of the firewall's OWASP Core Ruleset. */
  owasp?: DeepInput<OwaspSettings>;
  /** `<account>.workers.dev`, from which queued writes are sent again. @default nothing is queued */
  workersDomain?: pulumi.Input<string>;
  /** Whether tenants have domains of their own. Their subdomains get no HSTS. @default false */
  takesCustomDomains?: pulumi.Input<boolean>;
  /** Requests in ten seconds that one IP address may send to each of Cloudflare's data centres. From 1 to 1,000,000. @default 500 */
  requestsPerTenSeconds?: pulumi.Input<number>;
  /**
   * What to do with requests without a token that surely come from bots, except verified ones such as search engines. managed_challenge lets people
   * pass who were taken for bots.
   * @default block
   */
  robots?: pulumi.Input<RobotAction>;
}

export interface OwaspSettings {
  /** Higher levels find more attacks, and block more ordinary text, such as Markdown. From 1 to 4. @default 1 */
  paranoiaLevel?: number;
  /**
   * Paths that the OWASP rules don't check, with the paths below, e.g. where users save code. Cloudflare's own managed rules still do.
   * @default none
   */
  exemptPaths?: string[];
}

export enum RobotAction {
  Allow = "allow",
  Challenge = "managed_challenge",
  Block = "block",
}

export const zoneBounds = { requestsPerTenSeconds: [1, 1_000_000] } as const;

export const zoneDefaults = {
  requestsPerTenSeconds: 500,
  robots: RobotAction.Block,
  paranoiaLevel: 1,
} as const;

/**
 * Rules for all requests to the zone's hosts: encryption, firewall, limits of one address, and the cache behind the Worker's.
 *
 * @see `Edge`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { EdgeZone } from "omega-platform";
 *
 * new EdgeZone("zone", {
 *   zone: { id: "0123456789abcdef0123456789abcdef", name: "shop.example" },
 *   originHosts: ["origin-us-east.shop.example"],
 * });
 */
export class EdgeZone extends pulumi.ComponentResource {
  /** By phase. */
  readonly rulesets: Record<string, cloudflare.Ruleset> = {};

  constructor(name: string, args: WithLiterals<EdgeZoneArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: EdgeZoneArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:EdgeZone", name, {}, checked(`EdgeZone "${name}"`, args, zoneProblems, options));
    const { zone, plan = defaultPlan, originHosts: origins, assetsHost } = args;
    const { machineHosts: machines = [], workersDomain, takesCustomDomains = false } = args;
    const { requestsPerTenSeconds = zoneDefaults.requestsPerTenSeconds, robots = zoneDefaults.robots } = args;
    const child = { parent: this };
    const zoneId = field(zone, "id");
    for (const settingId of Object.keys(settings(false))) {
      const value = derived(takesCustomDomains, (takes) => settings(!takes)[settingId]);
      new cloudflare.ZoneSetting(`${name}-${settingId.replaceAll("_", "-")}`, { zoneId, settingId, value }, child);
    }
    const { hasCustomCacheKeys } = planLimits[plan];
    const tiered = new cloudflare.ArgoTieredCaching(`${name}-tiered-caching`, { zoneId, value: "on" }, child);
    const topology = new cloudflare.TieredCache(
      `${name}-tiered-cache`,
      { zoneId, value: "on" },
      { ...child, dependsOn: [tiered] },
    );
    if (plan === CloudflarePlan.Enterprise) {
      new cloudflare.RegionalTieredCache(
        `${name}-regional-tiered-cache`,
        { zoneId, value: "on" },
        { ...child, dependsOn: [topology] },
      );
    }
    const versioned = cacheTiers(CacheProfile.Versioned);
    const hosts: DeepInput<ZoneHosts> = {
      zone: field(zone, "name"),
      origins,
      machines,
      assets: assetsHost,
      respectsAssetHeaders: args.respectsAssetHeaders,
      workers: workersDomain,
    };
    const rules: Record<string, pulumi.Input<cloudflare.types.input.RulesetRule[]> | undefined> = {
      http_request_cache_settings: derived(hosts, (known) => cacheRules(known, versioned, hasCustomCacheKeys)),
      http_ratelimit: derived([hosts, requestsPerTenSeconds], (known) => rateLimitRules(...known)),
      http_request_firewall_custom: derived(
        [hosts, args.machinePaths, args.allowedWorkerZones, args.extraMethods],
        (known) => firewallRules(...known),
      ),
      http_request_firewall_managed: derived([hosts, args.owasp], ([known, owasp]) =>
        managedRules(known, owasp?.paranoiaLevel ?? zoneDefaults.paranoiaLevel, owasp?.exemptPaths ?? []),
      ),
      http_request_late_transform: derived(hosts, headerRules),
      http_response_headers_transform:
        assetsHost === undefined || args.respectsAssetHeaders === true
          ? undefined
          : derived(hosts, (known) => answerRules(known, versioned)),
    };
    for (const [phase, own] of Object.entries(args.rules ?? {})) {
      rules[phase] = unwrapped(rules[phase] ?? [], (ofPlatform) =>
        derived([own, origins], (known) => withOwnRules(phase, ofPlatform, ...known)),
      );
    }
    for (const [phase, of] of Object.entries(rules)) {
      if (of === undefined) continue;
      const ruleset = { zoneId, kind: "zone", phase, name: `${name} ${phase}`, rules: of };
      // An imported ruleset keeps its name. Another name would replace it, and a zone can't have two for one phase.
      this.rulesets[phase] = new cloudflare.Ruleset(`${name}-${phase.replaceAll("_", "-")}`, ruleset, {
        ...child,
        ...disposable,
        ignoreChanges: ["name"],
      });
    }
    new cloudflare.BotManagement(
      `${name}-robots`,
      {
        zoneId,
        enableJs: true,
        sbfmDefinitelyAutomated: robots,
        sbfmVerifiedBots: "allow",
        sbfmStaticResourceProtection: false,
        optimizeWordpress: false,
      },
      child,
    );
    this.registerOutputs({});
  }
}

/** All problems of a zone's settings. */
export function zoneProblems(
  args: Pick<EdgeZoneArgs, "requestsPerTenSeconds" | "machinePaths" | "owasp" | "rules" | "plan">,
): ArgumentProblem[] {
  const { rules = {}, plan = defaultPlan } = args;
  return [
    ...boundsProblems("", args, zoneBounds),
    ...ifKnown(picked(args, "machinePaths", "owasp"), pathProblems),
    ...Object.entries(rules).flatMap(([phase, own]) => ifKnown(own, (known) => ownRuleProblems(phase, known, plan))),
  ];
}

function pathProblems(args: Plain<Pick<EdgeZoneArgs, "machinePaths" | "owasp">>): ArgumentProblem[] {
  const { machinePaths = [], owasp: { paranoiaLevel, exemptPaths = [] } = {} } = args;
  return [
    ...wholeNumberProblems("owasp.paranoiaLevel", paranoiaLevel, ...paranoiaLevels),
    ...Object.entries({ machinePaths, "owasp.exemptPaths": exemptPaths }).flatMap(([key, paths]) =>
      paths.flatMap((path, index) =>
        /\p{Cc}/u.test(path)
          ? [{ path: `${key}[${index}]`, reason: `${JSON.stringify(path)} has a control character: remove it` }]
          : [],
      ),
    ),
  ];
}

/** A year, as the preload lists of browsers require: https://hstspreload.org */
const hstsSeconds = 31_536_000;

/** Cloudflare's names of them: https://developers.cloudflare.com/api/resources/zones/subresources/settings/ */
const settings = (withSubdomains: boolean): Readonly<Record<string, unknown>> => ({
  min_tls_version: "1.2",
  tls_1_3: "on",
  ssl: "strict",
  always_use_https: "on",
  http3: "on",
  // With 0-RTT a recorded request could be sent again.
  "0rtt": "off",
  security_header: {
    strict_transport_security: {
      enabled: true,
      max_age: hstsSeconds,
      include_subdomains: withSubdomains,
      preload: false,
      nosniff: true,
    },
  },
});
