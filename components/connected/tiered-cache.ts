import * as pulumi from "@pulumi/pulumi";
import { cacheUseDefaults } from "../builder/cache";
import { CacheEngine } from "../cache/engine";
import type { CacheUse, RegionalCache } from "../cache/regional-cache";
import type { RegionalCacheArgs } from "../cache/settings";
import type { TierSettings } from "../cache/tiers";
import type { DataNamespace } from "../data/data-namespace";
import { applyDefaults } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import { MeshComponent } from "./member";
import type { StoreArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { inMesh, nameProblems, relationsOf } from "./relations";
import type { Use } from "./uses";
import { cachePrefix } from "../builder/aws/stores";
import { assertPlain } from "./plain";
import { ResourcesPreset, smallPreset } from "../builder/presets";
import type { CacheModel } from "../builder/model";

export interface TieredCacheArgs
  extends
    StoreArgs,
    Pick<RegionalCacheArgs, "gibibytes" | "replicas" | "evictionPolicy" | "snapshots" | "protectData"> {
  /** The TTLs of browser, edge, region and service. @default an hour, a day, an hour and five minutes */
  tiers?: TierSettings;
  /** dragonfly: in the cluster. elasticache: ElastiCache Serverless, in a mesh with `aws`. @default dragonfly */
  engine?: CacheEngine;
  /** elasticache: most processing units a second. @default as for a `RegionalCache` */
  ecpuPerSecond?: number;
  /** Name of the store for a gateway's rate limits. Changing it replaces that store. @default `<name>-counters` */
  countersName?: string;
}

/**
 * The four-tier cache: browser, edge, region and the service's memory. A service that has it in `uses` gets the region's store and the
 * variables `CACHE_*`, from which the library takes its TTLs and response headers. With the profile `shared` or `versioned`, the mesh's
 * `Edge` caches the service's public routes.
 *
 * Creates a namespace with Dragonfly, and a second Dragonfly for the rate limits of an `ApiGateway`.
 *
 * @example
 * import { Mesh, Service, TieredCache } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const cache = new TieredCache("cache", {
 *   mesh,
 *   tiers: { browserSeconds: 60, edgeSeconds: 3600, regionalSeconds: 300, originSeconds: 30 },
 * });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [cache.with({ profile: "shared" })] });
 */
export class TieredCache extends MeshComponent {
  /** Host for reads and writes. Undefined while nobody uses it. */
  readonly host: pulumi.Output<string | undefined>;
  /** TCP port at that host. */
  readonly port: pulumi.Output<number | undefined>;
  /** Its namespace. */
  readonly namespace: pulumi.Output<DataNamespace | undefined>;
  /** The region's store. Undefined while no service uses it. */
  readonly regionalCache: pulumi.Output<RegionalCache | undefined>;

  constructor(name: string, args: WithLiterals<TieredCacheArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: TieredCacheArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `TieredCache "${resourceName}"`;
    assertPlain(title, given, ["nameOverride", "namespace", "engine", "tiers", "countersName"]);
    super("omega:index:TieredCache", resourceName, {}, inMesh(given.mesh, options));
    const { nameOverride: name = resourceName, ...args } = ownArguments(title, given, argumentNames.TieredCache);
    const relations = relationsOf(args.mesh);
    const clientsNamespace = relations.mesh.namespace;
    const { mesh: _mesh, namespace = `${clientsNamespace}-${name}`, protectData = false, ...others } = args;
    const { engine = CacheEngine.Dragonfly, ecpuPerSecond, countersName = `${name}-counters`, ...own } = others;
    const settings = { ...own, engine, namespace, protectData };
    const site = relations.awsSite();
    const elastiCache = site && { prefix: cachePrefix(site.environment, site.region), ecpuPerSecond };
    const output = relations.join(this, {
      title,
      args,
      role: "the mesh's only cache",
      problems: () => nameProblems({ name, namespace }),
    });
    const model = (): CacheModel => {
      const isSmall = relations.mesh.resourcesPreset === ResourcesPreset.Small && engine === CacheEngine.Dragonfly;
      const sized = isSmall ? applyDefaults(smallPreset.dragonfly, settings) : settings;
      return { name, countersName, settings: sized, elastiCache };
    };
    relations.cache = { resource: this, resourceName, name, namespace, model };
    this.namespace = output(({ stores }) => stores.cache?.namespace);
    this.regionalCache = output(({ stores }) => stores.cache?.store);
    this.host = this.regionalCache.apply((store) => pulumi.output(store?.endpoint().host));
    this.port = this.regionalCache.apply((store) => pulumi.output(store?.endpoint().port));
    const hasSnapshots = args.snapshots !== undefined;
    this.registerOutputs({ host: this.host, mesh: relations.mesh.resourceName, hasSnapshots });
  }

  /** The cache with a service's own settings, for its `uses`. Default: the profile `private`. */
  with(settings: WithLiterals<Partial<CacheUse>>): Use;
  with(settings: Partial<CacheUse>): Use {
    return { kind: "cache", targets: [this], settings: applyDefaults(cacheUseDefaults, settings) };
  }
}
