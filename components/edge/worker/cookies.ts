import type { EdgeRoute } from "./bindings";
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

/**
 * Whether an answer that was made without the visitor's cookies would replace one of them, or says that it depends on them. An answer
 * that sets only new cookies is right as it is: it may have used up a link for signing in, so a second request would fail.
 */
export function needsCookies({ headers }: Response, request: Request, route: EdgeRoute | undefined): boolean {
  if (!request.headers.has("cookie") || route?.cacheKeyHeaders?.includes("cookie") === true) return false;
  const set = headers.getSetCookie().map(nameOf);
  if (set.length === 0) return namesIn(headers.get("vary")).includes("cookie");
  return cookieNames(request).some((name) => set.includes(name));
}
