import { CacheEngine, IssuerKind } from "../components";
import { connectionProblems } from "../components/builder/cache";
import { snapshotVolumeProblems } from "../components/builder/guards/layout";
import type { StoreVolumes } from "../components/builder/history/volumes";
import type { CacheModel } from "../components/builder/model";
import { cacheProblems } from "../components/cache/settings";
import { placed } from "../components/shared/arguments";
import type { ConfigurationError } from "./configuration/configuration-error";
import type { PlatformConfig } from "./configuration/platform-config";
import { type CacheSection, ClusterSource, type PlatformSections, type RegionSection, Scope } from "./schema";
import { defaultCountersName } from "./schema/cache";
import { cacheIdentifierProblem, cachePrefix } from "../components/builder/aws/stores";

/**
 * Rules of the cache, also together with the services.
 *
 * @param stored the snapshots' volumes after the last update
 */
export function cacheErrors(sections: PlatformSections, stored: StoreVolumes | undefined): ConfigurationError[] {
  const { cache, services, scope, cluster, regions, environment } = sections;
  if (cache === undefined) {
    return services.flatMap((service, index) =>
      service.cache === undefined
        ? []
        : [{ path: `services[${index}].cache`, reason: "needs the section cache, which is missing" }],
    );
  }
  const { gibibytes, evictionPolicy, snapshots, countersName = defaultCountersName } = cache;
  const errors = placed(
    "cache",
    cacheProblems({ ...placeholderArgs, ...settingsOf(cache), gibibytes, evictionPolicy, snapshots }),
  );
  if (cache.engine === CacheEngine.ElastiCache && cluster.source !== ClusterSource.Eks) {
    errors.push({ path: "cache.engine", reason: "is elasticache, which runs only on AWS: set cluster.source to eks" });
  }
  if ([cacheName, `${cacheName}-reader`].includes(countersName)) {
    errors.push({
      path: "cache.countersName",
      reason: `"${countersName}" belongs to the services' cache: choose another name`,
    });
  }
  if (scope === Scope.Region && cache.replicas < 2) {
    errors.push({ path: "cache.replicas", reason: `is ${cache.replicas}, must be at least 2 if scope is region` });
  }
  if (cache.engine === CacheEngine.ElastiCache) {
    regions.forEach(({ name }, index) => {
      const reason = cacheIdentifierProblem(`${cachePrefix(environment, name)}${countersName}`);
      if (reason !== undefined) errors.push({ path: `regions[${index}].name`, reason });
    });
  }
  errors.push(...connectionProblems("cache", services));
  return [...errors, ...placed("cache", snapshotVolumeProblems(stored, cache))];
}

const cacheName = "cache";

/** Common settings of all the region's caches. */
function settingsOf({ engine, replicas, protectData, tiers }: CacheSection) {
  return { engine, replicas, protectData, tiers };
}

/** Valid placeholders, so that only errors of the section are reported. */
const placeholderArgs = {
  namespace: "cache",
  clientsNamespace: "shop",
  clients: ["service"],
  issuer: { kind: IssuerKind.ClusterIssuer, name: "stores" },
  placement: { identifier: "cache", vpcId: "vpc", cidrBlock: "10.0.0.0/16", subnetIds: ["one", "two"] },
};

export function cacheModel(section: CacheSection, config: PlatformConfig, region: RegionSection): CacheModel {
  const {
    namespace,
    gibibytes,
    evictionPolicy,
    snapshots,
    ecpuPerSecond,
    countersName = defaultCountersName,
  } = section;
  return {
    name: cacheName,
    countersName,
    settings: { ...settingsOf(section), namespace, gibibytes, evictionPolicy, snapshots },
    isMonitored: config.observability !== undefined,
    elastiCache: { prefix: cachePrefix(config.environment, region.name), ecpuPerSecond },
  };
}
