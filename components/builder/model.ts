/** What a region consists of, as plain data. A stack file and a program's classes both translate into this. It isn't exported. */

import type * as pulumi from "@pulumi/pulumi";
import type { DeclaredCacheUse } from "../cache/regional-cache";
import type { RegionalCacheArgs } from "../cache/settings";
import type { TierSettings } from "../cache/tiers";
import type { AcmeAuthority } from "../certificates/certificate-issuer";
import type { AuroraSettings } from "../database/aurora/on-aws";
import type { BucketKey } from "../database/backups";
import type { DatabaseClient } from "../database/engine";
import type { RdsSettings } from "../database/postgres/rds/on-aws";
import type { DatabaseShape } from "../database/problems";
import type { TableDefinition } from "../database/tables";
import type { BalancedRegion, EdgeLoadBalancerArgs } from "../edge/edge-load-balancer";
import type { EdgeWorkerArgs } from "../edge/edge-worker";
import type { EdgeZoneArgs } from "../edge/edge-zone";
import type { ClientCertificate } from "../edge/origin-trust";
import type { EntityDefinition } from "../entities/entity";
import type { EventBusArgs } from "../events/event-bus";
import type { EventMirrorArgs } from "../events/event-mirror";
import type { EventContract } from "../events/event-plan";
import type { SizedTopic } from "../events/topics";
import type { FlagStoreArgs } from "../flags/flag-store";
import type { OperatorsArgs } from "../foundation/operators";
import type { Operator } from "../foundation/operators/charts";
import type { GatewayArgs } from "../gateway/gateway-args";
import type { RateLimiterArgs } from "../gateway/rate-limiter";
import type { GatewayRoute } from "../gateway/routes";
import type { BreakerArgs } from "../mesh/breaker";
import { Bulkhead, type Protocol } from "../mesh/bulkheads";
import type { MeshNamespaceArgs } from "../mesh/mesh-namespace";
import type { Caller } from "../mesh/routing";
import type { AgenticServiceArgs } from "../service/agentic-service-args";
import type { ConsumerLag, Replicas } from "../service/autoscaling";
import type { ServiceContract } from "../service/contract";
import type { ServiceNode } from "../service/contract-graph";
import type { ServiceJobArgs } from "../service/service-job";
import type { Size } from "../service/size";
import type { Defaults } from "../shared/dated-defaults";
import type { StoreConnection } from "../shared/store-connection";
import type { TenantDirectoryArgs } from "../tenancy/tenant-directory";
import type { ExternalDependencyArgs } from "../service/contract-args";
import type { ServiceObjective } from "../observability/objectives";
import type { ObservabilityArgs } from "../observability/observability";
import type { DeepInput } from "../shared/inputs";
import type { AwsModel } from "./aws/settings";
import type { DatabaseAurora } from "./aws/stores";
import type { ChartChange } from "./charts";
import type { ResourcesPreset } from "./presets";
import type { TeamModel } from "./teams/parties";
import type { JoinedRegion } from "./teams/related-stacks";

export interface RegionModel {
  /** The dated defaults of its `defaultsVersion`. */
  defaults: Defaults;
  /** @default production */
  resourcesPreset?: ResourcesPreset;
  deployment: DeploymentModel;
  /** Name of the namespace of all services that have no other. */
  namespace: string;
  namespaceSettings: Omit<MeshNamespaceArgs, "name" | "retainOnDelete" | "inMesh" | "allowsBaseline">;
  /** Labels of the namespaces of services and stores. */
  labels?: Record<string, string>;
  /** Whether the services have Istio's sidecars. */
  inMesh: boolean;
  /** Of a stack file. A program has it among its labels: see `revisionOf`. */
  istioRevision?: string;
  protectData: boolean;
  /** Whether a name that identifies data may change. @default as `defaults` says, or with a warning unless protected data would be deleted */
  allowDataRenames?: boolean;
  /** Whether rights and network paths are revoked only when the old pods are gone. @default true */
  revokeAfterRollout?: boolean;
  /** Whether Prometheus watches the stores. @default only if something needs Prometheus anyway */
  isMonitored?: boolean;
  /** Address at which docs/runbooks.md is served. */
  runbooksUrl?: string;
  operators: OperatorsModel;
  /** Services and jobs. */
  workloads: Workload[];
  observability?: Omit<ObservabilityArgs, "namespace" | "objectives" | "stack" | "inMesh" | "hasPlainCallers"> & {
    traceSamplingPercent?: number;
  };
  /** Whether the cluster has nodes that take only the pods of a dedicated service. @default false */
  hasDedicatedNodes?: boolean;
  /** Teams whose stacks join this region. @default none */
  teams?: TeamModel[];
  /** The region that this stack joins as a team. Then the model has only workloads and routes. */
  joined?: JoinedRegion;
  /** true: a team's stack whose region can't be read. It is checked, but never built. @default false */
  lacksRegion?: boolean;
  /** With `joined`: hosts of the routes that name none. @default all of the region's gateway */
  routeHosts?: DeepInput<string[]>;
  /** Services of other stacks that use this region's stores, and the existing workloads. @default none */
  guests?: StoreClient[];
  /** Pods that somebody else runs. Each is also a guest, with the region's namespace: the stores keep its logins there. @default none */
  existingWorkloads?: ExistingWorkloadModel[];
  /** Services that the workloads may call, and that others create. @default none */
  foreign?: { callees: (Callee & { name: string })[]; nodes: ServiceNode[] };
  /** Routes to the services, whoever serves them. */
  routes: GatewayRoute[];
  /** Namespace of the platform's gateway that serves the routes. Undefined: an ingress controller serves them, or nothing. */
  gatewayNamespace?: string;
  /** Namespace of an ingress controller that serves the routes, also beside the gateway. */
  ingressNamespace?: string;
  databases: DatabaseModel[];
  cache?: CacheModel;
  events?: EventsModel;
  gateway?: GatewayModel;
  edge?: EdgeModel;
}

