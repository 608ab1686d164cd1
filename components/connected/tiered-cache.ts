import * as pulumi from "@pulumi/pulumi";
import { CacheEngine } from "../cache/engine";
import type { CacheUse, RegionalCache } from "../cache/regional-cache";
import { cacheProblems, type RegionalCacheArgs } from "../cache/settings";
import type { TierSettings } from "../cache/tiers";
import type { DataNamespace } from "../data/data-namespace";
import { applyDefaults } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import { cacheUseDefaults, type CacheWiring, connectionProblems, wireCache } from "../wiring/cache";
import type { Use } from "./uses";
import type { MemberArgs } from "./mesh";
import { futureIssuer, inMesh, nameProblems, relationsOf } from "./relations";

export interface TieredCacheArgs
  extends MemberArgs, Pick<RegionalCacheArgs, "gibibytes" | "replicas" | "snapshots" | "protectData"> {
  /** The TTLs of browser, edge, region and service. Default: an hour, a day, an hour and five minutes. */
  tiers?: TierSettings;
  /** Namespace that is created for it. Changing it replaces the data. Default: `<the mesh's namespace>-<the component's name>`. */
  namespace?: string;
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
 * const mesh = new Mesh("books");
 * const cache = new TieredCache("cache", {
 *   mesh,
 *   tiers: { browserSeconds: 60, edgeSeconds: 3600, regionalSeconds: 300, originSeconds: 30 },
 * });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [cache.with({ profile: "shared" })] });
 */
export class TieredCache extends pulumi.ComponentResource {
  /** Its namespace. */
  readonly namespace: pulumi.Output<DataNamespace | undefined>;
  /** The region's store. Undefined while no service uses it. */
  readonly regionalCache: pulumi.Output<RegionalCache | undefined>;

  constructor(name: string, args: TieredCacheArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:TieredCache", name, {}, inMesh(args.mesh, options));
    const relations = relationsOf(args.mesh);
    const { mesh: _mesh, namespace = `${relations.namespace}-${name}`, protectData = false, ...settings } = args;
    const store = {
      ...settings,
      engine: CacheEngine.Dragonfly,
      namespace,
      protectData,
      clientsNamespace: relations.namespace,
    };
    const { parts, output } = relations.join(this, {
      title: `TieredCache "${name}"`,
      claims: [`the namespace ${namespace}`, "the mesh's only cache"],
      problems: () => [
        ...nameProblems({ name, namespace }),
        // A cache without users is no error, so any name stands for them.
        ...cacheProblems({ ...store, clients: [name], issuer: futureIssuer }),
        ...connectionProblems("the store", relations.usersOf(this)),
      ],
      create: ({ namespace: home, operators, isMonitored, authority }) => {
        const clients = relations.usersOf(this).map((service) => service.name);
        const wiring: CacheWiring = {
          args: { ...store, clients, monitoring: isMonitored ? {} : undefined },
          countersName: `${name}-counters`,
          authority: authority(),
          dependsOn: [home, ...operators.dragonfly, ...operators.certManager, ...operators.prometheus],
        };
        return wireCache(name, wiring, { parent: this });
      },
    });
    relations.operators.add("dragonfly").add("certManager");
    relations.cache = { tiers: args.tiers, parts };
    // A service starts without its cache.
    relations.stores.set(this, {
      accessOf: ({ cache }) => ({ connection: cache && parts().cache?.connectionOf(cache), dependsOn: [] }),
    });
    this.namespace = output((created) => created.namespace);
    this.regionalCache = output(({ cache }) => cache);
    this.registerOutputs({});
  }

  /** The cache with a service's own settings, for its `uses`. Default: the profile `private`, and 10 connections. */
  with(settings: WithLiterals<Partial<CacheUse>>): Use;
  with(settings: Partial<CacheUse>): Use {
    return { kind: "cache", targets: [this], settings: applyDefaults(cacheUseDefaults, settings) };
  }
}
