import type * as pulumi from "@pulumi/pulumi";
import type { EnvoyPatch } from "../mesh/istio";

const connectionManager = "envoy.filters.network.http_connection_manager";

/** Inserts a filter before those that decide on access. Of several patches the last one comes first. */
export const firstFilter = (filter: pulumi.Inputs): EnvoyPatch => ({
  applyTo: "HTTP_FILTER",
  match: { context: "GATEWAY", listener: { filterChain: { filter: { name: connectionManager } } } },
  patch: { operation: "INSERT_FIRST", value: filter },
});

const tokenCheck = { name: connectionManager, subFilter: { name: "envoy.filters.http.jwt_authn" } };

/** Inserts a filter after the one of a RequestAuthentication. Of several patches the last one comes first. */
export const afterTokenCheck = (filter: pulumi.Inputs): EnvoyPatch => ({
  applyTo: "HTTP_FILTER",
  match: { context: "GATEWAY", listener: { filterChain: { filter: tokenCheck } } },
  patch: { operation: "INSERT_AFTER", value: filter },
});
