/** How a service's requests in flight get from its sidecars to KEDA. It needs none of the monitors of `Observability`. */

import type * as pulumi from "@pulumi/pulumi";
import { text } from "../shared/inputs";
import { prometheusUrl } from "../shared/prometheus-address";

const job = "requests-in-flight";
const interval = "15s";

/** Requests that the container works on, and those that wait for it in the sidecar. */
const gauges = "envoy_cluster_upstream_rq_(active|pending_active)";

/**
 * Spec of a PodMonitor for Envoy's own port. The port with the merged metrics also asks the container, and so fails if the container
 * is too busy to answer, or answers every path with a page.
 */
export function concurrencyMonitorSpec(service: string, matchLabels: Record<string, string>): object {
  const endpoint = {
    port: "http-envoy-prom",
    path: "/stats/prometheus",
    interval,
    relabelings: [
      { targetLabel: "job", replacement: job },
      { targetLabel: "service", replacement: service },
    ],
    metricRelabelings: [
      { action: "keep", sourceLabels: ["__name__", "cluster_name"], regex: `${gauges};inbound\\|.*` },
    ],
  };
  return { selector: { matchLabels }, sampleLimit: 100, podMetricsEndpoints: [endpoint] };
}

export interface ConcurrencyTarget {
  namespace: pulumi.Input<string>;
  requestsPerReplica: number;
}

/** Settings of KEDA's trigger: the requests in all replicas together, as the average of a minute. */
export function concurrencyTrigger(
  service: string,
  { namespace, requestsPerReplica }: ConcurrencyTarget,
): Record<string, pulumi.Input<string>> {
  const pods = text`job="${job}", namespace="${namespace}", service="${service}"`;
  // A sidecar has the gauges only after its first request.
  const inFlight = text`sum({__name__=~"${gauges}", ${pods}}) or 0 * sum(up{${pods}} == 1)`;
  return {
    serverAddress: prometheusUrl,
    query: text`avg_over_time((${inFlight})[1m:${interval}])`,
    threshold: String(requestsPerReplica),
    // If no pod is scraped, the service must not look idle.
    ignoreNullValues: "false",
  };
}
