import { type GatewayRoute, PathModifierType, type RouteFilter, RouteFilterType } from "../../../components";

/** Whose scripts may call the carts. */
export const site = "https://shop.example.com";

export const routes: GatewayRoute[] = [
  { name: "catalog", path: "/catalog", isPublic: true, backends: [{ service: "catalog" }] },
  { name: "admin", path: "/catalog/admin", backends: [{ service: "admin" }] },
  { name: "help", path: "/catalog/admin/help", isPublic: true, backends: [{ service: "help" }] },
  { name: "special", hosts: ["special.shop.example.com"], path: "/catalog", backends: [{ service: "admin" }] },
  {
    name: "order",
    path: "/orders",
    timeoutMilliseconds: 500,
    maxBodyBytes: 2048,
    backends: [{ service: "order" }],
    tierBackends: [{ tier: "enterprise", backends: [{ service: "order-enterprise" }] }],
  },
  { name: "order-next", path: "/orders", version: "2", backends: [{ service: "order-next" }] },
  {
    name: "search",
    path: "/search",
    isPublic: true,
    backends: [
      { service: "search", weight: 80 },
      { service: "search-next", weight: 20 },
    ],
  },
  { name: "hedged", path: "/hedged", isPublic: true, hedgeMilliseconds: 500, backends: [{ service: "help" }] },
  { name: "cart", path: "/carts", cors: { origins: [site] }, backends: [{ service: "cart" }] },
];
export const services = [
  "catalog",
  "admin",
  "help",
  "order",
  "order-enterprise",
  "order-next",
  "search",
  "search-next",
  "cart",
];

const toHelp = { isPublic: true, backends: [{ service: "help" }] };
const prefix = (replacePrefixMatch: string) => ({
  path: { type: PathModifierType.ReplacePrefixMatch, replacePrefixMatch },
});
const rewrite = (to: string): RouteFilter[] => [{ type: RouteFilterType.UrlRewrite, urlRewrite: prefix(to) }];
const redirect = (requestRedirect: RouteFilter["requestRedirect"]): RouteFilter[] => [
  { type: RouteFilterType.RequestRedirect, requestRedirect },
];
const headers: RouteFilter[] = [
  { type: RouteFilterType.RequestHeaderModifier, requestHeaderModifier: { set: [{ name: "x-share", value: "5%%" }] } },
  {
    type: RouteFilterType.ResponseHeaderModifier,
    responseHeaderModifier: { set: [{ name: "x-frame-options", value: "DENY" }] },
  },
];

export const siteRoutes: GatewayRoute[] = [
  { name: "stripped", path: "/stripped", ...toHelp, filters: rewrite("/") },
  { name: "renamed", path: "/renamed", ...toHelp, filters: rewrite("/v2") },
  { name: "docs", hosts: ["docs.example.com"], path: "/", ...toHelp, filters: rewrite("/docs") },
  { name: "moved", path: "/moved", ...toHelp, filters: redirect(prefix("/new")) },
  { name: "lifted", path: "/lifted", ...toHelp, filters: redirect(prefix("/")) },
  {
    name: "blog",
    hosts: ["blog.example.com"],
    path: "/",
    ...toHelp,
    filters: redirect({ hostname: "www.example.com", statusCode: 301, ...prefix("/blog") }),
  },
  { name: "headers", path: "/headers", ...toHelp, filters: headers },
  { name: "costly", path: "/costly", ...toHelp, readRetries: 0 },
  { name: "app", path: "/", ...toHelp },
  { name: "www", hosts: ["www.example.com"], path: "/", isPublic: true, backends: [{ service: "search" }] },
  {
    name: "api",
    hosts: ["api.example.com"],
    path: "/",
    cors: { origins: ["*"] },
    maxBodyBytes: 2048,
    backends: [{ service: "cart" }],
  },
];
