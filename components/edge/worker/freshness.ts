import { edgeControlHeader } from "../../cache/edge-headers";
import type { EdgeCacheSettings, EdgeRoute } from "./bindings";

/** How long an answer may be used for other readers. */
export interface Lifetime {
  /** Seconds that are left at the edge. */
  freshSeconds: number;
  /** Seconds after expiry in which it is used while one request fetches a new one. */
  staleSeconds: number;
  /** Seconds after expiry in which it is used while all regions fail. */
  staleIfErrorSeconds: number;
  /** Its age in seconds when it arrived. */
  ageSeconds: number;
  /** Of a browser's copy; undefined where the service's own headers reach browsers as they are. */
  browserSeconds: number | undefined;
}

/** What a route changes about caching. */
export type RouteCaching = Pick<EdgeRoute, "edgeSeconds" | "cacheKeyHeaders">;

export type Directives = ReadonlyMap<string, string>;

/** Directives of Cache-Control and similar headers. Names are in lower case, and the first of two equal ones counts. */
export function directivesOf(header: string | null): Directives {
  const directives = new Map<string, string>();
  // A comma in quotes belongs to the value.
  for (const part of header?.match(/(?:"[^"]*"|[^,])+/g) ?? []) {
    const [name = "", value = ""] = part.split("=", 2).map((text) => text.trim());
    const key = name.toLowerCase();
    if (key !== "" && !directives.has(key)) directives.set(key, value.replaceAll('"', ""));
  }
  return directives;
}

/** The names in a header such as Vary, in lower case. */
export const namesIn = (header: string | null): string[] =>
  (header ?? "")
    .split(",")
    .map((name) => name.trim().toLowerCase())
    .filter((name) => name !== "");

/** RFC 9111, 3: status codes of complete answers. */
const keptStatuses = new Set([200, 203, 301, 308, 404, 410]);

const hasAny = (directives: Directives, ...names: string[]) => names.some((name) => directives.has(name));
const forbidsReuse = (directives: Directives) => hasAny(directives, "private", "no-store", "no-cache");

/**
 * How long the edge may keep an answer. The header for the edge counts first, then the one for CDNs, then Cache-Control, then
 * Expires.
 *
 * @param now milliseconds since 1970
 * @returns undefined if it may not be shared
 */
export function lifetimeOf(
  { status, headers }: Pick<Response, "status" | "headers">,
  settings: EdgeCacheSettings,
  { edgeSeconds = settings.edgeSeconds, cacheKeyHeaders = [] }: RouteCaching = {},
  now = Date.now(),
): Lifetime | undefined {
  const isInKey = (name: string) => name === "accept-encoding" || cacheKeyHeaders.includes(name);
  if (!keptStatuses.has(status) || headers.has("set-cookie") || !namesIn(headers.get("vary")).every(isInKey)) {
    return undefined;
  }
  const forAll = directivesOf(headers.get("cache-control"));
  // The library sets both headers. A service that then overwrites Cache-Control means the edge too.
  if (headers.has(edgeControlHeader) && hasAny(forAll, "private", "no-store")) return undefined;
  const targeted = targetedDirectives(headers);
  const directives = targeted ?? forAll;
  if (forbidsReuse(directives)) return undefined;
  const expires = secondsUntilExpires(headers, now);
  const maxAge = secondsOf(directives, "s-maxage") ?? secondsOf(directives, "max-age");
  const said = targeted === undefined ? (maxAge ?? expires) : maxAge;
  // An answer is shared only if it is marked as public or has a lifetime. Without one, only a 200 is cached.
  if (said === undefined && !(directives.has("public") && status === 200)) return undefined;
  const ageSeconds = ageOf(headers);
  const freshSeconds = Math.min(said ?? settings.apiSeconds, edgeSeconds) - ageSeconds;
  if (freshSeconds <= 0) return undefined;
  const mustAsk = hasAny(directives, "must-revalidate", "proxy-revalidate");
  // RFC 9111, 5.2.2.10: s-maxage forbids stale answers, unless the service itself allows them.
  const stale = (name: string, byDefault: number) =>
    mustAsk ? 0 : (secondsOf(directives, name) ?? (directives.has("s-maxage") ? 0 : byDefault));
  const keepsControl = (targeted === undefined && said !== undefined) || forbidsReuse(forAll);
  return {
    freshSeconds,
    staleSeconds: stale("stale-while-revalidate", settings.staleSeconds),
    staleIfErrorSeconds: stale("stale-if-error", settings.staleIfErrorSeconds),
    ageSeconds,
    browserSeconds: keepsControl ? undefined : (secondsOf(forAll, "max-age") ?? expires ?? settings.apiSeconds),
  };
}

/** A directive of a header for CDNs. Lifetimes are bare numbers there. */
const wellFormed = /^\s*(?:(?:max-age|s-maxage)=\d+|(?!(?:max-age|s-maxage)\b)[a-z*][\w.*-]*(?:[=;].+)?)\s*$/i;

/** RFC 9213, 2.1: a malformed header for CDNs is ignored. What it forbids still holds here. */
function targetedDirectives(headers: Headers): Directives | undefined {
  for (const name of [edgeControlHeader, "cloudflare-cdn-cache-control", "cdn-cache-control"]) {
    const header = headers.get(name);
    if (header === null) continue;
    const directives = directivesOf(header);
    if (forbidsReuse(directives) || header.split(",").every((part) => wellFormed.test(part))) return directives;
  }
  return undefined;
}

function secondsOf(directives: Directives, name: string): number | undefined {
  const text = directives.get(name);
  // RFC 9111, 1.2.2: an invalid lifetime counts as expired.
  return text === undefined ? undefined : /^\d+$/.test(text) ? Math.min(Number(text), 2 ** 31) : 0;
}

/** RFC 9111, 5.1: the first of several values counts, and an invalid one is ignored. */
function ageOf(headers: Headers): number {
  const [first = ""] = namesIn(headers.get("age"));
  return /^\d+$/.test(first) ? Number(first) : 0;
}

/** The lifetime by Expires. It never ends later than the edge's own clock says. An invalid date counts as expired. */
function secondsUntilExpires(headers: Headers, now: number): number | undefined {
  if (!headers.has("expires")) return undefined;
  const madeAt = Math.max(timeOf(headers.get("date")) ?? 0, now - 1000 * ageOf(headers));
  return Math.max(0, Math.floor(((timeOf(headers.get("expires")) ?? 0) - madeAt) / 1000));
}

/** Only the form that RFC 9110, 5.6.7 lets senders use. `Date.parse` alone reads "0" as the year 2000. */
function timeOf(text: string | null): number | undefined {
  const time = Date.parse(text ?? "");
  return Number.isFinite(time) && new Date(time).toUTCString() === text ? time : undefined;
}

/**
 * Cache-Control for a browser. Browsers subtract the answer's age, which can be a day at the edge. So an hour in the browser must
 * be written as a day and an hour.
 *
 * @param leftSeconds until the edge's copy expires; a browser's never lives longer
 */
export function browserControl(allowed: number, leftSeconds: number, ageSeconds: number, isImmutable: boolean): string {
  const seconds = Math.max(0, Math.min(allowed, leftSeconds));
  if (seconds === 0) return "no-cache";
  return `public, max-age=${seconds + ageSeconds}, ${isImmutable ? "immutable" : "must-revalidate"}`;
}