/** Where the region is deployed, and what is beside it. Only the rules read this. */
export interface DeploymentModel extends Pick<AwsModel, "regions" | "foundation" | "cost"> {
  /** Its name among `regions`. */
  region: string;
  /** Whether the platform creates its cluster on AWS. */
  isOnAws: boolean;
  /** Whether each image must have a digest. @default as the region that it joins says, otherwise false */
  needsDigests?: boolean;
  /** Namespace of a stack file's chaos experiments. */
  chaosNamespace?: string;
  /** Changes of the Helm charts that it installs, by name. */
  charts: Readonly<Record<string, ChartChange>>;
}

export interface OperatorsModel extends Pick<OperatorsArgs, "highlyAvailable" | "metrics" | "vitessSource"> {
  /** False for what the cluster has already. */
  mayInstall: (name: Operator | "istio" | "priorityClasses") => boolean;
  /** What the keys `vitess` and `install` say of that operator. Undefined if they leave it to the dated defaults. */
  insistsOnVitess?: boolean;
  /** Whether the region runs inside or beside another stack's, which answers for the operators. @default false */
  isGuest?: boolean;
  /** Operators beside those that the model's parts need. */
  further: Operator[];
  /** Whether the component `Operators` exists even if it installs nothing. */
  existsEmpty: boolean;
  /** Whether pods have priorities. These hold for the whole cluster, so its other pods may be evicted. */
  hasPriorities: boolean;
  /** Whether Istio also closes the namespaces of other applications. */
  closesCluster: boolean;
  /** Namespace of the collector that gets the mesh's traces. */
  observabilityNamespace?: string;
}

/** What a caller must know of the service that it calls. */
export interface Callee {
  namespace: string;
  port: number;
  protocol: Protocol;
  breaker: Required<BreakerArgs>;
}

/** What the cache and the event bus must know of a service. */
export interface StoreClient {
  name: string;
  /** Name of its pods' namespace. */
  namespace: string;
  replicas: Replicas;
  cache?: DeclaredCacheUse;
  consumerLag?: Pick<ConsumerLag, "messagesPerReplica" | "pollingSeconds" | "cooldownSeconds">;
}

export interface ExistingWorkloadModel {
  name: string;
  /** Its namespace, which must exist. The stack adds only the stores' Secrets to it. */
  namespace: string;
  /** Labels of its pods. At least one. */
  matchLabels: Record<string, string>;
  /** Port of its Kubernetes Service, for those that call it. @default nobody calls it */
  port: number;
  /** Protocol of that port. @default http1 */
  protocol: Protocol;
  /** Names of the services that it may call. */
  calls: string[];
}

/** Arguments of a service or a job that the builder derives from relations. */
type Derived =
  | "namespace"
  | "inMesh"
  | "contract"
  | "callers"
  | "allowsPlaintext"
  | "stores"
  | "consumerLag"
  | "isAutoscaled"
  | "releaseAnalysis"
  | "protectData"
  | "imagePullSecretName"
  | "dependencyNamespaces";

/** The address of an external host may be an Output. */
export interface WorkloadContract extends Omit<ServiceContract, "externalHosts"> {
  externalHosts?: (ExternalDependencyArgs & { bulkhead: Bulkhead })[];
}

