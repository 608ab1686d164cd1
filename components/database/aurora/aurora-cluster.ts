import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import {
  dataOptions,
  deletableAnnotations,
  deletableTags,
  forceDestroy,
  type ForceDestroyArgs,
} from "../../shared/protection";
import { recoveryAnnotations, type RecoveryObjectives, recoveryProblems } from "../../data/recovery";
import {
  applyDefaults,
  type ArgumentProblem,
  checked,
  ifKnown,
  ifUnwrapped,
  wholeNumberProblems,
} from "../../shared/arguments";
import { type AwsPlacement, placementFields } from "../../data/placement";
import { keptLogs, type LogKeeping, retentionProblems } from "../../foundation/log-retention";
import { Size } from "../../service/size";
import { instanceAuthority, regionProblems } from "../amazon-rds/authorities";
import { finalSnapshotName } from "../amazon-rds/final-snapshot";
import { type Night, windowFields } from "../amazon-rds/windows";
import { transactionSeconds } from "../transactions";
import { type DeepInput, derived, picked, text } from "../../shared/inputs";
import { asResult, type Inferring, type Result, type Unstated } from "../../shared/results";
import type { WithLiterals } from "../../shared/literals";
import { unknownIfMissing } from "../../shared/missing-values";
import { createAlarms } from "./alarms";
import { warnOfDeviations } from "./deviations";
import { forwardingParameters } from "./forwarding";
import { masterCredentials, masterSecretPrefix } from "./master";
import { auroraPort, createGroups } from "./network";
import { accountArn, DatabaseProxy } from "./proxy";
import { auroraClass, classProblems, instanceProblems } from "./sizes";

export interface AuroraClusterArgs extends ForceDestroyArgs {
  /** Name of the cluster, unique in the account and region, e.g. `prod-us-east-database`. */
  clusterName: pulumi.Input<string>;
  placement: pulumi.Input<AwsPlacement>;
  /** Name of the Global Database, unique in the account. @default the data is in this region only */
  globalName?: pulumi.Input<string>;
  /** Whether this region takes writes now, or is the only one. */
  isPrimary: boolean;
  /** Whether this region creates the Global Database. That is the region that took writes first, whichever does later. @default `isPrimary` */
  ownsGlobal?: boolean;
  /** AWS region that takes writes, for a region that only reads. Without it AWS can't create an encrypted replica. */
  sourceRegion?: pulumi.Input<string>;
  /**
   * In a Global Database. true: a region that only reads forwards its writes. false: it refuses them, and has all that it needs to take over without
   * an update.
   * @default true
   */
  writeForwarding?: boolean;
  /** Without `writeForwarding`, in the region that creates the Global Database: the other AWS regions. Each gets the master's Secret. */
  replicaRegions?: DeepInput<string[]>;
  /** Without `writeForwarding`, in the other regions: `clusterName` of the region that creates the Global Database. */
  ownerClusterName?: pulumi.Input<string>;
  /**
   * Regions in the order in which they are promoted when the writing one is lost. The order is only a tag, for the person who promotes.
   * @default none
   */
  failoverOrder?: DeepInput<string[]>;
  /** Size of each instance. @default small: 2 vCPU and 16 GiB */
  size?: pulumi.Input<Size>;
  /** Memory-optimized class of each instance, e.g. `db.r8g.16xlarge`. @default by `size` */
  instanceClass?: pulumi.Input<string>;
  /** Instances, which AWS spreads over the zones. The first one takes writes. From 2 to 15; with three other regions up to 13. @default 3 */
  instances?: number;
  /** Days of point-in-time recovery. From 7 to 35. @default 14 */
  retentionDays?: pulumi.Input<number>;
  /**
   * PostgreSQL's version for a new cluster. Existing ones are upgraded by AWS or by hand. A region that joins a Global Database needs the version
   * that it has now.
   * @default 17.7, which has long-term support
   */
  engineVersion?: pulumi.Input<string>;
  /** RPO and RTO for the loss of the cluster, or of the region where there are others. */
  recovery: DeepInput<RecoveryObjectives>;
  /** ARN of the SNS topic that gets the alarms. @default only CloudWatch shows them */
  alarmTopicArn?: pulumi.Input<string>;
  /** The most connections that all services' pools open together. An alarm fires at 80% of them. */
  connectionBudget: pulumi.Input<number>;
  /** Time of backups and maintenance. @default at two o'clock, and on Sundays at four, in UTC */
  night?: DeepInput<Night>;
  /** Retention of PostgreSQL's logs: connections, and slow statements with their values. */
  logs?: pulumi.Input<LogKeeping>;
  /** Security group of the machines that may connect. @default everything in the VPC may */
  clientGroupId?: pulumi.Input<string>;
}

