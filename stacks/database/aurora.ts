import type * as pulumi from "@pulumi/pulumi";
import type { RegionDatabase } from "../../components/builder/database";
import type { AuroraSettings } from "../../components/database/aurora/on-aws";
import { ownClusterName } from "../../components/database/aurora/own-cluster";
import { DatabaseEngine } from "../../components/database/capabilities";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { StackSettings } from "../configuration/platform-config";
import { deletionArgs } from "../protection";
import { type DatabaseSection, type PlatformSections, Scope, type Workload } from "../schema";
import type { StackEngine } from "./engine";
import type { DatabasePart } from "./parts";
import { auroraSettings, soleWriter, spansRegions } from "../../components/builder/aws/stores";

const isGlobalDatabase = (
  keyspaces: DatabaseSection["keyspaces"],
  { scope, regions }: Pick<PlatformSections, "scope" | "regions">,
): boolean => scope !== Scope.Single && spansRegions({ regions, keyspaces });

/** The only region that takes writes, if a Global Database doesn't forward them. Otherwise undefined. */
export function soleWriterRegion({
  database,
  ...sections
}: Pick<PlatformSections, "database" | "scope" | "regions">): string | undefined {
  if (database?.engine !== DatabaseEngine.Aurora || !isGlobalDatabase(database.keyspaces, sections)) return undefined;
  return soleWriter(database.aurora);
}

/** Whether a service or a job of this stack uses a keyspace that only another region can write. */
export function hasReadOnlyDatabase(
  { name, database }: Pick<Workload, "name" | "database">,
  config: StackSettings,
): boolean {
  const { joined } = config.relatedStacks;
  if (joined !== undefined) {
    const clients = joined.platform.teams[joined.team]?.clients ?? [];
    return clients.some(({ service, hasReadOnlyDatabase: isReadOnly }) => service === name && isReadOnly === true);
  }
  const writer = soleWriterRegion(config);
  const keyspace = config.database?.keyspaces.find((each) => each.name === database?.keyspace);
  return writer !== undefined && writer !== config.region && keyspace?.spansRegions === true;
}

/** A region's part of a Global Database. */
export interface GlobalDatabaseOutput {
  clusterArn: pulumi.Output<string>;
  /** Start of the name of the master's Secret. */
  secretPrefix: pulumi.Output<string>;
  keyspaces: string[];
}

/** The output `globalDatabases`, if a Global Database doesn't forward writes. */
export function globalDatabaseOutputs(built: readonly RegionDatabase[]): {
  globalDatabases?: Record<string, GlobalDatabaseOutput>;
} {
  const entries = built.flatMap(({ model, aurora }): [string, GlobalDatabaseOutput][] => {
    const name = model.aurora?.globalName;
    if (aurora?.failover === undefined || typeof name !== "string") return [];
    const keyspaces = model.settings.keyspaces.map((keyspace) => keyspace.name);
    return [[name, { clusterArn: aurora.clusterArn, secretPrefix: aurora.failover.secretPrefix, keyspaces }]];
  });
  return entries.length === 0 ? {} : { globalDatabases: Object.fromEntries(entries) };
}

export const auroraInStack: StackEngine = {
  argsOf: ({ aurora: { instanceClass } }) => ({ instanceClass }),
  isGlobal: isGlobalDatabase,
  onAws: (part, config, { region }) => ({ aurora: settingsOf(part, config, region) }),
};

/** RDS takes 63 characters, and the names of a drill's copies begin with the cluster's. */
const longestClusterName = 52;

/** Rules of the keyspaces' `ownCluster`, on any engine. */
export function ownClusterErrors({ database, environment, regions }: PlatformSections): ConfigurationError[] {
  const { engine, keyspaces = [] } = database ?? {};
  return keyspaces.flatMap(({ name, ownCluster }, index): ConfigurationError[] => {
    if (ownCluster === undefined) return [];
    const path = `database.keyspaces[${index}].ownCluster`;
    if (engine !== DatabaseEngine.Aurora) return [{ path, reason: "is only for the engine aurora: remove it" }];
    if (keyspaces.findIndex((other) => other.name === name) !== index) {
      return [{ path: `database.keyspaces[${index}].name`, reason: `"${name}" is already in the list` }];
    }
    const clusterNames = regions.map((region) => `${environment}-${ownClusterName(name)}-${region.name}`);
    const invalid = clusterNames.find((each) => each.length > longestClusterName || each.includes("--"));
    if (invalid === undefined) return [];
    const rule = `at most ${longestClusterName} characters, and no two hyphens in a row`;
    return [{ path, reason: `would be named "${invalid}", but a cluster's name has ${rule}: rename the keyspace` }];
  });
}

function settingsOf({ name, section, owner }: DatabasePart, config: StackSettings, region: string): AuroraSettings {
  const { environment, regions } = config;
  const { aurora, keyspaces } = section;
  const site = { environment, regions, region, deletion: deletionArgs(config) };
  const settings = auroraSettings(name, aurora, isGlobalDatabase(keyspaces, config), site);
  return { ...settings, owner, alarmTopicArn: aurora.alarmTopics[region] };
}
