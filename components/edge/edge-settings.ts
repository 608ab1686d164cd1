import { type ArgumentProblem, boundsProblems, wholeNumberProblems } from "../shared/arguments";
import { CacheProfile, cacheTiers, tierBounds, type TierSettings } from "../cache/tiers";
import type { PlatformZone } from "../shared/platform-zone";
import { nearestCloudflareRegion } from "./cloudflare-region";
import { moduleProblems, moduleRoute, moduleSettings, type ModuleSources } from "./edge-modules";
import { type EdgeRegionSettings, originHost, regionProblems, writerProblems } from "./region";
import type { EdgeRoute, EdgeSettings, FileSettings, PathOwner, TokenSettings } from "./worker/bindings";
import { isForwarded, routeKey } from "./worker/requests";

/** Settings of the Worker. */
export interface EdgeBehaviour extends ModuleSources {
  zone: Pick<PlatformZone, "name">;
  /** The platform's own hosts. */
  hosts: readonly string[];
  /** In the order that holds for visitors of unknown location. */
  regions: readonly EdgeRegionSettings[];
  /** Names of regions that get no requests. It holds for both versions of a canary, and keeps the caches. @default none */
  drained?: readonly string[];
  /**
   * The only region that takes writes. It gets each request that may write, and the reads of routes with `readsWriter`. Changing it, or `drained`,
   * makes no new version of the Worker.
   * @default each region takes writes
   */
  writerRegion?: string;
  /**
   * Seconds after a write in which the visitor's reads go to the writer's region and skip the edge's cache. It applies where only one region takes
   * writes. 0 switches it off. From 0 to 300.
   * @default 10
   */
  readYourWritesSeconds?: number;
  /** Paths whose POST requests only read, with the paths below, e.g. /search. They are routed like reads. @default none */
  readOnlyPaths?: readonly string[];
  /** The longest matching path counts. @default none: all requests go to the regions, and no answer is cached */
  routes?: readonly EdgeRoute[];
  /**
   * Names of cookies, e.g. sessionid. A request with one of them skips the cache, and its service gets all headers. A star at the end stands for
   * the rest of a name.
   * @default none
   */
  bypassCookies?: readonly string[];
  /**
   * true: a cached route's read is repeated with the visitor's headers if the anonymous answer would replace their cookie, turn them away, or
   * vary by one of their headers. Links that work only once then need an uncached path.
   * @default false
   */
  keepsSessions?: boolean;
  /** true: `keepsSessions` also repeats a read whose answer sets a new cookie and turns the visitor away. @default false */
  findsSignIns?: boolean;
  /** true: a tenant claim that is a list or an object must name one tenant at most. @default false: the edge leaves it to the gateway */
  readsTenantLists?: boolean;
  /** Host at which services evaluate flags with OFREP. @default none */
  flagsHost?: string;
  /**
   * SHA-256 of each bearer token that services send to flagsHost, e.g. one for each region. Keep the tokens in the services' secrets.
   * @default none
   */
  flagTokens?: readonly string[];
  /** Path of the bucket of static assets, with a slash at both ends. Services get the requests for files that the bucket lacks. @default /assets/ */
  assetsPath?: string;
  /** Serves a folder that the stack file's `edge.files` has uploaded to that bucket. @default none */
  files?: FileSettings;
  /**
   * Whether a finished rollout of a service expires its cached answers. The stacks of regions and teams with cached routes then need a Cloudflare
   * token.
   * @default false
   */
  purgeOnDeploy?: boolean;
  /** With `purgeToken`: the services of each path, which may purge its answers. The longest matching path counts. @default none */
  owners?: readonly PathOwner[];
  /**
   * Milliseconds without an answer after which the second region gets a read too. The third gets it after twice as many more, the fourth after three
   * times as many more. From 50 to 60,000.
   * @default 1000
   */
  regionMilliseconds?: number;
  /** Milliseconds that all regions together have for an answer. At least regionMilliseconds. From 50 to 60,000. @default 10,000 */
  deadlineMilliseconds?: number;
  /** Failures in a row after which a region is tried last for this route. From 1 to 100. @default 5 */
  consecutiveFailures?: number;
  /** Seconds until one request tries the region again. From 1 to 600. @default 30 */
  openSeconds?: number;
  /** The edge's part of the lifetimes in caches. */
  tiers?: TierSettings;
  /** Seconds for which a public answer without a lifetime is kept. From 0 to `tiers.edgeSeconds`. @default 3600, or `tiers.edgeSeconds` if that is less */
  apiSeconds?: number;
  /** Largest request body in bytes. From 0 to 104,857,600. @default 1,048,576, or the gateway's limit if that is higher */
  bodyBytes?: number;
  /** Methods besides GET, HEAD, OPTIONS, POST, PUT, PATCH and DELETE, e.g. PROPFIND for WebDAV. @default none */
  extraMethods?: readonly string[];
  /** The gateways' `rawPaths`. @default none */
  rawPaths?: readonly string[];
  /** The gateways' limit for headers, if it is above 16 KiB. A URL may have half of it. */
  maxHeaderKibibytes?: number;
  /** The gateways' settings; they check tokens again. @default the edge checks no token, and takes no tenant from one */
  authentication?: TokenSettings;
  /** Of responses from a cache, one in this many is logged. 1 logs all of them. From 1 to 1,000,000. @default 100 */
  hitLogSampling?: number;
  /**
   * Milliseconds of CPU time after which Cloudflare ends a request, e.g. in an endless loop. Waiting doesn't count. Raise it for modules that need
   * more, together with `maxCpuMilliseconds` of the policy bounded-workers. From 10 to 300,000.
   * @default 50
   */
  cpuMilliseconds?: number;
}

