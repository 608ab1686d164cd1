import * as pulumi from "@pulumi/pulumi";
import { buildEdge, type RegionEdge } from "../builder/edge";
import { recordOwnReleases } from "../builder/purges";
import type { AssetStore } from "../edge/asset-store";
import type { EdgeLoadBalancer } from "../edge/edge-load-balancer";
import type { EdgeWorker } from "../edge/edge-worker";
import type { EdgeZone } from "../edge/edge-zone";
import { type EdgeRegionSettings, originHost } from "../edge/region";
import type { FlagStore } from "../flags/flag-store";
import { type ArgumentProblem, assertNoProblems, placed } from "../shared/arguments";
import { isPending } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import type { TenantDirectory } from "../tenancy/tenant-directory";
import type { ApiGateway } from "./api-gateway";
import {
  behaviourOf,
  type EdgeSettingsArgs,
  edgeModel,
  edgeSettingsProblems,
  plainEdgeKeys,
  type Served,
} from "./edge-model";
import { MeshComponent } from "./member";
import { type EdgeOrigins, servedBy } from "./origins";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { assertPlain } from "./plain";
import { present } from "./present";
import { relationsOf } from "./relations";
import { assertRequired } from "./required";

const requiredAtCloudflare = { accountId: "<account ID>", zone: { id: "<zone ID>", name: "books.example" } };

/** An edge before a gateway of this program. */
export interface EdgeArgs extends EdgeSettingsArgs {
  /** The gateway that it stands before. Hosts, routes and tokens come from there. */
  gateway: ApiGateway;
  /** Roughly where the cluster is. Health checks and the tenants' counters run near it. */
  location: Pick<EdgeRegionSettings, "latitude" | "longitude">;
  /** true: a finished rollout of a service expires its cached answers. @default false */
  purgeOnDeploy?: boolean;
}

/** An edge before the gateways of other stacks, or before servers that exist. */
export interface EdgeOriginsArgs extends EdgeSettingsArgs {
  /** What `readOrigins` returns, or your own servers. */
  origins: EdgeOrigins;
  /** Whether an update that would delete one of its stores is refused. @default true */
  protectData?: boolean;
}

/**
 * The edge at Cloudflare, in front of a gateway. The gateway then admits only Cloudflare's networks, and also answers at
 * `origin-<the mesh's namespace>.<zone>`. The TTLs come from the mesh's `TieredCache`. With `origins` it stands before several regions,
 * or before servers that exist, and needs no mesh.
 *
 * Creates the zone's firewall and TLS settings, DNS records, a load balancer with health checks, and the Worker with its stores.
 *
 * @example
 * import * as pulumi from "@pulumi/pulumi";
 * import { ApiGateway, Edge, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const web = new Service("web", { mesh, image: "registry.example.com/web:1.0.0" });
 * const gateway = new ApiGateway("gateway", {
 *   mesh,
 *   hosts: ["www.books.example"],
 *   acme: { email: "admin@books.example", cloudflareToken: new pulumi.Config().requireSecret("dnsToken") },
 *   routes: [{ path: "/", service: web, isPublic: true }],
 * });
 * new Edge("edge", {
 *   gateway,
 *   accountId: "0123456789abcdef0123456789abcdef",
 *   zone: { id: "fedcba9876543210fedcba9876543210", name: "books.example" },
 *   location: { latitude: 53, longitude: -8 },
 * });
 */
export class Edge extends MeshComponent {
  /** Id of the Worker's new version, for the next update's `canary`. */
  readonly versionId: pulumi.Output<string>;
  /** The Worker and its routes. */
  readonly worker: pulumi.Output<EdgeWorker>;
  /** The zone's settings and firewall. */
  readonly zone: pulumi.Output<EdgeZone>;
  /** DNS records and health checks. */
  readonly loadBalancer: pulumi.Output<EdgeLoadBalancer>;
  /** The bucket that is served at `assetsPath`. */
  readonly assets: pulumi.Output<AssetStore>;
  /** The key-value store of tenants. */
  readonly tenants: pulumi.Output<TenantDirectory>;
  /** The key-value store of flags. */
  readonly flags: pulumi.Output<FlagStore>;

