import { quantity } from "../kubernetes/quantity";
import { type Bulkhead, podPriority } from "../mesh/bulkheads";
import { podsInRollout } from "../service/availability";
import { containerResources, proxyResources, type Size } from "../service/size";
import { isDefaultTier, TenantTier, tiers } from "../shared/tenant-tier";

/** What each tenant of a tier may use in a region. */
export interface TierAllowance {
  /** Compute units in the tier's pools. A unit is 0.1 vCPU and 256 MiB. From 1 to 1 million. */
  computeUnits: number;
  /** GiB of data, in all services together. From 1 to 1 million. */
  gibibytes: number;
}

type TierAllowances = Readonly<Record<TenantTier, TierAllowance>>;

export const allowanceBounds = [1, 1_000_000] as const;
export const defaultAllowances: TierAllowances = {
  [TenantTier.Free]: { computeUnits: 10, gibibytes: 1 },
  [TenantTier.Pro]: { computeUnits: 100, gibibytes: 50 },
  [TenantTier.Enterprise]: { computeUnits: 1000, gibibytes: 500 },
};

/** The ratio of CPU and memory is that of general-purpose machines. */
export const computeUnit = { milliCpu: 100, mebibytes: 256 };

const milliCpu = (cpu: string): number => Math.round(1000 * (quantity(cpu) ?? 0));
const mebibytes = (memory: string): number => (quantity(memory) ?? 0) / 2 ** 20;

/** Compute units of a replica with its proxy, rounded up, by CPU or memory, whichever needs more. */
export function replicaUnits(size: Size): number {
  const { cpu, memory } = containerResources(size);
  return Math.ceil(
    Math.max(
      (milliCpu(cpu) + milliCpu(proxyResources.cpu)) / computeUnit.milliCpu,
      (mebibytes(memory) + mebibytes(proxyResources.memory)) / computeUnit.mebibytes,
    ),
  );
}

/** Compute units that a pool can need: during a rollout there are a quarter more replicas, rounded up. */
export const poolUnits = (replicas: number, size: Size): number => podsInRollout(replicas) * replicaUnits(size);

/** Compute units of a tier's pools together. A tier without tenants has room for its first one. */
export const tierUnits = ({ computeUnits }: Pick<TierAllowance, "computeUnits">, tenants: number): number =>
  computeUnits * Math.max(1, tenants);

/** Compute units as a ResourceQuota, in the API server's own format. Another one would look like a change. */
export function quotaOf(units: number): Record<string, string> {
  const [cpu, memory] = [units * computeUnit.milliCpu, units * computeUnit.mebibytes];
  return {
    "requests.cpu": cpu % 1000 === 0 ? String(cpu / 1000) : `${cpu}m`,
    "requests.memory": memory % 1024 === 0 ? `${memory / 1024}Gi` : `${memory}Mi`,
  };
}

/** Tiers above it share a priority, so that none reaches the next class. */
const highestRank = 89;

/**
 * Within a class of requests, pods of a higher tier are placed first. They never come before a higher class, because classes are
 * ten times apart.
 *
 * @param listed the tiers with pools, the lowest first. If it has only default tiers, their priorities are fixed
 */
export function tierPodPriority(bulkhead: Bulkhead, tier: string, listed: readonly string[] = tiers): number {
  const ascending: readonly string[] = listed.every(isDefaultTier) ? tiers : listed;
  return podPriority(bulkhead) + 100 * Math.min(highestRank, 1 + ascending.indexOf(tier));
}
