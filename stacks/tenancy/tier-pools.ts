import type * as pulumi from "@pulumi/pulumi";
import { type MeshNamespace, TenantTier, TenantTiers } from "../../components";
import { listPlaces, placed, type Places } from "../../components/shared/arguments";
import { withoutRepeats } from "../../stack-file/like-repeats";
import { tiers } from "../../components/shared/tenant-tier";
import { defaultAllowances, poolUnits, type TierAllowances, tierUnits } from "../../components/tenancy/tiers";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections, PoolSection, ServiceSection, Workload } from "../schema";

type Sections = Pick<PlatformSections, "services" | "tenants" | "tenancy">;

export const poolName = (service: string, tier: TenantTier): string => `${service}-${tier}`;

/**
 * The services, followed by one for each tier's pool: the same program with its own replicas, limits, connections and Kafka
 * quota, for the tenants of that tier. A pool owns and consumes nothing, because the service itself handles events.
 */
export function withTierPools(services: readonly ServiceSection[]): (ServiceSection | PoolSection)[] {
  return [...services, ...services.flatMap(poolsOf)];
}

function poolsOf(service: ServiceSection): PoolSection[] {
  return tiers.flatMap((tier) => {
    const own = service.tierPools[tier];
    if (own === undefined) return [];
    const made: PoolSection = {
      ...service,
      name: poolName(service.name, tier),
      replicas: own.replicas,
      size: own.size ?? service.size,
      owns: [],
      consumes: [],
      routes: [],
      tierPools: {},
      pool: { of: service.name, tier },
    };
    // A pool consumes no events, so it has no lag.
    delete made.consumer;
    delete made.consumerLag;
    if (own.replicas.min === own.replicas.max) delete made.targetConcurrency;
    return [made];
  });
}

/** Places of all services in the stack file, where pools and jobs have no entry in `services`. */
export const workloadPlaces = (services: readonly Workload[]): Places =>
  listPlaces(
    "services",
    services.map(({ job, pool }, index) => {
      if (job !== undefined) return `jobs[${job.index}]`;
      if (pool === undefined) return `services[${index}]`;
      const owner = services.findIndex(({ name }) => name === pool.of);
      return { at: `services[${owner}].tierPools.${pool.tier}`, only: ["replicas", "size"] };
    }),
  );

/** Problems of these services at their places in the stack file, without those that `like` repeats. */
export const placedOnce = (
  services: readonly Workload[],
  problems: readonly ConfigurationError[],
): ConfigurationError[] =>
  withoutRepeats(
    placed(workloadPlaces(services), problems),
    services.flatMap(({ name, like, job, pool }, index) =>
      pool === undefined
        ? [{ path: job === undefined ? `services[${index}]` : `jobs[${job.index}]`, settings: { name, like } }]
        : [],
    ),
  );

/** What each tier may use. */
export const allowancesOf = ({ tiers: given }: PlatformSections["tenancy"]): TierAllowances => ({
  [TenantTier.Free]: { ...defaultAllowances.free, ...given.free },
  [TenantTier.Pro]: { ...defaultAllowances.pro, ...given.pro },
  [TenantTier.Enterprise]: { ...defaultAllowances.enterprise, ...given.enterprise },
});

/** The compute units that each tier needs for its tenants. Only tiers with pools of their own. */
function budgets({ services, tenants, tenancy }: Sections): { tier: TenantTier; computeUnits: number }[] {
  const allowances = allowancesOf(tenancy);
  return tiers
    .filter((tier) => services.some(({ pool }) => pool?.tier === tier))
    .map((tier) => ({
      tier,
      computeUnits: tierUnits(allowances[tier], tenants.filter((tenant) => tenant.tier === tier).length),
    }));
}

/** All pools of a tier, with their most replicas, must fit into its tenants' compute units. */
export function tierPoolErrors(sections: Sections): ConfigurationError[] {
  const { services } = sections;
  return budgets(sections).flatMap(({ tier, computeUnits }) => {
    const pools = services.flatMap((service, index) => (service.pool?.tier === tier ? [{ ...service, index }] : []));
    const units = pools.map(({ replicas, size }) => poolUnits(replicas.max, size));
    const sum = units.reduce((total, each) => total + each, 0);
    if (!(sum > computeUnits)) return [];
    const parts = pools.map(({ name, replicas }, index) => `${name} ${units[index]} for ${replicas.max} replicas`);
    const reason =
      `come to ${sum} compute units (${parts.join(", ")}, a quarter more while they are rolled out), and the tenants of ` +
      `${tier} have ${computeUnits} together: lower replicas.max, or raise tenancy.tiers.${tier}.computeUnits`;
    return [{ path: `services[${pools[0]?.index}].replicas.max`, reason }];
  });
}

/** Creates the quotas of tiers with pools, and returns what their pods must wait for. */
export function buildTiers(
  sections: Sections,
  namespace: Pick<MeshNamespace, "namespaceName">,
  options: pulumi.ComponentResourceOptions,
): pulumi.Resource[] {
  const quotas = budgets(sections);
  if (quotas.length === 0) return [];
  return [new TenantTiers("tiers", { namespace: namespace.namespaceName, tiers: quotas }, options)];
}
