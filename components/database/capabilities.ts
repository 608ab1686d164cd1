import type { RecoveryObjectives } from "../data/recovery";
import { KeyspaceIsolation, TenantIsolation } from "./tenancy";
import { withEnums, type WithLiterals } from "../shared/literals";

export enum DatabaseEngine {
  /** MySQL over shards, in the region's own cluster. */
  Vitess = "vitess",
  /** PostgreSQL that AWS runs, in one or several regions. */
  Aurora = "aurora",
  /** An ordinary PostgreSQL: Amazon RDS, or CloudNativePG in the cluster. */
  Postgres = "postgres",
  /** A database that somebody else runs. */
  External = "external",
}

/** Product of an external database. It decides which settings are possible. */
export enum ExternalProduct {
  PlanetScale = "planetscale",
  CockroachDb = "cockroachdb",
  YugabyteDb = "yugabytedb",
  /** Any other MySQL or PostgreSQL with a primary and replicas. */
  Other = "other",
}

/** Which acknowledged writes a read sees, whatever region they came from. */
export enum Consistency {
  /** All earlier writes. */
  Strong = "strong",
  /** All except those of the last 30 seconds. */
  BoundedStaleness = "bounded-staleness",
  /** All of them sooner or later. */
  Eventual = "eventual",
}

export enum ReadPreference {
  Primary = "primary",
  /** Reads from replicas, and leaves the primary to writes. */
  Replica = "replica",
  /** Reads in the same zone or region, from the primary or a replica. */
  Nearest = "nearest",
}

/** How a database gets its shards. */
export enum Sharding {
  None = "none",
  /** The number is in the configuration. */
  Declared = "declared",
  /** The database splits by itself. */
  Automatic = "automatic",
}

export enum Failover {
  Automatic = "automatic",
  /** An operator runs a command. */
  OnCommand = "on-command",
  None = "none",
}

export interface Capabilities {
  /** The engine's name in the configuration. */
  name: string;
  sharding: Sharding;
  /** Whether each region reads what others wrote. If not, each region has rows of its own. */
  spansRegions: boolean;
  /** Whether each region can write while the others are down. */
  multiRegionWrites: boolean;
  failoverInRegion: Failover;
  failoverAcrossRegions: Failover;
  /** The best consistency of reads, by preference. */
  consistency: Record<ReadPreference, Consistency>;
  tenantIsolations: readonly KeyspaceIsolation[];
  /** RPO and RTO for the loss of a zone, a pod or a primary. */
  recoveryInRegion: RecoveryObjectives;
}

const { Strong, BoundedStaleness, Eventual } = Consistency;
/** All three isolations, and in one keyspace a different one for each tenant. */
const anyIsolation = Object.values(KeyspaceIsolation);

const consistency = (primary: Consistency, replica: Consistency, nearest = replica) => ({
  [ReadPreference.Primary]: primary,
  [ReadPreference.Replica]: replica,
  [ReadPreference.Nearest]: nearest,
});

/** What each engine supports, by its own documentation. The configuration is checked against it. */
const engineCapabilities: Record<Exclude<DatabaseEngine, DatabaseEngine.External>, Capabilities> = {
  [DatabaseEngine.Vitess]: {
    name: "vitess",
    sharding: Sharding.Declared,
    // A VitessCluster can't span Kubernetes clusters.
    spansRegions: false,
    multiRegionWrites: false,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.None,
    // Gateways don't use replicas that lag by more than 30 s.
    consistency: consistency(Strong, BoundedStaleness),
    tenantIsolations: [TenantIsolation.SharedDatabase, TenantIsolation.DatabasePerTenant],
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 60 },
  },
  [DatabaseEngine.Aurora]: {
    name: "aurora",
    // Aurora Limitless is another kind of cluster, which can't be in a Global Database.
    sharding: Sharding.None,
    spansRegions: true,
    multiRegionWrites: false,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.OnCommand,
    // Other regions forward writes. Their reads wait for the primary's changes if the service's role is set so.
    consistency: consistency(Strong, Eventual),
    tenantIsolations: anyIsolation,
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 60 },
  },
  [DatabaseEngine.Postgres]: {
    name: "postgres",
    sharding: Sharding.None,
    spansRegions: false,
    multiRegionWrites: false,
    // With highAvailability.
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.None,
    consistency: consistency(Strong, Eventual),
    tenantIsolations: anyIsolation,
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 120 },
  },
};

