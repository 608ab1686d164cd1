import { definePolicy, type Finding, type Resource } from "../pack/policy";
import {
  candidatesFor,
  destinationRules,
  hasMesh,
  hostOfRule,
  matchRule,
  type MeshConfig,
  meshSettings,
  secondsOf,
  type TrafficSetting,
  trafficSettingsOf,
} from "../resources/istio";
import { namespaceOf, objectName, ofKind } from "../resources/kubernetes";
import { leadsToGateway } from "../resources/pods";
import { at, equal, isMissing, list, textOf, unknown, type Value } from "../resources/values";

interface BreakerConfig extends MeshConfig {
  maxConsecutiveErrors: number;
  minEjectionPercent: number;
  minEjectionSeconds: number;
  serviceTypes: string[];
}

const defaults = { maxConsecutiveErrors: 1000, minEjectionSeconds: 1 };

const fix =
  "give the Service a DestinationRule with outlierDetection: consecutive5xxErrors 5, baseEjectionTime 30s, maxEjectionPercent 100, minHealthPercent 50";

export const circuitBreaker = definePolicy<BreakerConfig>({
  name: "circuit-breaker",
  family: "traffic",
  principle: "Ω6",
  severity: "high",
  description: "Every Service has a DestinationRule with outlier detection that can eject a failing endpoint.",
  protects: "requests that are still sent to an endpoint where all of them fail",
  fix,
  url: "https://istio.io/latest/docs/reference/config/networking/destination-rule/#OutlierDetection",
  settings: {
    ...meshSettings,
    maxConsecutiveErrors: {
      type: "integer",
      minimum: 1,
      default: defaults.maxConsecutiveErrors,
      description: "Most consecutive errors before an endpoint is ejected.",
    },
    minEjectionPercent: {
      type: "integer",
      minimum: 1,
      maximum: 100,
      default: 50,
      description: "Minimum of maxEjectionPercent. With 50, one of two endpoints can be ejected.",
    },
    minEjectionSeconds: {
      type: "integer",
      minimum: 1,
      default: defaults.minEjectionSeconds,
      description: "Minimum of baseEjectionTime, in seconds.",
    },
    serviceTypes: {
      type: "array",
      minItems: 1,
      items: { type: "string", enum: ["ClusterIP", "NodePort", "LoadBalancer"] },
      default: ["ClusterIP", "NodePort", "LoadBalancer"],
      description: "Types of Service that need a circuit breaker.",
    },
  },
  stack: (resources, config) =>
    hasMesh(resources)
      ? ofKind(resources, "core:Service")
          .filter(
            (service) => needsBreaker(service, config.serviceTypes) && leadsToGateway(service, resources) === false,
          )
          .flatMap((service) => checkService(service, destinationRules(resources), config))
      : [],
});

/**
 * Istio can't eject endpoints for an ExternalName or for UDP. For a headless Service the caller selects the pod, so no other pod can replace
 * it. An unknown clusterIP isn't headless, because that is always declared. A Service that is exported to `~` is visible to no proxy.
 */
function needsBreaker(service: Resource, types: readonly string[]): boolean {
  const spec = at(service.props, "spec");
  const seenBy = at(service.props, "metadata", "annotations", "networking.istio.io/exportTo");
  const type = at(spec, "type") ?? "ClusterIP";
  const ports = list(at(spec, "ports"));
  const isDatagram = ports.length > 0 && ports.every((port) => equal(at(port, "protocol") ?? "TCP", "UDP") !== false);
  const isCalled = seenBy !== "~" && seenBy !== unknown && at(spec, "clusterIP") !== "None" && !isDatagram;
  return typeof type === "string" && types.includes(type) && isCalled;
}

function checkService(service: Resource, rules: readonly Resource[], config: BreakerConfig): Finding[] {
  const matches = candidatesFor(rules, hostOfRule, service, config.clusterDomain)
    .map((rule) => matchRule(rule, service, config))
    .filter(({ answer }) => answer !== false);
  const certain = matches.filter(({ answer }) => answer === true);
  const first = certain.reduce((least, { rank }) => Math.min(least, rank), Infinity);
  const chosen = certain.filter(({ rank }) => rank === first);
  // A rule with an unknown host may be for this Service, unless another one already has its exact host.
  if (matches.length > certain.length && chosen.every(({ isWildcard }) => isWildcard)) {
    return [];
  }
  if (chosen.length === 0) {
    const [name, namespace] = [objectName(service), namespaceOf(service)];
    const isNamed = typeof name === "string" && typeof namespace === "string";
    const host = isNamed ? `, host ${name}.${namespace}.svc.${config.clusterDomain}` : "";
    const reason = `no DestinationRule in its namespace or in ${config.rootNamespace} has it as host`;
    return [{ resource: service, path: "metadata.name", reason, fix: `${fix}${host}` }];
  }
  const findings = chosen.map(({ rule }) => checkRule(rule, config));
  return findings.some((found) => found.length === 0) ? [] : findings.flat();
}

