import type * as pulumi from "@pulumi/pulumi";
import { type MeshNamespace, TenantTiers } from "../../components";
import { isDnsLabel } from "../../components/kubernetes/names";
import { listPlaces, placed, type Places } from "../../components/shared/arguments";
import { withoutRepeats } from "../../stack-file/like-repeats";
import { defaultTierIndex } from "../../components/shared/tenant-tier";
import { unknownTierReason } from "../../components/tenancy/tenant-problems";
import { poolUnits, tierUnits } from "../../components/tenancy/tiers";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections, PoolSection, ServiceSection, Workload } from "../schema";
import { type Tier, type TierSections, tiersOf } from "./tiers";

type Sections = TierSections & Pick<PlatformSections, "services" | "tenants">;

export const poolName = (service: string, tier: string): string => `${service}-${tier}`;

/**
 * The services, followed by one for each tier's pool: the same program with its own replicas, limits, connections and Kafka
 * quota, for the tenants of that tier. A pool owns and consumes nothing, because the service itself handles events.
 */
export function withTierPools(services: readonly ServiceSection[]): (ServiceSection | PoolSection)[] {
  return [...services, ...services.flatMap(poolsOf)];
}

function poolsOf(service: ServiceSection): PoolSection[] {
  // The order of the gateway's rules follows this one, so it doesn't depend on that of the keys.
  const names = Object.keys(service.tierPools).filter(isDnsLabel).sort();
  const tiers = names.sort((one, other) => defaultTierIndex(one) - defaultTierIndex(other));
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

/** The compute units that each tier needs for its tenants. Only tiers with pools of their own, the one with the lowest rate first. */
function budgets(sections: Sections): { tier: string; computeUnits: number }[] {
  const { services, tenants } = sections;
  return tiersOf(sections)
    .filter(({ tier }) => services.some(({ pool }) => pool?.tier === tier))
    .sort((one, other) => one.requestsPerMinute - other.requestsPerMinute)
    .flatMap(({ tier, computeUnits }) => {
      const count = tenants.filter((tenant) => tenant.tier === tier).length;
      return computeUnits === undefined ? [] : { tier, computeUnits: tierUnits({ computeUnits }, count) };
    });
}

export function tierPoolErrors(sections: Sections): ConfigurationError[] {
  const tiers = tiersOf(sections);
  const ofNames = sections.services.flatMap(({ tierPools }, index) =>
    Object.keys(tierPools).flatMap((name) => {
      const reason = poolRefusal(name, tiers);
      return reason === undefined ? [] : { path: `services[${index}].tierPools.${name}`, reason };
    }),
  );
  return [...ofNames, ...budgetErrors(sections)];
}

function poolRefusal(name: string, tiers: readonly Tier[]): string | undefined {
  const known = tiers.map(({ tier }) => tier);
  const found = tiers.find(({ tier }) => tier === name);
  if (found === undefined) return unknownTierReason(name, known);
  if (!isDnsLabel(name))
    return "becomes part of a service's name: give the tier a name of lower-case letters, digits and dashes";
  return found.computeUnits === undefined ? `needs a quota: set tenancy.tiers.${name}.computeUnits` : undefined;
}

/** All pools of a tier, with their most replicas, must fit into its tenants' compute units. */
function budgetErrors(sections: Sections): ConfigurationError[] {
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
