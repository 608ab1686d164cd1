import { AuroraCluster, DataClass, type LogKeeping, PodRole, type ShardedDatabaseArgs } from "../../components";
import { derived } from "../../components/shared/inputs";
import { auroraJobsAccount } from "../../components/database/aurora/engine";
import { drillStatements } from "../../components/database/aurora/restore-drill";
import { instanceProblems } from "../../components/database/aurora/sizes";
import { engineFacts } from "../../components/database/engines";
import { placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import type { RegionCloud } from "../foundation/cluster";
import { deletionArgs } from "../protection";
import { ClusterSource, type DatabaseSection, type PlatformSections, Scope } from "../schema";
import type { StackEngine } from "./engine";
import { databaseName, type DatabasePart } from "./parts";

const isGlobalDatabase = (
  keyspaces: DatabaseSection["keyspaces"],
  { scope, regions }: Pick<PlatformSections, "scope" | "regions">,
): boolean => scope !== Scope.Single && regions.length > 1 && keyspaces.some(({ spansRegions }) => spansRegions);

export const auroraInStack: StackEngine = {
  argsOf: () => ({}),
  errors: auroraErrors,
  isGlobal: isGlobalDatabase,
  buildOnAws: ({ part, config, args, cloud }) => {
    const cluster = buildAurora(part, config, args, cloud);
    return { args: { aurora: cluster.connection }, dependsOn: [cluster] };
  },
};

function auroraErrors(
  { keyspaces, aurora: { primaryRegion, writerRegion, failoverOrder, instances } }: DatabaseSection,
  { regions, cluster, scope }: Pick<PlatformSections, "regions" | "cluster" | "scope">,
): ConfigurationError[] {
  const names = regions.map(({ name }) => name);
  const errors: ConfigurationError[] = [];
  if (cluster.source !== ClusterSource.Eks) {
    errors.push({ path: "database.engine", reason: "is aurora, which runs only on AWS: set cluster.source to eks" });
  }
  if (scope !== Scope.Single && names.length > 1 && primaryRegion === undefined) {
    errors.push({
      path: "database.aurora.primaryRegion",
      reason: `is missing: choose the region that writes: ${names.join(", ")}`,
    });
  }
  for (const [key, region] of Object.entries({ primaryRegion, writerRegion })) {
    if (region === undefined || names.includes(region)) continue;
    errors.push({ path: `database.aurora.${key}`, reason: `must be one of the regions: ${names.join(", ")}` });
  }
  const isGlobal = isGlobalDatabase(keyspaces, { scope, regions });
  if (isGlobal) {
    errors.push(...placed("database.aurora", instanceProblems(instances, names.length - 1)));
  }
  const others = names.filter((name) => name !== primaryRegion);
  const isKnown = primaryRegion !== undefined && names.includes(primaryRegion);
  if (isGlobal && isKnown && [...failoverOrder].sort().join() !== [...others].sort().join()) {
    const reason = `must name all other regions once, in the order in which they take over: ${others.join(", ")}`;
    errors.push({ path: "database.aurora.failoverOrder", reason });
  }
  return errors;
}

/**
 * PCI DSS requires twelve months of logs near card data (10.5.1). Statements may contain such data, so the logs are encrypted
 * with its key.
 */
function dedicatedLogs({ logs = {}, keys }: RegionCloud): LogKeeping {
  const keyArn = keys?.keyArns[DataClass.Payment] ?? logs.keyArn;
  return { retentionDays: derived(logs.retentionDays ?? 0, (days) => Math.max(400, days)), keyArn };
}

/** Creates the database's AWS resources, and the rights of its jobs. */
function buildAurora(
  { name: part, section, owner }: DatabasePart,
  config: PlatformConfig,
  args: ShardedDatabaseArgs,
  cloud: RegionCloud,
): AuroraCluster {
  const { environment, regions, scope } = config;
  const { options, region: awsRegion, cidrBlock, vpcId, dataSubnetIds, clusterName } = cloud;
  const { aurora } = section;
  const isGlobal = isGlobalDatabase(section.keyspaces, { scope, regions });
  // The shared database is named only after the environment, as before there were dedicated ones.
  const globalName = part === databaseName ? environment : `${environment}-${part}`;
  const nodes = cloud.dedicatedNodes[owner ?? ""];
  const place = regions.findIndex(({ name }) => name === args.region);
  const topic = aurora.alarmTopics[args.region] ?? cloud.alarmTopicArn;
  const writer = aurora.writerRegion ?? aurora.primaryRegion;
  const isPrimary = !isGlobal || writer === args.region;
  const sourceRegion = isPrimary ? undefined : regions.find(({ name }) => name === writer)?.aws;
  const cluster = new AuroraCluster(
    part,
    {
      clusterName: `${globalName}-${args.region}`,
      placement: { region: awsRegion, cidrBlock, vpcId, subnetIds: dataSubnetIds, clusterName },
      globalName: isGlobal ? globalName : undefined,
      isPrimary,
      sourceRegion,
      ownsGlobal: isGlobal && aurora.primaryRegion === args.region,
      failoverOrder: isGlobal ? aurora.failoverOrder : undefined,
      size: args.size,
      instances: aurora.instances,
      retentionDays: aurora.retentionDays,
      engineVersion: aurora.engineVersion,
      ...deletionArgs(config),
      // Of a Global Database: by promoting another region. Of a single cluster: by a restore to its last minutes.
      recovery: isGlobal ? { pointSeconds: 60, timeSeconds: 900 } : { pointSeconds: 300, timeSeconds: 4 * 3600 },
      connectionBudget: derived(args.size, (size) => engineFacts({ ...args, size }).connectionBudget ?? 0),
      alarmTopicArn: topic,
      night: { place, longitude: regions[place]?.location?.longitude },
      logs: owner === undefined ? (cloud.logs ?? {}) : dedicatedLogs(cloud),
      clientGroupId: nodes?.ownGroupId,
    },
    options,
  );
  const { connection } = cluster;
  if (connection.masterSecretArn !== undefined) {
    new PodRole(
      `${part}-jobs`,
      {
        clusterName,
        namespace: section.namespace,
        serviceAccount: auroraJobsAccount,
        statements: [
          { actions: ["rds-data:ExecuteStatement"], resources: [connection.clusterArn] },
          { actions: ["secretsmanager:GetSecretValue"], resources: [connection.masterSecretArn] },
          // To read the secret, and to restore a copy that this key encrypts.
          { actions: ["kms:Decrypt", "kms:DescribeKey"], resources: [connection.keyArn] },
          {
            actions: ["kms:CreateGrant"],
            resources: [connection.keyArn],
            // Only for the restored copy: any other grant would outlast the job.
            condition: { operator: "Bool", key: "kms:GrantIsForAWSResource", value: "true" },
          },
          ...drillStatements(connection),
        ],
      },
      options,
    );
  }
  return cluster;
}
