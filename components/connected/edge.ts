import * as pulumi from "@pulumi/pulumi";
import { tokensOf } from "../builder/edge";
import { hostProblems } from "../builder/edge-hosts";
import { cachePathProblems, edgeRoutes, withCachePaths } from "../builder/edge-routes";
import type { EdgeModel } from "../builder/model";
import { defaultTiers } from "../cache/tiers";
import { TenantIsolation } from "../database/tenancy";
import type { AssetStore } from "../edge/asset-store";
import type { EdgeLoadBalancer, EdgeLoadBalancerArgs } from "../edge/edge-load-balancer";
import { moduleRoute } from "../edge/edge-modules";
import { behaviourDefaults, type EdgeBehaviour, edgeProblems } from "../edge/edge-settings";
import type { EdgeWorker, EdgeWorkerArgs } from "../edge/edge-worker";
import type { EdgeZone, EdgeZoneArgs } from "../edge/edge-zone";
import type { OriginTrustArgs } from "../edge/origin-trust";
import { type EdgeRegionSettings, originHost } from "../edge/region";
import type { FlagStore, FlagStoreArgs } from "../flags/flag-store";
import { type ArgumentProblem, placed } from "../shared/arguments";
import { copied, picked } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import type { PlatformZone } from "../shared/platform-zone";
import type { Tenant } from "../tenancy/tenant";
import type { TenantDirectory } from "../tenancy/tenant-directory";
import type { ApiGateway } from "./api-gateway";
import { MeshComponent } from "./member";
import { present } from "./present";
import { relationsOf } from "./relations";

const ofZone = ["plan", "machinePaths", "allowedWorkerZones", "owasp", "requestsPerTenSeconds", "robots"] as const;
const ofWorker = [
  "assetsPath",
  "deadlineMilliseconds",
  "bodyBytes",
  "extraMethods",
  "cpuMilliseconds",
  "modules",
  "moduleDirectory",
] as const;

export interface EdgeArgs
  extends
    Pick<EdgeZoneArgs, (typeof ofZone)[number]>,
    Pick<EdgeBehaviour, (typeof ofWorker)[number]>,
    Pick<EdgeWorkerArgs, "canary" | "logs">,
    Pick<EdgeLoadBalancerArgs, "notificationEmail">,
    Pick<OriginTrustArgs, "client"> {
  /** The gateway that it stands before. Hosts, routes and tokens come from there. */
  gateway: ApiGateway;
  /** Id of the Cloudflare account. Changing it replaces the data of the edge's stores. */
  accountId: pulumi.Input<string>;
  /** The zone of the gateway's hosts. The edge takes over its settings and rulesets. */
  zone: PlatformZone;
  /** Roughly where the cluster is. Health checks and the tenants' counters run near it. */
  location: Pick<EdgeRegionSettings, "latitude" | "longitude">;
  /** Start of its names in the Cloudflare account. Changing it replaces the data of the edge's stores. Default: `<the mesh's namespace>-<stack>`. */
  namePrefix?: string;
  /** Paths of cached routes that aren't cached, and get the visitor's headers. Default none. */
  uncachedPaths?: string[];
  /** For a cached path, the visitor's headers that the service gets, and that its answers depend on. Default none. */
  cacheKeyHeaders?: Record<string, string[]>;
  /** Tenants that tokens may name. Default none. */
  tenants?: Pick<Tenant, "id" | "tier" | "suspended">[];
  /** Feature flags by their keys, for `modules`. Default none. */
  flags?: FlagStoreArgs["flags"];
}