export const behaviourDefaults = {
  assetsPath: "/assets/",
  regionMilliseconds: 1000,
  deadlineMilliseconds: 10_000,
  readYourWritesSeconds: 10,
  consecutiveFailures: 5,
  openSeconds: 30,
  apiSeconds: 3600,
  bodyBytes: 1_048_576,
  hitLogSampling: 100,
  cpuMilliseconds: 50,
} as const;

/** In addition, `deadlineMilliseconds` must be at least `regionMilliseconds`, and `apiSeconds` at most the edge's lifetime. */
export const behaviourBounds = {
  regionMilliseconds: [50, 60_000],
  deadlineMilliseconds: [50, 60_000],
  readYourWritesSeconds: [0, 300],
  consecutiveFailures: [1, 100],
  openSeconds: [1, 600],
  apiSeconds: [0, 31_536_000],
  bodyBytes: [0, 104_857_600],
  hitLogSampling: [1, 1_000_000],
  cpuMilliseconds: [10, 300_000],
} as const;

/** Streams get the highest limits that a route can have, because an upload ends before its answer begins. */
export const streamRoute = { waitMilliseconds: 3_600_000, bodyBytes: 524_288_000 } as const;

/**
 * Milliseconds for which the Worker waits longer than the gateways, for the way there and back. Only their timeout tells which
 * replica was slow.
 */
const networkMilliseconds = 1_000;

const leastHeaderKibibytes = 16;

/** Seconds in an isolate's memory, which purges don't reach. */
const memorySeconds = 5;
/** An eighth of an isolate's memory: https://developers.cloudflare.com/workers/platform/limits/ */
const memoryBytes = 16 * 2 ** 20;

/** The Worker's settings. The version is added where it is deployed. */
export function edgeSettings(behaviour: EdgeBehaviour): Omit<EdgeSettings, "version"> {
  const { zone, hosts, regions, routes = [], flagsHost, flagTokens = [], drained = [], authentication } = behaviour;
  const {
    assetsPath = behaviourDefaults.assetsPath,
    regionMilliseconds = behaviourDefaults.regionMilliseconds,
    deadlineMilliseconds = behaviourDefaults.deadlineMilliseconds,
    readYourWritesSeconds = behaviourDefaults.readYourWritesSeconds,
    consecutiveFailures = behaviourDefaults.consecutiveFailures,
    openSeconds = behaviourDefaults.openSeconds,
    bodyBytes = behaviourDefaults.bodyBytes,
    hitLogSampling = behaviourDefaults.hitLogSampling,
  } = behaviour;
  const { edge } = cacheTiers(CacheProfile.Shared, behaviour.tiers);
  const { apiSeconds = Math.min(behaviourDefaults.apiSeconds, edge.seconds) } = behaviour;
  const { modules = [], extraMethods, rawPaths, maxHeaderKibibytes = 0, writerRegion } = behaviour;
  const headerBytes = 1024 * Math.max(leastHeaderKibibytes, maxHeaderKibibytes);
  const ofModules = modules.filter(({ path }) => !routes.some((route) => routeKey(route) === path)).map(moduleRoute);
  return {
    hosts,
    modules: modules.length === 0 ? undefined : moduleSettings(behaviour),
    routes: [...routes, ...ofModules].map(({ waitMilliseconds, cacheKeyHeaders, ...route }) => ({
      ...route,
      cacheKeyHeaders: cacheKeyHeaders?.map((name) => name.toLowerCase()),
      waitMilliseconds: waitMilliseconds === undefined ? undefined : waitMilliseconds + networkMilliseconds,
    })),
    flagTokens,
    // A failover drains a region, and must not need a new version.
    drained: writerRegion === undefined ? drained : [],
    soleWriter: writerRegion === undefined ? undefined : { readYourWritesSeconds },
    readOnlyPaths: behaviour.readOnlyPaths,
    bypassCookies: behaviour.bypassCookies,
    keepsSessions: behaviour.keepsSessions,
    findsSignIns: behaviour.findsSignIns,
    readsTenantLists: behaviour.readsTenantLists,
    assetsPath,
    files: behaviour.files,
    purgeOnDeploy: behaviour.purgeOnDeploy,
    owners: behaviour.owners && withModules(behaviour.owners, modules),
    flagsHost,
    regions: regions.map(({ name, latitude, longitude }) => ({
      name,
      latitude,
      longitude,
      origin: `https://${originHost(name, zone)}`,
      locationHint: nearestCloudflareRegion({ latitude, longitude }).locationHint,
    })),
    timeouts: { regionMilliseconds, deadlineMilliseconds: deadlineMilliseconds + networkMilliseconds },
    breaker: { consecutiveFailures, openSeconds },
    cache: {
      apiSeconds,
      edgeSeconds: edge.seconds,
      staleSeconds: edge.staleSeconds,
      staleIfErrorSeconds: edge.staleIfErrorSeconds,
      memorySeconds,
      memoryBytes,
    },
    limits: { urlBytes: headerBytes / 2, headerBytes, bodyBytes, extraMethods, rawPaths },
    authentication,
    hitLogSampling,
  };
}

