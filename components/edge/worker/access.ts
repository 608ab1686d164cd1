import { versionHeader } from "../../gateway/headers";
import { parameters } from "../../gateway/paths";
import type { EdgeSettings, PathAccess } from "./bindings";
import { isAuthorized } from "./claims";
import { problem } from "./problems";
import { coversPath, type EdgeRequest } from "./requests";
import type { Caller } from "./tenants";
import { claimsOf } from "./tokens";

/** Says which requests are protected, for the answers that no gateway sees: those of modules, the cache and the queue. */
export class Access {
  /** In the order in which a gateway tries them. */
  private readonly routes: readonly PathAccess[];

  constructor({ authentication, modules = [] }: Pick<EdgeSettings, "authentication" | "modules">) {
    const routes: PathAccess[] = [...modules, ...(authentication?.routes ?? [])];
    this.routes = routes.sort((one, other) => other.path.length - one.path.length || rankOf(other) - rankOf(one));
  }

  /** The request's own route if it is protected, and the protected ones below it that a server may take the path for. */
  guardsOf({ headers }: Request, { host, path }: EdgeRequest): PathAccess[] {
    const version = headers.get(versionHeader);
    const offered = this.routes.filter((route) => isOffered(route, host, version));
    const own = offered.find((route) => coversPath(route.path, path));
    const deeper = offered.filter((route) => route.path.length > (own?.path.length ?? 0));
    const loose = looseReading(path);
    const lookalikes = deeper.filter((route) => coversPath(route.path.toLowerCase(), loose));
    const possible = own === undefined ? lookalikes : [own, ...lookalikes];
    return possible.filter(({ isPublic }) => isPublic !== true);
  }
}

/** Among routes with one path a version counts first, and then a host. */
const rankOf = ({ version, hosts }: PathAccess): number =>
  (version === undefined ? 0 : 2) + (hosts === undefined ? 0 : 1);

function isOffered(route: PathAccess, host: string, version: string | null): boolean {
  const isAtHost = route.hosts?.includes(host) ?? true;
  return isAtHost && (route.version === undefined || route.version === version);
}

const segmentParameters = new RegExp(`(${parameters})[^/]*`, "g");
const asciiEscape = /%[0-7][0-9a-f]/gi;

/** The path for a server that drops parameters, decodes escapes, merges slashes and ignores case. */
function looseReading(path: string): string {
  const bare = path.replace(segmentParameters, "");
  const decoded = bare.replace(asciiEscape, decodeURIComponent);
  return decoded.replace(/\/{2,}/g, "/").toLowerCase();
}

/** Why a module or the queue must not take the caller's request. */
export function accessRefusal(request: Request, caller: Caller, guards: readonly PathAccess[]): Response | undefined {
  if (!caller.isKnown) {
    return problem(503, "issuer-unavailable", "The token can't be checked now.", { "Retry-After": "5" });
  }
  if (guards.length === 0) return undefined;
  if (caller.user === undefined) {
    return problem(401, "no-token", "This route needs a token with the claim sub.", { "WWW-Authenticate": "Bearer" });
  }
  const claims = claimsOf(request);
  if (guards.every(({ authorization }) => isAuthorized(claims, authorization))) return undefined;
  return problem(403, "insufficient-scope", "The token lacks a scope or a claim that this route requires.", {
    "WWW-Authenticate": 'Bearer error="insufficient_scope"',
  });
}
