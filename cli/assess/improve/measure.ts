import { kedaAutoscalerName } from "../../../components/kubernetes/names";
import type { MeasuredPool, MeasuredReplicas, MeasuredRetries, MeasuredTimeout } from "./advice";
import type { Prometheus } from "./prometheus";
import { countOf, daysOf, from, increase, most, type Period, quantile, select, to, total } from "./queries";
import type { CallSettings, Place, PoolSettings, ReplicaSettings } from "./settings";

/** Statistics of the proxies that are needed in addition to those for alerts and dashboards. */
export const proxyStatistics = [
  "envoy_cluster_upstream_rq_pending_active",
  "envoy_cluster_upstream_rq_pending_overflow",
  "envoy_cluster_upstream_rq_retry",
  "envoy_cluster_upstream_rq_retry_success",
] as const;
const [waiting, refused, retried, retriedWell] = proxyStatistics;

/** A stack with services has at least one of these. */
export const requiredMetrics = ["istio_requests_total", "kube_horizontalpodautoscaler_status_current_replicas"];
const existence = (selector: string) => requiredMetrics.map((metric) => `count(${metric}${selector})`).join(" or ");

export class Measurements {
  constructor(readonly prometheus: Prometheus) {}

  /** Whether any service has metrics, or any in these namespaces. */
  async has(period: Period, namespaces: readonly string[] = [".*"]): Promise<boolean> {
    const seen = existence(`{namespace=~"${namespaces.join("|")}"}`);
    return (await this.prometheus.value(most(seen, period))) !== undefined;
  }

  /** Whether there are any now. */
  async hasNow(): Promise<boolean> {
    return (await this.prometheus.value(existence(""))) !== undefined;
  }

  private count(expression: string, period: Period): Promise<number> {
    return countOf(this.prometheus, total(expression, period));
  }

  async timeout(call: CallSettings, period: Period): Promise<MeasuredTimeout | undefined> {
    const labels = { ...from(call.caller), ...to(call.callee) };
    const requests = increase(select("istio_requests_total", labels));
    const windowDays = await daysOf(this.prometheus, requests, period);
    if (windowDays === undefined) return undefined;
    const answers = select("istio_request_duration_milliseconds_bucket", labels, 'response_flags="-"');
    const durations = total(increase(answers, " by (le) "), period);
    // UT: the proxy's timeout ended the request.
    const ended = increase(select("istio_requests_total", labels, 'response_flags=~"(.+,)?UT(,.+)?"'));
    const [samples, endedCalls, buckets, isCalleeOverloaded] = await Promise.all([
      this.count(requests, period),
      this.count(ended, period),
      this.prometheus.query(durations),
      this.isOverloaded(call.callee, period),
    ]);
    const p999 = boundOf(
      0.999,
      buckets.map(({ labels: { le }, value }) => [Number(le === "+Inf" ? Infinity : le), value]),
    );
    if (samples === 0 || p999 === undefined) return undefined;
    return {
      ...{ path: `${call.path}.timeoutMilliseconds`, of: call.of, value: call.timeoutMilliseconds, tries: call.tries },
      ...{ queries: [durations, total(ended, period)], windowDays, samples },
      ...{ p999: Math.min(p999, call.timeoutMilliseconds), ended: endedCalls / samples, isCalleeOverloaded },
    };
  }

  /**
   * Whether in any hour calls were refused or always waited, replicas used 90 % of their CPU, or no more replicas could be added.
   * If it can't be measured, it counts as overloaded.
   */
  private async isOverloaded(callee: Place, period: Period): Promise<boolean> {
    const { namespace, name } = callee;
    const container = { namespace, container: name };
    const autoscaler = `namespace="${namespace}", horizontalpodautoscaler=~"${name}|${kedaAutoscalerName(name)}"`;
    const replicas = (field: string) => `max(kube_horizontalpodautoscaler_${field}{${autoscaler}})`;
    const [overflow, queue, cpu, scale] = await Promise.all(
      [
        increase(select(refused, to(callee))),
        `max(avg_over_time(${select(waiting, to(callee))}[1h]))`,
        `sum(rate(${select("container_cpu_usage_seconds_total", container)}[1h])) / ` +
          `sum(${select("kube_pod_container_resource_requests", { ...container, resource: "cpu" })})`,
        `${replicas("status_current_replicas")} / (${replicas("spec_max_replicas")} > ${replicas("spec_min_replicas")})`,
      ].map((expression) => this.prometheus.value(most(expression, period))),
    );
    return overflow === undefined || overflow > 0 || (queue ?? 0) >= 1 || (cpu ?? 0) >= 0.9 || (scale ?? 0) >= 1;
  }

