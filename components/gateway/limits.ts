import type * as pulumi from "@pulumi/pulumi";
import { beforeRouter, connectionManagerPatch } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { applyDefaults } from "../shared/arguments";
import { hasStatus, refusalHeaders } from "./requests";
import { bodyBounds, type GatewayRoute, isStream, routePatches } from "./routes";
import { createUploadPatches } from "./uploads";

/** Limits of a request before a service gets it. */
export interface RequestLimits {
  /**
   * Largest request body in bytes. Larger ones get 413. With this limit the gateway keeps each body in its memory until it is
   * complete. From 1024 to 67,108,864.
   * @default none with the defaults of 0.7.0, otherwise 1,048,576
   */
  maxBodyBytes?: number;
  /** Most KiB of all request headers together. More get 431. Services may have lower limits. From 4 to 96. @default 16 */
  maxHeaderKibibytes?: number;
  /** Most request headers. More get 431. Services may have lower limits. From 20 to 1000. @default 100 */
  maxHeaders?: number;
  /** Seconds in which all headers of a request must arrive. From 1 to 60. @default 10 */
  headerSeconds?: number;
  /** Seconds in which the whole request must arrive. From 1 to 3600. @default 60 */
  requestSeconds?: number;
}

export const requestLimitDefaults: Required<RequestLimits> = {
  maxBodyBytes: 1_048_576,
  maxHeaderKibibytes: 16,
  maxHeaders: 100,
  headerSeconds: 10,
  requestSeconds: 60,
};
export const requestLimitBounds = {
  maxBodyBytes: bodyBounds,
  maxHeaderKibibytes: [4, 96],
  maxHeaders: [20, 1000],
  headerSeconds: [1, 60],
  requestSeconds: [1, 3600],
} as const;

/** For the proxies that need a limit where the gateway streams. Cloudflare's smaller plans allow no more. */
export const uploadMebibytes = 100;

/** The size of bodies that a proxy before the gateway must pass. Undefined for the default limit. */
export const passedBodyBytes = (maxBodyBytes: number | undefined, streamsBodies: boolean): number | undefined =>
  maxBodyBytes ?? (streamsBodies ? uploadMebibytes * 2 ** 20 : undefined);

export const requestLimits = (limits: RequestLimits): Required<RequestLimits> =>
  applyDefaults(requestLimitDefaults, limits);

/**
 * Lets services' proxies accept all headers that a gateway accepts or adds. By default they refuse more than 100 headers or 60
 * KiB.
 */
export function serviceHeadersPatch(): EnvoyPatch {
  return connectionManagerPatch("SIDECAR_INBOUND", {
    max_request_headers_kb: requestLimitBounds.maxHeaderKibibytes[1] + 32,
    common_http_protocol_options: { max_headers_count: requestLimitBounds.maxHeaders[1] + 100 },
  });
}

const httpType = "type.googleapis.com/envoy.extensions.filters.http";
const bodyFilter = "envoy.filters.http.buffer";

const explained = (status: number, text: string): object => ({
  filter: hasStatus(status),
  body: { inline_string: text },
  headers_to_add: refusalHeaders,
});

const explanations = [
  explained(413, "The body is too large. The limit is the route's maxBodyBytes, or gateway.limits.maxBodyBytes."),
  explained(431, "The headers exceed gateway.limits.maxHeaderKibibytes or gateway.limits.maxHeaders."),
];

/** Limits of headers and bodies. Those of time are in the proxies' own settings, see `proxyConfiguration`. */
export function limitPatches(limits: RequestLimits, routes: GatewayRoute[], streamsBodies = false): EnvoyPatch[] {
  const { maxBodyBytes, maxHeaderKibibytes, maxHeaders } = requestLimits(limits);
  return [
    connectionManagerPatch("GATEWAY", {
      max_request_headers_kb: maxHeaderKibibytes,
      common_http_protocol_options: { max_headers_count: maxHeaders },
      local_reply_config: { mappers: explanations },
    }),
    beforeRouter("GATEWAY", {
      name: bodyFilter,
      typed_config: { "@type": `${httpType}.buffer.v3.Buffer`, max_request_bytes: maxBodyBytes },
    }),
    ...(streamsBodies && limits.maxBodyBytes === undefined
      ? [...streamingPatches(), ...createUploadPatches(routes)]
      : []),
    ...routes.flatMap((route) => {
      const { maxBodyBytes: own } = route;
      if (isStream(route)) return routePatches(route, ownBuffer({ disabled: true }));
      return own === undefined ? [] : routePatches(route, ownBuffer({ buffer: { max_request_bytes: own } }));
    }),
  ];
}

/**
 * Switches the buffer off for all routes without one of their own. Small buffers and windows then hold a fast visitor back for a slow
 * service. They are those of Istio's profile for the edge, which an Istio before 1.31 ignores.
 */
function streamingPatches(): EnvoyPatch[] {
  const merged = (applyTo: EnvoyPatch["applyTo"], value: pulumi.Inputs): EnvoyPatch => ({
    applyTo,
    match: { context: "GATEWAY" },
    patch: { operation: "MERGE", value },
  });
  const windows = { initial_stream_window_size: 65_536, initial_connection_window_size: 1_048_576 };
  return [
    merged("VIRTUAL_HOST", ownBuffer({ disabled: true })),
    merged("CLUSTER", { per_connection_buffer_limit_bytes: 32_768 }),
    connectionManagerPatch("GATEWAY", { http2_protocol_options: windows }),
  ];
}

const ownBuffer = (settings: pulumi.Inputs) => ({
  typed_per_filter_config: { [bodyFilter]: { "@type": `${httpType}.buffer.v3.BufferPerRoute`, ...settings } },
});
