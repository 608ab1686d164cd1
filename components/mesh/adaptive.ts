import { beforeRouter } from "./envoy-filters";
import type { EnvoyPatch } from "./istio";

/** Limits in the service's own proxy that adapt to its behaviour. Both are off by default. */
export interface AdaptiveArgs {
  /** true: refuses a part of the requests while less than 95 % succeed. @default false */
  admissionControl?: boolean;
  /**
   * true: finds the concurrency limit that keeps the latency low, and refuses more requests. In a measurement it refused 17 % of the requests to a
   * healthy service.
   * @default false
   */
  adaptiveConcurrency?: boolean;
}

const typed = "type.googleapis.com/envoy.extensions.filters.http";

/** Measured over 120 s. Below 95 % success it refuses up to 80 %, but never below 5 requests a second. */
const admissionControl = {
  name: "envoy.filters.http.admission_control",
  typed_config: {
    "@type": `${typed}.admission_control.v3.AdmissionControl`,
    enabled: { default_value: true, runtime_key: "omega.admission_control.enabled" },
    sampling_window: "120s",
    sr_threshold: { default_value: { value: 95 }, runtime_key: "omega.admission_control.success" },
    aggression: { default_value: 1, runtime_key: "omega.admission_control.aggression" },
    rps_threshold: { default_value: 5, runtime_key: "omega.admission_control.rps" },
    max_rejection_probability: { default_value: { value: 80 }, runtime_key: "omega.admission_control.rejection" },
    success_criteria: {
      http_criteria: { http_success_status: [{ start: 100, end: 500 }] },
      grpc_criteria: { grpc_success_status: [0, 1, 3, 5, 6, 7, 9, 10, 11, 16] },
    },
  },
};

/** Compares the 90th percentile with the best latency, which is measured again every 60 s. */
export const adaptiveConcurrency = {
  name: "envoy.filters.http.adaptive_concurrency",
  typed_config: {
    "@type": `${typed}.adaptive_concurrency.v3.AdaptiveConcurrency`,
    gradient_controller_config: {
      sample_aggregate_percentile: { value: 90 },
      concurrency_limit_params: { concurrency_update_interval: "0.1s" },
      min_rtt_calc_params: { interval: "60s", request_count: 50, jitter: { value: 10 } },
    },
    enabled: { default_value: true, runtime_key: "omega.adaptive_concurrency.enabled" },
  },
};

/** Patches each inbound listener, in front of its router. Empty if both are off. */
export function adaptivePatches(args: AdaptiveArgs): EnvoyPatch[] {
  const filters = [
    ...(args.admissionControl ? [admissionControl] : []),
    ...(args.adaptiveConcurrency ? [adaptiveConcurrency] : []),
  ];
  return filters.map((filter) => beforeRouter("SIDECAR_INBOUND", filter));
}
