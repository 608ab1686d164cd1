import * as pulumi from "@pulumi/pulumi";
import type { Calls } from "../builder/calls";
import type { Workload } from "../builder/model";
import { isAutoscaled } from "../builder/operator-needs";
import { entityEvents } from "../entities/entity";
import { commonTypes } from "../events/event-types";
import { type BreakerArgs, filledBreaker } from "../mesh/breaker";
import { Bulkhead, Protocol } from "../mesh/bulkheads";
import type { CallPolicyArgs } from "../mesh/call-policy";
import type { AgenticService } from "../service/agentic-service";
import type { AgenticServiceArgs } from "../service/agentic-service-args";
import { argumentProblems } from "../service/argument-problems";
import { defaultReplicas, type Replicas } from "../service/autoscaling";
import type { ExternalDependency, HealthCheck, ServiceContract, ServiceDependency } from "../service/contract";
import { filledContract } from "../service/contract-args";
import { versionOfImage } from "../service/image-version";
import { defaultPort, noPort } from "../service/ports";
import type { ArgumentProblem } from "../shared/arguments";
import { copied } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import type { Database } from "./database";
import type { Declared, DeclaredService } from "./declarations";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { present } from "./present";
import { inMesh, relationsOf } from "./relations";
import type { TieredCache } from "./tiered-cache";
import type { Use } from "./uses";

/** Arguments that the `AgenticService` gets as they are. */
type PassedOn =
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
  | "volumes"
  | "port"
  | "ports"
  | "autoscaling"
  | "adaptive"
  | "exceptions"
  | "rolloutSeconds"
  | "minReadySeconds"
  | "immutableConfiguration"
  | "awsRole"
  | "egress"
  | "clusterCidrs"
  | "placement"
  | "pod";

export interface ServiceArgs
  extends
    MemberArgs,
    Pick<AgenticServiceArgs, PassedOn>,
    Partial<Pick<ServiceContract, "capabilities" | "owns" | "metricsPath">> {
  /** Its name in the mesh and in Kubernetes, e.g. for the same name in two meshes. Default: the component's name. */
  name?: string;
  /**
   * What it may reach: other services, and at most one database, cache and event stream. Pass the object, or `object.with({ … })` for
   * settings of this relation. Default: nothing.
   */
  uses?: (Service | Database | TieredCache | Use)[];
  /** Hosts outside the cluster that it calls. Default none. */
  externalHosts?: (Pick<ExternalDependency, "host"> & Partial<Omit<ExternalDependency, "host">>)[];
  /** Semantic version. The library keeps the cached values of versions apart. Default: the image's tag, or 0.0.0 if the image is an Output. */
  version?: string;
  /** A fixed number, or the bounds of its autoscaler. Default 2 to 100, or to as many as its PostgreSQL has connections for. */
  replicas?: number | Partial<Replicas>;
  /** Its probes, e.g. `{ path: "/healthz" }` or `{ tcp: true }`. Default: the library's paths below `/health/`. */
  health?: HealthCheck;
  /** TCP port at which the container listens. Default: port. */
  targetPort?: number;
  /** Protocol of the port. tcp is for all that isn't HTTP. Default http1. */
  protocol?: Protocol;
  /** Class of the service: its concurrency limit, and whose pods are evicted last. Default standard. */
  bulkhead?: Bulkhead;
  /** When callers skip a replica. Default: for 30 seconds, after 5 failures in a row. */
  breaker?: BreakerArgs;
}

/** How a service calls another one. */
export interface ServiceUse extends Omit<CallPolicyArgs, "bulkhead">, Pick<ServiceDependency, "deadlineMilliseconds"> {
  /** Class of these calls. Each class has its own connections, so that a slow one doesn't hold up the others. Default standard. */
  bulkhead?: Bulkhead;
  /** Services that the library calls instead if the call fails, in this order. Default none. */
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
 * const mesh = new Mesh("books");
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
    super("omega:index:Service", resourceName, {}, inMesh(given.mesh, options));
    const { name = resourceName, ...args } = copied(given);
    const relations = relationsOf(args.mesh);
    const uses = (args.uses ?? []).map((used) => ("kind" in used ? used : used.with({})));
    const service = { ...declare(name, args, uses), resource: this, resourceName };
    const { workload } = service;
    const output = relations.join(this, {
      title: `Service "${resourceName}"`,
      claims: [`the name ${name}`],
      problems: (_, calls) => [...useProblems(args, uses), ...ownProblems(workload, calls)],
    });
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
  with({ bulkhead = Bulkhead.Standard, fallbacks = [], ...call }: ServiceUse): Use {
    const names = fallbacks.map(({ serviceName }) => serviceName);
    const settings = { ...call, service: this.serviceName, bulkhead, fallbacks: names };
    return { kind: "service", targets: [this, ...fallbacks], settings };
  }
}

