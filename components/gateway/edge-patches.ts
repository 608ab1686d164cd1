import type * as pulumi from "@pulumi/pulumi";
import { beforeRouter } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { firstFilter } from "./first-filter";
import { consistencyHeader, edgeTenantHeader, edgeTierHeader, tenantHeader, tierHeader } from "./headers";
import { namedHosts, type RoutePlace } from "./routes";

/** Saves the edge's headers while all headers with the platform's names are removed, which anybody may have sent. */
const savedHeaders: Readonly<Record<string, string>> = {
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

/** Runs before headers with the platform's names are removed, so that only the edge's own ones are kept. */
export const keepsEdgeTenant: HeaderMutation[] = Object.entries(savedHeaders).flatMap(([from, to]) => [
  { remove: to },
  copy(from, to, "OVERWRITE_IF_EXISTS_OR_ADD"),
]);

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
  const typed_config = { ...hostScript(edgeHost, hosts), clear_route_cache: false };
  return beforeRouter("GATEWAY", { name: "envoy.filters.http.lua.visitors_host", typed_config });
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
  return [firstFilter({ name: "envoy.filters.http.lua.routed_host", typed_config: hostScript(edgeHost, hosts) })];
}

function hostScript(edgeHost: string, hosts: readonly string[] | undefined): pulumi.Inputs {
  const known = hosts?.map((host) => `["${host}"] = true`).join(", ");
  const script = `${known === undefined ? "" : `local known = { ${known} }\n`}function envoy_on_request(request)
  local headers = request:headers()
  local host = headers:get("x-forwarded-host")
  if host and headers:get(":authority") == "${edgeHost}"${known === undefined ? "" : " and known[host]"} then
    headers:replace(":authority", host)
  end
end`;
  return {
    "@type": "type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua",
    default_source_code: { inline_string: script },
  };
}