/** A service, or a job. To stores and networks a job is a service that nobody calls. */
export interface Workload extends StoreClient, Callee, ServiceNode {
  contract: WorkloadContract;
  /** Arguments that its component gets as they are. `dependsOn` may name its stores, services and addresses. */
  settings: Omit<AgenticServiceArgs, Derived>;
  /** As it was given. `concurrencyOf` adds the default. */
  containerConcurrency?: number;
  /** Whether it has a namespace of its own, and on AWS nodes of its own. */
  isDedicated?: boolean;
  /** Whether its pods mount a volume with data, their own or a shared one. */
  hasVolumes: boolean;
  /** Entities that it owns. */
  entities: readonly Pick<EntityDefinition, "name" | "publishes">[];
  /** Services of other stacks that may call it. @default none */
  foreignCallers?: Caller[];
  /** Whether it has callers without a sidecar, such as an ingress controller. @default false */
  allowsPlaintext?: boolean;
  /** Stores that another stack provides. @default none */
  foreignStores?: StoreConnection[];
  /** The service whose requests it answers for one tier of tenants. */
  poolOf?: string;
  /** ARNs of IAM policies for its pods. @default none */
  awsPolicies?: string[];
  library?: LibrarySettings;
  objective?: Omit<ServiceObjective, "service" | "namespace" | "bulkhead">;
  /** The digest of its release, for the jobs that follow it. */
  revision: () => pulumi.Input<string>;
  /** Undefined for a service. */
  job?: JobModel;
}

/** What the library needs beside the service's relations. */
export interface LibrarySettings {
  platformSettings?: { flagsUrl?: string; telemetryUrl?: string; traceSamplingPercent?: number };
  /** ConfigMap with the tenants that share its tables. */
  tenantsConfigMap?: string;
  /** Whether the stack has a tenant that it may serve. @default false */
  hasTenants?: boolean;
  /** Whether it coordinates a saga. @default false */
  coordinatesSaga?: boolean;
  /** Further variables and files. They come after the library's own. */
  connections?: StoreConnection[];
}

export interface JobModel extends Pick<ServiceJobArgs, "timeoutSeconds" | "retries" | "timeZone" | "isIdle"> {
  /** before-update, after-update, once, or a cron schedule. */
  runs: string;
  /** Whether its calls are those of a service that it resembles, so that it may not need them. @default false */
  hasCopiedCalls?: boolean;
  /** True: its stores know it, but it doesn't run yet. @default false */
  isSuspended?: boolean;
}

/** A service that uses a database. */
export interface DatabaseUser {
  name: string;
  replicas: Replicas;
  bulkhead: Bulkhead;
  database: Omit<DatabaseClient, "service" | "replicas" | "bulkhead">;
  /** Whether it publishes or consumes events, and so needs an outbox and an inbox. @default false */
  usesEvents?: boolean;
  /** Whether it coordinates a saga, and so needs a table for those that are open. @default false */
  coordinatesSaga?: boolean;
  /** Whether it serves the tenants of one tier, so that its pool isn't divided by tiers. @default false */
  hasOneTier?: boolean;
  /** Further variables of its connection. @default none */
  environment?: Record<string, string>;
}

export interface DatabaseModel {
  name: string;
  namespace: string;
  /** Name of the namespace that its users are in, unless they name another one. */
  clientsNamespace: string;
  settings: Omit<DatabaseShape, "clients" | "size" | "instanceClass"> & { size?: Size; instanceClass?: string };
  users: DatabaseUser[];
  /** Tables that follow from other declarations, such as entities, by keyspace. */
  furtherTables: Readonly<Record<string, readonly TableDefinition[]>>;
  /** Whether a keyspace gets the library's tables for the events and sagas of its users. */
  hasEventTables: boolean;
  /** Services that leave it in this update, and keep their accounts until the next one. @default none */
  formerClients?: Pick<DatabaseClient, "service" | "keyspace" | "consistency">[];
  /** Key for the bucket of Vitess' backups. */
  bucketKey?: BucketKey;
  /** Engine aurora only. */
  aurora?: AuroraSettings;
  /** What `aurora` is derived from, for the rules. */
  auroraChoices?: DatabaseAurora;
  /** Engine postgres on AWS only. */
  rds?: RdsSettings;
}

export interface CacheModel {
  name: string;
  /** Name of the store for a gateway's rate limits. */
  countersName: string;
  settings: Pick<
    RegionalCacheArgs,
    "engine" | "replicas" | "gibibytes" | "evictionPolicy" | "snapshots" | "unlistedClients"
  > & {
    tiers?: TierSettings;
    namespace: string;
    protectData: boolean;
  };
  /** Services that leave it in this update, and may connect until the next one. @default none */
  formerClients?: string[];
  /** Whether it has monitors and alerts. @default if the region is monitored */
  isMonitored?: boolean;
  /** ElastiCache only. The prefix and a store's name are its identifier at AWS. */
  elastiCache?: { prefix: string; ecpuPerSecond?: number };
}

