import type { EdgeBehaviour, EdgeRegionSettings, EdgeRoute } from "../../components";
import { tokensOf } from "../../components/builder/edge";
import { hostProblems } from "../../components/builder/edge-hosts";
import { pathOwners } from "../../components/builder/edge-owners";
import {
  cachePathProblems,
  edgeBodyBytes,
  edgeRoutes,
  nearestOf,
  purgerProblems,
  queueProblems,
  routesByHost,
  withCachePaths,
} from "../../components/builder/edge-routes";
import { ownerTitle } from "../../components/builder/teams/parties";
import { databaseEdgeProblems } from "../../components/database/database-edge";
import { balancerProblems } from "../../components/edge/edge-load-balancer";
import { moduleRoute } from "../../components/edge/edge-modules";
import { edgeProblems } from "../../components/edge/edge-settings";
import { zoneProblems } from "../../components/edge/edge-zone";
import { originHost } from "../../components/edge/region";
import { coversPath } from "../../components/edge/worker/requests";
import { placed } from "../../components/shared/arguments";
import { passedBodyBytes } from "../../components/gateway/limits";
import { defaultsOf } from "../../components/shared/dated-defaults";
import type { ConfigurationError } from "../configuration/configuration-error";
import { soleWriterRegion } from "../database/aurora";
import { type EdgeSection, type PlatformSections, Scope, type SecretKey } from "../schema";
import { secretErrors } from "../secrets/secrets";
import type { EdgeContext } from "../tenancy/tenants";
import { modulePathErrors } from "./modules";
import { type DataSections, withRegionChoices } from "./regions";

type EdgeSections = DataSections &
  Pick<PlatformSections, "cache" | "gateway" | "tenancy" | "tenants" | "edge" | "defaultsVersion">;

/** Regions with a known location. */
export const located = ({ regions }: Pick<PlatformSections, "regions">): EdgeRegionSettings[] =>
  regions.flatMap(({ name, location }) => (location === undefined ? [] : [{ name, ...location }]));

/** The routes of services, teams and modules at all hosts. */
function routesOf(sections: DataSections, edge: EdgeSection): EdgeRoute[] {
  const { services, teams } = sections;
  return routesByHost([...services, ...teams], (atHost) => {
    const ofHost = { ...sections, services: atHost(services), teams: atHost(teams) };
    return withRegionChoices(hostRoutes(ofHost, edge), edge, ofHost);
  });
}

function hostRoutes({ services, teams }: Pick<PlatformSections, "services" | "teams">, edge: EdgeSection): EdgeRoute[] {
  const merged = edgeRoutes(services, edge);
  for (const route of teamRoutes(teams, edge)) if (!merged.has(route.path)) merged.set(route.path, route);
  // A team's uncached path doesn't get the caching of a route above it.
  const known = [...merged.keys()];
  for (const { name: team, routes: own } of teams) {
    for (const { path } of own.filter((route) => !merged.has(route.path))) {
      const above = merged.get(nearestOf(known, path) ?? "");
      if (above?.cached === true) merged.set(path, { ...above, path, team, cached: false, edgeSeconds: undefined });
    }
  }
  // A malformed path is reported at its module.
  const ofModules = edge.modules.filter(({ path }) => path.startsWith("/")).map(moduleRoute);
  return withCachePaths([...merged.values(), ...ofModules], edge);
}

/** Teams' paths that the edge caches, or that files or a module would otherwise answer. */
const teamRoutes = (teams: PlatformSections["teams"], { files, modules }: EdgeSection): EdgeRoute[] =>
  teams.flatMap(({ name: team, routes }) =>
    routes.flatMap(({ path, isCached: cached = false }) =>
      cached || files !== undefined || modules.some((module) => coversPath(module.path, path))
        ? [{ path, team, cached, readsNearest: false, queuesWrites: false }]
        : [],
    ),
  );

/** Paths of the region's own services whose answers the edge caches. */
export function cachedPathsOf({ edge, services }: Pick<PlatformSections, "edge" | "services">): string[] {
  if (edge === undefined) return [];
  const routes = routesByHost(services, (atHost) => hostRoutes({ services: atHost(services), teams: [] }, edge));
  return routes.flatMap(({ path, cached, module }) => (cached && module === undefined ? [path] : []));
}

