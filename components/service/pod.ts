import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { Protocol } from "../mesh/bulkheads";
import { proxyStatsMatcher } from "../mesh/telemetry";
import { unwrapped } from "../shared/inputs";
import type { ServiceContract } from "./contract";
import type { Mounts } from "./files";
import { healthPortName, probes } from "./health";
import type { DedicatedPlacement } from "./isolation";
import { noPort } from "./ports";
import { type ContainerResources, resourceRequirements, temporaryFolder } from "./size";
import type { StoreAccess } from "./stores";

/** A level of https://kubernetes.io/docs/concepts/security/pod-security-standards/ */
export enum PodSecurityLevel {
  /** Never root, without capabilities, and with a read-only root file system. */
  Restricted = "restricted",
  /** As in Docker: the image's own user, the usual capabilities, and a writable root file system. */
  Baseline = "baseline",
}

export interface PodArgs {
  contract: Pick<ServiceContract, "name" | "health">;
  image: pulumi.Input<string>;
  /** Replaces the image's entry point. @default the image's own */
  command?: pulumi.Input<pulumi.Input<string>[]>;
  args?: pulumi.Input<pulumi.Input<string>[]>;
  /** Port of the container, or `noPort`. */
  port: number;
  /** Protocol of the port. */
  portName: Protocol;
  /** All ports of the container, except the one for health checks. @default only `port` */
  ports?: types.input.core.v1.ContainerPort[];
  resources: ContainerResources;
  serviceAccountName: pulumi.Input<string>;
  priorityClassName?: string;
  /** ConfigMaps and Secrets whose keys become environment variables. */
  envFrom?: pulumi.Input<types.input.core.v1.EnvFromSource[]>;
  /** Environment variables after those of its stores. */
  env?: pulumi.Input<types.input.core.v1.EnvVar[]>;
  labels: Record<string, string>;
  /** Variables, volumes and annotations for its databases, caches and brokers. */
  stores: StoreAccess;
  /** Containers that end before the program starts. */
  initContainers?: types.input.core.v1.Container[];
  /** Size of /tmp. @default `defaultTmpMebibytes` */
  tmpMebibytes?: number;
  /** Files and disks of the service itself. */
  mounts?: Mounts;
  /** Whether its own disks must be writable for its user. */
  ownsVolumes?: boolean;
  /** User and group of its processes. @default one without any files */
  userId?: number;
  podSecurity?: PodSecurityLevel;
  /** Whether there is a single replica: it can't be spread over zones, and has no other one to drain to. */
  isSingle?: boolean;
  /** Seconds for running requests to end. @default `terminationDrainSeconds` */
  drainSeconds?: number;
  /** Nodes on which the pods must run. @default any */
  placement?: DedicatedPlacement;
}

/** Seconds in which load balancers and proxies learn that a replica is leaving, before the replica stops. */
const leavingSeconds = 10;

/** Seconds for running requests to end after that. The pod's grace period covers both, with some room. */
export const terminationDrainSeconds = 30;

export const drainBounds = [terminationDrainSeconds, 3600] as const;

export const gracePeriodFor = (drainSeconds = terminationDrainSeconds): number => leavingSeconds + drainSeconds + 20;
export const gracePeriodSeconds = gracePeriodFor();

/** A Deployment is deleted only after its pods. The provider's own ten minutes are enough for the usual drain. */
export const deletionTimeout = (drainSeconds = terminationDrainSeconds): string | undefined =>
  drainSeconds > terminationDrainSeconds ? `${600 + drainSeconds}s` : undefined;

export const drainFirst = { preStop: { sleep: { seconds: leavingSeconds } } };

/**
 * For pods that end by themselves. Otherwise Karpenter, which EKS Auto Mode uses too, may move them to a cheaper node while they
 * work. https://karpenter.sh/docs/concepts/disruption/#pod-level-controls
 */
export const undisturbed = { "karpenter.sh/do-not-disrupt": "true" };

