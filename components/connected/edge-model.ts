/** Translates the arguments of an `Edge` for the builder. */

import * as pulumi from "@pulumi/pulumi";
import { tokensOf } from "../builder/edge";
import { hostProblems } from "../builder/edge-hosts";
import { pathOwners } from "../builder/edge-owners";
import { routedByRegion } from "../builder/edge-regions";
import {
  cachePathProblems,
  edgeBodyBytes,
  edgeRoutes,
  purgerProblems,
  queueProblems,
  routesByHost,
  withCachePaths,
} from "../builder/edge-routes";
import type { EdgeModel } from "../builder/model";
import { TenantIsolation } from "../database/tenancy";
import type { EdgeLoadBalancerArgs } from "../edge/edge-load-balancer";
import { moduleRoute } from "../edge/edge-modules";
import { behaviourDefaults, type EdgeBehaviour, edgeProblems } from "../edge/edge-settings";
import type { EdgeWorkerArgs } from "../edge/edge-worker";
import { type EdgeZoneArgs, zoneProblems } from "../edge/edge-zone";
import type { OriginTrustArgs } from "../edge/origin-trust";
import type { PathAccess } from "../edge/worker/bindings";
import type { FlagStoreArgs } from "../flags/flag-store";
import type { ArgumentProblem } from "../shared/arguments";
import { tierLimits } from "../gateway/rate-limits";
import { derived, picked } from "../shared/inputs";
import type { PlatformZone } from "../shared/platform-zone";
import type { Tenant } from "../tenancy/tenant";
import type { EdgeOrigin, EdgeOrigins } from "./origins";

const ofZone = [
  "plan",
  "machinePaths",
  "allowedWorkerZones",
  "owasp",
  "requestsPerTenSeconds",
  "robots",
  "rules",
  "workersDomain",
] as const;
const ofWorker = [
  "assetsPath",
  "regionMilliseconds",
  "deadlineMilliseconds",
  "consecutiveFailures",
  "openSeconds",
  "readYourWritesSeconds",
  "readOnlyPaths",
  "bypassCookies",
  "apiSeconds",
  "bodyBytes",
  "extraMethods",
  "cpuMilliseconds",
  "hitLogSampling",
  "modules",
  "moduleDirectory",
  "flagsHost",
  "flagTokens",
  "drained",
] as const;

/** What every `Edge` takes, whatever is behind it. */
export interface EdgeSettingsArgs
  extends
    Pick<EdgeZoneArgs, (typeof ofZone)[number]>,
    Pick<EdgeBehaviour, (typeof ofWorker)[number]>,
    Pick<EdgeWorkerArgs, "canary" | "logs" | "purgeToken">,
    Pick<EdgeLoadBalancerArgs, "notificationEmail" | "healthPath">,
    Pick<OriginTrustArgs, "client"> {
  /** Id of the Cloudflare account. Changing it replaces the data of the edge's stores. */
  accountId: pulumi.Input<string>;
  /** The zone of the hosts. The edge takes over its settings and rulesets. */
  zone: PlatformZone;
  /**
   * Start of its names in the Cloudflare account. Changing it replaces the data of the edge's stores.
   * @default `<the mesh's namespace>-<stack>`, or with `origins` `<project>-<stack>`
   */
  namePrefix?: string;
  /** Paths of cached routes that aren't cached, and get the visitor's headers. @default none */
  uncachedPaths?: string[];
  /** For a cached path, the visitor's headers that the service gets, and that its answers depend on. @default none */
  cacheKeyHeaders?: Record<string, string[]>;
  /** Paths of routes whose writes get 202 and are queued while no region takes them. Needs `workersDomain`. @default none */
  queuedPaths?: string[];
  /** Paths whose requests never fail over, and go to the writer's region if only one writes. @default none */
  pinnedPaths?: string[];
  /** The only region that takes writes. Set it after a failover. @default as the origins say */
  writerRegion?: string;
  /** By region, the percentage of its new visitors that the next region gets. @default none */
  shedPercent?: Record<string, number>;
  /** Host at which the bucket of static assets is served too. @default none */
  assetsHost?: string;
  /** Other hosts of the zone that the Worker must leave out, such as a status page. @default none */
  otherHosts?: string[];
  /** true: requests go past the Worker, straight to the regions. @default false */
  isBypassed?: boolean;
  /** Tenants that tokens may name. @default none */
  tenants?: Pick<Tenant, "id" | "externalId" | "tier" | "suspended">[];
  /** Feature flags by their keys, for `modules`. @default none */
  flags?: FlagStoreArgs["flags"];
}

/** Arguments that decide which resources exist, or what the Worker's routes are. */
export const plainEdgeKeys = [
  "zone.name",
  "location",
  "purgeOnDeploy",
  "namePrefix",
  "plan",
  "modules.path",
  "modules.file",
  "flagsHost",
  "assetsHost",
  "otherHosts",
  "drained",
  "writerRegion",
  "uncachedPaths",
  "cacheKeyHeaders",
  "queuedPaths",
  "pinnedPaths",
  "tenants",
  "origins.hosts",
  "origins.services",
  "origins.regions.name",
];

/** The origins, whose addresses may come later. */
export interface Served extends Omit<EdgeOrigins, "regions"> {
  regions: Omit<EdgeOrigin, "address">[];
}

