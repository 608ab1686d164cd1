import type * as pulumi from "@pulumi/pulumi";
import { beforeRouter } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { firstFilter } from "./first-filter";
import { consistencyHeader, edgeTenantHeader, edgeTierHeader, tenantHeader, tierHeader } from "./headers";
import { luaFilter } from "./lua";
import { namedHosts, type RoutePlace } from "./routes";

/** The names under which `lua/entry.lua` saves the edge's headers. It removes all headers with the platform's prefix. */
export const savedEdgeHeaders: Readonly<Record<string, string>> = {
  [edgeTenantHeader]: "omega-edge-tenant",
  [edgeTierHeader]: "omega-edge-tier",
  [consistencyHeader]: "omega-edge-consistency",
};
const restoredHeaders: Readonly<Record<string, string>> = {
  "omega-edge-tenant": tenantHeader,
  "omega-edge-tier": tierHeader,
  "omega-edge-consistency": consistencyHeader,
};

interface HeaderMutation {
  remove?: string;
  append?: { header: { key: string; value: string }; append_action: string };
}

const copy = (from: string, to: string, append_action: string): HeaderMutation => ({
  append: { header: { key: to, value: `%REQ(${from})%` }, append_action },
});

/**
 * Sets the tenant by its host, as the edge found it, for requests without a token. It runs after the tokens are checked, which
 * set the same headers, and after the rate limits, which read them: anybody can call a tenant's host, and would use up the
 * tenant's limit. It also restores the consistency that the edge asked for.
 */
export function edgeTenantPatch(): EnvoyPatch {
  return beforeRouter("GATEWAY", {
    name: "envoy.filters.http.header_mutation.edge_tenant",
    typed_config: {
      "@type": "type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation",
      mutations: {
        request_mutations: Object.entries(restoredHeaders).flatMap(([from, to]) => [
          copy(from, to, "ADD_IF_ABSENT"),
          { remove: from },
        ]),
      },
    },
  });
}

/**
 * Gives services the visitor's host. An edge can only send requests to a region's own host, but frameworks build links and
 * redirects with the request's host, and compare a form's origin with it. The route doesn't change, because it decided on access.
 *
 * @param hosts that are allowed. Default: any, for an edge with a client certificate
 */
export function visitorsHostPatch(edgeHost: string, hosts?: readonly string[]): EnvoyPatch {
  const { typed_config } = createHostFilter(edgeHost, hosts);
  const name = "envoy.filters.http.lua.visitors_host";
  return beforeRouter("GATEWAY", { name, typed_config: { ...typed_config, clear_route_cache: false } });
}

/** Restores these hosts before route and access are decided. Other hosts, such as those of tenants, get the routes of the edge's host. */
export function hostRoutingPatches(
  edgeHost: string | undefined,
  hosts: readonly string[],
  routes: readonly RoutePlace[],
): EnvoyPatch[] {
  if (edgeHost === undefined || hosts.length === 0) return [];
  // A route that names the edge's host is meant for all of the edge's visitors.
  if (namedHosts(routes).includes(edgeHost)) return [];
  return [firstFilter({ ...createHostFilter(edgeHost, hosts), name: "envoy.filters.http.lua.routed_host" })];
}

function createHostFilter(edgeHost: string, hosts: readonly string[] | undefined): pulumi.Inputs {
  const allowedHosts = hosts && Object.fromEntries(hosts.map((host) => [host, true]));
  return luaFilter("host", { edge_host: edgeHost, hosts: allowedHosts });
}
