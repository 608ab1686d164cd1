/** Compares what came of a request with the model. */

import type { Seen } from "../application";
import type { Answer } from "../client";
import {
  admits,
  admitsTenant,
  chosenRoute,
  forwardedPath,
  identityOf,
  isAtHost,
  type Route,
  routeAmong,
  routeOfHandler,
  type Table,
  type Visit,
} from "./model";
import { bindingReasons, possibleReasons, reasonAmong } from "./reasons";
import { redirectHost } from "./stack-files";
import { forgedValue } from "./visits";

const faultPrefix = "FAULT: ";
const fault = (text: string): string => faultPrefix + text;
export const isFault = (verdict: string): boolean => verdict.startsWith(faultPrefix);

/** @param arrivals what services got during the request, and what a cached answer was made for */
export function verdictOf(table: Table, visit: Visit, answer: Answer, arrivals: Seen[]): string {
  const route = chosenRoute(table, visit);
  const isAdmitted = route !== undefined && admits(route, visit) && admitsTenant(table, visit);
  const isWrongHandler = (seen: Seen) => !isAdmitted || !mayRunHandler(table, visit, seen);
  if (arrivals.some(isWrongHandler)) return fault(`wrongly reached a handler ${circumstanceOf(table, visit)}`);
  if (answer.status === 0) return fault("got no answer");

  const isRedirected = answer.headers.location?.includes(redirectHost) === true;
  const isPreflight = visit.preflight === "usual" && route?.hasCors === true && admitsTenant(table, visit);
  if (route === undefined || !(isAdmitted || isPreflight)) {
    return isRedirected ? fault("redirected instead of refused") : refusalOf(table, visit);
  }

  const allowsOrigin = answer.status < 300 && "access-control-allow-origin" in answer.headers;
  if (isPreflight && arrivals.length > 0) return fault("a preflight reached a service");
  if (isPreflight && allowsOrigin) return "preflight answered";

  const situation = { table, visit, route };
  const binding = reasonAmong(bindingReasons, situation);
  if (arrivals.length === 0 && !isRedirected) {
    const reason = binding ?? reasonAmong(possibleReasons, situation);
    return reason === undefined ? fault("refused without a reason") : `refused because ${reason}`;
  }
  if (binding !== undefined) return fault(`passed although ${binding}`);
  if (isRedirected) return route.redirects ? "redirected" : fault("took another route");
  if (answer.seen === undefined) return fault("the service's answer was lost");
  const [mistake] = arrivals.flatMap((seen) => mistakeIn(seen, table, visit, route) ?? []);
  return mistake === undefined ? "served" : fault(mistake);
}

function circumstanceOf(table: Table, visit: Visit): string {
  if (visit.credentials.kind === "none") return "without credentials";
  return admitsTenant(table, visit) ? "with unfit credentials" : "for a tenant without access";
}

/** For a request that its host's routes don't admit. */
function refusalOf(table: Table, visit: Visit): string {
  const declared = table.routes.filter((route) => isAtHost(table, route, visit));
  const hidden = routeAmong(declared, visit);
  const isNeedless = hidden !== undefined && admits(hidden, visit) && admitsTenant(table, visit);
  return isNeedless ? "refused because the host's own routes hide a wildcard's" : "refused as declared";
}

function mayRunHandler(table: Table, visit: Visit, { service, handler }: Seen): boolean {
  const route = routeOfHandler(table, visit, service, handler);
  return route === undefined || admits(route, visit);
}

function mistakeIn(seen: Seen, table: Table, visit: Visit, route: Route): string | undefined {
  const isOfPreview = seen.namespace.includes("pr-");
  const isRightService = seen.service === route.service && isOfPreview === Boolean(visit.isAtPreview);
  if (!isRightService || route.redirects) return "took another route";
  const [path] = seen.url.split("?");
  if (path !== forwardedPath(route, visit.path)) return "the service got another path";
  if (seen.rawHeaders.some((text) => text.includes(forgedValue))) return "a forged header arrived";
  for (const [header, value] of Object.entries(identityOf(table, visit))) {
    if (seen.headers[header] !== value) return `wrong ${header}`;
  }
  const { kind, headers } = visit.credentials;
  const forwarded = kind === "valid" && !table.forwardsToken ? undefined : headers[0];
  return withoutScheme(seen.headers.authorization) === withoutScheme(forwarded) ? undefined : "wrong authorization";
}

const withoutScheme = (credentials = ""): string => credentials.replace(/^bearer /i, "");