/** The Worker's plain settings. */
export function behaviourOf(args: EdgeSettingsArgs, served: Served): EdgeBehaviour {
  const { zone, modules = [], uncachedPaths = [], cacheKeyHeaders = {}, queuedPaths = [], pinnedPaths = [] } = args;
  const { hosts, services = [], sharedKeyspaces = [], tiers, rawPaths, keepsSessions, findsSignIns } = served;
  const listsTenants = (args.tenants ?? []).length > 0;
  const regions = served.regions.map((region) => picked(region, "latitude", "longitude", "name"));
  const isSpread = regions.length > 1;
  const writerRegion = isSpread ? (args.writerRegion ?? served.writerRegion) : undefined;
  const own = picked(args, ...ofWorker);
  const routes = routesByHost(services, (atHost) => {
    const data = { services: atHost(services), sharedKeyspaces, hasSoleWriter: writerRegion !== undefined };
    const ofServices = edgeRoutes(data.services, { ...behaviourDefaults, ...own, queuedPaths }).values();
    const table = withCachePaths([...ofServices, ...modules.map(moduleRoute)], { uncachedPaths, cacheKeyHeaders });
    return isSpread ? routedByRegion(table, pinnedPaths, data) : table;
  });
  return {
    ...own,
    zone,
    hosts,
    regions,
    writerRegion,
    routes,
    owners: args.purgeToken === undefined ? undefined : pathOwners(services),
    tiers,
    rawPaths,
    keepsSessions,
    findsSignIns,
    readsTenantLists: listsTenants || served.readsTenantLists,
  };
}

/** A module's `isPublic` may be an Output. */
function accessOf({ modules = [] }: EdgeSettingsArgs, { services = [] }: Served): PathAccess[] {
  const all: PathAccess[] = [...services.flatMap(({ routes }) => routes), ...modules];
  return all.map((route) => picked(route, "path", "hosts", "version", "isPublic", "authorization"));
}

/** @param account `prefix` and the stack's name are the default of `namePrefix` */
export function edgeModel(
  args: EdgeSettingsArgs,
  served: Served,
  account: { prefix: string; protectData: boolean },
): EdgeModel {
  const {
    zone,
    canary,
    logs,
    assetsHost,
    otherHosts = [],
    drained = [],
    shedPercent = {},
    tenants = [],
    flags = {},
  } = args;
  const behaviour = behaviourOf(args, served);
  const { authentication, requestsPerMinute, ownTiersOnly } = served;
  const tiers = derived([requestsPerMinute, ownTiersOnly], (known) => tierLimits(...known).map(({ tier }) => tier));
  const regions = behaviour.regions.map(({ name }) => name);
  const bypassedHosts = [assetsHost ?? [], otherHosts].flat();
  const [dataRegion = ""] = regions;
  return {
    ...picked(args, "accountId", "notificationEmail", "healthPath", "client"),
    protectData: account.protectData,
    environment: args.namePrefix ?? `${account.prefix}-${pulumi.getStack()}`.toLowerCase().replace(/[^a-z0-9]+/g, "-"),
    regions: behaviour.regions.map((region) => ({
      ...region,
      isDrained: drained.includes(region.name),
      shedPercent: shedPercent[region.name],
    })),
    worker: {
      ...behaviour,
      zone,
      canary,
      logs,
      purgeToken: args.purgeToken,
      bypassedHosts,
      isRouted: args.isBypassed !== true,
      bodyBytes: derived([args.bodyBytes, served.maxBodyBytes], (limits) => edgeBodyBytes(...limits)),
      maxHeaderKibibytes: derived(served.maxHeaderKibibytes, (limit) => limit ?? 0),
      authentication:
        authentication && derived([authentication, accessOf(args, served)], (known) => tokensOf(...known)),
    },
    zoneRules: { ...picked(args, ...ofZone), assetsHost, extraMethods: args.extraMethods?.slice() },
    tenants: {
      tenants: tenants.map((tenant) => ({ ...tenant, dataRegion, isolation: TenantIsolation.SharedDatabase })),
      regions,
      hosts: [...behaviour.hosts, ...bypassedHosts],
      requestsPerMinute,
      ownTiersOnly,
    },
    flags: { flags, tiers, tenants: tenants.map(({ id }) => id) },
  };
}

export function edgeSettingsProblems(args: EdgeSettingsArgs, served: Served): ArgumentProblem[] {
  const { uncachedPaths = [], cacheKeyHeaders = {}, shedPercent = {} } = args;
  const behaviour = behaviourOf(args, served);
  const names = behaviour.regions.map(({ name }) => name);
  const unknownRegions = Object.keys(shedPercent).filter((name) => !names.includes(name));
  return [
    ...edgeProblems(behaviour),
    ...zoneProblems(args),
    ...hostProblems(args, behaviour.hosts, behaviour.regions).map((each) => ({
      ...each,
      path: each.path.replace(/^edge\./, ""),
    })),
    ...cachePathProblems(behaviour.routes ?? [], { uncachedPaths, cacheKeyHeaders }),
    ...purgerProblems(args.purgeToken !== undefined, args.workersDomain),
    ...queueProblems(args, served.services ?? []),
    ...unknownRegions.map((name) => ({
      path: `shedPercent.${name}`,
      reason: `"${name}" must be one of ${names.join(", ")}`,
    })),
  ];
}
