/** Generates route tables. */

import { www } from "../stacks";
import type { Dice } from "./dice";
import type { Place, Route, Table, Tenant } from "./model";

export const kinds = ["plain", "wildcard", "edge", "team", "edge-team", "preview"] as const;
export type Kind = (typeof kinds)[number];

export const api = "api.books.example";
const wildcard = "*.books.example";
export const paths = [
  "/",
  "/api",
  "/api/v1",
  "/api/v1/docs",
  "/admin",
  "/admin/login",
  "/Admin",
  "/api/V1",
  "/myShop",
  "/a.b",
];

const tenants: Tenant[] = [
  { id: "acme", tier: "enterprise" },
  { id: "globex", tier: "pro" },
  { id: "hooli", tier: "enterprise", suspended: true },
];

const roles = { name: "roles", values: ["admin", "owner"] };
export const authorizations = [
  { scopes: ["read", "write"] },
  { claims: [roles] },
  { scopes: ["read"], claims: [roles] },
];
const foreignPolicies = [undefined, "gateway", undefined, "mesh", "gateway"] as const;
const halfWithAuthorization = authorizations.flatMap((authorization) => [authorization, undefined]);

/** @param number of the table among those of its kind. Any six in a row have each setting with older and newest defaults. */
export function generateTable(kind: Kind, number: number, dice: Dice): Table {
  const turn = number + kinds.indexOf(kind);
  const hasEdge = kind.startsWith("edge");
  const hasWildcard = kind === "wildcard" || (kind === "team" && number % 3 === 0);
  const hosts = hasWildcard ? dice.pick([[wildcard], [wildcard], [wildcard, www]]) : [www, api];
  const places = generatePlaces([...new Set([www, api, ...hosts])], dice);
  const grants = kind.endsWith("team") ? places.splice(3) : [];
  const routes = [
    ...places.map((place) => generateRoute(place, "region", dice)),
    ...grants.flatMap((grant) => routedParts(grant, dice)).map((place) => generateRoute(place, "team", dice)),
  ];
  return {
    hosts,
    routes: routes.flatMap((route) => withVersions(route, dice)),
    grants,
    tenants: hasEdge || dice.chance(0.6) ? tenants : [],
    hasEdge,
    hasPreview: kind === "preview",
    forwardsToken: turn % 3 === 0,
    hasOlderIstio: turn % 3 === 1,
    hasOlderDefaults: turn % 2 === 0,
    foreignPolicy: foreignPolicies[turn % foreignPolicies.length],
  };
}

function generatePlaces(namedHosts: string[], dice: Dice): Place[] {
  const places = new Map<string, Place>();
  const count = dice.pick([6, 7, 8]);
  while (places.size < count) {
    const path = places.size === 0 ? "/" : dice.pick(paths);
    const hosts = dice.chance(0.3) ? [dice.pick(namedHosts)] : undefined;
    const isPublic = dice.chance(path === "/" ? 0.7 : 0.45);
    places.set(`${hosts} ${path}`, { path, hosts, isPublic });
  }
  return [...places.values()];
}

/** A team routes all of a grant, a part of it, or nothing. */
function routedParts(grant: Place, dice: Dice): Place[] {
  const below = { ...grant, path: `${grant.path}/1`.replace("//", "/") };
  const atOneHost = { ...grant, hosts: grant.hosts ?? [api] };
  return dice.pick([[grant], [grant], [grant], [grant, below], [below], [atOneHost], []]);
}

/** Most routes share a service, which then has public and protected handlers. */
function generateRoute(place: Place, owner: Route["owner"], dice: Dice): Route {
  const service = `${owner}-${dice.pick(["web", "web", "web", "api"])}`;
  const rewritesTo = `/inner-${Buffer.from(`${place.hosts?.[0]?.[0] ?? ""}${place.path}`).toString("hex")}`;
  const ofRegion = owner === "region" ? [{ hasCors: true }, { hasCors: true }, { isStream: true }] : [];
  const feature = dice.pick<Partial<Route>>([{}, {}, {}, {}, { rewritesTo }, { redirects: true }, ...ofRegion]);
  const authorization = place.isPublic ? undefined : dice.pick(halfWithAuthorization);
  return { ...place, owner, service, authorization, ...feature };
}

function withVersions(route: Route, dice: Dice): Route[] {
  if (!dice.chance(0.2)) return [route];
  const second = { ...route, version: "2" };
  return dice.pick([[second], [route, { ...second, service: `${route.owner}-api` }]]);
}
