import { DatabaseEngine, type PostgresBackups, type PostgresRestore } from "../../components";
import { deletionArgs, isProduction } from "../protection";
import { ClusterSource, type DatabaseSection, type PlatformSections, Scope } from "../schema";
import type { EngineSections, StackEngine } from "./engine";
import { nightOf, rdsIdentifier } from "../../components/builder/aws/stores";

/** Stacks and regions may share a bucket. */
export const backupFolder = (folder: string, region: string | undefined): string =>
  region === undefined ? folder : `${folder}-${region}`;

function backupsIn(
  region: string,
  { backups }: DatabaseSection["postgres"],
  { scope, environment, secrets }: EngineSections,
): PostgresBackups | undefined {
  if (backups === undefined) return undefined;
  const folder = backupFolder(backups.folder ?? environment, scope === Scope.Region ? region : undefined);
  const { credentials, ...settings } = backups;
  return {
    ...settings,
    folder,
    credentialsSecretName: credentials?.secretName,
    secretAccessKey: secrets.databaseBackupKey,
  };
}

/** A name that ends with a region or a slash is the folder's whole name. */
function restoreIn(
  region: string,
  { restore }: DatabaseSection["postgres"],
  { scope, regions }: EngineSections,
): PostgresRestore | undefined {
  if (restore === undefined) return undefined;
  const { folder } = restore;
  const isWhole =
    scope !== Scope.Region || folder.endsWith("/") || regions.some(({ name }) => folder.endsWith(`-${name}`));
  return { ...restore, folder: backupFolder(folder.replace(/\/$/, ""), isWhole ? undefined : region) };
}

/** Warns of a production database that is lost with its volumes. */
export function backupWarnings(sections: PlatformSections): string[] {
  const { database, cluster } = sections;
  const isInCluster = database?.engine === DatabaseEngine.Postgres && cluster.source !== ClusterSource.Eks;
  return isInCluster && database.postgres.backups === undefined && isProduction(sections)
    ? ["database.postgres.backups: is missing, so nothing can be restored: name an S3-compatible bucket"]
    : [];
}

export const postgresInStack: StackEngine = {
  argsOf: ({ postgres }, sections, region) => ({
    postgres: {
      ...postgres,
      highAvailability: postgres.highAvailability ?? isProduction(sections),
      backups: backupsIn(region, postgres, sections),
      restore: restoreIn(region, postgres, sections),
    },
    isOnAws: sections.cluster.source === ClusterSource.Eks,
  }),
  onAws: ({ section }, config, { postgres, region }) => {
    const { environment, regions } = config;
    const deletion = deletionArgs(config);
    const rds = {
      ...postgres,
      identifier: rdsIdentifier(environment, region),
      size: section.size,
      instanceClass: section.postgres.instanceClass,
      minorVersion: section.postgres.minorVersion,
      gibibytes: section.gibibytes,
      ...deletion,
      night: nightOf({ environment, regions, region, deletion }),
    };
    return { rds };
  },
};