function declare(name: string, args: ServiceArgs, uses: readonly Use[]): Omit<DeclaredService, keyof Declared> {
  const { mesh, uses: _uses, replicas: _replicas, bulkhead = Bulkhead.Standard, ...settings } = args;
  const { image, capabilities, owns, externalHosts, health, metricsPath, volumes = [] } = args;
  const database = uses.find((use) => use.kind === "database")?.settings;
  const events = uses.find((use) => use.kind === "events")?.settings;
  const dependencies = uses.flatMap((use) => (use.kind === "service" ? use.settings : []));
  const stores = uses.flatMap(({ kind, targets }) => (kind === "service" ? [] : targets));
  const contract = filledContract(name, {
    version: args.version ?? (typeof image === "string" ? versionOfImage(image) : undefined),
    capabilities,
    owns,
    publishes: events?.publishes,
    consumes: events?.consumes,
    dependencies,
    externalHosts,
    health,
    metricsPath,
  });
  const entities = (database?.entities ?? []).map((entity) => ({
    name: entity,
    publishes: commonTypes(entityEvents(entity), contract.publishes),
  }));
  const workload: Workload = {
    name,
    namespace: relationsOf(mesh).mesh.namespace,
    contract,
    dependencies,
    port: args.port ?? defaultPort,
    protocol: args.protocol ?? Protocol.Http1,
    bulkhead,
    breaker: filledBreaker(args.breaker ?? {}),
    replicas: replicasOf(args, stores),
    cache: uses.find((use) => use.kind === "cache")?.settings,
    consumerLag: events?.consumerLag,
    settings: { ...settings, bulkhead },
    hasVolumes: volumes.length > 0,
    entities,
  };
  return { workload, stores, database, events };
}

function replicasOf({ mesh, replicas = {} }: ServiceArgs, stores: readonly pulumi.Resource[]): Replicas {
  if (typeof replicas === "number") return { min: replicas, max: replicas };
  const limits = relationsOf(mesh)
    .databases.filter(({ resource }) => stores.includes(resource))
    .flatMap(({ usualMaxReplicas }) => usualMaxReplicas ?? []);
  const usual = Math.min(defaultReplicas.max, ...limits);
  const { min = defaultReplicas.min, max = Math.max(min, usual) } = replicas;
  return { min, max };
}

function useProblems({ mesh }: ServiceArgs, uses: readonly Use[]): ArgumentProblem[] {
  return uses.flatMap(({ kind, targets }, index) => {
    const path = `uses[${index}]`;
    const problems = relationsOf(mesh).otherMeshProblems(path, targets);
    const first = uses.findIndex((use) => use.kind === kind);
    if (kind !== "service" && first < index) {
      problems.push({ path, reason: `is a second entry for ${kind}, after uses[${first}]: put all settings into one` });
    }
    if (targets.some((target) => target instanceof Service && target.port === noPort)) {
      problems.push({ path, reason: "is a worker, which nobody can call: give it a port" });
    }
    return problems;
  });
}

function ownProblems(workload: Workload, calls: Calls): ArgumentProblem[] {
  const { name, namespace, contract, replicas, settings, consumerLag: wanted } = workload;
  // The brokers don't exist yet, and the checks read only the settings.
  const consumerLag = wanted && { ...wanted, bootstrapServers: "", subscriptions: [{ topic: "", group: "" }] };
  const derived = { namespace, contract, replicas, consumerLag, callers: calls.admittedBy(workload) };
  const problems = argumentProblems({ ...settings, ...derived, isAutoscaled: isAutoscaled(workload) }, name);
  return problems.map(({ path, reason }) => ({ path: path.replace(/^contract\./, ""), reason }));
}
