import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { Bulkhead, priorityClassName, Protocol, tierPriorityClassName } from "../mesh/bulkheads";
import { ServiceTraffic } from "../mesh/service-traffic";
import type { AgenticServiceArgs } from "./agentic-service-args";
import {
  allowKedaTakeover,
  defaultAutoscaling,
  defaultReplicas,
  horizontalPodAutoscalerSpec,
  isSingle,
  isStopped,
  ScaledObject,
  scaledObjectSpec,
} from "./autoscaling";
import { disruptionBudgetSpec, oneAtATime, rollingUpdate } from "./availability";
import { contractAnnotations, metricsPath } from "./contract";
import { calledServices } from "./contract-graph";
import { probes } from "./health";
import { Isolation, isolationLabel } from "./isolation";
import { networkPolicySpec } from "./network-policy";
import { podSpec, proxyAnnotations } from "./pod";
import { patched } from "./pod-patch";
import { containerPorts, noPort, portsOf, servicePorts } from "./ports";
import { Rollout, rolloutKind, rolloutSpec } from "./release";
import { storeEgress } from "./stores";
import type { WorkloadParts } from "./workload";

/** A service's arguments with their defaults, and what its objects have in common. */
export type ServiceObjects = ReturnType<typeof serviceObjects>;

export function serviceObjects(name: string, args: AgenticServiceArgs, parent: pulumi.Resource) {
  const { contract, replicas = defaultReplicas, isolation, tier } = args;
  const selector = { "app.kubernetes.io/name": contract.name };
  return {
    ...args,
    name,
    replicas,
    isSingle: isSingle(replicas),
    protocol: args.protocol ?? Protocol.Http1,
    bulkhead: args.bulkhead ?? Bulkhead.Standard,
    inMesh: args.inMesh ?? true,
    isAutoscaled: args.isAutoscaled ?? true,
    // A rollout replaces a quarter of the replicas at a time.
    rolloutSeconds: args.rolloutSeconds ?? Math.max(600, 4 * (contract.health?.startupSeconds ?? 0)),
    ports: portsOf(args),
    selector,
    // For the objects that select its pods.
    selecting: isStopped(replicas)
      ? { "omega-policies/external": "the service is stopped, so it has no pods" }
      : undefined,
    metadata: {
      name: contract.name,
      namespace: args.namespace,
      labels: {
        ...selector,
        "app.kubernetes.io/version": contract.version,
        ...(isolation === Isolation.Dedicated ? { [isolationLabel]: isolation } : {}),
        ...(tier === undefined ? {} : { "omega-platform/tier": tier }),
      },
    },
    child: { parent },
  };
}

/** Two services may wait for each other's name, so it is there before any pod, and nobody waits for pods behind it. */
export function createAddress(service: ServiceObjects): pulumi.Resource[] {
  const { name, contract, ports, selector, selecting, metadata, child } = service;
  if (ports.length === 0) return [];
  const annotations = { ...contractAnnotations(contract), ...selecting, "pulumi.com/skipAwait": "true" };
  const spec = { selector, ports: servicePorts(ports) };
  return [new kubernetes.core.v1.Service(`${name}-service`, { metadata: { ...metadata, annotations }, spec }, child)];
}

/**
 * Who sets `spec.replicas`. While an autoscaler or a Rollout does, updates leave the field as it is: a number would undo their work,
 * and removing it would drop a running service to one pod. A fixed number takes the field back. Its annotation also causes that
 * update if the state still has the same number from before.
 */
function replicaOwnership(isFixed: boolean): { annotations?: Record<string, string>; ignoreChanges?: string[] } {
  return isFixed ? { annotations: { "pulumi.com/patchForce": "true" } } : { ignoreChanges: ["spec.replicas"] };
}

export function createDeployment(
  service: ServiceObjects,
  parts: WorkloadParts,
  address: pulumi.Resource[],
): kubernetes.apps.v1.Deployment {
  const { name, contract, protocol, ports, selector, metadata, replicas, rolloutSeconds, child } = service;
  const [port = noPort] = ports.map(({ targetPort }) => targetPort);
  // Prometheus speaks HTTP/1.1. A port with another protocol would log an error for each of its requests.
  const metricsPort = contract.health?.port ?? (protocol === Protocol.Http1 ? port : noPort);
  const isProbed = "livenessProbe" in probes({ contract, port, portName: protocol });
  const scraping = {
    "prometheus.io/scrape": "true",
    "prometheus.io/port": String(metricsPort),
    "prometheus.io/path": metricsPath(contract),
  };
  const template = {
    metadata: {
      labels: metadata.labels,
      annotations: {
        ...(metricsPort === noPort ? {} : scraping),
        ...(service.inMesh ? proxyAnnotations : {}),
        ...parts.annotations,
      },
    },
    spec: podSpec({
      ...parts.pod,
      contract,
      port,
      portName: protocol,
      ports: containerPorts(ports),
      labels: selector,
      priorityClassName:
        service.tier === undefined
          ? priorityClassName(service.bulkhead)
          : tierPriorityClassName(service.bulkhead, service.tier),
      isSingle: service.isSingle,
    }),
  };
  const isFixed = service.release === undefined && (service.isSingle || !service.isAutoscaled);
  const { annotations, ignoreChanges } = replicaOwnership(isFixed);
  return new kubernetes.apps.v1.Deployment(
    `${name}-deployment`,
    {
      metadata: {
        ...metadata,
        annotations: {
          ...contractAnnotations(contract),
          ...annotations,
          ...(service.isSingle ? { "omega-policies/single-replica": "its configuration says exactly one" } : {}),
          ...(isProbed ? {} : { "omega-policies/unprobed": "it has no port, and its configuration no command" }),
        },
      },
      spec: {
        replicas: isFixed ? replicas.min : undefined,
        selector: { matchLabels: selector },
        progressDeadlineSeconds: rolloutSeconds,
        strategy: service.isSingle ? oneAtATime : rollingUpdate,
        template: patched(template, service.pod),
      },
    },
    {
      ...child,
      dependsOn: address,
      ignoreChanges,
      customTimeouts: { create: `${rolloutSeconds}s`, update: `${rolloutSeconds}s` },
    },
  );
}

