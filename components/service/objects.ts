import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { runLabel, scaleToZeroAnnotation } from "../kubernetes/names";
import { Bulkhead, priorityClassName, Protocol, tierPriorityClassName } from "../mesh/bulkheads";
import { ServiceTraffic } from "../mesh/service-traffic";
import { derived, isPending, picked, type Plain, unwrapped } from "../shared/inputs";
import { disposable } from "../shared/protection";
import { awaitedDeployment } from "../updates/deployment";
import { withErrorHook } from "../updates/hooks";
import { notAwaited } from "../updates/notices";
import { revisionLabel } from "./after-update";
import { type AgenticServiceArgs, hasImmutableConfiguration, serviceBounds } from "./agentic-service-args";
import {
  allowKedaTakeover,
  defaultAutoscaling,
  defaultReplicas,
  horizontalPodAutoscalerSpec,
  isSingle,
  isStopped,
  ScaledObject,
  scaledObjectSpec,
  scalesToZero,
} from "./autoscaling";
import { disruptionBudgetSpec, mostRolloutRounds, oneAtATime, rollingUpdate, workerReadySeconds } from "./availability";
import { needsCredentials, withRoleHosts } from "./aws-role";
import { concurrencyMonitorSpec } from "./concurrency";
import { contractAnnotations, healthBounds, metricsPath } from "./contract";
import { filledContract } from "./contract-args";
import { calledServices } from "./contract-graph";
import { credentialsAnnotations, credentialsChangedAt } from "./credentials";
import { idleAnnotation, singleReplicaAnnotation, unprobedAnnotation } from "./exceptions";
import { probes } from "./health";
import { Isolation, isolationLabel } from "./isolation";
import { networkPolicySpec } from "./network-policy";
import { splitExternalHosts } from "./outside";
import { deletionTimeout, podSpec, proxyAnnotationsFor } from "./pod";
import { patched } from "./pod-patch";
import { containerPorts, defaultPort, noPort, portsOf, servicePorts } from "./ports";
import { Rollout, rolloutKind, rolloutSpec } from "./release";
import { roleEgress, storeEgress } from "./stores";
import type { PodParts, WorkloadParts } from "./workload";

/** A service's arguments with their defaults, and what its objects have in common. */
export type ServiceObjects = ReturnType<typeof serviceObjects>;

export function serviceObjects(name: string, args: AgenticServiceArgs, parent: pulumi.Resource) {
  const { replicas = defaultReplicas, protocol = Protocol.Http1, bulkhead = Bulkhead.Standard } = args;
  const { name: serviceName = name, externalHosts = [], ...described } = args.contract ?? {};
  const contract = derived(described, (known) => filledContract(serviceName, known));
  const { called, connections } = splitExternalHosts(externalHosts);
  const selector = { "app.kubernetes.io/name": serviceName };
  const isClassified = (args.bulkhead ?? args.tier ?? described.version) !== undefined;
  const ownClass = derived({ bulkhead, tier: args.tier }, (known) =>
    known.tier === undefined ? priorityClassName(known.bulkhead) : tierPriorityClassName(known.bulkhead, known.tier),
  );
  return {
    ...args,
    name,
    contract,
    externalHosts: [...new Set(called.map(({ host }) => host))],
    hasAwsRole: needsCredentials(args),
    stores: [...(args.stores ?? []), ...connections],
    dependencies: derived(described.dependencies ?? [], (dependencies) => calledServices({ dependencies })),
    replicas,
    isSingle: isSingle(replicas),
    protocol,
    bulkhead,
    priorityClassName: args.priorityClassName ?? (isClassified ? ownClass : undefined),
    immutableConfiguration: hasImmutableConfiguration(args),
    inMesh: args.inMesh ?? true,
    isAutoscaled: args.isAutoscaled ?? true,
    rolloutSeconds:
      args.rolloutSeconds ?? derived(described.health ?? {}, (health) => rolloutSecondsOf(health.startupSeconds)),
    minReadySeconds: args.minReadySeconds ?? (args.port === noPort ? workerReadySeconds : undefined),
    port: args.port ?? defaultPort,
    ports: derived(picked(args, "port", "targetPort", "ports", "protocol"), portsOf),
    selector,
    // For the objects that select its pods.
    selecting: isStopped(replicas)
      ? { "omega-policies/external": "the service is stopped, so it has no pods" }
      : undefined,
    metadata: {
      name: serviceName,
      namespace: args.namespace,
      labels: derived([contract, args.isolation, args.tier], ([{ version }, isolation, tier]) => ({
        ...selector,
        "app.kubernetes.io/version": version,
        ...(isolation === Isolation.Dedicated ? { [isolationLabel]: isolation } : {}),
        ...(tier === undefined ? {} : { "omega-platform/tier": tier }),
      })),
    },
    child: { parent },
  };
}