/**
 * The edge at Cloudflare, in front of a gateway. The gateway then admits only Cloudflare's networks, and also answers at
 * `origin-<the mesh's namespace>.<zone>`. The TTLs come from the mesh's `TieredCache`.
 *
 * Creates the zone's firewall and TLS settings, DNS records, a load balancer with health checks, and the Worker with its stores.
 *
 * @example
 * import * as pulumi from "@pulumi/pulumi";
 * import { ApiGateway, Edge, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books");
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

  constructor(name: string, args: WithLiterals<EdgeArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, given: EdgeArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Edge", name, {}, options);
    const args = copied(given);
    const relations = relationsOf(args.gateway);
    const output = relations.join(this, {
      title: `Edge "${name}"`,
      claims: ["the gateway's only edge"],
      problems: () => problemsOf(args),
    });
    const host = originHost(relations.mesh.namespace, args.zone);
    relations.edge = { resource: this, resourceName: name, model: () => edgeModel(args), originHost: host };
    this.worker = output(({ edge }) => present(edge).worker);
    this.zone = output(({ edge }) => present(edge).zone);
    this.loadBalancer = output(({ edge }) => present(edge).loadBalancer);
    this.assets = output(({ edge }) => present(edge).assets);
    this.tenants = output(({ edge }) => present(edge).tenants);
    this.flags = output(({ edge }) => present(edge).flags);
    this.versionId = this.worker.versionId;
    this.registerOutputs({ versionId: this.versionId });
  }
}

function behaviourOf(args: EdgeArgs): EdgeBehaviour {
  const { zone, location, modules = [], uncachedPaths = [], cacheKeyHeaders = {} } = args;
  const relations = relationsOf(args.gateway);
  const { hosts = [], authentication, rawPaths } = relations.gateway?.model().settings ?? {};
  const tiers = relations.cache?.model().settings.tiers;
  const own = picked(args, ...ofWorker);
  const services = relations.services.map(({ workload, database }) => ({
    routes: relations.gateway?.routes.filter(({ backends }) => backends[0]?.service === workload.name) ?? [],
    cache: workload.cache,
    database,
  }));
  const routes = edgeRoutes(services, { ...behaviourDefaults, ...own, queuedPaths: [] });
  return {
    ...own,
    zone,
    hosts,
    regions: [{ ...location, name: relations.mesh.namespace }],
    routes: withCachePaths([...routes.values(), ...modules.map(moduleRoute)], { uncachedPaths, cacheKeyHeaders }),
    tiers,
    rawPaths,
    apiSeconds: Math.min(behaviourDefaults.apiSeconds, tiers?.edgeSeconds ?? defaultTiers.edgeSeconds),
    authentication:
      authentication && tokensOf(authentication, [...services.flatMap((each) => each.routes), ...modules]),
  };
}

function edgeModel(args: EdgeArgs): EdgeModel {
  const { accountId, zone, notificationEmail, client, canary, logs, tenants = [], flags = {} } = args;
  const { mesh, gateway } = relationsOf(args.gateway);
  const { namespace: region, protectData } = mesh;
  const behaviour = behaviourOf(args);
  return {
    accountId,
    notificationEmail,
    client,
    protectData,
    environment: args.namePrefix ?? `${region}-${pulumi.getStack()}`.toLowerCase().replace(/[^a-z0-9]+/g, "-"),
    regions: [...behaviour.regions],
    worker: { ...behaviour, zone, canary, logs },
    zoneRules: { ...picked(args, ...ofZone), extraMethods: args.extraMethods?.slice() },
    tenants: {
      tenants: tenants.map((tenant) => ({ ...tenant, dataRegion: region, isolation: TenantIsolation.SharedDatabase })),
      regions: [region],
      hosts: [...behaviour.hosts],
      requestsPerMinute: gateway?.model().rateLimits?.requestsPerMinute,
    },
    flags: { flags, tenants: tenants.map(({ id }) => id) },
  };
}

function problemsOf(args: EdgeArgs): ArgumentProblem[] {
  const { zone, uncachedPaths = [], cacheKeyHeaders = {} } = args;
  const behaviour = behaviourOf(args);
  return [
    ...placed({ hosts: "gateway.hosts", "regions[0]": "location" }, edgeProblems(behaviour)),
    ...hostProblems({ zone }, behaviour.hosts, behaviour.regions),
    ...cachePathProblems(behaviour.routes ?? [], { uncachedPaths, cacheKeyHeaders }),
  ];
}