/** Gives new versions their share of the replicas, step by step. */
export function createRollout(service: ServiceObjects, deployment: kubernetes.apps.v1.Deployment): void {
  const { name, contract, namespace, metadata, replicas, rolloutSeconds, release, isAutoscaled, child } = service;
  if (release === undefined) return;
  const { uid } = deployment.metadata;
  // It is deleted with the Deployment. If only `release` is removed, it stays, because it has the pods.
  const ownerReferences = [{ apiVersion: "apps/v1", kind: "Deployment", name: contract.name, uid }];
  const spec = rolloutSpec({ name: contract.name, namespace, replicas, rolloutSeconds, release });
  const { annotations: ofFixed, ignoreChanges } = replicaOwnership(!isAutoscaled);
  const annotations = ofFixed ?? { "omega-policies/initial-replicas": "Pulumi ignores its changes" };
  new Rollout(
    `${name}-rollout`,
    { metadata: { ...metadata, annotations, ownerReferences }, spec },
    { ...child, dependsOn: [deployment], retainOnDelete: true, ignoreChanges },
  );
}

export function createAutoscaler(service: ServiceObjects, deployment: pulumi.Resource): void {
  const { name, contract, metadata, replicas, consumerLag, child } = service;
  if (!service.isAutoscaled) return;
  const scaling = {
    name: contract.name,
    replicas,
    autoscaling: service.autoscaling ?? defaultAutoscaling,
    ...(service.release === undefined ? {} : { target: rolloutKind }),
  };
  const options = { ...child, dependsOn: [deployment] };
  if (consumerLag !== undefined) {
    new ScaledObject(`${name}-scaled-object`, { metadata, spec: scaledObjectSpec(scaling, consumerLag) }, options);
  } else if (!service.isSingle) {
    new kubernetes.autoscaling.v2.HorizontalPodAutoscaler(
      `${name}-autoscaler`,
      { metadata: { ...metadata, annotations: allowKedaTakeover }, spec: horizontalPodAutoscalerSpec(scaling) },
      options,
    );
  }
}

/** For a single replica it would either block each drain, or have no effect. */
export function createDisruptionBudget({ name, selector, metadata, child, ...service }: ServiceObjects): void {
  if (service.isSingle) return;
  const spec = disruptionBudgetSpec(selector);
  new kubernetes.policy.v1.PodDisruptionBudget(`${name}-disruption-budget`, { metadata, spec }, child);
}

/** Who reaches its pods, and what they reach. */
export function createNetworkPolicy(service: ServiceObjects): void {
  const { name, contract, ports, selector, metadata, child } = service;
  const [port = noPort, ...furtherPorts] = ports.map(({ targetPort }) => targetPort);
  const spec = networkPolicySpec({
    matchLabels: selector,
    port,
    furtherPorts,
    callers: service.callers ?? [],
    dependencies: calledServices(contract),
    dependencyNamespaces: service.dependencyNamespaces ?? {},
    reachesOutside: (contract.externalHosts ?? []).length > 0,
    toStores: storeEgress(service.stores ?? [], service.hasAwsRole),
  });
  new kubernetes.networking.v1.NetworkPolicy(
    `${name}-network-policy`,
    { metadata: { ...metadata, annotations: service.selecting }, spec },
    child,
  );
}

/** Timeouts, retries, breaker and bulkheads of the calls that it gets and makes. */
export function createTraffic({ name, contract, ports, child, ...service }: ServiceObjects): void {
  new ServiceTraffic(
    name,
    {
      namespace: service.namespace,
      service: contract.name,
      protocol: service.protocol,
      bulkhead: service.bulkhead,
      port: ports[0]?.port ?? noPort,
      podPorts: ports.map(({ targetPort }) => targetPort),
      callers: service.callers ?? [],
      dependencies: calledServices(contract),
      dependencyNamespaces: service.dependencyNamespaces ?? {},
      externalHosts: [...new Set((contract.externalHosts ?? []).map(({ host }) => host))],
      stores: service.stores ?? [],
      breaker: service.breaker ?? {},
      adaptive: service.adaptive ?? {},
      faults: service.faults ?? [],
    },
    child,
  );
}