/** A rollout replaces a quarter of the replicas at a time. */
export const rolloutSecondsOf = (startupSeconds = 0): number => Math.max(600, 4 * startupSeconds);

/** An option can't wait for an Output. The Deployment's own deadline then ends the wait. */
function timeoutSeconds({ rolloutSeconds, minReadySeconds = 0, replicas }: ServiceObjects): number {
  const rollout = isPending(rolloutSeconds) ? rolloutSecondsOf(healthBounds.startupSeconds[1]) : rolloutSeconds;
  const ready = isPending(minReadySeconds) ? serviceBounds.minReadySeconds[1] : minReadySeconds;
  return rollout + Math.min(replicas.max, mostRolloutRounds) * ready;
}

/** Two services may wait for each other's name, so it is there before any pod, and nobody waits for pods behind it. */
export function createAddress(service: ServiceObjects): kubernetes.core.v1.Service | undefined {
  const { name, contract, ports, selector, selecting, metadata, child } = service;
  const isHeadless = service.headless === true;
  if (service.port === noPort && !isHeadless) return undefined;
  const annotations = derived([contract, service.serviceAnnotations], ([known, further]) => ({
    ...further,
    ...contractAnnotations(known),
    ...selecting,
    "pulumi.com/skipAwait": "true",
  }));
  const spec = {
    selector,
    clusterIP: isHeadless ? "None" : undefined,
    ports: service.port === noPort ? undefined : derived(ports, (known) => servicePorts(known, service.inMesh)),
  };
  return new kubernetes.core.v1.Service(
    `${name}-service`,
    { metadata: { ...metadata, annotations }, spec },
    withErrorHook(name, child),
  );
}

/**
 * Who sets `spec.replicas`. While an autoscaler or a Rollout does, updates leave the field as it is: a number would undo their work,
 * and removing it would drop a running service to one pod. A fixed number takes the field back. Its annotation also causes that
 * update if the state still has the same number from before.
 */
function replicaOwnership(isFixed: boolean): { annotations?: Record<string, string>; ignoreChanges?: string[] } {
  return isFixed ? { annotations: { "pulumi.com/patchForce": "true" } } : { ignoreChanges: ["spec.replicas"] };
}

type PodSettings = Plain<Pick<ServiceObjects, "contract" | "protocol" | "ports" | "priorityClassName">> & {
  labels: Record<string, string>;
};

const isProbed = ({ contract, ports, protocol }: Omit<PodSettings, "labels" | "priorityClassName">): boolean =>
  "livenessProbe" in probes({ contract, port: ports[0]?.targetPort ?? noPort, portName: protocol });

function podTemplate(service: ServiceObjects, pod: PodParts, settings: PodSettings) {
  const { contract, protocol, ports, labels } = settings;
  const [port = noPort] = ports.map(({ targetPort }) => targetPort);
  // Prometheus speaks HTTP/1.1. A port with another protocol would log an error for each of its requests.
  const metricsPort = contract.health?.port ?? (protocol === Protocol.Http1 ? port : noPort);
  const scraping = {
    "prometheus.io/scrape": "true",
    "prometheus.io/port": String(metricsPort),
    "prometheus.io/path": metricsPath(contract),
  };
  const { drainSeconds, targetConcurrency } = service;
  const proxyAnnotations = proxyAnnotationsFor({ drainSeconds, reportsRequests: targetConcurrency !== undefined });
  return {
    metadata: {
      labels: service.revision === undefined ? labels : { ...labels, [revisionLabel]: service.revision },
      annotations: {
        ...(metricsPort === noPort ? {} : scraping),
        ...(service.inMesh ? proxyAnnotations : {}),
        ...pod.annotations,
        ...credentialsAnnotations(service.stores),
        ...pullSecretAnnotations(service),
      },
    },
    spec: podSpec({
      ...pod,
      contract,
      port,
      portName: protocol,
      ports: containerPorts(ports),
      labels: service.selector,
      priorityClassName: settings.priorityClassName,
      isSingle: service.isSingle,
      drainSeconds,
    }),
  };
}

/** A pod gets its account's pull secret only when it is created. So a new login must replace the pods that can't pull without it. */
function pullSecretAnnotations({ imagePullSecretName }: ServiceObjects): Record<string, pulumi.Input<string>> {
  return imagePullSecretName === undefined ? {} : { "omega-platform/pull-secret": imagePullSecretName };
}