export interface EventsModel {
  name: string;
  settings: Pick<
    EventBusArgs,
    | "engine"
    | "kafkaVersion"
    | "brokers"
    | "quotas"
    | "recovery"
    | "isShared"
    | "regions"
    | "alarmTopicArn"
    | "usersWithBrokers"
  > & { namespace: string };
  topics: SizedTopic[];
  /** What each client publishes and consumes. */
  contracts: EventContract[];
  /** Pods that may connect, and whose accounts others create. @default none */
  furtherClients?: string[];
  /** Most connections from a replica to each broker. @default see `eventsLimit` */
  connectionsPerBroker?: number;
  /** Image of the job for dead letters. */
  redriveImage?: pulumi.Input<string>;
  /** Names of the regions that replicate topics, or will once there are two. @default none */
  regionNames?: string[];
  /** Other regions whose topics it replicates. */
  mirror?: Omit<EventMirrorArgs, "bus">;
}

export interface GatewayModel {
  /** `hosts` are the public host names. It also accepts `edgeHost`. */
  settings: Omit<GatewayArgs, "issuer" | "routes" | "routesNamespace" | "rawPaths"> & {
    rawPaths?: string[];
    namespace: string;
  };
  /** The tenants of the stack file or of the edge, which check them. Those in `settings` take their place. */
  tenancy?: Pick<GatewayArgs, "tenants" | "tenantDomain">;
  acme?: AcmeAuthority;
  /** Value for the Secret that `acme.cloudflareToken` names. @default somebody else creates it */
  cloudflareToken?: pulumi.Input<string>;
  rateLimits?: Partial<Omit<RateLimiterArgs, "namespace" | "gateway">>;
}

/** Arguments of the Worker that come from the edge's other parts. */
type FromParts = "accountId" | "scriptName" | "retries" | "tenantsNamespaceId" | "flagsNamespaceId" | "assetsBucket";

export interface EdgeModel extends Pick<EdgeLoadBalancerArgs, "accountId" | "healthPath" | "notificationEmail"> {
  /** Start of the names in the Cloudflare account. */
  environment: string;
  protectData: boolean;
  regions: Omit<BalancedRegion, "address">[];
  worker: Omit<EdgeWorkerArgs, FromParts>;
  zoneRules: Omit<EdgeZoneArgs, "zone" | "originHosts">;
  client?: pulumi.Input<ClientCertificate>;
  tenants: Omit<TenantDirectoryArgs, "accountId" | "zone">;
  flags: Omit<FlagStoreArgs, "accountId">;
}

/** The workloads, and the services of other stacks that use the stores. */
export const storeClients = ({ workloads, guests = [] }: Pick<RegionModel, "workloads" | "guests">): StoreClient[] => [
  ...workloads,
  ...guests,
];

export const hostOfExisting = ({ name, namespace }: ExistingWorkloadModel): string =>
  `${name}.${namespace}.svc.cluster.local`;

/** The stores' own NetworkPolicies leave these out. */
export const existingNames = ({ existingWorkloads = [] }: RegionModel): string[] =>
  existingWorkloads.map(({ name }) => name);

/** What the workloads may call, and the region doesn't create. The class of an existing workload isn't known, so all may call it. */
export function otherNodes({ foreign, existingWorkloads = [] }: RegionModel): ServiceNode[] {
  const existing = existingWorkloads.map(({ name }) => ({ name, bulkhead: Bulkhead.Critical, dependencies: [] }));
  return [...(foreign?.nodes ?? []), ...existing];
}

/** By name, the namespaces of those clients that aren't in the region's shared one. Undefined if all are. */
export function namespacesElsewhere(
  clients: readonly Pick<StoreClient, "name" | "namespace">[],
  shared: string,
): Record<string, string> | undefined {
  const elsewhere = clients.filter(({ namespace }) => namespace !== shared);
  return elsewhere.length === 0 ? undefined : Object.fromEntries(elsewhere.map((each) => [each.name, each.namespace]));
}

/** The namespaces of the region's workloads, stores and gateway. */
export function namespacesOf({ namespace, workloads, databases, cache, events, gateway }: RegionModel): Set<string> {
  const parts = [...workloads, ...databases, cache?.settings, events?.settings, gateway?.settings];
  return new Set([namespace, ...parts.flatMap((part) => part?.namespace ?? [])]);
}
