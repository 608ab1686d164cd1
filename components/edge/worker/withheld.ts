/** A cached route withholds the visitor's headers. These functions say when the service needs them after all. */

import type { EdgeRoute, EdgeSettings } from "./bindings";
import { namesIn } from "./freshness";

const nameOf = (cookie: string): string => (cookie.split("=", 1)[0] ?? "").trim();

/** Some runtimes join several Cookie headers with commas. */
const cookieNames = ({ headers }: Request): string[] => headers.get("cookie")?.split(/[;,]/).map(nameOf) ?? [];

const matches = (name: string, pattern: string): boolean =>
  pattern.endsWith("*") ? name.startsWith(pattern.slice(0, -1)) : name === pattern;

/** @param patterns names, or starts of names with a star */
export function hasCookie(request: Request, patterns: readonly string[] | undefined): boolean {
  if (patterns === undefined) return false;
  return cookieNames(request).some((name) => patterns.some((pattern) => matches(name, pattern)));
}

/** How applications turn away a visitor who isn't signed in. None of these is cached. */
const signInStatuses = [302, 303, 307, 401, 403];

/** Whether the answer refuses the visitor, or sends them to sign in: on another site, or on a page that is told where to return. */
function turnsAway({ status, headers }: Response, request: Request, hosts: readonly string[]): boolean {
  if (!signInStatuses.includes(status)) return false;
  if (status >= 400) return true;
  const location = headers.get("location") ?? "";
  if (!URL.canParse(location, request.url)) return false;
  const asked = new URL(request.url);
  const target = new URL(location, asked);
  if (target.host !== asked.host && !hosts.includes(target.host)) return true;
  const leadsBack = (value: string): boolean =>
    value.startsWith(asked.origin) || value.split("?", 1)[0] === asked.pathname;
  return [...target.searchParams.values()].some(leadsBack);
}

/**
 * The visitor's headers without which this anonymous answer is wrong for them. One that sets only new cookies and turns nobody away
 * is right as it is: it may have used up a link for signing in, so a second request would fail.
 */
export function missedHeaders(
  answer: Response,
  request: Request,
  route: EdgeRoute | undefined,
  { hosts, findsSignIns = false }: EdgeSettings,
): string[] {
  const { status, headers } = answer;
  const wasWithheld = (name: string): boolean =>
    name !== "accept-encoding" && route?.cacheKeyHeaders?.includes(name) !== true;
  if (headers.has("set-cookie")) {
    const replacesOne = hasCookie(request, headers.getSetCookie().map(nameOf));
    const isTurnedAway = findsSignIns && request.headers.has("cookie") && turnsAway(answer, request, hosts);
    const missesSession = replacesOne || isTurnedAway;
    return missesSession && wasWithheld("cookie") ? ["cookie"] : [];
  }
  const named = namesIn(headers.get("vary")).filter(wasWithheld);
  if (signInStatuses.includes(status) && wasWithheld("cookie")) named.push("cookie");
  if (named.length === 0 || status >= 500) return [];
  return [...request.headers.keys()].filter((name) => named.includes(name));
}
