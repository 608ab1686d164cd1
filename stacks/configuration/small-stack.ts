import { Protocol } from "../../components";
import { fixedReplicas } from "../../components/service/autoscaling";
import { textDigest } from "../../components/service/configuration-digest";
import { sectionNamespaces } from "../schema/common";
import type { ConfigurationError } from "./configuration-error";
import { ClusterSource, defaultRegion, type PlatformSections, Scope } from "../schema";
import { isRecord } from "../../components/shared/records";

/**
 * Adds what a stack with the scope `services` may leave out.
 *
 * @param given the sections as they stand in the files
 * @param stack name of the stack
 */
export function withSmallDefaults(given: Record<string, unknown>, stack: string): Record<string, unknown> {
  if (given.scope !== undefined && given.scope !== Scope.Services) return given;
  const label = dnsLabelOf(stack);
  const usual = prefixedName(given.namespacePrefix, stack) ?? label;
  const { namespace = usual } = given;
  return {
    regions: [{ name: defaultRegion }],
    // Two stacks on one cluster need different namespaces.
    ...(label === "" ? {} : { environment: label, namespace: usual }),
    ...given,
    ...(typeof namespace === "string" ? withOwnNamespaces(given, namespace) : {}),
    ...(Array.isArray(given.services) ? { services: given.services.map(withServiceDefaults) } : {}),
  };
}

const withOwnNamespaces = (given: Record<string, unknown>, namespace: string): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(sectionNamespaces).flatMap(([key, end]) => {
      const section = given[key];
      return isRecord(section)
        ? [[key, { namespace: `${namespace.slice(0, 62 - end.length)}-${end}`, ...section }]]
        : [];
    }),
  );

function withServiceDefaults(service: unknown): unknown {
  if (!isRecord(service)) return service;
  const { health = {}, protocol } = service;
  const has = (record: Record<string, unknown>, ...keys: string[]) => keys.some((key) => record[key] !== undefined);
  const paths = ["path", "startupPath", "readinessPath", "livenessPath"];
  // gRPC has its own protocol for health checks.
  const isAsked = protocol === Protocol.Grpc || !isRecord(health) || has(health, ...paths, "port", "command", "tcp");
  return {
    ...service,
    // An image that wasn't made for the platform doesn't have its paths.
    ...(isAsked ? {} : { health: { ...health, tcp: true } }),
    // Without a setting there is no autoscaler, because the cluster may not measure its pods.
    ...(has(service, "replicas", "autoscaling", "targetConcurrency", "consumerLag") ? {} : { replicas: fixedReplicas }),
  };
}

/** Names of stacks may contain characters that a namespace can't have. */
export const dnsLabelOf = (stack: string): string =>
  stack
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^[^a-z]+/, "")
    .slice(0, 63)
    .replace(/-$/, "");

/** Leaves room for the ends that previews and stores add. */
const longestPrefixedName = 40;

/** `<namespacePrefix>-<stack>` as a DNS label. Undefined without a prefix. */
export function prefixedName(prefix: unknown, stack: string): string | undefined {
  if (typeof prefix !== "string") return undefined;
  const name = `${prefix}-${stack}`;
  const label = dnsLabelOf(/^[a-z]/i.test(name) ? name : `app-${name}`);
  if (label.length <= longestPrefixedName) return label;
  const end = `-${textDigest(name).slice(0, 8)}`;
  return label.slice(0, longestPrefixedName - end.length) + end;
}

/** Of a stack with the scope `services`. @param workloads how many services and jobs it has */
export const emptyStackErrors = (sections: object, workloads: number): ConfigurationError[] =>
  workloads === 0 && Object.keys(sectionNamespaces).every((key) => Reflect.get(sections, key) === undefined)
    ? [{ path: "services", reason: "is missing: the stack would be empty" }]
    : [];

/** Settings that would reach beyond the stack's own namespaces. */
export function smallStackErrors(sections: PlatformSections): ConfigurationError[] {
  const { scope, cluster, observability, services } = sections;
  if (scope !== Scope.Services) return [];
  const errors = emptyStackErrors(sections, services.length);
  if (cluster.source !== ClusterSource.Existing) {
    const reason =
      "must be existing where scope is services: make a new stack with scope single for a cluster of your own";
    errors.push({ path: "cluster.source", reason });
  }
  if (observability !== undefined) {
    const reason = "reads the logs of all pods in the cluster: leave it out, or make a new stack with scope single";
    errors.push({ path: "observability", reason });
  }
  services.forEach(({ pool, tierPools }, index) => {
    if (pool !== undefined || Object.keys(tierPools).length === 0) return;
    const reason =
      "need priority classes, which hold for the whole cluster: leave them out, or make a new stack with scope single";
    errors.push({ path: `services[${index}].tierPools`, reason });
  });
  return errors;
}