/** What clients and jobs need to connect. */
export interface AuroraConnection {
  region: pulumi.Input<string>;
  clusterName: pulumi.Input<string>;
  clusterArn: pulumi.Output<string>;
  /** Host for writes: the proxy, or the cluster in a region that forwards writes. */
  writerHost: pulumi.Output<string>;
  /** Host of this region's replicas. */
  readerHost: pulumi.Output<string>;
  /** IPv4 block that contains both hosts. */
  cidrBlock: pulumi.Input<string>;
  /** Prefixes of the ARNs that allow a service's account: its name is appended. */
  accountArnPrefixes: pulumi.Output<string>[];
  /** Secret in Secrets Manager with the master's credentials. Only the region that creates it has its ARN. */
  masterSecretArn?: pulumi.Output<string>;
  /** Whether it is in a Global Database whose other regions forward writes. @default false */
  takesForwardedWrites?: boolean;
  /** Only in a Global Database that doesn't forward writes. */
  failover?: AuroraFailover;
  keyArn: pulumi.Output<string>;
  subnetGroupName: pulumi.Output<string>;
  securityGroupId: pulumi.Output<string>;
  instanceClass: pulumi.Input<string>;
}

/** What a region needs to take over the writes. It is the same whichever region writes. */
export interface AuroraFailover {
  /** Name of the Global Database. */
  globalName: pulumi.Output<string>;
  /** Start of the name of the master's Secret, in every region. */
  secretPrefix: pulumi.Output<string>;
}

type Values = "region" | "clusterName" | "cidrBlock" | "instanceClass";
type Sources = "placement.region" | "clusterName" | "placement.cidrBlock" | "size" | "instanceClass";

const engine = "aurora-postgresql";

/** A test in tests/upgrades fails four months before this version's support ends. */
export const auroraDefaults = { instances: 3, retentionDays: 14, size: Size.Small, engineVersion: "17.7" };
export const auroraRetentionBounds = [7, 35] as const;

/**
 * Aurora PostgreSQL over the zones of one region: on its own, or as the writer or a reader of a Global Database. Services connect
 * through a proxy, with their IAM roles and TLS. This component has all AWS resources of a database.
 *
 * @see `Database`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { AlarmTopic, AuroraCluster } from "omega-platform";
 *
 * const alarms = new AlarmTopic("alarms", { topicName: "shop-alarms", emails: ["on-call@example.com"] });
 * new AuroraCluster("database", {
 *   clusterName: "shop-us-east",
 *   placement: {
 *     region: "us-east-1",
 *     cidrBlock: "10.0.0.0/16",
 *     vpcId: "vpc-0123456789abcdef0",
 *     subnetIds: ["subnet-0123456789abcdef0", "subnet-0123456789abcdef1"],
 *     clusterName: "shop-us-east",
 *   },
 *   isPrimary: true,
 *   recovery: { pointSeconds: 300, timeSeconds: 3600 },
 *   connectionBudget: 500,
 *   alarmTopicArn: alarms.topicArn,
 * });
 */
export class AuroraCluster<Given = Unstated> extends pulumi.ComponentResource {
  readonly connection: Result<AuroraConnection, Values, Given, Sources>;
  readonly cluster: aws.rds.Cluster;
  readonly instances: aws.rds.ClusterInstance[];