function checkRule(rule: Resource, config: BreakerConfig): Finding[] {
  return trafficSettingsOf(rule, "outlierDetection").flatMap((setting) => checkDetection(rule, setting, config));
}

function checkDetection(resource: Resource, { path, value }: TrafficSetting, config: BreakerConfig): Finding[] {
  if (isMissing(value)) {
    const fix = `set ${path}.consecutive5xxErrors: 5, ${path}.baseEjectionTime: 30s, ${path}.maxEjectionPercent: 100 and ${path}.minHealthPercent: 50`;
    return [{ resource, path, reason: "is not set, so no endpoint is ever ejected", fix }];
  }
  const { maxConsecutiveErrors, minEjectionPercent, minEjectionSeconds } = config;
  const problems: [
    field: string,
    problem: string | undefined,
    right: string | number,
    setting?: keyof BreakerConfig,
  ][] = [
    [
      "consecutive5xxErrors",
      problemOfErrors(value, maxConsecutiveErrors),
      Math.min(5, maxConsecutiveErrors),
      "maxConsecutiveErrors",
    ],
    ["splitExternalLocalOriginErrors", problemOfSplit(value), "false"],
    ["maxEjectionPercent", problemOfShare(value, minEjectionPercent), minEjectionPercent, "minEjectionPercent"],
    [
      "baseEjectionTime",
      problemOfTime(value, minEjectionSeconds),
      `${Math.max(30, minEjectionSeconds)}s`,
      "minEjectionSeconds",
    ],
    ["minHealthPercent", problemOfHealth(value), half],
  ];
  return problems.flatMap(([field, reason, right, setting]) => {
    if (reason === undefined) return [];
    const otherwise = setting === undefined ? "" : `, or change ${setting} in the settings of circuit-breaker`;
    const formerReason = formerReasons(value, config)[field];
    return {
      resource,
      path: `${path}.${field}`,
      reason,
      formerReason,
      fix: `set ${path}.${field}: ${right}${otherwise}`,
    };
  });
}

/** By field. Baselines know a finding by its reason with the limits of 0.5.0. */
function formerReasons(detection: Value, config: BreakerConfig): Record<string, string | undefined> {
  const errors = config.maxConsecutiveErrors === defaults.maxConsecutiveErrors ? 5 : config.maxConsecutiveErrors;
  const seconds = config.minEjectionSeconds === defaults.minEjectionSeconds ? 30 : config.minEjectionSeconds;
  return {
    consecutive5xxErrors: problemOfErrors(detection, errors),
    baseEjectionTime: problemOfTime(detection, seconds),
    minHealthPercent: problemOfHealth(detection, 0),
  };
}

/** Either number of errors can eject an endpoint. Istio's defaults are 5 and none. */
function problemOfErrors(detection: Value, most: number): string | undefined {
  const counts: Value[] = [at(detection, "consecutive5xxErrors") ?? 5, at(detection, "consecutiveGatewayErrors") ?? 0];
  const trips = counts.some((count) => count === unknown || (typeof count === "number" && count > 0 && count <= most));
  return trips
    ? undefined
    : `is ${textOf(counts[0])} (consecutiveGatewayErrors ${textOf(counts[1])}), one of them must be from 1 to ${most}`;
}

function problemOfSplit(detection: Value): string | undefined {
  return at(detection, "splitExternalLocalOriginErrors") === true
    ? "is true, so timeouts don't eject an endpoint"
    : undefined;
}

function problemOfShare(detection: Value, least: number): string | undefined {
  const percent = at(detection, "maxEjectionPercent");
  if (isMissing(percent)) {
    return `is not set, and the default of 10 ejects no endpoint if there are fewer than ten; must be at least ${least}`;
  }
  return typeof percent === "number" && percent < least ? `is ${percent}, must be at least ${least}` : undefined;
}

function problemOfTime(detection: Value, least: number): string | undefined {
  const time = at(detection, "baseEjectionTime") ?? "30s";
  if (time === unknown) {
    return undefined;
  }
  const seconds = typeof time === "string" ? secondsOf(time) : undefined;
  return seconds !== undefined && seconds >= least ? undefined : `is ${textOf(time)}, must be at least ${least}s`;
}

const half = 50;

/** If fewer endpoints are healthy, the ejected ones get requests again. Up to half, one of two endpoints can still be left out. */
function problemOfHealth(detection: Value, alwaysAllowed: number = half): string | undefined {
  const health = at(detection, "minHealthPercent");
  const ejected = at(detection, "maxEjectionPercent");
  if (typeof health !== "number" || typeof ejected !== "number") return undefined;
  const most = Math.max(alwaysAllowed, 100 - ejected);
  return health > most
    ? `is ${health}, which stops ejections with maxEjectionPercent ${ejected}; must be at most ${most}`
    : undefined;
}
