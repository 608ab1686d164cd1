/** A sidecar's separate limit for anonymous uploads: requests without a token that the gateway forwards before their body is complete. */

import type * as pulumi from "@pulumi/pulumi";
import { adaptiveConcurrency } from "./adaptive";
import { type BulkheadLimits, Protocol } from "./bulkheads";
import { beforeRouter, connectionManagerPatch, unreachedHeader } from "./envoy-filters";
import type { EnvoyPatch } from "./istio";

/** The gateway sets it to `true` on anonymous uploads, and the sidecar removes it. */
export const uploadHeader = "x-omega-upload";

/** Envoy has a connection pool for each of its two priorities. Uploads and streams use this one, and all other requests the default one. */
export const longRequestPriority = "HIGH";

/** A replica with a lower concurrency limit is assumed to be unable to work on more at once, so its uploads queue. */
const minUnqueuedConcurrency = 80;

const hasUploadHeader = { name: uploadHeader, present_match: true };
const limiterName = `${adaptiveConcurrency.name}.uploads`;
const tooManyRequests = 429;
const grpcResourceExhausted = "8";

export interface UploadPoolArgs {
  /** The replica's limits for other requests. */
  limits: BulkheadLimits;
  protocol: Protocol;
  podPorts: number[];
}

/**
 * Returns the patches that give anonymous uploads their own pool. It admits as many as the replica's limit and queue together, and
 * rejects more with 429. A 503 would make the gateway eject the replica. So would uploads that time out in a queue behind stalled
 * ones, which is why only replicas with a low limit have a queue.
 */
export function createUploadPoolPatches({ limits, protocol, podPorts }: UploadPoolArgs): EnvoyPatch[] {
  const admitted = limits.inFlight + limits.queued;
  const inFlight = limits.inFlight < minUnqueuedConcurrency ? limits.inFlight : admitted;
  const limiterConfig = createLimiterConfig(admitted);
  return [
    createLongRequestPoolPatch("SIDECAR_INBOUND", inFlight, admitted),
    beforeRouter("SIDECAR_INBOUND", { name: limiterName, disabled: true, typed_config: limiterConfig }),
    createRejectionPatch(),
    ...podPorts.map((port) => createRoutePatch(port, protocol, limiterConfig)),
  ];
}

/** Sets the size of the pool for uploads and streams. If a proxy gets several of these patches, the first one counts. */
export function createLongRequestPoolPatch(
  context: "GATEWAY" | "SIDECAR_INBOUND",
  maxConnections: number,
  maxRequests: number,
): EnvoyPatch {
  const threshold = {
    priority: longRequestPriority,
    max_connections: maxConnections,
    max_pending_requests: maxRequests,
    max_requests: maxRequests,
    max_retries: maxRequests,
  };
  return {
    applyTo: "CLUSTER",
    match: { context },
    patch: { operation: "MERGE", value: { circuit_breakers: { thresholds: [threshold] } } },
  };
}

/**
 * Returns the configuration of a filter that limits open requests. With equal bounds, Envoy's adaptive limit is a fixed one. The pool's
 * own limit wouldn't do, because streams share the pool and enlarge it.
 */
function createLimiterConfig(limit: number): pulumi.Inputs {
  const interval = "3600s";
  return {
    "@type": adaptiveConcurrency.typed_config["@type"],
    gradient_controller_config: {
      concurrency_limit_params: { max_concurrency_limit: limit, concurrency_update_interval: interval },
      min_rtt_calc_params: { min_concurrency: limit, interval },
    },
    concurrency_limit_exceeded_status: { code: tooManyRequests },
  };
}

/**
 * Marks rejections, so that the gateway retries them at another replica. gRPC calls get RESOURCE_EXHAUSTED: Envoy would turn 429 into
 * UNAVAILABLE, which the gateway counts as the replica's failure.
 */
function createRejectionPatch(): EnvoyPatch {
  const status = { default_value: tooManyRequests, runtime_key: "omega.uploads.rejection_status" };
  const hasStatus = { status_code_filter: { comparison: { op: "EQ", value: status } } };
  const isUpload = { header_filter: { header: hasUploadHeader } };
  const isGrpc = { header_filter: { header: { name: "content-type", string_match: { prefix: "application/grpc" } } } };
  const unreached = { header: { key: unreachedHeader, value: "true" } };
  const grpcStatus = { header: { key: "grpc-status", value: grpcResourceExhausted } };
  const mappers = [
    { filter: { and_filter: { filters: [hasStatus, isUpload, isGrpc] } }, headers_to_add: [unreached, grpcStatus] },
    { filter: { and_filter: { filters: [hasStatus, isUpload] } }, headers_to_add: [unreached] },
  ];
  return connectionManagerPatch("SIDECAR_INBOUND", { local_reply_config: { mappers } });
}

/** Adds a route for uploads to one port. Its timeouts and retries are those of Istio's own inbound route. */
function createRoutePatch(podPort: number, protocol: Protocol, limiterConfig: pulumi.Inputs): EnvoyPatch {
  const cluster = `inbound|${podPort}||`;
  const filterConfigType = "type.googleapis.com/envoy.config.route.v3.FilterConfig";
  const route = {
    name: "uploads",
    match: { prefix: "/", headers: [hasUploadHeader] },
    route: {
      cluster,
      priority: longRequestPriority,
      timeout: "0s",
      max_stream_duration: { max_stream_duration: "0s", grpc_timeout_header_max: "0s" },
      retry_policy: protocol === Protocol.Grpc ? undefined : { retry_on: "reset-before-request", num_retries: 2 },
    },
    request_headers_to_remove: [uploadHeader],
    typed_per_filter_config: {
      // Enables the limiter, which ignores this copy of its configuration. istiod can't parse the empty one that Envoy's manual shows.
      [limiterName]: { "@type": filterConfigType, is_optional: true, config: limiterConfig },
      // Stalled uploads would fill the service's own adaptive limit too.
      [adaptiveConcurrency.name]: { "@type": filterConfigType, disabled: true },
    },
  };
  return {
    applyTo: "HTTP_ROUTE",
    // Istio names a port's route configuration after its cluster.
    match: { context: "SIDECAR_INBOUND", routeConfiguration: { name: cluster } },
    patch: { operation: "INSERT_FIRST", value: route },
  };
}
