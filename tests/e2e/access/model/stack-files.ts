/** Writes a table as its owners would. */

import {
  authentication,
  newestDefaults,
  previews,
  previewStack,
  type Sections,
  service,
  stack,
  teamStack,
  tenant,
} from "../stacks";
import type { Route, Table } from "./model";

export const allowedOrigin = "https://site.example";
export const redirectHost = "elsewhere.example";
export const domainOfGlobex = "work.globex-tenant.net";

/** @param clientAuthority of the edge's certificate */
export function stackFilesOf(table: Table, clientAuthority: string): Record<string, Sections> {
  const { hosts, grants, hasEdge, hasPreview, forwardsToken } = table;
  const defaultsVersion = table.hasOlderDefaults ? "0.5.0" : newestDefaults;
  const hasTeam = grants.length > 0;
  const gateway = {
    hosts,
    authentication: { ...authentication, forwardsToken },
    rateLimits: { requestsPerMinute: { free: 6000, pro: 6000, enterprise: 6000 } },
    ...(hasPreview && { previews }),
    ...(hasEdge && { clientAuthority }),
  };
  const tenancy = { domain: "books.example", customDomainTarget: "customers.books.example" };
  const dev = stack({
    defaultsVersion,
    gateway,
    services: servicesOf(table, "region"),
    tenants: tenantsOf(table),
    ...(hasTeam && { teams: [{ name: "a", routes: grants }] }),
    ...(hasEdge && { edge: {}, cache: {}, tenancy }),
  });
  return {
    dev,
    ...(hasTeam && { "dev-a": teamStack(servicesOf(table, "team"), defaultsVersion) }),
    ...(hasPreview && { preview: previewStack }),
  };
}

function tenantsOf({ tenants, hasEdge }: Table): object[] {
  return tenants.map(({ id, ...settings }) => {
    const customDomains = hasEdge && id === "globex" ? [domainOfGlobex] : undefined;
    return tenant(id, { ...settings, customDomains });
  });
}

function servicesOf(table: Table, owner: Route["owner"]): object[] {
  const routes = table.routes.filter((route) => route.owner === owner);
  const names = new Set(routes.map((route) => route.service));
  const cache = table.hasEdge && owner === "region" ? { profile: "shared" } : undefined;
  return [...names].map((name) => {
    const own = routes.filter((route) => route.service === name);
    return service(name, own.map(written), { cache });
  });
}

function written(route: Route, index: number): object {
  const { path, hosts, isPublic, version, authorization, rewritesTo } = route;
  const urlRewrite = { path: { type: "ReplacePrefixMatch", replacePrefixMatch: rewritesTo } };
  return {
    path,
    hosts,
    isPublic,
    version,
    authorization,
    // A preview's stream needs the name of its parent's route, and a generated name may depend on the hosts.
    ...(route.isStream && { kind: "stream", name: `${route.service}-stream-${index}` }),
    ...(route.hasCors && { cors: { origins: [allowedOrigin] } }),
    ...(route.redirects && { filters: [{ type: "RequestRedirect", requestRedirect: { hostname: redirectHost } }] }),
    ...(rewritesTo && { filters: [{ type: "URLRewrite", urlRewrite }] }),
  };
}
