import * as pulumi from "@pulumi/pulumi";
import type { CacheUse } from "../cache/regional-cache";
import type { TierSettings } from "../cache/tiers";
import { IssuerKind, type IssuerReference } from "../certificates/certificates";
import type { InternalAuthority } from "../data/internal-authority";
import type { Operators } from "../foundation/operators";
import type { TokenAuthentication } from "../gateway/authentication";
import type { RateLimiterArgs } from "../gateway/rate-limiter";
import type { GatewayRoute } from "../gateway/routes";
import { dnsLabel } from "../kubernetes/names";
import type { Bulkhead } from "../mesh/bulkheads";
import type { MeshNamespace } from "../mesh/mesh-namespace";
import type { ConsumerLag, Replicas } from "../service/autoscaling";
import type { ServiceContract, ServiceDependency } from "../service/contract";
import type { ArgumentProblem } from "../shared/arguments";
import type { StoreConnection } from "../shared/store-connection";
import type { WiredCache } from "../wiring/cache";
import type { Callee } from "../wiring/library";
import type { DatabaseUse, EventUse } from "./uses";

/** What the other components must know of a service. */
export interface DeclaredService extends Callee {
  name: string;
  contract: ServiceContract;
  dependencies: ServiceDependency[];
  bulkhead: Bulkhead;
  replicas: Replicas;
  keepsVolumes: boolean;
  /** Its database, cache and event stream. */
  stores: pulumi.Resource[];
  database?: DatabaseUse;
  cache?: CacheUse;
  events?: EventUse;
}

/** What services and the edge must know of the gateway. */
export interface DeclaredGateway extends Pick<RateLimiterArgs, "requestsPerMinute"> {
  namespace: string;
  hosts: string[];
  routes: GatewayRoute[];
  authentication?: TokenAuthentication;
  rawPaths?: string[];
}

/** What a service gets from a database, a cache or an event stream. */
export interface Store {
  /** Default of its services' `replicas.max`, if it has too few connections for the usual one. */
  usualMaxReplicas?: number;
  /** Creates the store, unless it exists. */
  accessOf(service: DeclaredService): StoreAccess;
}

export interface StoreAccess {
  connection: StoreConnection | undefined;
  /** What must exist before the service's pods. */
  dependsOn: pulumi.Resource[];
  lag?: ConsumerLag;
}

/** What a mesh creates before its components. */
export interface Foundation {
  namespace: MeshNamespace;
  operators: Operators;
  /** Istio and the priority classes, unless the cluster has them. */
  beforePods: pulumi.Resource[];
  isMonitored: boolean;
  /** Creates the stores' certificate authority, unless it exists. */
  authority: () => InternalAuthority;
}

export interface Member<Parts> {
  /** E.g. `Service "web"`. */
  title: string;
  /** What no other member may have, e.g. `the namespace shop`. */
  claims?: string[];
  problems: () => ArgumentProblem[];
  create: (foundation: Foundation) => Parts;
}

export interface Joined<Parts> {
  /** For other members, while these are created. */
  parts: () => Parts;
  /** One of the parts, for the program. */
  output: <Part>(pick: (parts: Parts) => Part) => pulumi.Output<Part>;
}

/**
 * All that a program declares for one mesh. A store's accounts and pools, and a callee's routes, depend on services that are declared
 * after it. So the members create their children only when the program's present statements have run.
 */
export class Relations {
  readonly services: DeclaredService[] = [];
  readonly stores = new Map<pulumi.Resource, Store>();
  /** Keys of the operators that members need. */
  readonly operators = new Set<string>();
  cache?: { tiers: TierSettings | undefined; parts: () => WiredCache };
  gateway?: DeclaredGateway;
  /** Host at which the edge reaches the gateway. */
  edgeHost?: string;
  private readonly members = new Map<pulumi.Resource, Member<unknown>>();
  private readonly foundation: () => Foundation;
  private readonly connected: Promise<void>;
  private isClosed = false;

