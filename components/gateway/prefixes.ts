/**
 * The Gateway API replaces a prefix by whole segments, but Istio replaces its characters. On the route `/`, the prefix `/docs` would turn
 * `/a` into `/docsa`. A redirect from `/old` to `/` would turn `/old/a` into `//a`.
 */

import type { EnvoyPatch } from "../mesh/istio";
import type { RouteFilter, UrlRewrite } from "./filters";
import { type GatewayRoute, routePatches } from "./routes";

function endingWith<Target extends UrlRewrite>(end: string, target: Target | undefined): Target | undefined {
  const prefix = target?.path?.replacePrefixMatch?.replace(/\/+$/, "");
  if (target === undefined || prefix === undefined || prefix === "") return target;
  return { ...target, path: { ...target.path, replacePrefixMatch: prefix + end } };
}

/** The filters with the slashes that give the Gateway API's result in Istio. It drops one slash from the end of a rewrite. */
export const filtersForIstio = ({ path, filters }: GatewayRoute): RouteFilter[] | undefined =>
  filters?.map((filter) => ({
    ...filter,
    urlRewrite: endingWith(path === "/" ? "//" : "", filter.urlRewrite),
    requestRedirect: endingWith(path === "/" ? "/" : "", filter.requestRedirect),
  }));

/** For a redirect that strips its route's path, which no prefix can say. */
export function strippingPatches(route: GatewayRoute): EnvoyPatch[] {
  const strips = route.filters?.some(({ requestRedirect }) => requestRedirect?.path?.replacePrefixMatch === "/");
  if (strips !== true) return [];
  const regex_rewrite = { pattern: { regex: `^${route.path}/?` }, substitution: "/" };
  return routePatches(route, { redirect: { regex_rewrite } });
}