  async retries(call: CallSettings, period: Period): Promise<MeasuredRetries | undefined> {
    const labels = { namespace: call.caller.namespace, service: call.caller.name, ...to(call.callee) };
    const tries = (metric: string) => increase(select(metric, { ...labels, bulkhead: call.bulkhead }));
    const windowDays = await daysOf(this.prometheus, tries(retried), period);
    if (windowDays === undefined) return undefined;
    const [samples, repeated, successful] = await Promise.all([
      this.count(increase(select("istio_requests_total", { ...from(call.caller), ...to(call.callee) })), period),
      this.count(tries(retried), period),
      this.count(tries(retriedWell), period),
    ]);
    return {
      ...{ path: `${call.path}.retries`, of: call.of, value: call.retries, windowDays, samples, repeated, successful },
      queries: [total(tries(retriedWell), period), total(tries(retried), period)],
    };
  }

  async replicas(
    setting: ReplicaSettings,
    bound: "min" | "max",
    period: Period,
  ): Promise<MeasuredReplicas | undefined> {
    const { service, autoscaler, path, of } = setting;
    const labels = { namespace: service.namespace, horizontalpodautoscaler: autoscaler };
    const running = `max(${select("kube_horizontalpodautoscaler_status_current_replicas", labels)})`;
    const range = await this.rangeOf(running, period);
    if (range === undefined) return undefined;
    const { quiet, busy, queries, windowDays } = range;
    return {
      ...{ path: `${path}.${bound}`, of, value: setting[bound], quiet, busy, windowDays },
      queries: [queries[bound === "min" ? "quiet" : "busy"]],
      samples: await this.requestsTo(service, period),
    };
  }

  async pool(setting: PoolSettings, period: Period): Promise<MeasuredPool | undefined> {
    const { service, path, of, connections } = setting;
    const connected = (change: "opened" | "closed") =>
      "sum by (pod, destination_service_name) " +
      `(${select(`istio_tcp_connections_${change}_total`, from(service), `destination_service_name=~"${setting.database}"`)})`;
    // The counter is missing for replicas that never closed a connection.
    const open = `max(${connected("opened")} - (${connected("closed")} or 0 * ${connected("opened")}))`;
    const range = await this.rangeOf(open, period);
    if (range === undefined) return undefined;
    const { quiet, busy, queries, windowDays } = range;
    return {
      ...{ path: `${path}.connectionsPerReplica`, of, value: connections, quiet, busy, windowDays },
      queries: [queries.busy, queries.quiet],
      samples: await this.requestsTo(service, period),
    };
  }

  /** Values in the quietest and in the busiest twentieth of the time. */
  private async rangeOf(
    expression: string,
    period: Period,
  ): Promise<
    { quiet: number; busy: number; queries: { quiet: string; busy: string }; windowDays: number } | undefined
  > {
    const queries = { quiet: quantile(0.05, expression, period), busy: quantile(0.95, expression, period) };
    const [quiet, busy, windowDays] = await Promise.all([
      this.prometheus.value(queries.quiet),
      this.prometheus.value(queries.busy),
      daysOf(this.prometheus, expression, period),
    ]);
    if (quiet === undefined || busy === undefined || windowDays === undefined) return undefined;
    return { quiet: Math.floor(quiet), busy: Math.round(busy), queries, windowDays };
  }

  private requestsTo(service: Place, period: Period): Promise<number> {
    return this.count(increase(select("istio_requests_total", { reporter: "source", ...to(service) })), period);
  }
}

/** The lowest bucket limit that contains this share of the values. A histogram can't be more precise. */
function boundOf(share: number, buckets: [bound: number, count: number][]): number | undefined {
  const sorted = buckets.sort(([one], [other]) => one - other);
  const all = sorted.at(-1)?.[1] ?? 0;
  return all === 0 ? undefined : sorted.find(([, count]) => count >= all * share)?.[0];
}