const productCapabilities: Record<ExternalProduct, Capabilities> = {
  [ExternalProduct.PlanetScale]: {
    name: "external planetscale",
    // Shards are configured in the product's own console.
    sharding: Sharding.Automatic,
    spansRegions: true,
    multiRegionWrites: false,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.None,
    consistency: consistency(Strong, Eventual),
    tenantIsolations: [],
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 60 },
  },
  [ExternalProduct.CockroachDb]: {
    name: "external cockroachdb",
    sharding: Sharding.Automatic,
    spansRegions: true,
    multiRegionWrites: true,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.Automatic,
    consistency: consistency(Strong, BoundedStaleness),
    // CockroachDB's roles always inherit, so an account would have the rights of all schemas at once:
    // https://github.com/cockroachdb/cockroach/issues/69583
    tenantIsolations: [TenantIsolation.SharedDatabase, TenantIsolation.DatabasePerTenant],
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 30 },
  },
  [ExternalProduct.YugabyteDb]: {
    name: "external yugabytedb",
    sharding: Sharding.Automatic,
    spansRegions: true,
    multiRegionWrites: true,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.Automatic,
    consistency: consistency(Strong, BoundedStaleness),
    tenantIsolations: anyIsolation,
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 30 },
  },
  [ExternalProduct.Other]: {
    name: "external other",
    sharding: Sharding.None,
    spansRegions: true,
    multiRegionWrites: false,
    failoverInRegion: Failover.Automatic,
    failoverAcrossRegions: Failover.OnCommand,
    consistency: consistency(Strong, Eventual),
    // Nothing is known about what the database behind an unknown endpoint enforces.
    tenantIsolations: [],
    recoveryInRegion: { pointSeconds: 0, timeSeconds: 300 },
  },
};

const all: readonly Capabilities[] = [...Object.values(engineCapabilities), ...Object.values(productCapabilities)];

export function capabilitiesOf(
  name: WithLiterals<DatabaseEngine>,
  product: WithLiterals<ExternalProduct> = ExternalProduct.Other,
): Capabilities {
  const engine = withEnums<DatabaseEngine>(name);
  return engine === DatabaseEngine.External ? productCapabilities[product] : engineCapabilities[engine];
}

/** What a keyspace or a service needs from an engine. */
export interface Requirements {
  /** Number of declared shards; 1 leaves it to the engine. */
  shards?: number;
  /** Number of regions that read and write the same rows. */
  regions?: number;
  reads?: { preference: ReadPreference; consistency: Consistency };
  tenantIsolation?: KeyspaceIsolation;
}

interface Unsupported {
  field: keyof Requirements;
  reason: string;
}

const strength = { [Strong]: 2, [BoundedStaleness]: 1, [Eventual]: 0 };

/** Requirements features that the engine doesn't have, and the engines that have them. */
export function unsupported(capabilities: Capabilities, wanted: Requirements): Unsupported[] {
  const found = missingFeatures(capabilities, wanted);
  if (found.length === 0) return [];
  const able = all.filter((other) => missingFeatures(other, wanted).length === 0).map(({ name }) => name);
  const remedy = able.length === 0 ? "no engine does it all" : `${able.join(", ")} could`;
  return found.map(({ field, reason }) => ({ field, reason: `${reason}; ${remedy}` }));
}

function missingFeatures({ name, ...can }: Capabilities, wanted: Requirements): Unsupported[] {
  const found: Unsupported[] = [];
  const { shards = 1, regions = 1, reads, tenantIsolation } = wanted;
  if (shards > 1 && can.sharding !== Sharding.Declared) {
    const why = can.sharding === Sharding.Automatic ? "splits by itself: leave it at 1" : "has one shard";
    found.push({ field: "shards", reason: `is ${shards}, and ${name} ${why}` });
  }
  if (regions > 1 && !can.spansRegions) {
    found.push({ field: "regions", reason: `covers ${regions} regions, and ${name} does not span regions` });
  }
  if (reads !== undefined && strength[can.consistency[reads.preference]] < strength[reads.consistency]) {
    const best = can.consistency[reads.preference];
    const reason = `is ${reads.consistency}, and reads from the ${reads.preference} of ${name} are ${best}`;
    found.push({ field: "reads", reason });
  }
  if (tenantIsolation !== undefined && !can.tenantIsolations.includes(tenantIsolation)) {
    found.push({ field: "tenantIsolation", reason: `is ${tenantIsolation}, which ${name} does not enforce` });
  }
  return found;
}