/** @param dependsOn its address, and the policies that its pods need from their start */
export function createDeployment(
  service: ServiceObjects,
  parts: WorkloadParts,
  dependsOn: pulumi.Resource[],
): kubernetes.apps.v1.Deployment {
  const { name, selector, metadata, replicas, rolloutSeconds, minReadySeconds, child } = service;
  const probed = picked(service, "contract", "protocol", "ports");
  const settings = { ...probed, priorityClassName: service.priorityClassName, labels: metadata.labels };
  const template = derived(settings, (known) =>
    unwrapped(parts.pod, (pod) => unwrapped(service.pod, (patch) => patched(podTemplate(service, pod, known), patch))),
  );
  const timeout = `${timeoutSeconds(service)}s`;
  const isFixed = service.release === undefined && (service.isSingle || !service.isAutoscaled);
  const { annotations, ignoreChanges } = replicaOwnership(isFixed);
  return awaitedDeployment(
    `${name}-deployment`,
    {
      metadata: {
        ...metadata,
        annotations: derived({ ...probed, exceptions: service.exceptions }, (known) => ({
          ...contractAnnotations(known.contract),
          ...annotations,
          ...(service.isSingle ? singleReplicaAnnotation(known.exceptions) : {}),
          ...(scalesToZero(replicas) ? { [scaleToZeroAnnotation]: "true" } : {}),
          ...(isProbed(known) ? {} : unprobedAnnotation(known.exceptions)),
        })),
      },
      spec: {
        replicas: isFixed ? replicas.min : undefined,
        selector: { matchLabels: selector },
        minReadySeconds,
        progressDeadlineSeconds: derived([rolloutSeconds, minReadySeconds], ([rollout, ready = 0]) => rollout + ready),
        strategy: service.isSingle ? oneAtATime : rollingUpdate,
        template,
      },
    },
    {
      ...child,
      dependsOn,
      ignoreChanges,
      customTimeouts: { create: timeout, update: timeout, delete: deletionTimeout(service.drainSeconds) },
      hooks: releaseNotice(service),
    },
  );
}

/** A canary goes on after the update, and a service at zero replicas starts no pod. */
function releaseNotice({
  name,
  metadata,
  release,
  replicas,
  child,
}: ServiceObjects): pulumi.ResourceHookBinding | undefined {
  if (release !== undefined) {
    const notice = `The update doesn't wait for the canary of "${metadata.name}". To wait for its promotion or rollback`;
    return { afterUpdate: notAwaited(name, child, () => notice) };
  }
  if (!scalesToZero(replicas)) return undefined;
  const notice = `"${metadata.name}" is scaled to zero, so no pod has run this release yet. Check it when it has work`;
  return { afterUpdate: notAwaited(name, child, (spec) => (spec.replicas === 0 ? notice : undefined)) };
}

/** Gives new versions their share of the replicas, step by step. */
export function createRollout(service: ServiceObjects, deployment: kubernetes.apps.v1.Deployment): void {
  const { name, namespace, metadata, replicas, rolloutSeconds, minReadySeconds, release, isAutoscaled, child } =
    service;
  if (release === undefined) return;
  const { uid } = deployment.metadata;
  // It is deleted with the Deployment. If only `release` is removed, it stays, because it has the pods.
  const ownerReferences = [{ apiVersion: "apps/v1", kind: "Deployment", name: metadata.name, uid }];
  const restartAt = credentialsChangedAt(name, service.stores, namespace, child);
  const spec = derived({ rolloutSeconds, minReadySeconds, release, analysis: service.releaseAnalysis }, (known) =>
    rolloutSpec({ ...known, name: metadata.name, namespace, replicas, restartAt }),
  );
  const { annotations: ofFixed, ignoreChanges } = replicaOwnership(!isAutoscaled);
  const annotations = ofFixed ?? { "omega-policies/initial-replicas": "Pulumi ignores its changes" };
  new Rollout(
    `${name}-rollout`,
    { metadata: { ...metadata, annotations, ownerReferences }, spec },
    { ...child, ...disposable, dependsOn: [deployment], retainOnDelete: true, ignoreChanges },
  );
}