const teamRouteErrors = (teams: PlatformSections["teams"]): ConfigurationError[] =>
  teams.flatMap(({ routes }, index) =>
    routes.flatMap(({ isCached, isPublic }, position) => {
      if (isCached !== true || isPublic) return [];
      const reason = "needs isPublic: the edge caches only requests without a token";
      return [{ path: `teams[${index}].routes[${position}].isCached`, reason }];
    }),
  );

/** Settings of the Worker, from all sections. */
export function behaviourOf(edge: EdgeSection, sections: EdgeSections): EdgeBehaviour {
  const { flagsHost, flagTokens, breaker, drained } = edge;
  const { regionMilliseconds, deadlineMilliseconds, assetsPath, apiSeconds, bodyBytes, hitLogSampling } = edge;
  const { authentication, hosts = [], rawPaths, limits } = sections.gateway ?? {};
  const defaults = defaultsOf(sections.defaultsVersion);
  const teams = sections.teams.map(({ name, routes }) => ({ name: ownerTitle(name), routes }));
  const routed = [
    ...sections.services.flatMap(({ routes }) => routes),
    ...sections.teams.flatMap(({ routes }) => routes),
  ];
  return {
    zone: edge.zone,
    hosts,
    routes: routesOf(sections, edge),
    bypassCookies: edge.bypassCookies,
    keepsSessions: defaults.keepsSessions || undefined,
    findsSignIns: defaults.findsSignIns || undefined,
    readsTenantLists: defaults.readsTenantLists || sections.tenants.length > 0 || undefined,
    modules: edge.modules.length === 0 ? undefined : edge.modules,
    cpuMilliseconds: edge.cpuMilliseconds,
    ...breaker,
    assetsPath,
    files: edge.files && {
      path: edge.files.path,
      fallback: edge.files.fallback,
      keepDays: edge.files.keepDays,
      hosts: edge.files.hosts,
    },
    purgeOnDeploy: edge.purgeOnDeploy || undefined,
    owners: edge.purgeByTag ? pathOwners([...sections.services, ...teams]) : undefined,
    hitLogSampling,
    flagTokens,
    regionMilliseconds,
    deadlineMilliseconds,
    apiSeconds,
    bodyBytes: edgeBodyBytes(bodyBytes, passedBodyBytes(limits?.maxBodyBytes, defaults.streamsBodies)),
    regions: located(sections),
    drained,
    writerRegion: soleWriterRegion(sections),
    readYourWritesSeconds: edge.readYourWritesSeconds,
    readOnlyPaths: edge.readOnlyPaths,
    flagsHost,
    tiers: sections.cache?.tiers,
    extraMethods: edge.extraMethods,
    rawPaths,
    maxHeaderKibibytes: limits?.maxHeaderKibibytes,
    authentication: authentication && tokensOf(authentication, [...routed, ...edge.modules]),
  };
}

/** Settings of the edge to which tenants must fit. */
export function edgeContext({ edge, gateway, regions }: EdgeSections): EdgeContext | undefined {
  if (edge === undefined) return undefined;
  return { zone: edge.zone.name, hosts: ownHosts(edge, gateway?.hosts ?? [], regions) };
}

/** Hosts that no tenant can have. */
export const ownHosts = (
  { zone, flagsHost, assetsHost, otherHosts }: EdgeSection,
  hosts: readonly string[],
  regions: PlatformSections["regions"],
): string[] => [
  ...hosts,
  ...(flagsHost === undefined ? [] : [flagsHost]),
  ...(assetsHost === undefined ? [] : [assetsHost]),
  ...otherHosts,
  ...regions.map(({ name }) => originHost(name, zone)),
];

