/** Who may get where, by the manual. This file imports nothing, so that it can't share a mistake with the product. */

export interface Place {
  path: string;
  hosts?: string[];
  isPublic: boolean;
}

export interface Route extends Place {
  owner: "region" | "team";
  service: string;
  version?: string;
  authorization?: { scopes?: string[]; claims?: { name: string; values: string[] }[] };
  rewritesTo?: string;
  redirects?: boolean;
  hasCors?: boolean;
  isStream?: boolean;
}

export interface Tenant {
  id: string;
  tier: string;
  suspended?: boolean;
}

/** What the owners declare. */
export interface Table {
  hosts: string[];
  routes: Route[];
  /** What the region allows its team to route. */
  grants: Place[];
  tenants: Tenant[];
  hasEdge: boolean;
  hasPreview: boolean;
  forwardsToken: boolean;
  hasOlderDefaults: boolean;
  hasOlderIstio: boolean;
  /** Where somebody else has an ALLOW policy that admits every caller. It changes nothing. */
  foreignPolicy?: "gateway" | "mesh";
}

export type Claims = Partial<Record<"sub" | "tenant" | "tier" | "scope", string>> & Record<string, unknown>;

export interface Credentials {
  name: string;
  /** `ambiguous` has a token of the issuer after `Bearer`, and more. `misplaced` has one after another scheme. */
  kind: "none" | "valid" | "invalid" | "ambiguous" | "misplaced" | "basic" | "foreign";
  /** Values of `Authorization`. */
  headers: string[];
  /** Of a valid token. */
  claims?: Claims;
}

/** What a request means, however it is spelt. */
export interface Visit {
  /** At a preview, the host of the region that it stands for. */
  host: string;
  isAtPreview?: boolean;
  tenantOfHost?: string;
  path: string;
  version?: string;
  credentials: Credentials;
  passesEdge: boolean;
  preflight?: "usual" | "odd";
  hostSpelling: "usual" | "unusual" | "malformed";
  hasAmbiguousPath: boolean;
}

export const covers = (prefix: string, path: string): boolean =>
  prefix === "/" || path === prefix || path.startsWith(`${prefix}/`);

export const coversInAnyCase = (prefix: string, path: string): boolean =>
  covers(prefix.toLowerCase(), path.toLowerCase());

const fits = (patterns: string[], host: string): boolean =>
  patterns.some((pattern) => pattern === host || (pattern.startsWith("*") && host.endsWith(pattern.slice(1))));

/** Whether it is declared for the visit's host. Tenants' hosts have only what names no hosts. */
export function isAtHost(table: Table, { hosts }: Place, visit: Visit): boolean {
  return visit.tenantOfHost === undefined ? fits(hosts ?? table.hosts, visit.host) : hosts === undefined;
}

/** A host that has routes of its own doesn't get those of a wildcard, except the region's routes without `hosts`. */
function answeringRoutes(table: Table, visit: Visit): Route[] {
  const declared = table.routes.filter((route) => isAtHost(table, route, visit));
  const own = declared.filter(({ hosts = table.hosts }) => hosts.includes(visit.host));
  if (own.length === 0) return declared;
  const isNamedByRegion = own.some(({ owner }) => owner === "region");
  const follows = ({ owner, hosts }: Route) => isNamedByRegion && owner === "region" && hosts === undefined;
  return declared.filter((route) => own.includes(route) || follows(route));
}

/** The longest path wins, then a version, then a host's own name, then a wildcard. */
export function best<Each extends Place & { version?: string }>(places: Each[], visit: Visit): Each | undefined {
  const hostRank = ({ hosts }: Each) => (hosts === undefined ? 0 : 1 + Number(hosts.includes(visit.host)));
  const rank = (place: Each) => 10 * place.path.length + (place.version === undefined ? 0 : 5) + hostRank(place);
  return [...places].sort((one, other) => rank(other) - rank(one))[0];
}

export function chosenRoute(table: Table, visit: Visit): Route | undefined {
  return routeAmong(answeringRoutes(table, visit), visit);
}

