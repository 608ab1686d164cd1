import { createWriteStream, writeFileSync } from "node:fs";
import { join } from "node:path";
import { finished } from "node:stream/promises";
import { ejections, endpoints } from "../../cli/assess/improve/breakers";
import { daySeconds } from "../../cli/assess/improve/queries";
import { provideTools } from "../harness/tools";
import { freePort } from "../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { run, succeeded } from "./support";

const stepSeconds = 600;
/** A rate over ten minutes needs two samples in them. */
const finerSeconds = 300;
const requestsPerStep = 100;
const namespace = "shop";

/** By the day, from 0, and the hour. */
type Curve = (day: number, hour: number) => number;

/** Calls to a service from `front`. */
export interface CallTraffic {
  callee: string;
  /** Bound of the histogram within which all answers come, in milliseconds. */
  milliseconds: number;
  /** Of a hundred calls, how many the timeout ends. */
  cutOff?: Curve;
  /** And how many find pool and queue full. */
  refused?: number;
  /** CPU in use, as a share of what is requested. */
  cpu?: number;
  /** And how many are repeated, and how many of these succeed. */
  retries?: { repeated: number; successful: number };
}

export interface BreakerTraffic {
  /** Of a hundred calls to a service. */
  failed: Curve;
  /** Of its two replicas. */
  ejected: Curve;
}

export interface Traffic {
  /** By service. */
  breakers: Record<string, BreakerTraffic>;
  /** By service, what its library prints after each ten minutes, with counters that began at 0. */
  library: Record<string, string>;
  calls: CallTraffic[];
  /** By service. */
  replicas: Record<string, { running: Curve; min: number; max: number }>;
  /** Open connections of one replica, by service. */
  connections: Record<string, Curve>;
}

interface Series {
  name: string;
  labels: Record<string, string | number>;
  /** Of a counter how much it grows in each step, or a gauge's value. */
  values: Curve;
  isCounter: boolean;
  /** Default: `stepSeconds`. */
  everySeconds?: number;
}

const counter = (name: string, labels: Series["labels"], growth: number | Curve): Series => ({
  ...{ name, labels, isCounter: true },
  values: typeof growth === "number" ? () => growth : growth,
});
const gauge = (name: string, labels: Series["labels"], value: number | Curve): Series => ({
  ...{ name, labels, isCounter: false },
  values: typeof value === "number" ? () => value : value,
});

function seriesOfCall(call: CallTraffic): Series[] {
  const { callee, milliseconds, cutOff = () => 0, refused = 0, cpu = 0.5, retries } = call;
  const caller = { namespace, service: "front", pod: "front-1" };
  const to = { destination_service_namespace: namespace, destination_service_name: callee };
  const request = { ...caller, ...to, reporter: "source" };
  const answered: Curve = (day, hour) => requestsPerStep - cutOff(day, hour);
  const pool = { ...caller, ...to, bulkhead: "standard" };
  const container = { namespace, pod: `${callee}-1`, container: callee };
  return [
    counter("istio_requests_total", { ...request, response_code: 200, response_flags: "-" }, answered),
    counter("istio_requests_total", { ...request, response_code: 504, response_flags: "UT" }, cutOff),
    ...[100, 250, 500, 1000, 2500, "+Inf"].map((le) =>
      counter(
        "istio_request_duration_milliseconds_bucket",
        { ...request, response_code: 200, response_flags: "-", le },
        (day, hour) => (le === "+Inf" || Number(le) >= milliseconds ? answered(day, hour) : 0),
      ),
    ),
    gauge("envoy_cluster_upstream_rq_pending_active", pool, 0),
    counter("envoy_cluster_upstream_rq_pending_overflow", pool, refused),
    counter("envoy_cluster_upstream_rq_retry", pool, retries?.repeated ?? 0),
    counter("envoy_cluster_upstream_rq_retry_success", pool, retries?.successful ?? 0),
    counter("container_cpu_usage_seconds_total", container, 0.25 * cpu * stepSeconds),
    gauge("kube_pod_container_resource_requests", { ...container, resource: "cpu", unit: "core" }, 0.25),
  ];
}

