import type * as cloudflare from "@pulumi/cloudflare";
import type { CacheTiers } from "../cache/tiers";
import { edgeHeaders, edgeKeyHeader, edgeTenantHeader } from "../gateway/headers";
import { usualMethods } from "./worker/requests";

type Rule = cloudflare.types.input.RulesetRule;

export interface ZoneHosts {
  /** Name of the zone, e.g. `shop.example`. */
  zone: string;
  /** Hosts at which the Worker reaches the regions. */
  origins: readonly string[];
  /** Hosts for machines, such as the flags' host. */
  machines: readonly string[];
  /** Host of the static assets' bucket, if it has one. */
  assets?: string;
  respectsAssetHeaders?: boolean;
  /** `<account>.workers.dev`, from which queued writes are sent again. */
  workers?: string;
}

const quoted = (values: readonly string[]) => `{${values.map((value) => JSON.stringify(value)).join(" ")}}`;
export const isAt = (hosts: readonly string[]): string => `http.host in ${quoted(hosts)}`;
/** Every comparison with a missing header is false, so this searches the names. Over HTTP/1.1 they keep the sender's case. */
const has = (header: string) => `any(lower(http.request.headers.names[*])[*] eq ${JSON.stringify(header)})`;
/** Zone of the Worker that sent the request. Empty if no Worker did. */
const asker = "cf.worker.upstream_zone";

/**
 * What the zone's cache, behind the Worker's own, may keep of the Worker's requests. Only headers say which tenant and purge an
 * answer belongs to, and only on Enterprise can they be part of the key: on other plans it caches nothing from the regions. The
 * answers' own headers set the lifetime, because a fixed one would hold for private answers too.
 */
export function cacheRules(
  { origins, assets, respectsAssetHeaders = false }: ZoneHosts,
  versioned: CacheTiers,
  hasCustomKeys: boolean,
): Rule[] {
  return [
    {
      ref: "origins",
      description: "What regions answer isn't kept, but by the next rule",
      expression: isAt(origins),
      action: "set_cache_settings",
      actionParameters: { cache: false },
    },
    ...(hasCustomKeys
      ? [
          {
            ref: "shared-answers",
            description: "What the Worker says to be for all who have its key",
            expression: `${isAt(origins)} and ${has(edgeKeyHeader)} and not ${has("authorization")}`,
            action: "set_cache_settings",
            actionParameters: {
              cache: true,
              edgeTtl: { mode: "bypass_by_default" },
              browserTtl: { mode: "respect_origin" },
              serveStale: { disableStaleWhileUpdating: false },
              cacheKey: {
                ignoreQueryStringsOrder: true,
                cacheDeceptionArmor: true,
                customKey: { header: { includes: [edgeKeyHeader, edgeTenantHeader], excludeOrigin: true } },
              },
            },
          },
        ]
      : []),
    ...(assets === undefined
      ? []
      : [
          {
            ref: "assets",
            description: "Files whose names hold their version; omega-policies/shared: they are for everybody",
            expression: `${isAt([assets])} and not ${has("authorization")}`,
            action: "set_cache_settings",
            actionParameters: {
              ...versioned.edge.rule,
              // A file that is missing now may be there in a moment.
              edgeTtl: {
                mode: respectsAssetHeaders ? "respect_origin" : "override_origin",
                default: respectsAssetHeaders ? undefined : versioned.edge.seconds,
                statusCodeTtls: [{ statusCodeRange: { from: 400, to: 599 }, value: -1 }],
              },
              browserTtl: { mode: "respect_origin" },
              cacheKey: { cacheDeceptionArmor: true },
            },
          },
        ]),
  ];
}

/** Browsers keep an asset as long as the edge does, and nothing else. */
export function answerRules({ assets }: ZoneHosts, versioned: CacheTiers): Rule[] {
  if (assets === undefined) return [];
  return [
    {
      ref: "assets",
      description: "How long browsers keep an asset",
      expression: `${isAt([assets])} and http.response.code eq 200`,
      action: "rewrite",
      actionParameters: {
        headers: { "cache-control": { operation: "set", value: versioned.browser.cacheControl } },
      },
    },
  ];
}

/**
 * Each data centre counts on its own, which is all that Cloudflare offers. The Worker's rate limits of tenants hold everywhere.
 */