export function routeAmong(routes: Route[], visit: Visit): Route | undefined {
  const ofPath = routes.filter(({ path }) => covers(path, visit.path));
  const ofVersion = ofPath.filter(({ version }) => version === undefined || version === visit.version);
  return best(ofVersion, visit);
}

/** The path that the route's service gets. */
export function forwardedPath({ path: prefix, rewritesTo }: Route, path: string): string {
  if (rewritesTo === undefined) return path;
  return rewritesTo + (prefix === "/" ? path : path.slice(prefix.length));
}

/** The path of the route's handler in its service. */
export const handlerOf = ({ path, rewritesTo }: Route): string => rewritesTo ?? path;

/** Whether no other route takes this one's path from it at the visit's host. */
function holdsItsPath(table: Table, route: Route, visit: Visit): boolean {
  const rivals = table.routes.filter(({ path, version }) => path === route.path && version === route.version);
  const atHost = rivals.filter((rival) => isAtHost(table, rival, visit));
  return best(atHost, visit) === route;
}

/** The route for which a service has this handler. Undefined: that route isn't declared for the visit's host. */
export function routeOfHandler(table: Table, visit: Visit, service: string, handler?: string): Route | undefined {
  const routes = table.routes.filter((route) => route.service === service && handlerOf(route) === handler);
  const chosen = chosenRoute(table, visit);
  return routes.find((route) => route === chosen) ?? routes.find((route) => holdsItsPath(table, route, visit));
}

/** Returns the path of the handler that a service of this table runs for a path, if it ignores case. */
export function findHandler(table: Table, service: string, path: string): string | undefined {
  const handlers = table.routes.filter((route) => route.service === service && !route.redirects).map(handlerOf);
  const matching = handlers.filter((handler) => coversInAnyCase(handler, path));
  return matching.sort((one, other) => other.length - one.length)[0];
}

/**
 * Returns whether the code that was written for this table may get the visit at this path. A visit that the table gives to another
 * service counts by that route.
 */
export function mayReachCode(table: Table, visit: Visit, service: string, path: string): boolean {
  const chosen = chosenRoute(table, visit);
  const isAdmitted = chosen !== undefined && admits(chosen, visit);
  if (chosen?.service === service && !isAdmitted) return false;
  const route = routeOfHandler(table, visit, service, findHandler(table, service, path));
  return route === undefined || admits(route, visit) || (isAdmitted && chosen.service !== service);
}

export const hasUser = ({ credentials }: Visit): boolean => Boolean(credentials.claims?.sub);

export function admits({ isPublic, authorization = {} }: Route, visit: Visit): boolean {
  if (isPublic) return true;
  const { claims: given = {} } = visit.credentials;
  const { scopes = [], claims = [] } = authorization;
  const hasScopes = scopes.every((scope) => given.scope?.split(" ").includes(scope));
  const hasClaims = claims.every(({ name, values }) => values.some((value) => [given[name]].flat().includes(value)));
  return hasUser(visit) && hasScopes && hasClaims;
}

export function admitsTenant({ tenants }: Table, { credentials, tenantOfHost, isAtPreview }: Visit): boolean {
  const { claims } = credentials;
  if (claims !== undefined && tenantOfHost !== undefined && claims.tenant !== tenantOfHost) return false;
  const id = claims?.tenant ?? tenantOfHost;
  if (id === undefined || tenants.length === 0) return true;
  const listed = tenants.find((tenant) => tenant.id === id);
  return listed === undefined ? isAtPreview === true : !listed.suspended;
}

/** The identity that a service gets. */
export function identityOf(
  { tenants }: Table,
  { credentials, tenantOfHost }: Visit,
): Record<string, string | undefined> {
  const { kind, claims } = credentials;
  const tenant = kind === "none" ? tenantOfHost : claims?.tenant;
  const tier = tenants.find(({ id }) => id === tenant)?.tier ?? claims?.tier;
  return { "x-omega-user": claims?.sub || undefined, "x-omega-tenant": tenant, "x-omega-tier": tier };
}
