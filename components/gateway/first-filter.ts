import type * as pulumi from "@pulumi/pulumi";
import type { EnvoyPatch } from "../mesh/istio";

const connectionManager = "envoy.filters.network.http_connection_manager";

/** Inserts a filter before those that decide on access. Of several patches the last one comes first. */
export const firstFilter = (filter: pulumi.Inputs): EnvoyPatch => ({
  applyTo: "HTTP_FILTER",
  match: { context: "GATEWAY", listener: { filterChain: { filter: { name: connectionManager } } } },
  patch: { operation: "INSERT_FIRST", value: filter },
});