  constructor(
    name: string,
    args: WithLiterals<EdgeArgs> | WithLiterals<EdgeOriginsArgs>,
    options?: pulumi.ComponentResourceOptions,
  );
  constructor(name: string, given: EdgeArgs | EdgeOriginsArgs, options?: pulumi.ComponentResourceOptions) {
    assertPlain(titleOf(name), given, plainEdgeKeys);
    assertRequired(titleOf(name), given, requiredAtCloudflare);
    if ("origins" in given) assertNoProblems(titleOf(name), originProblems(given));
    super("omega:index:Edge", name, {}, options);
    const args = ownArguments(titleOf(name), given, argumentNames.Edge);
    const output = "origins" in args ? beforeOrigins(this, name, args) : beforeGateway(this, name, args);
    this.worker = output(({ worker }) => worker);
    this.zone = output(({ zone }) => zone);
    this.loadBalancer = output(({ loadBalancer }) => loadBalancer);
    this.assets = output(({ assets }) => assets);
    this.tenants = output(({ tenants }) => tenants);
    this.flags = output(({ flags }) => flags);
    this.versionId = this.worker.versionId;
    const mesh = "origins" in args ? undefined : relationsOf(args.gateway).mesh.resourceName;
    this.registerOutputs({ versionId: this.versionId, mesh });
  }
}

const titleOf = (name: string): string => `Edge "${name}"`;

type EdgeOutput = <Part>(pick: (edge: RegionEdge) => Part) => pulumi.Output<Part>;

function originProblems(args: EdgeOriginsArgs): ArgumentProblem[] {
  const places = { hosts: "origins.hosts", "gateway.hosts": "origins.hosts", regions: "origins.regions" };
  return placed(places, edgeSettingsProblems(args, args.origins));
}

function beforeOrigins(parent: Edge, name: string, args: EdgeOriginsArgs): EdgeOutput {
  const { origins, protectData = true } = args;
  const model = edgeModel(args, origins, { protectData, prefix: pulumi.getProject() });
  const addressOf = (region: string): pulumi.Input<string> =>
    present(origins.regions.find((each) => each.name === region)).address;
  const built = buildEdge(model, { name, prefix: `${name}-`, options: { parent } }, addressOf);
  // An Output would look into the edge's objects for further Outputs, but not into a function.
  return (pick) => pulumi.output(() => built).apply((get) => pick(get()));
}

function beforeGateway(resource: Edge, name: string, args: EdgeArgs): EdgeOutput {
  const relations = relationsOf(args.gateway);
  const { namespace, region, protectData } = relations.mesh;
  const plainHosts = (): string[] | undefined => {
    const hosts = relations.gateway?.model().settings.hosts ?? [];
    return !isPending(hosts) && hosts.every((host) => typeof host === "string") ? hosts : undefined;
  };
  const served = (): Served => ({
    ...servedBy(relations),
    hosts: plainHosts() ?? [],
    regions: [{ ...args.location, name: region }],
  });
  const output = relations.join(resource, {
    title: titleOf(name),
    args,
    role: "the gateway's only edge",
    problems: () =>
      plainHosts() === undefined
        ? [
            {
              path: "gateway.hosts",
              reason: "has an Output, but the edge creates resources for each host: pass plain values",
            },
          ]
        : placed({ hosts: "gateway.hosts", "regions[0]": "location" }, edgeSettingsProblems(args, served())),
  });
  const purges = args.purgeOnDeploy === true;
  if (purges) void output((built) => recordOwnReleases(built, behaviourOf(args, served()).routes ?? []));
  relations.edge = {
    resource,
    resourceName: name,
    model: () => {
      const model = edgeModel(args, served(), { protectData, prefix: namespace });
      return purges ? { ...model, worker: { ...model.worker, purgeOnDeploy: true } } : model;
    },
    originHost: originHost(region, args.zone),
    tenants: args.tenants,
  };
  return (pick) => output(({ edge }) => pick(present(edge)));
}
