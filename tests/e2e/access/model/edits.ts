/** Generates the edits of access that a team ships together with new code. */

import type { Dice } from "./dice";
import type { Route, Table } from "./model";
import { authorizations } from "./tables";

type Edit = (route: Route, dice: Dice) => Route[];

const pathBelow = ({ path }: Route, segment: string): string => `${path}/${segment}`.replace("//", "/");

function createRouteBelow(route: Route, segment: string, access: Partial<Route>): Route {
  const { owner, service, hosts } = route;
  return { owner, service, hosts, path: pathBelow(route, segment), isPublic: false, ...access };
}

const addProtected: Edit = (route, dice) => {
  const authorization = dice.pick([...authorizations, undefined]);
  return [route, createRouteBelow(route, "users", { authorization })];
};

const addProtectedWithLogin: Edit = (route, dice) => {
  const area = createRouteBelow(route, "users", { authorization: dice.pick(authorizations) });
  return [route, area, createRouteBelow(area, "1", { isPublic: true })];
};

const requireToken: Edit = (route) => [{ ...route, isPublic: false, authorization: undefined }];
const requireClaims: Edit = (route, dice) => [{ ...route, isPublic: false, authorization: dice.pick(authorizations) }];
const makePublic: Edit = (route) => [{ ...route, isPublic: true, authorization: undefined }];
const remove: Edit = () => [];

const tighteningEdits = [addProtected, addProtected, addProtectedWithLogin, requireClaims];
const allEdits = [...tighteningEdits, requireToken, requireToken, makePublic, makePublic, remove];

/** Returns the table after some edits. Each stack with routes gets one that protects more. */
export function editTable(table: Table, dice: Dice): Table {
  let { routes } = table;
  const apply = (edit: Edit, candidates: Route[]): void => {
    const target = dice.pick(candidates);
    routes = routes.flatMap((route) => (route === target ? edit(route, dice) : [route]));
  };
  for (const owner of ["region", "team"]) {
    const listOwn = (): Route[] => routes.filter((route) => route.owner === owner && !route.redirects);
    apply(dice.pick(tighteningEdits), listOwn());
    for (let count = dice.pick([0, 1, 2, 3]); count > 0; count--) apply(dice.pick(allEdits), listOwn());
  }
  return { ...table, routes };
}
