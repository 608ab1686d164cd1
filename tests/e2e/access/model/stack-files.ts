/** Writes a table as its owners would. */

import { createHash } from "node:crypto";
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

/**
 * @param clientAuthority of the edge's certificate
 * @param tag of the services' images
 */
export function stackFilesOf(table: Table, clientAuthority: string, tag = "1.0.0"): Record<string, Sections> {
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
    services: servicesOf(table, "region", tag),
    tenants: tenantsOf(table),
    ...(hasTeam && { teams: [{ name: "a", routes: grants }] }),
    ...(hasEdge && { edge: {}, cache: {}, tenancy }),
  });
  return {
    dev,
    ...(hasTeam && { "dev-a": teamStack(servicesOf(table, "team", tag), defaultsVersion) }),
    ...(hasPreview && { preview: previewStack }),
  };
}

function tenantsOf({ tenants, hasEdge }: Table): object[] {
  return tenants.map(({ id, ...settings }) => {
    const customDomains = hasEdge && id === "globex" ? [domainOfGlobex] : undefined;
    return tenant(id, { ...settings, customDomains });
  });
}

function servicesOf(table: Table, owner: Route["owner"], tag: string): object[] {
  const routes = table.routes.filter((route) => route.owner === owner);
  const names = new Set(routes.map((route) => route.service));
  const cache = table.hasEdge && owner === "region" ? { profile: "shared" } : undefined;
  return [...names].map((name) => {
    const own = routes.filter((route) => route.service === name);
    return service(name, own.map(written), { cache, image: `registry.example.com/${name}:${tag}` });
  });
}

/** Returns a name that stays the same when other routes come or go. */
function createStreamName({ service: name, path, hosts, version }: Route): string {
  const digest = createHash("sha256").update(JSON.stringify([path, hosts, version]));
  return `${name}-stream-${digest.digest("hex").slice(0, 8)}`;
}

function written(route: Route): object {
  const { path, hosts, isPublic, version, authorization, rewritesTo } = route;
  const urlRewrite = { path: { type: "ReplacePrefixMatch", replacePrefixMatch: rewritesTo } };
  return {
    path,
    hosts,
    isPublic,
    version,
    authorization,
    // A preview's stream needs the name of its parent's route, and a generated name may depend on the hosts.
    ...(route.isStream && { kind: "stream", name: createStreamName(route) }),
    ...(route.hasCors && { cors: { origins: [allowedOrigin] } }),
    ...(route.redirects && { filters: [{ type: "RequestRedirect", requestRedirect: { hostname: redirectHost } }] }),
    ...(rewritesTo && { filters: [{ type: "URLRewrite", urlRewrite }] }),
  };
}