/** A module owns its path at all hosts. */
function withModules(owners: readonly PathOwner[], modules: NonNullable<EdgeBehaviour["modules"]>): PathOwner[] {
  const ofModules = modules.map(({ path }) => ({ path, services: [`module ${path}`] }));
  return [...owners.filter(({ path }) => !modules.some((module) => module.path === path)), ...ofModules];
}

export function edgeProblems(behaviour: EdgeBehaviour): ArgumentProblem[] {
  const { zone, hosts, regions, routes = [], flagsHost, flagTokens = [], tiers, modules = [] } = behaviour;
  const { regionMilliseconds = behaviourDefaults.regionMilliseconds } = behaviour;
  const { assetsPath = behaviourDefaults.assetsPath } = behaviour;
  const { edge } = cacheTiers(CacheProfile.Shared, tiers);
  const inZone = (host: string) => host === zone.name || host.endsWith(`.${zone.name}`);
  return [
    ...regionProblems(regions),
    ...drainedProblems(behaviour),
    ...writerProblems(regions, behaviour.writerRegion),
    ...readOnlyProblems(behaviour),
    ...cookieProblems(behaviour),
    ...(hosts.length > 0 ? [] : [{ path: "hosts", reason: "must have at least one entry" }]),
    ...hosts.flatMap((host, index) => [
      ...(inZone(host) ? [] : [{ path: `hosts[${index}]`, reason: `${host} must be in the zone ${zone.name}` }]),
      ...(hosts.indexOf(host) === index ? [] : [{ path: `hosts[${index}]`, reason: `${host} is in the list twice` }]),
    ]),
    ...(flagsHost === undefined || inZone(flagsHost)
      ? []
      : [{ path: "flagsHost", reason: `${flagsHost} must be in the zone ${zone.name}` }]),
    ...(flagsHost !== undefined && hosts.includes(flagsHost)
      ? [{ path: "flagsHost", reason: `${flagsHost} is one of hosts: flags need a host of their own` }]
      : []),
    ...(flagsHost === undefined && flagTokens.length > 0
      ? [{ path: "flagTokens", reason: "need flagsHost, which accepts them" }]
      : []),
    ...flagTokens.flatMap((token, index) =>
      /^[0-9a-f]{64}$/.test(token)
        ? []
        : [{ path: `flagTokens[${index}]`, reason: "must be a SHA-256: 64 of 0-9 and a-f; never the token itself" }],
    ),
    ...filesProblems(behaviour),
    ...(/^\/([\w.~-]+\/)+$/.test(assetsPath)
      ? []
      : [{ path: "assetsPath", reason: `"${assetsPath}" must be a path with a slash at both ends` }]),
    ...routeProblems(routes),
    ...moduleProblems(modules, assetsPath, behaviour.authentication !== undefined),
    ...routes.flatMap(({ module }, index) =>
      module === undefined || modules.some(({ path }) => path === module)
        ? []
        : [{ path: `routes[${index}].module`, reason: `"${module}" must be the path of one of modules` }],
    ),
    ...boundsProblems("", behaviour, {
      ...behaviourBounds,
      deadlineMilliseconds: [regionMilliseconds, behaviourBounds.deadlineMilliseconds[1]],
      apiSeconds: [0, edge.seconds],
    }),
  ];
}