  /** @param namespace name of the services' namespace */
  constructor(
    readonly namespace: string,
    readonly protectData: boolean,
    createFoundation: () => Foundation,
  ) {
    this.foundation = once(createFoundation);
    this.connected = Promise.resolve().then(() => this.connect());
  }

  /** @throws pulumi.RunError if the others are connected already */
  join<Parts>(resource: pulumi.Resource, member: Member<Parts>): Joined<Parts> {
    if (this.isClosed) {
      throw new pulumi.RunError(
        `${member.title} comes too late: its mesh connected its components at the program's next await. ` +
          "Await values before new Mesh(…), and create no component inside apply.",
      );
    }
    const parts = once(() => member.create(this.foundation()));
    this.members.set(resource, { ...member, create: parts });
    memberships.set(resource, this);
    const connected = pulumi.output(this.connected.then(() => true));
    return { parts, output: (pick) => connected.apply(() => pick(parts())) };
  }

  usersOf(store: pulumi.Resource): DeclaredService[] {
    return this.services.filter(({ stores }) => stores.includes(store));
  }

  routesTo(service: string): GatewayRoute[] {
    return this.gateway?.routes.filter(({ backends }) => backends.some((each) => each.service === service)) ?? [];
  }

  /** Relations end at the mesh's border. */
  strangerProblems(path: string, resources: readonly pulumi.Resource[]): ArgumentProblem[] {
    const isOwn = resources.every((resource) => this.members.has(resource));
    return isOwn ? [] : [{ path, reason: "belongs to another Mesh: give both the same one" }];
  }

  private connect(): void {
    this.isClosed = true;
    const members = [...this.members.values()];
    const errors = [
      ...conflictsOf(members),
      ...members.flatMap(({ title, problems }) => problems().map(({ path, reason }) => `${title}: ${path}: ${reason}`)),
    ];
    if (errors.length > 0) throw lastingError(["The components can't be connected:", ...errors].join("\n  "));
    for (const { create } of members) create(this.foundation());
  }
}

/** Stands for a certificate's issuer in checks, which run before anything is created. */
export const futureIssuer: IssuerReference = { kind: IssuerKind.ClusterIssuer, name: "future" };

const memberships = new WeakMap<pulumi.Resource, Relations>();

/** @param member a mesh, or one of its components */
export function relationsOf(member: pulumi.Resource): Relations {
  const relations = memberships.get(member);
  if (relations === undefined)
    throw new pulumi.RunError("A component lacks its mesh, or an Edge its gateway: pass that object.");
  return relations;
}

/** A member's options, with the Kubernetes provider of its mesh. */
export function inMesh(
  mesh: pulumi.Resource,
  options: pulumi.ComponentResourceOptions = {},
): pulumi.ComponentResourceOptions {
  relationsOf(mesh);
  const provider = mesh.getProvider("kubernetes:core/v1:Namespace");
  return provider === undefined ? options : pulumi.mergeOptions({ providers: [provider] }, options);
}

/** A member's name and its namespace become names of Kubernetes objects. */
export function nameProblems(names: Record<string, string>): ArgumentProblem[] {
  return Object.entries(names)
    .filter(([, name]) => !dnsLabel.test(name))
    .map(([path, name]) => ({ path, reason: `"${name}" must be up to 63 lower-case letters, digits and dashes` }));
}

/** Every output fails with this error, and Pulumi would put a prefix before its message for each of them. */
function lastingError(message: string): pulumi.RunError {
  return Object.defineProperty(new pulumi.RunError(message), "message", { get: () => message, set: () => {} });
}

function conflictsOf(members: readonly Member<unknown>[]): string[] {
  const owners = new Map<string, string>();
  const conflicts: string[] = [];
  for (const { title, claims = [] } of members) {
    for (const claim of claims) {
      const owner = owners.get(claim);
      if (owner === undefined) owners.set(claim, title);
      else conflicts.push(`${title}: ${owner} already has ${claim}: change or remove one of them`);
    }
  }
  return conflicts;
}

export function once<Result>(create: () => Result): () => Result {
  let created: { result: Result } | undefined;
  return () => (created ??= { result: create() }).result;
}
