import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { isChartWebService, isOfIngressController } from "../resources/chart-roles";
import { stores } from "../resources/data-stores";
import { hasEdge } from "../resources/edges";
import { hasReason, kindOf } from "../resources/kubernetes";
import { describeInternet, wholeInternet } from "../resources/networks";
import {
  type Answer,
  at,
  empty,
  equal,
  every,
  isMissing,
  list,
  not,
  present,
  some,
  type Value,
} from "../resources/values";

export const closedLoadBalancers = definePolicy<object>({
  name: "closed-load-balancers",
  family: "traffic",
  principle: "Ω6",
  severity: "high",
  description: "Every load balancer of a Service or of Kafka is internal, or open only to listed networks.",
  protects: "callers that bypass the edge with its firewall and rate limits",
  fix: "set loadBalancerSourceRanges to the networks of the edge, or make it internal with your cloud's annotation; for a public site without an edge, say why in the annotation omega-policies/open",
  url: "https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/",
  settings: {},
  // Only the whole stack shows whether a chart's Service is the entry for visitors.
  resource: (resource) => (isChartWebService(resource) ? [] : checkRanges(resource)),
  stack: (resources) =>
    resources
      .filter(isChartWebService)
      .filter((service) => !isOfIngressController(service, resources) || hasEdge(resources))
      .flatMap(checkRanges),
});

function checkRanges(resource: Resource): Finding[] {
  return loadBalancersOf(resource)
    .filter((balancer) => isInternal(balancer) === false && hasReason(balancer.annotations, "open") === false)
    .flatMap(({ annotations, ranges, path }): Finding[] => {
      // Without ranges the annotation counts, which has them with commas between.
      const annotated = at(annotations, rangesAnnotation);
      const isAnnotated = empty(ranges) === true;
      const ports = list(at(resource.props, "spec", "ports")).map((port) => at(port, "port"));
      if (isAnnotated && isMissing(annotated)) {
        const reason =
          "is not set, so it accepts callers from every network, and they can bypass an edge if there is one";
        const formerReason = "is not set, so everybody can reach it and bypass the edge";
        return [{ resource, path, reason, formerReason, evidence: ports }];
      }
      const given = isAnnotated && typeof annotated === "string" ? annotated.split(",") : list(ranges);
      const open = wholeInternet(given);
      const reason = `is ${describeInternet(open)}`;
      if (isAnnotated) return open.length === 0 ? [] : [{ resource, path, reason, extent: ports }];
      return given.flatMap((range, index) =>
        open.some((each) => each === range) ? [{ resource, path: `${path}[${index}]`, reason, extent: ports }] : [],
      );
    });
}

/** The settings of a cloud's load balancer. */
interface LoadBalancer {
  annotations: Value;
  className: Value;
  ranges: Value;
  /** Path of the ranges. */
  path: string;
}

function loadBalancersOf(resource: Resource): LoadBalancer[] {
  const spec = at(resource.props, "spec");
  const balancer = (settings: Value, annotations: Value, classField: string, path: string): LoadBalancer => ({
    annotations,
    className: at(settings, classField),
    ranges: at(settings, "loadBalancerSourceRanges"),
    path: `${path}.loadBalancerSourceRanges`,
  });
  switch (kindOf(resource)) {
    case "core:Service":
      return at(spec, "type") === "LoadBalancer"
        ? [balancer(spec, at(resource.props, "metadata", "annotations"), "loadBalancerClass", "spec")]
        : [];
    case stores.kafka:
      return list(at(spec, "kafka", "listeners")).flatMap((listener, index) => {
        const settings = at(listener, "configuration");
        const path = `spec.kafka.listeners[${index}].configuration`;
        return at(listener, "type") === "loadbalancer"
          ? [balancer(settings, at(settings, "bootstrap", "annotations"), "class", path)]
          : [];
      });
    default:
      return [];
  }
}

const rangesAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges";

/** Annotations that make a load balancer internal. */
const internalAnnotations: Record<string, string> = {
  "service.beta.kubernetes.io/aws-load-balancer-scheme": "internal",
  "service.beta.kubernetes.io/aws-load-balancer-internal": "true",
  "service.beta.kubernetes.io/azure-load-balancer-internal": "true",
  "service.beta.kubernetes.io/openstack-internal-load-balancer": "true",
  "service.beta.kubernetes.io/oci-load-balancer-internal": "true",
  "networking.gke.io/load-balancer-type": "Internal",
  "cloud.google.com/load-balancer-type": "Internal",
};

/** Classes whose load balancers are internal by default. */
const internalClasses = ["eks.amazonaws.com/nlb", "service.k8s.aws/nlb"];

function isInternal({ annotations, className }: LoadBalancer): Answer {
  return some([
    ...Object.entries(internalAnnotations).map(([key, value]) => equal(at(annotations, key), value)),
    every([
      some(internalClasses.map((each) => equal(className, each))),
      not(present(at(annotations, "service.beta.kubernetes.io/aws-load-balancer-scheme"))),
    ]),
  ]);
}
