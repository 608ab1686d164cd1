import { edgeHeaders, platformPrefix, proxyHeaders, tenantHeader, tierHeader } from "../../gateway/headers";
import { encodedSlash, neverInPaths, pathRefusal, rawPrefix, traversal } from "../../gateway/paths";
import type { EdgeRoute, EdgeSettings, ModuleSettings } from "./bindings";
import { problem } from "./problems";

/** The parts of a valid request. */
export interface EdgeRequest {
  method: string;
  /** In lower case, without a port. */
  host: string;
  path: string;
  /** As it was sent, with the question mark, or empty. */
  query: string;
}

export const usualMethods = ["GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE"];
const idempotentMethods = ["GET", "HEAD", "OPTIONS", "PUT", "DELETE"];

export const isRead = ({ method }: Request): boolean => method === "GET" || method === "HEAD";

/** Whether a request may change something. */
export function mayWrite({ method, path }: EdgeRequest, readOnlyPaths: readonly string[] = []): boolean {
  if (method === "POST") return !readOnlyPaths.some((prefix) => coversPath(prefix, path));
  return !["GET", "HEAD", "OPTIONS"].includes(method);
}

/** What RFC 3986 doesn't allow in a path. */
const malformed = /%(?![0-9a-fA-F]{2})|[^\w.~!$&'()*+,;=:@%/-]/;
const refused = new RegExp([neverInPaths, traversal, malformed.source].join("|"));
/** An encoded semicolon is the gateway's to refuse, because files and modules can't misread it. */
const onlyInRawPaths = new RegExp(`;|${encodedSlash}`);

export const isAmbiguous = (path: string, rawPaths: readonly string[] = []): boolean =>
  refused.test(path) || (onlyInRawPaths.test(path) && !rawPaths.some((raw) => path.startsWith(rawPrefix(raw))));

/** RFC 3986 doesn't allow these in a path, but browsers send them as they are, e.g. in `Sans[wght].woff2`. */
const leftByBrowsers = /[[\]|^]/g;

/** After a stray percent sign an escape stays, or `%%37%30` would become a new one. */
const escapes = /(?<!%[0-9a-f]?)%[0-7][0-9a-f]/gi;

/** RFC 3986, 6.2.2.2: an unreserved character means the same as its escape. */
function plainIfUnreserved(escaped: string): string {
  const character = decodeURIComponent(escaped);
  return /[\w.~-]/.test(character) ? character : escaped;
}

/** The gateway's proxy decodes needless escapes and merges slashes too. */
const normalPath = (path: string): string =>
  path
    .replace(leftByBrowsers, encodeURIComponent)
    .replace(escapes, plainIfUnreserved)
    .replace(/\/{2,}/g, "/");

/** The same rule as the gateway's: see `withoutSession` there. */
const newSession = /^([^;]*);jsessionid=[^;/]*$/i;

/** Query parameters that say where the visitor came from, and don't change the answer. */
const tracking =
  /^(?:utm_[a-z_]+|gclid|dclid|gbraid|wbraid|gclsrc|fbclid|msclkid|yclid|ttclid|twclid|li_fat_id|igshid|mc_cid|mc_eid|_ga|_gl)$/i;

/**
 * Reads a request, or returns why it is refused.
 *
 * @param bodyBytesOf the route's limit for bodies, in place of the general one
 */
export function readRequest(
  request: Request,
  limits: EdgeSettings["limits"],
  bodyBytesOf: (path: string, host: string) => number | undefined = () => undefined,
): EdgeRequest | Response {
  const { method, url } = request;
  const { extraMethods = [], rawPaths, urlBytes } = limits;
  if (!usualMethods.includes(method) && !extraMethods.includes(method)) {
    const Allow = [...usualMethods, ...extraMethods].join(", ");
    return problem(405, "method-not-allowed", `${method} isn't in edge.extraMethods.`, { Allow });
  }
  if (url.length > urlBytes) {
    return problem(414, "address-too-long", `At most ${urlBytes} bytes: half of gateway.limits.maxHeaderKibibytes.`);
  }
  const start = url.indexOf("/", url.indexOf("//") + 2);
  const authority = url.slice(url.indexOf("//") + 2, start < 0 ? undefined : start);
  const target = start < 0 ? "/" : url.slice(start);
  const mark = target.indexOf("?");
  const query = mark < 0 ? "" : target.slice(mark);
  const path = normalPath(target.slice(0, target.length - query.length));
  const [, plain] = newSession.exec(path) ?? [];
  if (plain !== undefined && !isAmbiguous(plain, rawPaths)) {
    return new Response(null, { status: 307, headers: { Location: plain + query, "Cache-Control": "no-store" } });
  }
  if (isAmbiguous(path, rawPaths)) return problem(400, "ambiguous-path", pathRefusal);
  const host = authority.toLowerCase().replace(/:\d+$/, "");
  const length = request.headers.get("content-length");
  const bodyBytes = bodyBytesOf(path, host) ?? limits.bodyBytes;
  if (length !== null && Number(length) > bodyBytes) {
    return problem(
      413,
      "body-too-large",
      `At most ${bodyBytes} bytes: see the route's maxBodyBytes, and edge.bodyBytes.`,
    );
  }
  return { method, host, path, query };
}

/**
 * The query of a shared answer: without tracking parameters, and sorted by name. Values of the same name keep their order. The
 * region gets it in this form too, so that the answer can't depend on what its cache key leaves out.
 *
 * @param query without the question mark
 */
export function normalQuery(query: string): string {
  const kept = query.split("&").filter((field) => field !== "" && !tracking.test(nameOf(field)));
  if (kept.length === 0) return "";
  const compare = (one: string, other: string) => (one < other ? -1 : Number(one > other));
  return `?${kept.sort((one, other) => compare(nameOf(one), nameOf(other))).join("&")}`;
}

const nameOf = (field: string): string => field.split("=", 1)[0] ?? "";

/**
 * Gives a shared redirect this visitor's tracking parameters, which its service didn't get. A target with a query of its own, which
 * may be signed, or at a foreign host stays as it is.
 *
 * @param hosts the platform's own
 */
export function withTracking(answer: Response, { host, query }: EdgeRequest, hosts: readonly string[]): Response {
  const location = answer.headers.get("location");
  if (location === null || !URL.canParse(location, `https://${host}`)) return answer;
  const target = new URL(location, `https://${host}`);
  const fields = query
    .slice(1)
    .split("&")
    .filter((field) => tracking.test(nameOf(field)));
  const isOwn = target.host === host || hosts.includes(target.host);
  if (fields.length === 0 || !isOwn || target.search !== normalQuery(query.slice(1))) return answer;
  const added = `${target.search === "" ? "?" : "&"}${fields.join("&")}`;
  answer.headers.set(
    "location",
    location.replace(/\??(?=#|$)/, () => added),
  );
  return answer;
}

/** Whether a path is a prefix of whole segments of another one. */
export const coversPath = (prefix: string, path: string): boolean =>
  path === prefix || path.startsWith(prefix.endsWith("/") ? prefix : `${prefix}/`);

/** The host's route with the longest path that covers this one. */
export function routeFor<Route extends Pick<EdgeRoute, "host" | "path">>(
  routes: readonly Route[],
  path: string,
  host?: string,
): Route | undefined {
  let best: Route | undefined;
  for (const route of routes) {
    if (route.host !== undefined && route.host !== host) continue;
    const lead = route.path.length - (best?.path.length ?? 0);
    const isCloser = lead > 0 || (lead === 0 && route.host !== undefined);
    if (isCloser && coversPath(route.path, path)) best = route;
  }
  return best;
}

/** The module that answers a route in place of the regions. */
export const moduleOf = ({ modules }: EdgeSettings, route: EdgeRoute | undefined): ModuleSettings | undefined =>
  route && modules?.find(({ path }) => path === (route.module ?? route.path));

/** Tells routes apart, e.g. for their circuit breakers. */
export const routeKey = (route: EdgeRoute | undefined): string => (route?.host ?? "") + (route?.path ?? "");

/** Host and path of a request that `readRequest` has refused. */
export function placeOf({ url }: Request): Pick<EdgeRequest, "host" | "path"> {
  const { hostname, pathname } = new URL(url);
  return { host: hostname, path: normalPath(pathname) };
}

/** Whether the request can be sent twice without another effect. */
export function isRepeatable({ method, headers }: Pick<Request, "method" | "headers">): boolean {
  return idempotentMethods.includes(method) || headers.has("idempotency-key");
}

/** Removed from all requests: they name another address than the region's, or only the platform may set them. */
const neverForwarded = ["host", ...proxyHeaders, tenantHeader, tierHeader, ...edgeHeaders];

/** Whether a visitor's header can reach a region. Those of Envoy are for communication between proxies there. */
export const isForwarded = (name: string): boolean => !neverForwarded.includes(name) && !name.startsWith("x-envoy-");

/** Headers for logs only. Cached answers must not depend on them. */
const keptForAll = ["cf-connecting-ip", "x-forwarded-for"];

/**
 * Cloudflare makes the region's `cf-connecting-ip` from it:
 * https://developers.cloudflare.com/fundamentals/reference/http-headers/
 */
const addressHeader = "x-real-ip";

/** Headers that a region believes because the Worker or Cloudflare sets them. */
const setByEdge = [...keptForAll, addressHeader, "x-forwarded-proto"];

/** Returns whether a server could take the header for one that no visitor may set. PHP reads each sign in a name as a dash. */
function isReserved(name: string): boolean {
  const plainName = name.replace(/[^a-z0-9]/g, "-");
  const imitatesEdge = plainName !== name && setByEdge.includes(plainName);
  return imitatesEdge || !isForwarded(plainName) || plainName.startsWith(platformPrefix);
}

/**
 * Headers for a region or a module.
 *
 * @param isShared whether the answer may be cached: then only headers of the cache key, and those for logs, are sent
 */
export function forwardedHeaders(
  request: Request,
  host: string,
  isShared: boolean,
  cacheKeyHeaders: readonly string[] = [],
): Headers {
  const headers = new Headers(request.headers);
  for (const name of [...headers.keys()]) {
    const isWanted = !isShared || keptForAll.includes(name) || cacheKeyHeaders.includes(name);
    if (!isWanted || isReserved(name)) headers.delete(name);
  }
  const address = request.headers.get("cf-connecting-ip");
  if (address === null) headers.delete(addressHeader);
  else headers.set(addressHeader, address);
  headers.set("x-forwarded-host", host);
  headers.set("x-forwarded-proto", "https");
  return headers;
}

export function headerBytes(headers: Headers): number {
  let bytes = 0;
  headers.forEach((value, name) => (bytes += name.length + value.length + 4));
  return bytes;
}