function seriesOfBreaker([callee, { failed, ejected }]: [string, BreakerTraffic]): Series[] {
  const call = {
    ...{ namespace, service: "front", pod: "front-1" },
    ...{ destination_service_namespace: namespace, destination_service_name: callee },
  };
  const requests = (code: number, growth: Curve) =>
    counter("istio_requests_total", { ...call, reporter: "source", response_code: code, response_flags: "-" }, growth);
  return [
    requests(200, (day, hour) => requestsPerStep - failed(day, hour)),
    requests(500, failed),
    gauge(ejections, { ...call, bulkhead: "standard" }, ejected),
    gauge(endpoints, { ...call, bulkhead: "standard" }, 2),
  ].map((series) => ({ ...series, everySeconds: finerSeconds }));
}

const seriesOfLibrary = ([service, text]: [string, string]): Series[] =>
  [...text.matchAll(/^(\w+){(.*)} (.+)$/gm)].map(([, name = "", labels = "", value]) => {
    const own = Object.fromEntries([...labels.matchAll(/(\w+)="(.*?)"/g)].map(([, label, each]) => [label, each]));
    const ofType = text.includes(`# TYPE ${name} counter`) ? counter : gauge;
    return ofType(name, { ...own, namespace, service, pod: `${service}-1` }, Number(value));
  });

function seriesOf({ calls, breakers, library, replicas, connections }: Traffic): Series[] {
  return [
    ...Object.entries(breakers).flatMap(seriesOfBreaker),
    ...Object.entries(library).flatMap(seriesOfLibrary),
    ...calls.flatMap(seriesOfCall),
    ...Object.entries(replicas).flatMap(([service, { running, min, max }]) => {
      const labels = { namespace, horizontalpodautoscaler: service };
      return [
        gauge("kube_horizontalpodautoscaler_status_current_replicas", labels, running),
        gauge("kube_horizontalpodautoscaler_spec_min_replicas", labels, min),
        gauge("kube_horizontalpodautoscaler_spec_max_replicas", labels, max),
      ];
    }),
    // More are opened than ever at once: those before are closed.
    ...Object.entries(connections).flatMap(([service, open]) => {
      const labels = {
        namespace,
        service,
        pod: `${service}-1`,
        reporter: "source",
        destination_service_name: "db.example.com",
      };
      return [
        gauge("istio_tcp_connections_opened_total", labels, (day, hour) => 1000 * (24 * day + hour + 1)),
        gauge(
          "istio_tcp_connections_closed_total",
          labels,
          (day, hour) => 1000 * (24 * day + hour + 1) - open(day, hour),
        ),
      ];
    }),
  ];
}

/** A Prometheus that has scraped this traffic for so many days, up to the last midnight. */
export async function prometheusWith(
  traffic: Traffic,
  days: number,
  folder: string,
): Promise<{ address: string; program: RunningProgram }> {
  const { promtool, prometheus } = await provideTools(["promtool", "prometheus"]);
  const end = Math.floor(Date.now() / 1000 / daySeconds) * daySeconds;
  const metrics = join(folder, "metrics.txt");
  const file = createWriteStream(metrics);
  for (const { name, labels, values, isCounter, everySeconds = stepSeconds } of seriesOf(traffic)) {
    const text = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
    const lines: string[] = [];
    let value = 0;
    for (let seconds = 0; seconds <= days * daySeconds; seconds += everySeconds) {
      const now = values(Math.floor(seconds / daySeconds), Math.floor((seconds % daySeconds) / 3600));
      value = isCounter ? value + now : now;
      lines.push(`${name}{${text.join(",")}} ${value} ${end - days * daySeconds + seconds}\n`);
    }
    file.write(lines.join(""));
  }
  file.end("# EOF\n");
  await finished(file);
  const data = join(folder, "data");
  // A block for each two hours would read the file as often.
  const blocks = ["create-blocks-from", "--quiet", "--max-block-duration=162h", "openmetrics", metrics, data];
  await succeeded(run(promtool, ["tsdb", ...blocks]));

  const port = await freePort();
  const address = `http://127.0.0.1:${port}`;
  const configuration = join(folder, "prometheus.yaml");
  writeFileSync(configuration, "{}");
  const program = new RunningProgram({
    command: prometheus,
    args: [
      `--config.file=${configuration}`,
      `--storage.tsdb.path=${data}`,
      "--storage.tsdb.retention.time=1y",
      `--web.listen-address=127.0.0.1:${port}`,
    ],
    folder,
    logFile: join(folder, "prometheus.log"),
  });
  await program.until(async () => (await fetch(`${address}/-/ready`).catch(() => undefined))?.ok ?? false);
  return { address, program };
}
