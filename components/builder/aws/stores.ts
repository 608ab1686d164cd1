/** Settings of AWS' stores that follow from their region, and from the regions beside it. */

import type { AuroraClusterArgs } from "../../database/aurora/aurora-cluster";
import type { AuroraSettings } from "../../database/aurora/on-aws";
import { instanceProblems } from "../../database/aurora/sizes";
import { type ArgumentProblem, placed } from "../../shared/arguments";
import type { AnyRegion, AwsModel } from "./settings";

/** Settings of the engine aurora. With several regions it is a Global Database. */
export interface DatabaseAurora extends Pick<AuroraClusterArgs, "instances" | "retentionDays" | "engineVersion"> {
  /** Region that creates the Global Database and writes at first. Required with several regions. Never change it. */
  primaryRegion?: string;
  /** Region that writes now. Change it after a failover or a switchover. @default primaryRegion */
  writerRegion?: string;
  /**
   * false: the edge sends each request that writes to the writer's region, and the other regions only read. true: each region takes writes, and
   * Aurora forwards each statement.
   * @default false
   */
  writeForwarding?: boolean;
  /** The other regions, in the order in which they take over. @default as in `regions` */
  failoverOrder?: string[];
  /** Memory-optimized class of the instances, e.g. db.r8g.16xlarge. @default by `size` */
  instanceClass?: string;
}

/** A region among the platform's regions. */
export interface RegionOfStore extends Pick<AwsModel, "environment" | "regions" | "deletion"> {
  region: string;
}

/** The usual name of a region's shared database. */
export const databaseName = "database";

/** When its backups and maintenance run. */
export function nightOf({ regions, region }: RegionOfStore): { place: number; longitude: number | undefined } {
  const place = regions.findIndex(({ name }) => name === region);
  return { place, longitude: regions[place]?.location?.longitude };
}

/** Whether several regions share its rows. On Aurora that takes a Global Database. */
export const spansRegions = (database: {
  regions: readonly unknown[];
  keyspaces: readonly { spansRegions?: boolean }[];
}): boolean => database.regions.length > 1 && database.keyspaces.some((keyspace) => keyspace.spansRegions !== false);

/** The only region that takes a Global Database's writes. Undefined if the others forward theirs. */
export const soleWriter = ({ writeForwarding, writerRegion, primaryRegion }: DatabaseAurora): string | undefined =>
  writeForwarding === false ? (writerRegion ?? primaryRegion) : undefined;

/** @param isGlobal whether all regions share its rows */
export function auroraSettings(
  database: string,
  aurora: DatabaseAurora,
  isGlobal: boolean,
  site: RegionOfStore,
): AuroraSettings {
  const { environment, regions, region } = site;
  // The shared database is named only after the environment, as before there were dedicated ones.
  const globalName = database === databaseName ? environment : `${environment}-${database}`;
  const writer = aurora.writerRegion ?? aurora.primaryRegion;
  const isPrimary = !isGlobal || writer === region;
  const others = regions.filter(({ name }) => name !== region);
  return {
    clusterName: `${globalName}-${region}`,
    globalName: isGlobal ? globalName : undefined,
    isPrimary,
    sourceRegion: isPrimary ? undefined : regions.find(({ name }) => name === writer)?.aws,
    ownsGlobal: isGlobal && aurora.primaryRegion === region,
    writeForwarding: aurora.writeForwarding,
    replicaRegions: others.flatMap(({ aws }) => aws ?? []),
    ownerClusterName: `${globalName}-${aurora.primaryRegion ?? region}`,
    failoverOrder: isGlobal ? aurora.failoverOrder : undefined,
    instances: aurora.instances,
    retentionDays: aurora.retentionDays,
    engineVersion: aurora.engineVersion,
    ...site.deletion,
    night: nightOf(site),
  };
}

/**
 * Rules of Aurora's regions.
 *
 * @param spread whether each of the regions has the database, and whether they share its rows
 */
export function auroraProblems(
  { primaryRegion, writerRegion, failoverOrder = [], instances }: DatabaseAurora,
  regions: readonly AnyRegion[],
  { isInSeveral, isGlobal }: { isInSeveral: boolean; isGlobal: boolean },
): ArgumentProblem[] {
  const names = regions.map(({ name }) => name);
  const problems: ArgumentProblem[] = [];
  if (isInSeveral && primaryRegion === undefined) {
    problems.push({ path: "primaryRegion", reason: `is missing: choose the region that writes: ${names.join(", ")}` });
  }
  for (const [path, region] of Object.entries({ primaryRegion, writerRegion })) {
    if (region === undefined || names.includes(region)) continue;
    problems.push({ path, reason: `must be one of the regions: ${names.join(", ")}` });
  }
  if (isGlobal && instances !== undefined) problems.push(...instanceProblems(instances, names.length - 1));
  const others = names.filter((name) => name !== primaryRegion);
  const isKnown = primaryRegion !== undefined && names.includes(primaryRegion);
  if (isGlobal && isKnown && [...failoverOrder].sort().join() !== [...others].sort().join()) {
    const reason = `must name all other regions once, in the order in which they take over: ${others.join(", ")}`;
    problems.push({ path: "failoverOrder", reason });
  }
  return placed("aurora", problems);
}

/** The name of a region's instance on RDS. */
export const rdsIdentifier = (environment: string, region: string, database = databaseName): string =>
  `${environment}-${region}-${database === databaseName ? "postgres" : database}`;

/** The start of the identifiers of a region's stores on ElastiCache. */
export const cachePrefix = (environment: string, region: string): string => `${environment}-${region}-`;
