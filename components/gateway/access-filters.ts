/** The filters between the check of a token and the AuthorizationPolicies. They find the caller, and what the chosen route asks of it. */

import type * as pulumi from "@pulumi/pulumi";
import { beforeRouter } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { applyDefaults } from "../shared/arguments";
import { picked } from "../shared/inputs";
import { type Access, accessOf } from "./access-rules";
import { claimDefaults, type TokenAuthentication } from "./authentication";
import { afterTokenCheck, firstFilter } from "./first-filter";
import type { GatewayArgs, GatewayGuest } from "./gateway-args";
import { luaFilter } from "./lua";
import { pathRefusal } from "./paths";
import { previewHosts } from "./previews";
import { addHeaders } from "./requests";
import { hostsAmong, type RouteAccess } from "./routes";
import { tenantList } from "./tenants";

export interface AccessSettings extends Pick<
  GatewayArgs,
  "routes" | "previews" | "tenants" | "tenantDomain" | "readsTenantLists"
> {
  hosts: string[];
  edgeHost?: string;
  routesNamespace: string;
  guests: GatewayGuest[];
  authentication?: TokenAuthentication;
  /** Whether an earlier filter replaces the edge's host by the visitor's. */
  restoresHost: boolean;
}

type Grant = { namespace: string; host: string; path: string; access: Access; route?: string };

function grantsOf(namespace: string, routes: (RouteAccess & { name?: string })[], hosts: string[]): Grant[] {
  const routeHosts = hostsAmong(routes);
  return routes.flatMap((route) => {
    const grant = { namespace, path: route.path, access: accessOf(route), route: route.name };
    return routeHosts(route, hosts).map((host) => ({ ...grant, host }));
  });
}

const isWildcard = ({ host }: Grant): number => Number(host.startsWith("*"));

/** The router takes the most specific host, and there the longest path. */
const inRoutersOrder = (one: Grant, other: Grant): number =>
  isWildcard(one) - isWildcard(other) ||
  other.host.length - one.host.length ||
  other.path.length - one.path.length ||
  JSON.stringify(one).localeCompare(JSON.stringify(other), "en");

function allGrants({ routesNamespace, routes, guests, hosts }: AccessSettings): Grant[] {
  const ofGuests = guests.flatMap((guest) => {
    // A program may pass a guest's own routes. Their names and their authorization are the guest's to change.
    const granted = guest.routes.map((route) => picked(route, "hosts", "path", "isPublic"));
    return grantsOf(guest.namespace, granted, hosts);
  });
  return [...grantsOf(routesNamespace, routes, hosts), ...ofGuests].sort(inRoutersOrder);
}

/** Begins with the chosen route's name, and ends with its service's host. A script can see the service only in a header. */
const routeHeader = "x-omega-route";

/** The service tells whose route it is. With a public version, a policy of 0.6.0 reads the header until the update has deleted that policy. */
const needsRouteHeader = ({ guests, routes }: AccessSettings): boolean =>
  guests.length > 0 || routes.some(({ isPublic, version }) => isPublic === true && version !== undefined);

const mutation = (name: string, request_mutations: object[]): pulumi.Inputs => ({
  name: `envoy.filters.http.header_mutation.${name}`,
  typed_config: {
    "@type": "type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation",
    mutations: { request_mutations },
  },
});

/** Lists the scripts whose work `lua/access.lua` relies on. It rejects each request that one of them hasn't finished. */
function listEarlierScripts(settings: AccessSettings): string[] {
  return [
    ...(settings.restoresHost ? ["host"] : []),
    "entry",
    ...(settings.authentication === undefined ? [] : ["credentials"]),
    ...(needsRouteHeader(settings) ? ["caller"] : []),
  ];
}

/** Apply them before all other patches, whose filters then run earlier. */
export function accessPatches(settings: AccessSettings): EnvoyPatch[] {
  const { authentication, edgeHost: edge_host, routesNamespace: routes_namespace } = settings;
  const [preview_hosts] = previewHosts(settings.previews);
  const guests = Object.fromEntries(settings.guests.map(({ namespace }) => [namespace, true]));
  const [append] = addHeaders({ [routeHeader]: "%ROUTE_NAME%.%UPSTREAM_CLUSTER_RAW%" }, "OVERWRITE_IF_EXISTS_OR_ADD");
  const claims = authentication === undefined ? claimDefaults : applyDefaults(claimDefaults, authentication);
  const caller = {
    edge_host,
    preview_hosts,
    issuer: authentication?.issuer,
    audiences: authentication?.audiences,
    audience_claim: claims.audienceClaim,
    tenant_claim: claims.tenantClaim,
    tier_claim: claims.tierClaim,
    forwards_token: authentication?.forwardsToken === true,
    requires_tenant: authentication?.requiresTenant === true,
    reads_tenant_lists: settings.readsTenantLists === true,
    tenant_domain: settings.tenantDomain,
    tenants: tenantList(settings.tenants ?? []),
  };
  const has_route_header = needsRouteHeader(settings);
  const access = {
    edge_host,
    preview_hosts,
    routes_namespace,
    guests,
    grants: allGrants(settings),
    has_route_header,
    earlier_scripts: listEarlierScripts(settings),
    path_refusal: pathRefusal,
  };
  const libraries = ["claims", "routes", "grants", "lookup"];
  const inserted = authentication === undefined ? firstFilter : afterTokenCheck;
  // Each Lua filter costs CPU time, so one does all where it can.
  if (!has_route_header) {
    return [inserted(luaFilter("access", { ...caller, ...access }, [...libraries, "identity"]))];
  }
  const filters = [
    luaFilter("caller", caller, ["claims", "identity"]),
    mutation("set_route", [{ append }]),
    luaFilter("access", access, libraries),
  ];
  return [
    ...filters.reverse().map(inserted),
    beforeRouter("GATEWAY", mutation("remove_route", [{ remove: routeHeader }])),
  ];
}
