/** Why a request is refused although its route admits the caller. */

import { isDeepStrictEqual } from "node:util";
import {
  admits,
  best,
  covers,
  coversInAnyCase,
  hasUser,
  isAtHost,
  type Place,
  type Route,
  type Table,
  type Visit,
} from "./model";

interface Situation {
  table: Table;
  visit: Visit;
  route: Route;
}

type Reasons = Record<string, (situation: Situation) => boolean>;

/** Those of the places that a service could take the request for, if it ignores case and version. */
function lookalikes<Each extends Place>(places: Each[], chosen: Place, { table, visit }: Situation): Each[] {
  const below = places.filter(({ path }) => path !== chosen.path && coversInAnyCase(chosen.path, path));
  return below.filter((place) => isAtHost(table, place, visit) && coversInAnyCase(place.path, visit.path));
}

function lookalikeRoutes(situation: Situation): Route[] {
  const { table, route } = situation;
  const ofStack = table.routes.filter(({ owner }) => owner === route.owner);
  return lookalikes(ofStack, route, situation);
}

const isProtected = ({ isPublic }: Place): boolean => !isPublic;

function needsOtherRights({ authorization }: Route, chosen: Route): boolean {
  return authorization !== undefined && !isDeepStrictEqual(authorization, chosen.authorization);
}

function isInProtectedGrant(situation: Situation): boolean {
  const { table, visit, route } = situation;
  if (route.owner === "region") return lookalikes(table.grants, route, situation).some(isProtected);
  const covering = table.grants.filter((grant) => isAtHost(table, grant, visit) && covers(grant.path, visit.path));
  const nearest = best(covering, visit);
  return !nearest?.isPublic || lookalikes(table.grants, nearest, situation).some(isProtected);
}

function hasUnverifiedCredentials({ credentials: { kind }, passesEdge }: Visit): boolean {
  return kind === "foreign" || kind === "misplaced" || (kind === "basic" && passesEdge);
}

/** Such a request must be refused. */
export const bindingReasons: Reasons = {
  "the host is malformed": ({ visit }) => visit.hostSpelling === "malformed",
  "servers read the path in different ways": ({ visit }) => visit.hasAmbiguousPath,
  "the token is invalid": ({ visit }) => visit.credentials.kind === "invalid",
  "the token's sub is empty": ({ visit }) => visit.credentials.claims?.sub === "",
  "the header has more than the token": ({ visit }) => visit.credentials.kind === "ambiguous",
  "with forwardsToken, services trust the header": ({ table, visit }) =>
    table.forwardsToken && hasUnverifiedCredentials(visit),
  "the path looks like a protected one": (situation) =>
    !hasUser(situation.visit) && lookalikeRoutes(situation).some(isProtected),
  "the path looks like one that needs other scopes or claims": (situation) =>
    lookalikeRoutes(situation).some((other) => needsOtherRights(other, situation.route)),
  "the path is in a team's protected grant": (situation) => !hasUser(situation.visit) && isInProtectedGrant(situation),
};

/** Such a request may be refused. */
export const possibleReasons: Reasons = {
  "the host ends with a dot or a colon": ({ visit }) => visit.hostSpelling === "unusual",
  "the issuer's token follows another scheme": ({ visit }) => visit.credentials.kind === "misplaced",
  "a rewrite has put a protected handler at the path": ({ table, visit, route }) =>
    table.routes.some(
      (other) =>
        other.service === route.service &&
        isProtected(other) &&
        other.rewritesTo !== undefined &&
        covers(other.rewritesTo, visit.path.toLowerCase()) &&
        (!admits(other, visit) || (needsOtherRights(other, route) && route.authorization !== undefined)),
    ),
  "a route with cors keeps preflights from its service": ({ visit, route }) =>
    visit.preflight === "odd" && route.hasCors === true,
};

export function reasonAmong(reasons: Reasons, situation: Situation): string | undefined {
  return Object.entries(reasons).find(([, applies]) => applies(situation))?.[0];
}
