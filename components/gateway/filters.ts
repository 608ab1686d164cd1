/** The Gateway API's filters, in its own form: https://gateway-api.sigs.k8s.io/reference/spec/#httproutefilter */

export enum RouteFilterType {
  RequestHeaderModifier = "RequestHeaderModifier",
  ResponseHeaderModifier = "ResponseHeaderModifier",
  UrlRewrite = "URLRewrite",
  RequestRedirect = "RequestRedirect",
}

export interface RouteFilter {
  /** The kind of filter. Its settings are in the key of the same name. */
  type: RouteFilterType;
  /** Changes the headers that the service gets. */
  requestHeaderModifier?: HeaderModifier;
  /** Changes the headers of the answer. */
  responseHeaderModifier?: HeaderModifier;
  /** Changes the host or path that the service gets. Access is decided by the original ones. */
  urlRewrite?: UrlRewrite;
  /** Answers with a redirect. No service gets the request. */
  requestRedirect?: RequestRedirect;
}

export interface HeaderModifier {
  /** Headers that replace those of the same name. @default none */
  set?: HttpHeader[];
  /** Headers that are added to those of the same name. @default none */
  add?: HttpHeader[];
  /** Names of headers to remove. @default none */
  remove?: string[];
}

export interface HttpHeader {
  /** Name of the header. */
  name: string;
  /** Its value. Write %% for a percent sign. */
  value: string;
}

export interface UrlRewrite {
  /** The new host. @default that of the request */
  hostname?: string;
  /** The new path. @default that of the request */
  path?: PathModifier;
}

export interface RequestRedirect extends UrlRewrite {
  /** http or https. @default that of the request */
  scheme?: string;
  /** The new port. From 1 to 65,535. @default that of the scheme */
  port?: number;
  /** 301, 302, 303, 307 or 308. @default 302 */
  statusCode?: number;
}

export enum PathModifierType {
  ReplaceFullPath = "ReplaceFullPath",
  ReplacePrefixMatch = "ReplacePrefixMatch",
}

export interface PathModifier {
  /** What is replaced. The new text is in the key of the same name. */
  type: PathModifierType;
  /** Replaces the whole path. */
  replaceFullPath?: string;
  /** Replaces the route's own path at the start. A single slash removes that path. */
  replacePrefixMatch?: string;
}

export interface FilteredRoute {
  path: string;
  filters?: RouteFilter[];
}

export const redirects = ({ filters = [] }: FilteredRoute): boolean =>
  filters.some(({ type }) => type === RouteFilterType.RequestRedirect);

export const rewriteOf = ({ filters = [] }: FilteredRoute): UrlRewrite | undefined =>
  filters.find(({ type }) => type === RouteFilterType.UrlRewrite)?.urlRewrite;

/** The route's path as its services see it, without a slash at the end. */
export function servedPath(route: FilteredRoute): string {
  const { replaceFullPath, replacePrefixMatch } = rewriteOf(route)?.path ?? {};
  return (replaceFullPath ?? replacePrefixMatch ?? route.path).replace(/(?<=.)\/+$/, "");
}

/** The filters, and one more request header. A route can have each type of filter only once. */
export function withRequestHeader({ filters = [] }: FilteredRoute, header: HttpHeader): RouteFilter[] {
  const type = RouteFilterType.RequestHeaderModifier;
  const own = filters.find((filter) => filter.type === type)?.requestHeaderModifier;
  const requestHeaderModifier = { ...own, set: [...(own?.set ?? []), header] };
  return [...filters.filter((filter) => filter.type !== type), { type, requestHeaderModifier }];
}