  constructor(
    name: string,
    given: Inferring<WithLiterals<AuroraClusterArgs>, Given>,
    options?: pulumi.ComponentResourceOptions,
  );
  constructor(name: string, given: Inferring<AuroraClusterArgs, Given>, options?: pulumi.ComponentResourceOptions) {
    const args: AuroraClusterArgs = given;
    super("omega:index:AuroraCluster", name, {}, checked(`AuroraCluster "${name}"`, args, clusterProblems, options));
    const { instances, retentionDays, size, engineVersion } = applyDefaults(auroraDefaults, args);
    const { clusterName, isPrimary, globalName, sourceRegion } = args;
    const { isGlobal, ownsGlobal, hasOneWriter, forwardsWrites, hasMaster } = roleOf(args);
    const placement = placementFields(args.placement);
    const child = { parent: this };
    const kept = { ...child, ...dataOptions(args) };
    const isKept = args.protectData ?? true;
    const tags = derived(picked(args, "recovery", "failoverOrder"), ({ recovery, failoverOrder = [] }) => ({
      ...recoveryAnnotations(recovery),
      ...deletableAnnotations(args),
      Name: clusterName,
      // Tags can't contain commas.
      ...(failoverOrder.length === 0 ? {} : { "omega-platform/failover-order": failoverOrder.join(" ") }),
    }));

    const key = new aws.kms.Key(
      `${name}-key`,
      { description: text`Database ${clusterName}`, enableKeyRotation: true, deletionWindowInDays: 30 },
      kept,
    );
    const subnets = new aws.rds.SubnetGroup(
      `${name}-subnets`,
      { name: clusterName, description: "Data subnets", subnetIds: placement.subnetIds },
      child,
    );
    // A region that only reads forwards writes from the cluster itself, because a proxy can't.
    const groups = createGroups(name, { ...args, placement, isDirect: forwardsWrites }, child);
    const major = derived(engineVersion, (version) => Number.parseInt(version, 10));
    const parameters = new aws.rds.ClusterParameterGroup(
      `${name}-parameters`,
      {
        name: clusterName,
        family: text`${engine}${major}`,
        description: "TLS only; slow statements and logins are logged",
        parameters: derived(major, (known) => [
          ...clusterParameters(known),
          ...(isGlobal && !hasOneWriter ? forwardingParameters : []),
        ]),
      },
      // The family belongs to the version with which the cluster was created, and is in use.
      { ...child, ignoreChanges: ["family"] },
    );
    const globalCluster =
      globalName === undefined || !ownsGlobal
        ? undefined
        : new aws.rds.GlobalCluster(
            `${name}-global`,
            {
              globalClusterIdentifier: globalName,
              engine,
              engineVersion,
              storageEncrypted: true,
              deletionProtection: isKept,
              tags: deletableTags(args),
            },
            { ...kept, ignoreChanges: ["engineVersion"] },
          );
    const replicaRegions = hasOneWriter ? args.replicaRegions : undefined;
    const master = hasMaster
      ? masterCredentials(name, { clusterName, keyArn: key.arn, isGlobal, replicaRegions }, child)
      : undefined;
    const windows = windowFields(args.night);
    const logs = new aws.cloudwatch.LogGroup(
      `${name}-logs`,
      { name: text`/aws/rds/cluster/${clusterName}/postgresql`, ...keptLogs(args.logs ?? {}) },
      child,
    );
    const cluster = new aws.rds.Cluster(
      `${name}-cluster`,
      {
        clusterIdentifier: clusterName,
        engine,
        engineVersion,
        engineMode: "provisioned",
        port: auroraPort,
        globalClusterIdentifier: globalCluster?.globalClusterIdentifier ?? globalName,
        ...master?.clusterArgs,
        enableGlobalWriteForwarding: forwardsWrites || (hasOneWriter ? false : undefined),
        sourceRegion,
        storageEncrypted: true,
        kmsKeyId: key.arn,
        dbSubnetGroupName: subnets.name,
        vpcSecurityGroupIds: [groups.database.id],
        dbClusterParameterGroupName: parameters.name,
        iamDatabaseAuthenticationEnabled: true,
        // Migrations use the Data API, which needs no connection.
        enableHttpEndpoint: true,
        backupRetentionPeriod: retentionDays,
        ...windows,
        copyTagsToSnapshot: true,
        deleteAutomatedBackups: forceDestroy(args) ?? false,
        deletionProtection: isKept,
        skipFinalSnapshot: false,
        // Otherwise a change waits for the maintenance window, and the update ends before it is done.
        applyImmediately: true,
        finalSnapshotIdentifier: derived([clusterName, unknownIfMissing(key.keyId)], (known) =>
          finalSnapshotName(...known),
        ),
        enabledCloudwatchLogsExports: ["postgresql"],
        performanceInsightsEnabled: true,
        performanceInsightsKmsKeyId: key.arn,
        tags,
      },
      {
        ...kept,
        dependsOn: [logs],
        // These change outside of Pulumi: minor versions are upgraded by AWS, or by hand in a Global Database (docs/operations/aws.md), the
        // writing region moves by a command (docs/operations/disaster-recovery.md), and passwords are rotated. Another source region or
        // user name would replace the cluster.
        ignoreChanges: [
          "engineVersion",
          "globalClusterIdentifier",
          "masterPassword",
          "masterUsername",
          "replicationSourceIdentifier",
          "sourceRegion",
        ],
        customTimeouts: { create: "120m", update: "120m", delete: "120m" },
      },
    );
    const instanceClass = args.instanceClass ?? derived(size, (known) => auroraClass(known));
    const created: aws.rds.ClusterInstance[] = [];
    for (let index = 0; index < instances; index += 1) {
      created.push(
        new aws.rds.ClusterInstance(
          `${name}-instance-${index}`,
          {
            identifier: text`${clusterName}-${index}`,
            clusterIdentifier: cluster.clusterIdentifier,
            engine: aws.rds.EngineType.AuroraPostgresql,
            instanceClass,
            promotionTier: index,
            dbSubnetGroupName: subnets.name,
            publiclyAccessible: false,
            autoMinorVersionUpgrade: true,
            copyTagsToSnapshot: true,
            performanceInsightsEnabled: true,
            performanceInsightsKmsKeyId: key.arn,
            // The instance's operating system has a maintenance window of its own. By default AWS would choose it.
            preferredMaintenanceWindow: windows.preferredMaintenanceWindow,
            caCertIdentifier: instanceAuthority,
            applyImmediately: true,
          },
          // One at a time: the first one created is the writer, and a new size leaves instances to fail over to.
          { ...child, dependsOn: created.slice(-1), customTimeouts: { create: "60m", update: "60m", delete: "60m" } },
        ),
      );
    }
    warnOfDeviations(cluster, created, engineVersion);
    const proxy = new DatabaseProxy(
      `${name}-proxy`,
      { proxyName: clusterName, cluster, placement, groups, instances: created },
      child,
    );
    createAlarms(name, { ...args, isGlobal, hasOneWriter }, { ...child, dependsOn: created });

    const accounts = pulumi
      .all([unknownIfMissing(cluster.arn), cluster.clusterResourceId])
      .apply(([arn, id]) => accountArn(arn, id));
    const connection: AuroraConnection = {
      region: placement.region,
      cidrBlock: placement.cidrBlock,
      clusterName,
      instanceClass,
      clusterArn: cluster.arn,
      writerHost: forwardsWrites ? cluster.readerEndpoint : proxy.writerHost,
      readerHost: proxy.readerHost,
      accountArnPrefixes: forwardsWrites ? [proxy.accountArnPrefix, accounts] : [proxy.accountArnPrefix],
      masterSecretArn: master?.secretArnOf(cluster),
      takesForwardedWrites: isGlobal && !hasOneWriter && isPrimary,
      failover: failoverOf(args),
      keyArn: key.arn,
      subnetGroupName: subnets.name,
      securityGroupId: groups.database.id,
    };
    this.connection = asResult(connection);
    this.cluster = cluster;
    this.instances = created;
    this.registerOutputs({ writerHost: connection.writerHost, readerHost: connection.readerHost });
  }
}