/** Rules of the edge, also together with the gateway, the regions and the services. */
export function edgeErrors(sections: EdgeSections, secrets: readonly SecretKey[]): ConfigurationError[] {
  const { edge, gateway, regions, services, scope } = sections;
  // Secrets aren't inherited. A region doesn't create the edge, so it needs none of them.
  const needed = scope === Scope.Region ? undefined : edge;
  const missingSecrets = [
    ...secretErrors("edgeClientKey", "edge.clientCertificate", needed?.clientCertificate !== undefined, secrets),
    ...secretErrors("edgeDatabasePassword", "edge.database", needed?.database !== undefined, secrets),
    ...secretErrors("edgeFilesKey", "edge.files", needed?.files !== undefined, secrets),
    ...secretErrors("edgeLogsKey", "edge.logs", needed?.logs !== undefined, secrets),
    ...secretErrors("edgePurgeToken", "edge.purgeByTag", needed?.purgeByTag === true, secrets),
  ];
  if (edge === undefined) return missingSecrets;
  const names = regions.map(({ name }) => name);
  const unknownRegion = (path: string, name: string): ConfigurationError[] =>
    names.includes(name) ? [] : [{ path, reason: `"${name}" must be one of ${names.join(", ")}` }];
  const balanced = located(sections).map((region) => ({
    ...region,
    isDrained: edge.drained.includes(region.name),
  }));
  const { healthPath, zone } = edge;
  const places = {
    "": "edge",
    hosts: "gateway.hosts",
    regions: "regions",
    consecutiveFailures: "edge.breaker.consecutiveFailures",
    openSeconds: "edge.breaker.openSeconds",
    ...Object.fromEntries(
      regions.flatMap((_, index) =>
        ["latitude", "longitude"].map((key) => [`regions[${index}].${key}`, `regions[${index}].location.${key}`]),
      ),
    ),
  };
  return [
    ...missingSecrets,
    ...(gateway === undefined
      ? [{ path: "gateway", reason: "is missing: the edge sends requests to the gateways, so it needs this section" }]
      : []),
    ...regions.flatMap(({ location }, index) =>
      location === undefined
        ? [
            {
              path: `regions[${index}].location`,
              reason: "is missing: the edge needs it to find the nearest region for each visitor",
            },
          ]
        : [],
    ),
    ...placed("edge", queueProblems(edge, services)),
    ...placed("edge", purgerProblems(edge.purgeByTag, edge.workersDomain)),
    ...placed("edge", cachePathProblems(routesOf(sections, edge), edge)),
    ...modulePathErrors(edge, sections),
    ...Object.keys(edge.database?.regionHosts ?? {}).flatMap((name) =>
      unknownRegion(`edge.database.regionHosts.${name}`, name),
    ),
    ...placed(
      "edge",
      zoneProblems({
        machinePaths: edge.machinePaths,
        owasp: { exemptPaths: edge.owasp.exemptPaths },
        rules: edge.rules,
        plan: edge.plan,
      }),
    ),
    ...teamRouteErrors(sections.teams),
    ...edge.drained.flatMap((name, index) => unknownRegion(`edge.drained[${index}]`, name)),
    ...Object.keys(edge.shedPercent).flatMap((name) => unknownRegion(`edge.shedPercent.${name}`, name)),
    ...(gateway === undefined
      ? []
      : placed(
          places,
          // These are reported elsewhere, at their own keys.
          edgeProblems(behaviourOf(edge, sections)).filter(
            ({ path }) => !/^(regions|hosts|drained|writerRegion)|cacheKeyHeaders/.test(path),
          ),
        )),
    ...placed(places, balancerProblems({ hosts: gateway?.hosts ?? [zone.name], regions: balanced, healthPath, zone })),
    ...placed("edge.database", databaseEdgeProblems(edge.database ?? {})),
    ...hostProblems(edge, gateway?.hosts ?? [], regions),
    ...trustErrors(edge, sections),
  ];
}

/** Without the edge's own CA a gateway accepts all customers of Cloudflare, which only the scope `single` may. */
function trustErrors({ clientCertificate }: EdgeSection, { gateway, scope }: EdgeSections): ConfigurationError[] {
  if (gateway === undefined || scope === Scope.Single) return [];
  if (gateway.clientAuthority !== undefined || clientCertificate !== undefined) return [];
  const reason =
    "is missing: every customer of Cloudflare could bypass the edge; docs/guides/production.md makes it and edge.clientCertificate";
  return [{ path: "gateway.clientAuthority", reason }];
}
