import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { http2Ports, httpPorts } from "../resources/istio";
import { hasReason, namespaceOf, ofKind, selects } from "../resources/kubernetes";
import { podLabels, servicesByWorkload, withPods } from "../resources/lookup";
import { containersOf, podOf } from "../resources/pods";
import { asDeclared } from "../resources/replicas";
import { isStoreImage } from "../resources/single-stores";
import {
  type Answer,
  append,
  at,
  equal,
  every,
  hasUnknown,
  list,
  some,
  unknown,
  type Value,
} from "../resources/values";

export const scrapedServices = definePolicy<object>({
  name: "scraped-services",
  family: "workloads",
  principle: "Ω4",
  severity: "medium",
  level: "advisory",
  since: "0.4.0",
  description: "Where Prometheus scrapes at least half of a namespace's HTTP services, it scrapes all of them.",
  protects: "a service that is missing from dashboards, and whose alerts never fire",
  fix: "select it in a PodMonitor or a ServiceMonitor, or annotate it with prometheus.io/scrape, as its neighbours are; if it has no metrics, say so in its pod's annotation omega-policies/unscraped",
  url: "https://github.com/prometheus-operator/prometheus-operator",
  settings: {},
  stack: (outputs) => {
    const resources = asDeclared(outputs);
    if (hasUnknownNeighbours(resources)) return [];
    const byNamespace = new Map<Value, { workload: Resource; isScraped: Answer }[]>();
    for (const [workload, services] of servicesByWorkload(resources)) {
      if (!services.some(speaksHttp1) || !needsScraping(workload)) continue;
      append(byNamespace, namespaceOf(workload), { workload, isScraped: isScraped(workload, services, resources) });
    }
    return [...byNamespace.values()].flatMap((neighbours): Finding[] => {
      const scraped = neighbours.filter((each) => each.isScraped === true);
      if (scraped.length * 2 < neighbours.length) return [];
      const reason = "no monitor and no annotation lets Prometheus scrape it, unlike other services of its namespace";
      return neighbours
        .filter((each) => each.isScraped === false)
        .map(({ workload }) => ({ resource: workload, path: "metadata", reason }));
    });
  },
});

/** The share of scraped services is known only if it is known which pods have a Service. */
function hasUnknownNeighbours(resources: readonly Resource[]): boolean {
  const ofServices = ofKind(resources, "core:Service").map((each): Value => [
    namespaceOf(each),
    at(each.props, "spec", "selector"),
    at(each.props, "spec", "ports"),
  ]);
  const ofPods = withPods(resources).map((each): Value => [namespaceOf(each), podLabels(each)]);
  return hasUnknown([ofServices, ofPods]);
}

const speaksHttp1 = (service: Resource): boolean => httpPorts(service).length > http2Ports(service).length;

/** A store needs an exporter, and Istio annotates its gateways itself. */
function needsScraping(workload: Resource): boolean {
  const pod = podOf(workload);
  if (pod === undefined || hasReason(at(pod.metadata, "annotations"), "unscraped") !== false) return false;
  return containersOf(pod).every(
    ({ container, isInjected }) => isInjected === false && !isStoreImage(at(container, "image")),
  );
}

function isScraped(workload: Resource, services: readonly Resource[], resources: readonly Resource[]): Answer {
  const ofServices: Value[] = services.map(({ props }) => at(props, "metadata"));
  const owners: Value[] = [podOf(workload)?.metadata, ...ofServices];
  const annotated = owners.map((metadata) => equal(at(metadata, "annotations", "prometheus.io/scrape"), "true"));
  if (annotated.includes(true)) return true;
  const monitored = (kind: string, labels: Value): Answer[] =>
    ofKind(resources, `monitoring.coreos.com:${kind}`).map((monitor) =>
      every([watches(monitor, namespaceOf(workload)), selects(at(monitor.props, "spec", "selector"), labels)]),
    );
  return some([
    ...annotated,
    ...monitored("PodMonitor", podLabels(workload)),
    ...ofServices.flatMap((metadata) => monitored("ServiceMonitor", at(metadata, "labels"))),
  ]);
}

function watches(monitor: Resource, namespace: Value): Answer {
  const selector = at(monitor.props, "spec", "namespaceSelector");
  const names = at(selector, "matchNames");
  if (names === unknown) return unknown;
  const watched: Value[] = list(names).length > 0 ? list(names) : [namespaceOf(monitor)];
  return some([equal(at(selector, "any"), true), ...watched.map((name) => equal(name, namespace))]);
}