export function createAutoscaler(service: ServiceObjects, deployment: pulumi.Resource): void {
  const { name, metadata, namespace, replicas, consumerLag, targetConcurrency, child } = service;
  if (!service.isAutoscaled) return;
  const scaling = derived(service.autoscaling ?? defaultAutoscaling, (autoscaling) => ({
    name: metadata.name,
    replicas,
    autoscaling,
    concurrency: targetConcurrency === undefined ? undefined : { namespace, requestsPerReplica: targetConcurrency },
    ...(service.release === undefined ? {} : { target: rolloutKind }),
  }));
  const options = { ...child, dependsOn: [deployment] };
  const exceptions = service.exceptions ?? {};
  if (targetConcurrency !== undefined) createConcurrencyMonitor(service);
  if (consumerLag !== undefined || targetConcurrency !== undefined) {
    const spec = derived(scaling, (known) => unwrapped(consumerLag, (lag) => scaledObjectSpec(known, lag)));
    const annotations = derived(exceptions, (reasons) => idleAnnotation(replicas.min, reasons));
    new ScaledObject(
      `${name}-scaled-object`,
      { metadata: { ...metadata, annotations }, spec },
      { ...options, ...disposable },
    );
  } else if (!service.isSingle) {
    new kubernetes.autoscaling.v2.HorizontalPodAutoscaler(
      `${name}-autoscaler`,
      {
        metadata: {
          ...metadata,
          annotations: derived(exceptions, (reasons) => ({
            ...allowKedaTakeover,
            ...idleAnnotation(replicas.min, reasons),
          })),
        },
        spec: derived(scaling, horizontalPodAutoscalerSpec),
      },
      { ...options, ...disposable },
    );
  }
}

function createConcurrencyMonitor({ name, metadata, selector, child }: ServiceObjects): void {
  new kubernetes.apiextensions.CustomResource(
    `${name}-requests-monitor`,
    {
      apiVersion: "monitoring.coreos.com/v1",
      kind: "PodMonitor",
      metadata: { ...metadata, name: `${metadata.name}.requests` },
      spec: concurrencyMonitorSpec(metadata.name, selector),
    },
    { ...child, ...disposable },
  );
}

/** For a single replica it would either block each drain, or have no effect. */
export function createDisruptionBudget({ name, selector, metadata, child, ...service }: ServiceObjects): void {
  if (service.isSingle) return;
  const matchExpressions = [{ key: runLabel, operator: "DoesNotExist" }];
  const spec = { ...disruptionBudgetSpec(selector), selector: { matchLabels: selector, matchExpressions } };
  new kubernetes.policy.v1.PodDisruptionBudget(
    `${name}-disruption-budget`,
    { metadata, spec },
    { ...child, ...disposable },
  );
}

/** Who reaches its pods, and what they reach. */
export function createNetworkPolicy(service: ServiceObjects): kubernetes.networking.v1.NetworkPolicy {
  const { name, selector, metadata, child } = service;
  const inputs = picked(service, "ports", "dependencies", "dependencyNamespaces", "dependencyPods", "hasAwsRole");
  const spec = derived(inputs, (known) => {
    const [port = noPort, ...furtherPorts] = known.ports.map(({ targetPort }) => targetPort);
    return networkPolicySpec({
      ...known,
      matchLabels: selector,
      port,
      furtherPorts,
      callers: service.callers ?? [],
      reachesOutside: service.externalHosts.length > 0,
      toStores: [...storeEgress(service.stores, known.hasAwsRole), ...roleEgress(service.awsRole)],
      reportsRequests: service.targetConcurrency !== undefined,
    });
  });
  return new kubernetes.networking.v1.NetworkPolicy(
    `${name}-network-policy`,
    { metadata: { ...metadata, annotations: service.selecting }, spec },
    { ...child, ...disposable },
  );
}

/** Timeouts, retries, breaker and bulkheads of the calls that it gets and makes. */
export function createTraffic({ name, metadata, ports, child, ...service }: ServiceObjects): ServiceTraffic {
  return new ServiceTraffic(
    name,
    {
      namespace: service.namespace,
      service: metadata.name,
      protocol: service.protocol,
      bulkhead: service.bulkhead,
      containerConcurrency: service.containerConcurrency,
      port: service.port,
      podPorts: derived(ports, (known) => known.map(({ targetPort }) => targetPort)),
      callers: service.callers ?? [],
      allowsPlaintext: service.allowsPlaintext,
      dependencies: service.dependencies,
      dependencyNamespaces: service.dependencyNamespaces ?? {},
      routedHere: unwrapped(service.dependencyPods ?? {}, Object.keys),
      externalHosts: withRoleHosts(service.externalHosts, service),
      stores: service.stores,
      breaker: service.breaker ?? {},
      adaptive: service.adaptive ?? {},
      faults: service.faults ?? [],
    },
    child,
  );
}