/** A cluster's part in a Global Database. */
interface ClusterRole {
  isGlobal: boolean;
  ownsGlobal: boolean;
  /** Whether the Global Database takes writes only in the writer's region. */
  hasOneWriter: boolean;
  /** Whether this region sends its writes to another. */
  forwardsWrites: boolean;
  /** Whether this region creates the master's password. */
  hasMaster: boolean;
}

export function roleOf(
  args: Pick<AuroraClusterArgs, "globalName" | "isPrimary" | "ownsGlobal" | "writeForwarding">,
): ClusterRole {
  const { globalName, isPrimary, ownsGlobal = isPrimary, writeForwarding = true } = args;
  const isGlobal = globalName !== undefined;
  const hasOneWriter = isGlobal && !writeForwarding;
  const forwardsWrites = !hasOneWriter && !isPrimary;
  return { isGlobal, ownsGlobal, hasOneWriter, forwardsWrites, hasMaster: hasOneWriter ? ownsGlobal : isPrimary };
}

function failoverOf(args: AuroraClusterArgs): AuroraFailover | undefined {
  const { globalName, clusterName, ownerClusterName = clusterName } = args;
  if (globalName === undefined || !roleOf(args).hasOneWriter) return undefined;
  return { globalName: pulumi.output(globalName), secretPrefix: pulumi.output(masterSecretPrefix(ownerClusterName)) };
}