/** Security context of a container without any privileges. */
export const restricted = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ["ALL"] },
};

/** User and group ids. No node has an account with the default one. */
export const userBounds = [1, 2 ** 31 - 1] as const;
export const unprivilegedId = 65_532;

/** Security context of its pod. All users must be able to read the image's files, which is the usual case. */
export const restrictedPod = {
  runAsNonRoot: true,
  runAsUser: unprivilegedId,
  runAsGroup: unprivilegedId,
  seccompProfile: { type: "RuntimeDefault" },
};

/** A new caller replaces the proxy's listener. Istio then gives the old one's requests so many seconds. */
const listenerDrainSeconds = 45;

interface ProxyNeeds {
  drainSeconds?: number;
  /** Whether it must report its requests, whatever the mesh's own settings are. */
  reportsRequests?: boolean;
}

/**
 * The proxy starts before the service and stops after it. It has one worker thread, because two would allow twice a bulkhead's
 * HTTP/2 streams. A worker needs about a core for thousands of requests a second, and before that services get more replicas.
 */
export const proxyAnnotationsFor = ({
  drainSeconds = terminationDrainSeconds,
  reportsRequests = false,
}: ProxyNeeds): { "proxy.istio.io/config": string } => ({
  "proxy.istio.io/config": JSON.stringify({
    concurrency: 1,
    holdApplicationUntilProxyStarts: true,
    terminationDrainDuration: `${drainSeconds}s`,
    drainDuration: drainSeconds > listenerDrainSeconds ? `${drainSeconds}s` : undefined,
    proxyStatsMatcher: reportsRequests ? proxyStatsMatcher : undefined,
    proxyMetadata: {
      // Each external host gets an address of its own in the proxy's DNS, which distinguishes hosts at one port.
      ISTIO_META_DNS_CAPTURE: "true",
      // Proxies end silent TCP connections after an hour, and a pool's next query would fail. Databases end them by themselves.
      ISTIO_META_IDLE_TIMEOUT: "24h",
    },
  }),
});

export const proxyAnnotations = proxyAnnotationsFor({});

export function podSpec(args: PodArgs): types.input.core.v1.PodSpec {
  return {
    ...commonSpec(args),
    topologySpreadConstraints:
      args.isSingle === true ? undefined : zoneSpread(args.labels, versionLabels, args.placement),
    containers: [
      {
        ...container(args),
        lifecycle: args.port === noPort || args.isSingle === true ? undefined : drainFirst,
        ...probes(args),
      },
    ],
  };
}

/** Spec of a pod that ends by itself. */
export const taskSpec = (args: PodArgs): types.input.core.v1.PodSpec => ({
  ...commonSpec(args),
  restartPolicy: "Never",
  containers: [container(args)],
});

const isBaseline = ({ podSecurity }: PodArgs): boolean => podSecurity === PodSecurityLevel.Baseline;

function commonSpec(args: PodArgs): Omit<types.input.core.v1.PodSpec, "containers"> {
  const { stores, mounts, userId } = args;
  const group = userId ?? unprivilegedId;
  const { halvedBy: _, minZones: _zones, ...placement } = args.placement ?? {};
  return {
    serviceAccountName: args.serviceAccountName,
    automountServiceAccountToken: false,
    // Otherwise a program that reads e.g. MEMOS_PORT would get an address there, from a Service of that name.
    enableServiceLinks: false,
    priorityClassName: args.priorityClassName || undefined,
    terminationGracePeriodSeconds: gracePeriodFor(args.drainSeconds),
    securityContext: {
      ...(isBaseline(args) ? { seccompProfile: restrictedPod.seccompProfile } : restrictedPod),
      ...(userId === undefined ? {} : { runAsUser: userId, runAsGroup: userId }),
      // On large disks it would take minutes to change the owner of all files at each start.
      ...(args.ownsVolumes === true ? { fsGroup: group, fsGroupChangePolicy: "OnRootMismatch" } : {}),
      sysctls:
        hasLowPort(args) || isBaseline(args)
          ? [{ name: "net.ipv4.ip_unprivileged_port_start", value: "0" }]
          : undefined,
    },
    ...placement,
    initContainers: args.initContainers,
    // The root filesystem is read-only, and many runtimes need a folder to write to.
    volumes: [
      { name: "tmp", emptyDir: temporaryFolder(args.tmpMebibytes) },
      ...stores.volumes,
      ...(mounts?.volumes ?? []),
    ],
  };
}

