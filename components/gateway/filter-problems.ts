/** What the API server or Envoy would refuse in a route's filters. Envoy would then take no update of any route. */

import { subdomain } from "../kubernetes/names";
import { portBounds } from "../service/ports";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";
import {
  type HeaderModifier,
  type PathModifier,
  PathModifierType,
  redirects,
  type RequestRedirect,
  rewriteOf,
  type RouteFilter,
  RouteFilterType,
} from "./filters";
import { platformPrefix } from "./headers";
import { type GatewayRoute, isStream } from "./routes";

const filterKeys: Record<RouteFilterType, keyof RouteFilter> = {
  [RouteFilterType.RequestHeaderModifier]: "requestHeaderModifier",
  [RouteFilterType.ResponseHeaderModifier]: "responseHeaderModifier",
  [RouteFilterType.UrlRewrite]: "urlRewrite",
  [RouteFilterType.RequestRedirect]: "requestRedirect",
};
const pathKeys: Record<PathModifierType, keyof PathModifier> = {
  [PathModifierType.ReplaceFullPath]: "replaceFullPath",
  [PathModifierType.ReplacePrefixMatch]: "replacePrefixMatch",
};
const redirectStatuses = [301, 302, 303, 307, 308];
const mostHeaders = 16;
const headerName = /^[\w!#$%&'*+.^`|~-]{1,256}$/;
const headerValue = /^[ -~]{1,4096}$/;
const newPath = /^\/[\w.~!$&'()*+,;=:@%/-]{0,1023}$/;

const unless = (isRight: boolean, path: string, reason: string): ArgumentProblem[] =>
  isRight ? [] : [{ path, reason }];

/** @param at path of the route */
export function filterProblems(route: GatewayRoute, at: string): ArgumentProblem[] {
  const { filters = [] } = route;
  const problems = filters.flatMap((filter, index) => {
    const path = `${at}.filters[${index}]`;
    const first = filters.findIndex(({ type }) => type === filter.type);
    return [
      ...unless(first === index, `${path}.type`, `${filter.type} is in filters[${first}] too: merge both`),
      ...unionProblems(path, filter, filterKeys),
      ...headerProblems(`${path}.requestHeaderModifier`, filter.requestHeaderModifier, true),
      ...headerProblems(`${path}.responseHeaderModifier`, filter.responseHeaderModifier, false),
      ...targetProblems(`${path}.urlRewrite`, filter.urlRewrite),
      ...targetProblems(`${path}.requestRedirect`, filter.requestRedirect),
    ];
  });
  if (!redirects(route)) return problems;
  return [
    ...problems,
    ...unless(rewriteOf(route) === undefined, `${at}.filters`, "can't both redirect and rewrite: remove one of them"),
    ...unless(!isStream(route), `${at}.kind`, "must be left out: a redirect is no stream"),
  ];
}

/** The type names the only key that is set. */
function unionProblems<Union extends { type: string }>(
  at: string,
  union: Union,
  keys: Record<string, keyof Union & string>,
): ArgumentProblem[] {
  const own = keys[union.type];
  if (own === undefined) return [{ path: `${at}.type`, reason: `must be one of ${Object.keys(keys).join(", ")}` }];
  return Object.values(keys).flatMap((key) =>
    key === own
      ? unless(union[key] !== undefined, `${at}.${key}`, `is missing: the type ${union.type} needs it`)
      : unless(union[key] === undefined, `${at}.${key}`, `must be left out: the type is ${union.type}`),
  );
}

function headerProblems(at: string, modifier: HeaderModifier | undefined, isRequest: boolean): ArgumentProblem[] {
  const { set = [], add = [], remove = [] } = modifier ?? {};
  const lists: Record<string, { name: string; value?: string }[]> = {
    set,
    add,
    remove: remove.map((name) => ({ name })),
  };
  return Object.entries(lists).flatMap(([key, headers]) => {
    const names = headers.map(({ name }) => name.toLowerCase());
    const problems = names.flatMap((name, index) => {
      const path = `${at}.${key}[${index}]`;
      const isOfPlatform = isRequest && name.startsWith(platformPrefix);
      return [
        ...unless(headerName.test(name), path, `"${name}" must be a header's name`),
        ...unless(names.indexOf(name) === index, path, `${name} is in the list twice: remove one`),
        ...unless(name !== "host", path, "can't change the host: use hostname of a URLRewrite"),
        ...unless(!isOfPlatform, path, `${name} belongs to the platform, and services trust it: choose another name`),
        ...valueProblems(`${path}.value`, headers[index]?.value),
      ];
    });
    return [
      ...problems,
      ...unless(names.length <= mostHeaders, `${at}.${key}`, `must have at most ${mostHeaders} headers`),
    ];
  });
}

function valueProblems(at: string, value: string | undefined): ArgumentProblem[] {
  if (value === undefined) return [];
  return [
    ...unless(headerValue.test(value), at, "must be one line of 1 to 4096 ASCII characters"),
    ...unless(
      !value.replaceAll("%%", "").includes("%"),
      at,
      "has a percent sign, which starts a variable in Envoy: write %%",
    ),
  ];
}

function targetProblems(at: string, target: RequestRedirect | undefined): ArgumentProblem[] {
  const { hostname, path, scheme = "https", port, statusCode = 302 } = target ?? {};
  const text = path?.replaceFullPath ?? path?.replacePrefixMatch ?? "/";
  return [
    ...unless(
      hostname === undefined || subdomain.test(hostname),
      `${at}.hostname`,
      "must be a host such as www.example.com",
    ),
    ...(path === undefined ? [] : unionProblems(`${at}.path`, path, pathKeys)),
    ...unless(newPath.test(text), `${at}.path`, `"${text}" must be a path such as / or /new, without a query`),
    ...unless(["http", "https"].includes(scheme), `${at}.scheme`, "must be http or https"),
    ...wholeNumberProblems(`${at}.port`, port, ...portBounds),
    ...unless(
      redirectStatuses.includes(statusCode),
      `${at}.statusCode`,
      `must be one of ${redirectStatuses.join(", ")}`,
    ),
  ];
}
