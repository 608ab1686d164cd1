import { defaultPort } from "../service/ports";
import { type ArgumentProblem, boundsProblems, ifKnown, wholeNumberProblems } from "../shared/arguments";
import { append } from "../shared/grouping";
import type { Plain } from "../shared/inputs";
import { dnsLabel } from "../kubernetes/names";
import { isHostOf } from "./places";
import { authorizationProblems, isSameAuthorization } from "./authorization";
import { filterProblems } from "./filter-problems";
import {
  backendWeight,
  corsBounds,
  corsMethods,
  type CrossOriginAccess,
  defaultRouteTimeoutMilliseconds,
  type GatewayRoute,
  isStream,
  type RouteBackend,
  routeBounds,
  hostsAmong,
  mostHosts,
} from "./routes";
import { versionHeader } from "./headers";

const hostName = /^(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** Excludes characters that are patterns in a policy, or can be written in two ways. */
const plainPath = /^(\/|(\/[A-Za-z0-9._~-]+)+)$/;
const origin = /^https?:\/\/(\*\.)?([a-z0-9-]+\.)*[a-z0-9-]+(:\d{1,5})?$/;
const headerName = /^[A-Za-z0-9-]+$/;
const versionValue = /^[A-Za-z0-9._-]{1,64}$/;

export const isLabel = (name: string): boolean => dnsLabel.test(name);
export const isHost = (host: string): boolean => host.length <= 253 && hostName.test(host);

/** Collects problems. `whole` checks that a value is a whole number within its bounds. */
export class Problems {
  readonly found: ArgumentProblem[] = [];

  add(path: string, reason: string): void {
    this.found.push({ path, reason });
  }

  /** Runs a check that adds its own problems, see `ifKnown`. */
  known<Given>(inputs: Given, check: (values: Plain<Given>) => void): void {
    ifKnown(inputs, (values) => {
      check(values);
      return [];
    });
  }

  whole(path: string, value: number | undefined, least: number, most: number): void {
    this.found.push(...wholeNumberProblems(path, value, least, most));
  }
}

type Numbered = [index: number, route: GatewayRoute, hosts: string[]];

/** All problems of a gateway's routes. */
export function routeProblems(routes: GatewayRoute[], hosts: string[]): ArgumentProblem[] {
  const problems = new Problems();
  const firstOf = new Map<string, number>();
  const byPath = new Map<string, Numbered[]>();
  const routeHosts = hostsAmong(routes);
  routes.forEach((route, index) => {
    const path = `routes[${index}]`;
    checkRoute(problems, route, path, hosts);
    const first = firstOf.get(route.name);
    if (first === undefined) firstOf.set(route.name, index);
    else problems.add(`${path}.name`, `"${route.name}" is the name of routes[${first}]`);
    const own = routeHosts(route, hosts);
    if (route.hosts === undefined && own.length === 0 && hosts.length > 0) {
      problems.add(`${path}.path`, `"${route.path}" has another route at each host: remove one of the routes`);
    }
    checkAgainstEarlier(problems, [index, route, own], byPath.get(route.path) ?? []);
    append(byPath, route.path, [index, route, own]);
  });
  return problems.found;
}

/** @param at of the argument */
export function pathProblems(at: string, path: string): ArgumentProblem[] {
  const isPlain = plainPath.test(path) && !path.split("/").some((segment) => /^\.\.?$/.test(segment));
  const reason = `"${path}" must be a plain path such as "/orders", which starts with a slash and doesn't end with one`;
  return isPlain ? [] : [{ path: at, reason }];
}

function checkRoute(problems: Problems, route: GatewayRoute, path: string, hosts: string[]): void {
  if (!isLabel(route.name))
    problems.add(`${path}.name`, `"${route.name}" must be a DNS label such as "catalog", of 63 characters at most`);
  problems.found.push(...pathProblems(`${path}.path`, route.path));
  if (route.version !== undefined && !versionValue.test(route.version)) {
    problems.add(`${path}.version`, `"${route.version}" must be a value of ${versionHeader} such as "2"`);
  }
  (route.hosts ?? []).forEach((host, position) => {
    if (isHost(host) && hosts.some((pattern) => isHostOf(host, pattern))) return;
    problems.add(`${path}.hosts[${position}]`, `"${host}" must be one of the gateway's hosts`);
  });
  const answered = (route.hosts ?? hosts).length;
  if (answered > mostHosts || route.hosts?.length === 0) {
    problems.add(`${path}.hosts`, `are ${answered}, must be from 1 to ${mostHosts}`);
  }
  problems.found.push(...boundsProblems(`${path}.`, route, routeBounds));
  const { hedgeMilliseconds, timeoutMilliseconds = defaultRouteTimeoutMilliseconds } = route;
  if (!isStream(route) && hedgeMilliseconds !== undefined && hedgeMilliseconds >= timeoutMilliseconds) {
    const reason = `is ${hedgeMilliseconds}, must be less than the route's timeout of ${timeoutMilliseconds}`;
    problems.add(`${path}.hedgeMilliseconds`, reason);
  }
  if (hedgeMilliseconds !== undefined && route.readRetries === 0) {
    problems.add(`${path}.readRetries`, "must be at least 1 with hedgeMilliseconds, because a hedge is a retry");
  }
  const ofRequests = ["timeoutMilliseconds", "hedgeMilliseconds", "maxBodyBytes"] as const;
  for (const key of isStream(route) ? ofRequests : (["idleSeconds"] as const)) {
    if (route[key] === undefined) continue;
    const reason = isStream(route) ? "must be left out: a stream has no such bound" : "is for routes of kind stream";
    problems.add(`${path}.${key}`, reason);
  }
  checkBackends(problems, route.backends, `${path}.backends`);
  problems.found.push(...filterProblems(route, path));
  checkTiers(problems, route, `${path}.tierBackends`);
  checkAuthorization(problems, route, `${path}.authorization`);
  if (route.cors !== undefined) checkCors(problems, route.cors, `${path}.cors`);
}

/** An HTTPRoute has 16 rules. One serves the other tiers, and up to three are access rules. */
const mostTiersWithAuthorization = 12;

function checkAuthorization(problems: Problems, route: GatewayRoute, path: string): void {
  const { authorization, isPublic, tierBackends = [] } = route;
  if (authorization === undefined) return;
  if (isPublic === true)
    problems.add(path, "needs a token, but the route is public: remove isPublic, or authorization");
  if (tierBackends.length > mostTiersWithAuthorization) {
    problems.add(
      path,
      `leaves room for the pools of ${mostTiersWithAuthorization} tiers: let the others share replicas`,
    );
  }
  problems.found.push(...authorizationProblems(path, authorization));
}

function checkTiers(problems: Problems, { isPublic, tierBackends = [] }: GatewayRoute, path: string): void {
  if (isPublic === true && tierBackends.length > 0) {
    problems.add(path, "must be left out of a public route: without a token callers could choose their tier");
  }
  if (tierBackends.length > 15) problems.add(path, `are ${tierBackends.length}, must be 15 at most`);
  tierBackends.forEach(({ tier, backends }, index) => {
    if (!isLabel(tier)) problems.add(`${path}[${index}].tier`, `"${tier}" must be a tier such as "enterprise"`);
    const first = tierBackends.findIndex((other) => other.tier === tier);
    if (first !== index) problems.add(`${path}[${index}].tier`, `"${tier}" is in ${path}[${first}] already`);
    checkBackends(problems, backends, `${path}[${index}].backends`);
  });
}

function checkBackends(problems: Problems, backends: readonly RouteBackend[], path: string): void {
  if (backends.length === 0 || backends.length > 16) {
    problems.add(path, `are ${backends.length}, must be from 1 to 16`);
    return;
  }
  backends.forEach(({ service, port = defaultPort, weight }, index) => {
    if (!isLabel(service)) problems.add(`${path}[${index}].service`, `"${service}" must be the name of a service`);
    problems.whole(`${path}[${index}].port`, port, 1, 65_535);
    problems.whole(`${path}[${index}].weight`, weight, 0, 100);
    const first = backends.findIndex((other) => other.service === service && (other.port ?? defaultPort) === port);
    if (first !== index) problems.add(`${path}[${index}].service`, `"${service}" is in ${path}[${first}] already`);
  });
  const weights = backends.map((backend) => backendWeight(backend, backends));
  const missing = weights.indexOf(undefined);
  const sum = weights.reduce<number>((total, weight) => total + (weight ?? 0), 0);
  if (missing >= 0) problems.add(`${path}[${missing}].weight`, "must be set for each of several backends");
  else if (sum !== 100) problems.add(path, `have weights that add up to ${sum}, must be 100`);
}

function checkCors(problems: Problems, cors: CrossOriginAccess, path: string): void {
  // An `ApiGateway` may pass Outputs here.
  problems.known(cors.origins, (origins) => {
    if (origins.length === 0) problems.add(`${path}.origins`, "must have at least one origin");
    origins.forEach((each, index) => {
      const at = `${path}.origins[${index}]`;
      if (each !== "*") {
        if (!origin.test(each)) problems.add(at, `"${each}" must be an origin such as "https://shop.example.com"`);
      } else if (cors.allowsCredentials === true) {
        problems.add(
          at,
          '"*" would let every website act as a signed-in visitor: name the origins, or remove allowsCredentials',
        );
      } else if (cors.origins.length > 1) {
        problems.add(at, '"*" allows all origins: remove the others');
      }
    });
  });
  (cors.methods ?? []).forEach((method, index) => {
    if (corsMethods.includes(method)) return;
    problems.add(`${path}.methods[${index}]`, `"${method}" must be one of ${corsMethods.join(", ")}`);
  });
  for (const key of ["headers", "exposedHeaders"] as const) {
    (cors[key] ?? []).forEach((header, index) => {
      if (!headerName.test(header)) problems.add(`${path}.${key}[${index}]`, `"${header}" must be a header's name`);
    });
  }
  problems.found.push(...boundsProblems(`${path}.`, cors, corsBounds));
}

/**
 * Reports two routes with the same host, path and version. Versions of one path must all be public or all protected, and have the
 * same CORS and authorization, because a caller chooses the version.
 */
function checkAgainstEarlier(problems: Problems, [index, route, own]: Numbered, ofPath: readonly Numbered[]): void {
  for (const [position, earlier, hosts] of ofPath) {
    if (!hosts.some((host) => own.includes(host))) continue;
    if (earlier.version === route.version) {
      problems.add(`routes[${index}].path`, `"${route.path}" is the path of routes[${position}], for a shared host`);
    }
    for (const [key, differs] of Object.entries({
      isPublic: (earlier.isPublic ?? false) !== (route.isPublic ?? false),
      authorization: !isSameAuthorization(earlier.authorization, route.authorization),
      cors: (earlier.cors === undefined) !== (route.cors === undefined),
    })) {
      if (!differs) continue;
      problems.add(`routes[${index}].${key}`, `must be as in routes[${position}], another version of "${route.path}"`);
    }
  }
}
