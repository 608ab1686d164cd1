import type * as pulumi from "@pulumi/pulumi";
import type { BreakerArgs } from "../mesh/breaker";
import type { Bulkhead, Protocol } from "../mesh/bulkheads";
import type { ServiceObjective } from "../observability/objectives";
import type { AgenticService } from "../service/agentic-service";
import type { AgenticServiceArgs } from "../service/agentic-service-args";
import type { Replicas } from "../service/autoscaling";
import type { HealthCheck, ServiceContract } from "../service/contract";
import type { ExternalDependencyArgs } from "../service/contract-args";
import type { ReleaseArgs } from "../service/release";
import type { WithLiterals } from "../shared/literals";
import type { Database } from "./database";
import type { ExistingWorkload } from "./existing-workload";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import type { OtherService } from "./other-service";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { present } from "./present";
import { inMesh, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { TieredCache } from "./tiered-cache";
import { type CallSettings, dependencyOn, type PlatformStore, type ServiceCaller, type Use } from "./uses";
import { assertPlain } from "./plain";
import { assertUsable, declareWorkload, plainWorkloadKeys, relationProblems } from "./workload";

/** Arguments that the part of a service or a job gets as they are. */
export type WorkloadKey =
  | "image"
  | "command"
  | "args"
  | "configuration"
  | "secrets"
  | "secretConfiguration"
  | "size"
  | "resources"
  | "files"
  | "writablePaths"
  | "tmpMebibytes"
  | "runAsUser"
  | "podSecurity"
  | "awsRole"
  | "egress"
  | "clusterCidrs"
  | "placement"
  | "pod";

type PassedOn =
  | WorkloadKey
  | "volumes"
  | "port"
  | "ports"
  | "headless"
  | "autoscaling"
  | "targetConcurrency"
  | "drainSeconds"
  | "adaptive"
  | "exceptions"
  | "rolloutSeconds"
  | "minReadySeconds"
  | "immutableConfiguration";

export interface ServiceArgs
  extends
    MemberArgs,
    Pick<AgenticServiceArgs, PassedOn>,
    Partial<Pick<ServiceContract, "capabilities" | "owns" | "metricsPath">> {
  /** Its name in the mesh and in Kubernetes, e.g. for the same name in two meshes. @default the component's name */
  nameOverride?: string;
  /**
   * What it may reach: other services, and at most one database, cache and event stream. Pass the object, or `object.with({ … })` for settings of
   * this relation.
   * @default nothing
   */
  uses?: (Service | OtherService | ExistingWorkload | Database | TieredCache | PlatformStore | Use)[];
  /**
   * What a new pod waits for before its program starts, for 30 s at most: names of stores and services in `uses`, or addresses such as db:3306.
   * [] switches the wait off.
   * @default its PostgreSQL and its cache, if they run in the cluster
   */
  dependsOn?: string[];
  /** Services of other stacks that may call it, with the class and the timeout that it accepts from each. @default none */
  callers?: ServiceCaller[];
  /**
   * A canary release, with automatic rollback if more requests fail than the SLO allows. Needs the mesh's `observability`.
   * @default a rolling update
   */
  release?: ReleaseArgs;
  /** Its SLO, for the alerts and canaries of the mesh's `observability`. @default 99.9 % available, and 99 % within a second */
  objective?: Omit<ServiceObjective, "service" | "namespace" | "bulkhead">;
  /** Hosts outside the cluster that it calls. @default none */
  externalHosts?: ExternalDependencyArgs[];
  /** ARNs of IAM policies for its pods, in a mesh with `aws`. @default none */
  awsPolicies?: string[];
  /** Semantic version. The library keeps the cached values of versions apart. @default the image's tag, or 0.0.0 if the image is an Output */
  version?: string;
  /**
   * A fixed number, or the bounds of its autoscaler.
   * @default 2 to 100, or to as many as its PostgreSQL has connections for. From `defaultsVersion` 0.7.0 only 2, unless the mesh has a gateway or owns its cluster
   */
  replicas?: number | Partial<Replicas>;
  /**
   * Its probes, e.g. `{ path: "/healthz" }`. `{ tcp: false }` asks for the library's paths below `/health/`.
   * @default a TCP connection. Before `defaultsVersion` 0.7.0: the library's paths
   */
  health?: HealthCheck;
  /** TCP port at which the container listens. @default port */
  targetPort?: number;
  /** Protocol of the port. tcp is for all that isn't HTTP. @default http1 */
  protocol?: Protocol;
  /** Class of the service: that of requests which name none, and whose pods are evicted last. @default standard */
  bulkhead?: Bulkhead;
  /**
   * Requests that one replica works on at once. At least as many more may wait, and the rest get 503. From 1 to 10,000.
   * @default 80 since the mesh's `defaultsVersion` 0.6.0. Before, the sum over the classes that call it
   */
  containerConcurrency?: number;
  /** When callers skip a replica. @default for 30 seconds, after 5 failures in a row */
  breaker?: BreakerArgs;
}

/** How a service calls another one. */
export interface ServiceUse extends CallSettings {
  /** Services that the library calls instead if the call fails, in this order. @default none */
  fallbacks?: Service[];
}

/**
 * A service in a mesh. It reaches what it has in `uses`, and admits the services and routes that name it. Others call it at its `url`.
 *
 * Creates a Deployment with probes, autoscaler and disruption budget, its network and Istio policies with breaker and bulkheads, and
 * `OMEGA_SERVICE` for the library.
 *
 * @example
 * import { Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const stock = new Service("stock", { mesh, image: "registry.example.com/stock:1.0.0", replicas: { max: 10 } });
 * new Service("web", {
 *   mesh,
 *   image: "registry.example.com/web:1.0.0",
 *   uses: [stock.with({ idempotent: true, timeoutMilliseconds: 1500 })],
 *   configuration: { STOCK_URL: stock.url },
 * });
 */
export class Service extends MeshComponent {
  /** Its name in the mesh, and that of its ServiceAccount. */
  readonly serviceName: string;
  /** Fully qualified name in the cluster's DNS. */
  readonly host: string;
  /** TCP port for calls of others. */
  readonly port: number;
  /** `http://<host>:<port>`. The mesh encrypts it. */
  readonly url: string;
  /** The Deployment, the Service and the policies. */
  readonly agenticService: pulumi.Output<AgenticService>;

  constructor(name: string, args: WithLiterals<ServiceArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: ServiceArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `Service "${resourceName}"`;
    assertPlain(title, given, plainWorkloadKeys);
    assertRequired(title, given, { image: "registry.example.com/web:1.0.0" });
    assertUsable(title, given);
    super("omega:index:Service", resourceName, {}, inMesh(given.mesh, options));
    const { nameOverride: name = resourceName, ...args } = ownArguments(title, given, argumentNames.Service);
    const relations = relationsOf(args.mesh);
    const service = { ...declareWorkload(name, args), resource: this, resourceName };
    const { workload } = service;
    const output = relations.join(this, { title, args, problems: () => relationProblems(name, args) });
    relations.services.push(service);
    this.serviceName = name;
    this.host = `${name}.${workload.namespace}.svc.cluster.local`;
    this.port = workload.port;
    this.url = `http://${this.host}:${this.port}`;
    this.agenticService = output(({ services }) => present(services[name]));
    this.registerOutputs({ host: this.host, mesh: relations.mesh.resourceName });
  }

  /** The service with a caller's own settings, for its `uses`. */
  with(settings: WithLiterals<ServiceUse>): Use;
  with({ fallbacks = [], ...call }: ServiceUse): Use {
    const names = fallbacks.map(({ serviceName }) => serviceName);
    const settings = { ...dependencyOn(this.serviceName, call), fallbacks: names };
    return { kind: "service", targets: [this, ...fallbacks], settings };
  }
}