function container(args: PodArgs): types.input.core.v1.Container {
  const { contract, stores, mounts } = args;
  const healthPort = contract.health?.port;
  const ports = [
    ...portsOfContainer(args),
    ...(healthPort === undefined ? [] : [{ name: healthPortName, containerPort: healthPort }]),
  ];
  const env = unwrapped(args.env ?? [], (own) =>
    stores.env.length + own.length === 0 ? undefined : [...stores.env, ...own],
  );
  return {
    name: contract.name,
    image: args.image,
    command: args.command,
    args: args.args,
    ports: ports.length === 0 ? undefined : ports,
    env,
    envFrom: unwrapped(args.envFrom ?? [], (sources) => (sources.length === 0 ? undefined : sources)),
    resources: resourceRequirements(args.resources, args.tmpMebibytes),
    // Kubernetes then tells why a program failed, and not only that it did.
    terminationMessagePolicy: "FallbackToLogsOnError",
    securityContext: isBaseline(args) ? undefined : restrictedProgram,
    volumeMounts: [{ name: "tmp", mountPath: "/tmp" }, ...stores.volumeMounts, ...(mounts?.volumeMounts ?? [])],
  };
}

function portsOfContainer({ port, portName, ports }: PodArgs): types.input.core.v1.ContainerPort[] {
  return ports ?? (port === noPort ? [] : [{ name: portName, containerPort: port }]);
}

/** Ports below 1024 need a setting of the pod's network, because the process isn't root. */
const hasLowPort = (args: PodArgs): boolean =>
  [...portsOfContainer(args).map(({ containerPort }) => containerPort), args.contract.health?.port].some(
    (port) => typeof port === "number" && port < 1024,
  );

/** Some programs have this capability in their file, e.g. Caddy. They don't start in a container that may not use it. */
const restrictedProgram = { ...restricted, capabilities: { drop: ["ALL"], add: ["NET_BIND_SERVICE"] } };

/** Labels that tell the versions of a Deployment's pods apart, and those of a Rollout's. Pods have one of them. */
const versionLabels = ["pod-template-hash", "rollouts-pod-template-hash"];

/**
 * Spreads replicas evenly over zones and, if possible, over nodes.
 *
 * @param matchLabelKeys labels by which versions are spread each for itself
 */
export function zoneSpread(
  matchLabels: Record<string, string>,
  matchLabelKeys: string[] = ["pod-template-hash"],
  { halvedBy, minZones }: Partial<DedicatedPlacement> = {},
): types.input.core.v1.TopologySpreadConstraint[] {
  const spread = (topologyKey: string, whenUnsatisfiable: string) => ({
    ...{ topologyKey, whenUnsatisfiable, maxSkew: 1, labelSelector: { matchLabels }, matchLabelKeys },
    // Without Honor a cordoned zone counts as empty, and its replicas would stay pending forever.
    nodeTaintsPolicy: "Honor",
  });
  return [
    { ...spread("topology.kubernetes.io/zone", "DoNotSchedule"), minDomains: minZones },
    spread("kubernetes.io/hostname", "ScheduleAnyway"),
    // Without minDomains all pods would go to the nodes that happen to exist.
    ...(halvedBy === undefined ? [] : [{ ...spread(halvedBy, "DoNotSchedule"), minDomains: 2 }]),
  ];
}