export function rateLimitRules({ origins, machines }: ZoneHosts, requestsPerTenSeconds: number): Rule[] {
  return [
    {
      ref: "one-address",
      description: "One address that takes what is there for all",
      // Requests of the Worker and of a region's services come from few addresses. Only hosts can be matched on
      // every plan: https://developers.cloudflare.com/waf/rate-limiting-rules/#availability
      expression: `not ${isAt([...origins, ...machines])}`,
      action: "block",
      ratelimit: {
        characteristics: ["cf.colo.id", "ip.src"],
        period: 10,
        requestsPerPeriod: requestsPerTenSeconds,
        mitigationTimeout: 10,
      },
    },
  ];
}

/** Requests to one of these paths, or below it. */
const isBelow = (paths: readonly string[]) =>
  paths
    .map((path) => path.replace(/\/+$/, ""))
    .flatMap((path) => [
      `http.request.uri.path eq ${JSON.stringify(path)}`,
      `starts_with(http.request.uri.path, ${JSON.stringify(`${path}/`)})`,
    ]);

/**
 * @param machinePaths that machines call without a token
 * @param workerZones of other people's Workers that may call without a token
 */
export function firewallRules(
  { zone, origins, machines, workers }: ZoneHosts,
  machinePaths: readonly string[] = [],
  workerZones: readonly string[] = [],
  extraMethods: readonly string[] = [],
): Rule[] {
  const own = [zone, ...(workers === undefined ? [] : [workers])];
  const isMachine = [has("authorization"), ...isBelow(machinePaths)].join(" or ");
  return [
    {
      ref: "strange-workers",
      description: "Other people's Workers without a token: they all share one address",
      expression: `not ${asker} in ${quoted(["", ...own, ...workerZones])} and not (${isMachine})`,
      action: "block",
    },
    {
      ref: "origins-by-worker",
      description: "The regions' own hosts are asked by the Worker alone",
      expression: `${isAt(origins)} and not ${asker} in ${quoted(own)}`,
      action: "block",
    },
    {
      ref: "methods",
      description: "Methods that no service answers",
      expression: `not http.request.method in ${quoted([...usualMethods, ...extraMethods])}`,
      action: "block",
    },
    {
      ref: "ports",
      description: "Ports on which nothing of ours is",
      expression: "not cf.edge.server_port in {80 443}",
      action: "block",
    },
    {
      ref: "machines",
      description: "Who shows a token may be a machine: the token is checked",
      expression: `${isAt([...origins, ...machines])} or ${isMachine}`,
      action: "skip",
      // Browser Integrity Check refuses the user agents of libraries, and is in no phase.
      actionParameters: { phases: ["http_request_sbfm"], products: ["bic"] },
    },
  ];
}

/** https://developers.cloudflare.com/waf/managed-rules/#available-managed-rulesets */
const managedRulesets = {
  cloudflare: "efb7b8c949ac4650a09736fc376e9aee",
  owasp: "4814384a9e5d4991b9815dcfc25d2f1f",
};

export const paranoiaLevels = [1, 4] as const;

/** Only for visitors: the Worker's own requests were checked when they came in. */
export function managedRules({ zone }: ZoneHosts, paranoiaLevel: number, exemptPaths: readonly string[]): Rule[] {
  const isVisitor = `${asker} ne ${JSON.stringify(zone)}`;
  // All levels are on unless their tags are disabled:
  // https://developers.cloudflare.com/waf/managed-rules/reference/owasp-core-ruleset/configure-api/
  const categories = Array.from({ length: paranoiaLevels[1] - paranoiaLevel }, (_, index) => ({
    category: `paranoia-level-${paranoiaLevel + 1 + index}`,
    enabled: false,
  }));
  return [
    {
      ref: "cloudflare",
      description: "Managed rules of cloudflare",
      expression: isVisitor,
      action: "execute",
      actionParameters: { id: managedRulesets.cloudflare },
    },
    {
      ref: "owasp",
      description: "Managed rules of owasp",
      expression: exemptPaths.length === 0 ? isVisitor : `${isVisitor} and not (${isBelow(exemptPaths).join(" or ")})`,
      action: "execute",
      actionParameters: { id: managedRulesets.owasp, overrides: categories.length === 0 ? undefined : { categories } },
    },
  ];
}

/** Removes headers that only the Worker may set from visitors' requests, also where no Worker is in front of a region. */
export function headerRules({ zone, workers }: ZoneHosts): Rule[] {
  const own = [zone, ...(workers === undefined ? [] : [workers])];
  return [
    {
      ref: "spoken-for",
      description: "Headers that only the Worker may set",
      expression: `not ${asker} in ${quoted(own)}`,
      action: "rewrite",
      actionParameters: {
        headers: Object.fromEntries(edgeHeaders.map((name) => [name, { operation: "remove" }])),
      },
    },
  ];
}
