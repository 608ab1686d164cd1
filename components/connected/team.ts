import * as pulumi from "@pulumi/pulumi";
import { teamDefaults, type TeamModel, teamNamespace } from "../builder/teams/parties";
import { relatedToRegion } from "../builder/teams/related-stacks";
import { pathProblems } from "../gateway/route-problems";
import type { RouteAccess } from "../gateway/routes";
import type { Bulkhead } from "../mesh/bulkheads";
import { noPort } from "../service/ports";
import { resourceProblems } from "../service/size";
import { applyDefaults, type ArgumentProblem, placed, wholeNumberProblems } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import { stackName } from "../shared/other-stacks";
import type { Database } from "./database";
import type { DeclaredService } from "./declarations";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { type OtherService, ServiceOfOtherStack } from "./other-service";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { assertPlain } from "./plain";
import { inMesh, nameProblems, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { TieredCache } from "./tiered-cache";
import type { AnyUse, Use } from "./uses";
import { declareWorkload, relationProblems, usesOf } from "./workload";

export interface TeamArgs extends MemberArgs {
  /** Its name for `callers`. Its namespace is `<the mesh's namespace>-<name>`. @default the component's name */
  name?: string;
  /** The stack that may join, as `<project>/<stack>` if its project is another one. @default `<this stack>-<name>` */
  stack?: string;
  /** Paths that its routes may have at the gateway, with all below them. @default none */
  routes?: Pick<RouteAccess, "path" | "hosts" | "isPublic">[];
  /** Its services and jobs that may use this stack's stores. @default none */
  clients?: TeamClient[];
  /** Classes that its services and their calls may have. @default standard and background */
  bulkheads?: Bulkhead[];
  /** Most that its pods request together, with sidecars and surge pods. */
  quota?: TeamQuota;
  /** Whether the cluster refuses it Services of type LoadBalancer or NodePort, and Prometheus rules for other namespaces. @default true */
  restricted?: boolean;
  /** Whether its services may have a `release`. This stack then installs Argo Rollouts, and needs `observability`. @default false */
  canaries?: boolean;
  /** In a mesh with `aws`: ARN of the IAM role that may update the team's namespace. @default none */
  awsRole?: string;
}

/** A team's ResourceQuota. */
export interface TeamQuota {
  /** CPUs. @default "20" */
  cpu?: string;
  /** Memory with its unit. @default "40Gi" */
  memory?: string;
  /** Number of pods. @default 100 */
  pods?: number;
}

/** A service or a job of a team's stack, as the stores know it. */
export interface TeamClient {
  /** Its name, which no other service or job of the platform and its teams has. */
  service: string;
  /** At most one database, cache and event stream, as for a `Service`. @default none: it keeps running without stores */
  uses?: (Database | TieredCache | Use)[];
  /** Its most replicas, which share the stores' connections. From 1 to 10,000. @default 10 */
  replicas?: number;
}

/**
 * The place of another stack in a mesh, and what that stack may use: paths at the gateway, stores and a quota. The other stack joins by
 * `readPlatform`, or by `omega:platform` in its stack file. This stack must export the mesh's `outputs`.
 *
 * Creates a namespace in the mesh with a quota, a role and an admission policy. The clients get their accounts from the stores.
 *
 * @example
 * import { ApiGateway, Database, Mesh, Team } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "orders" }] });
 * new ApiGateway("gateway", { mesh, hosts: ["www.books.example"], routes: [] });
 * new Team("orders", {
 *   mesh,
 *   stack: "orders/dev",
 *   routes: [{ path: "/orders", isPublic: true }],
 *   clients: [{ service: "order", uses: [database] }],
 * });
 * export = mesh.outputs;
 */
export class Team extends MeshComponent {
  /** Name of its namespace. */
  readonly namespaceName: string;
  private readonly identity: Pick<TeamModel, "name" | "stack">;

  constructor(name: string, args: WithLiterals<TeamArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: TeamArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `Team "${resourceName}"`;
    assertPlain(title, given, [
      "name",
      "stack",
      "routes",
      "clients",
      "bulkheads",
      "quota",
      "restricted",
      "canaries",
      "awsRole",
    ]);
    const lists = { routes: given.routes ?? [], clients: given.clients ?? [] };
    assertRequired(title, lists, { routes: [{ path: "/orders" }], clients: [{ service: "order" }] });
    super("omega:index:Team", resourceName, {}, inMesh(given.mesh, options));
    const args = { name: resourceName, ...ownArguments(title, given, argumentNames.Team) };
    const { name, stack, awsRole, routes = [], bulkheads = teamDefaults.bulkheads, restricted = true } = args;
    const relations = relationsOf(args.mesh);
    const namespace = teamNamespace(relations.mesh.namespace, name);
    const quota = applyDefaults(teamDefaults.quota, args.quota ?? {});
    relations.join(this, {
      title,
      problems: () => [
        ...nameProblems({ name }),
        ...relations.needsIstio("mesh"),
        ...(stack === undefined || stackName.pattern.test(stack) ? [] : [{ path: "stack", reason: stackName.reason }]),
        ...routes.flatMap(({ path }, index) => pathProblems(`routes[${index}].path`, path)),
        ...placed("quota", resourceProblems(quota)),
        ...clientProblems(args),
      ],
    });
    const granted = routes.map(({ isPublic = false, ...route }) => ({ ...route, isPublic }));
    const clients = (args.clients ?? []).map((client) => {
      const { workload, ...uses } = declareClient(client, args);
      return { ...uses, workload: { ...workload, namespace }, resource: this, resourceName };
    });
    const settings = { name, stack, awsRole, routes: granted, bulkheads, quota, restricted, canaries: args.canaries };
    relations.teams.push({ resource: this, resourceName, settings, clients });
    relations.expectOutputs();
    this.namespaceName = namespace;
    this.identity = { name, stack };
    this.registerOutputs({ mesh: relations.mesh.resourceName });
  }

  /** A service of the team's stack, for `uses` in this stack. The team's stack must run it already. */
  service(name: string): OtherService {
    return new ServiceOfOtherStack(name, this.identity.name, () => relatedToRegion([this.identity]));
  }
}

function declareClient(
  { service, uses, replicas = teamDefaults.clientReplicas }: TeamClient,
  { mesh }: MemberArgs,
): Omit<DeclaredService, "resource" | "resourceName"> {
  // Only the stores read this workload. Its pods are the team's.
  return declareWorkload(service, { mesh, uses, image: "", port: noPort, replicas: { min: 1, max: replicas } });
}

function clientProblems({ mesh, clients = [] }: TeamArgs): ArgumentProblem[] {
  return clients.flatMap(({ service, uses, replicas = teamDefaults.clientReplicas }, index) => {
    const refused = usesOf({ uses }).flatMap((use, position) => {
      const reason = refusalOf(use);
      return reason === undefined ? [] : { path: `uses[${position}]`, reason };
    });
    return placed(`clients[${index}]`, [
      ...nameProblems({ service }),
      ...wholeNumberProblems("replicas", replicas, ...teamDefaults.clientReplicaBounds),
      ...(refused.length > 0 ? refused : relationProblems(service, { mesh, uses })),
    ]);
  });
}

function refusalOf(use: AnyUse): string | undefined {
  if (use.kind === "service") return "is a service: name the client in that service's callers instead";
  if (use.kind === "database" && use.settings.entities !== undefined) return onlyHere("entities");
  return use.kind === "events" && use.settings.consumerLag !== undefined ? onlyHere("consumerLag") : undefined;
}

const onlyHere = (key: string): string => `has ${key}, which only services of this stack can have: leave it out`;