const clusterParameters = (major: number): aws.types.input.rds.ClusterParameterGroupParameter[] => [
  // From version 17 on, 1 is the default. RDS doesn't register a default, and reports it as pending-reboot: another method
  // would show as drift.
  { name: "rds.force_ssl", value: "1", applyMethod: major >= 17 ? "pending-reboot" : undefined },
  { name: "log_connections", value: "1" },
  { name: "log_disconnections", value: "1" },
  { name: "log_min_duration_statement", value: "1000" },
  // An abandoned transaction would keep its locks, and a connection of the shared budget.
  { name: "idle_in_transaction_session_timeout", value: String(1_000 * transactionSeconds) },
];

/** A missing key would show only in a failover. */
function failoverProblems(args: AuroraClusterArgs): ArgumentProblem[] {
  const { hasOneWriter, ownsGlobal } = roleOf(args);
  if (!hasOneWriter) return [];
  const missing = "is missing: without writeForwarding every region needs the master's Secret";
  if (ownsGlobal) {
    const reason = `${missing}. Name the other AWS regions`;
    return args.replicaRegions === undefined ? [{ path: "replicaRegions", reason }] : [];
  }
  const reason = `${missing}. Name the cluster of the region that creates the Global Database`;
  return args.ownerClusterName === undefined ? [{ path: "ownerClusterName", reason }] : [];
}

function clusterProblems(args: AuroraClusterArgs): ArgumentProblem[] {
  const { instances, retentionDays } = applyDefaults(auroraDefaults, args);
  return [
    ...ifKnown(args.failoverOrder ?? [], (order) => instanceProblems(instances, order.length)),
    ...wholeNumberProblems("retentionDays", retentionDays, ...auroraRetentionBounds),
    ...recoveryProblems("recovery", args.recovery),
    ...retentionProblems("logs.retentionDays", args.logs),
    ...ifKnown(args.instanceClass, classProblems),
    ...failoverProblems(args),
    // A region that forwards writes is reached without the proxy, whose certificate is public.
    ...(roleOf(args).forwardsWrites
      ? ifUnwrapped(args.placement, ({ region }) => regionProblems("placement.region", region))
      : []),
  ];
}