export const keepDaysBounds = [1, 365] as const;

function filesProblems({ files, hosts, routes = [] }: EdgeBehaviour): ArgumentProblem[] {
  if (files === undefined) return [];
  const path = "files.path";
  const isTaken =
    files.hosts === undefined && routes.some((route) => [route.path, `${route.path}/`].includes(files.path));
  return [
    ...(/^\/([\w.~-]+\/)*$/.test(files.path)
      ? []
      : [{ path, reason: `"${files.path}" must be a path with a slash at both ends` }]),
    ...(isTaken
      ? [
          {
            path,
            reason: `"${files.path}" is a route's path too: choose another one, e.g. /static/, or set files.hosts`,
          },
        ]
      : []),
    ...(files.hosts ?? []).flatMap((host, index) =>
      hosts.includes(host)
        ? []
        : [{ path: `files.hosts[${index}]`, reason: `"${host}" must be one of ${hosts.join(", ")}` }],
    ),
    ...wholeNumberProblems("files.keepDays", files.keepDays, ...keepDaysBounds),
  ];
}

function drainedProblems({ regions, drained = [] }: EdgeBehaviour): ArgumentProblem[] {
  const names = regions.map(({ name }) => name);
  return [
    ...drained.flatMap((name, index) =>
      names.includes(name)
        ? []
        : [{ path: `drained[${index}]`, reason: `"${name}" must be one of ${names.join(", ")}` }],
    ),
    ...(names.length > 0 && names.every((name) => drained.includes(name))
      ? [{ path: "drained", reason: "has all regions, so none would answer: remove one" }]
      : []),
  ];
}

function readOnlyProblems({ readOnlyPaths = [] }: EdgeBehaviour): ArgumentProblem[] {
  return readOnlyPaths.flatMap((path, index) =>
    path.startsWith("/") ? [] : [{ path: `readOnlyPaths[${index}]`, reason: `"${path}" must begin with /` }],
  );
}

function cookieProblems({ bypassCookies = [] }: EdgeBehaviour): ArgumentProblem[] {
  return bypassCookies.flatMap((name, index) => {
    const reason = `"${name}" must be a cookie's name such as sessionid, or its start with a star such as wordpress_*`;
    return name !== "" && /^[^\s=;,*]*\*?$/.test(name) ? [] : [{ path: `bypassCookies[${index}]`, reason }];
  });
}

/** @param path of the list */
export function cacheKeyHeaderProblems(path: string, names: readonly string[]): ArgumentProblem[] {
  return names.flatMap((name, index) => {
    const at = `${path}[${index}]`;
    if (!/^[\w-]+$/.test(name))
      return [{ path: at, reason: `"${name}" must be a header's name, e.g. Accept-Language` }];
    const isUsable = isForwarded(name.toLowerCase()) && !/^(authorization|range|upgrade|if-.*)$/i.test(name);
    return isUsable ? [] : [{ path: at, reason: `${name} is handled by the edge itself: remove it` }];
  });
}

function routeProblems(routes: readonly EdgeRoute[]): ArgumentProblem[] {
  return routes.flatMap(({ host, path, waitMilliseconds, bodyBytes, edgeSeconds, cacheKeyHeaders = [] }, index) => {
    const first = routes.findIndex((route) => route.path === path && route.host === host);
    return [
      ...wholeNumberProblems(`routes[${index}].waitMilliseconds`, waitMilliseconds, 50, streamRoute.waitMilliseconds),
      ...wholeNumberProblems(`routes[${index}].bodyBytes`, bodyBytes, 0, streamRoute.bodyBytes),
      ...wholeNumberProblems(`routes[${index}].edgeSeconds`, edgeSeconds, ...tierBounds.edgeSeconds),
      ...cacheKeyHeaderProblems(`routes[${index}].cacheKeyHeaders`, cacheKeyHeaders),
      ...(path.startsWith("/") ? [] : [{ path: `routes[${index}].path`, reason: `"${path}" must begin with /` }]),
      ...(first === index ? [] : [{ path: `routes[${index}].path`, reason: `"${path}" is routes[${first}]'s too` }]),
    ];
  });
}
