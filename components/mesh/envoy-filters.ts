import type * as pulumi from "@pulumi/pulumi";
import type { EnvoyPatch } from "./istio";

const connectionManager = "envoy.filters.network.http_connection_manager";

/** Listeners of a patch: those for a service's own requests, or all of a gateway's. */
export type ListenerContext = "SIDECAR_INBOUND" | "GATEWAY";

/**
 * Inserts a filter before the router, so after the filters that identify the caller. Of several patches the first one comes
 * first.
 */
export function beforeRouter(context: ListenerContext, filter: pulumi.Inputs): EnvoyPatch {
  const subFilter = { name: "envoy.filters.http.router" };
  return {
    applyTo: "HTTP_FILTER",
    match: { context, listener: { filterChain: { filter: { name: connectionManager, subFilter } } } },
    patch: { operation: "INSERT_BEFORE", value: filter },
  };
}

/** Changes settings of HTTP connections, which hold for all filters. */
export function connectionManagerPatch(context: ListenerContext, settings: pulumi.Inputs): EnvoyPatch {
  const type = "type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager";
  return {
    applyTo: "NETWORK_FILTER",
    match: { context, listener: { filterChain: { filter: { name: connectionManager } } } },
    patch: { operation: "MERGE", value: { name: connectionManager, typed_config: { "@type": type, ...settings } } },
  };
}

/** Contexts of proxies that choose a replica. */
const callers = ["SIDECAR_OUTBOUND", "GATEWAY"];

/**
 * Keeps requests away from a replica that hangs. By default Envoy compares the open requests of only two replicas, and while replicas
 * warm up, open requests count too little.
 */
export const leastRequestPatches: EnvoyPatch[] = callers.map((context) => ({
  applyTo: "CLUSTER",
  match: { context },
  patch: {
    operation: "MERGE",
    value: {
      // By default a second ejection takes effect up to a second late, and so would the panic mode.
      common_lb_config: { update_merge_window: "0s" },
      least_request_lb_config: {
        choice_count: 8,
        active_request_bias: { default_value: 2, runtime_key: "omega.active_request_bias" },
      },
    },
  },
}));

/** In a sidecar's own answer when it can't connect to its service, or its queue is full. */
export const unreachedHeader = "x-omega-unreached";

const marked = (responseFlag: string): pulumi.Inputs => ({
  filter: { response_flag_filter: { flags: [responseFlag] } },
  headers_to_add: [{ header: { key: unreachedHeader, value: "true" } }],
});

/**
 * A sidecar answers 503 if its service's process has ended or is full. It marks these answers, so that the caller's proxy repeats
 * writes too. That proxy removes the mark, because a service that passed it on would be called twice.
 */
export const unreachedPatches: EnvoyPatch[] = [
  connectionManagerPatch("SIDECAR_INBOUND", {
    local_reply_config: {
      mappers: [
        marked("UF"),
        // To retry after an answer with a body, Envoy closes its HTTP/1.1 connection. Each refusal would cost a TLS handshake.
        { ...marked("UO"), body: { inline_string: "" } },
      ],
    },
  }),
  ...callers.map((context): EnvoyPatch => ({
    applyTo: "HTTP_ROUTE",
    match: { context, routeConfiguration: { vhost: { route: { action: "ROUTE" } } } },
    patch: {
      operation: "MERGE",
      value: {
        route: { retry_policy: { retriable_headers: [{ name: unreachedHeader, present_match: true }] } },
        response_headers_to_remove: [unreachedHeader],
      },
    },
  })),
];
