import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import type { AwsStatement } from "../../shared/store-connection";
import { createAlarm } from "../../foundation/alarm";
import type { MirrorRequest } from "../engine";
import { mskArn } from "./access";
import { iamRole } from "../../foundation/iam-role";
import { disposable } from "../../shared/protection";
import { derived } from "../../shared/inputs";
import { literalPattern } from "../topic-names";

export interface MskReplicatorArgs extends MirrorRequest {
  clusterArn: pulumi.Input<string>;
  subnetIds: pulumi.Input<pulumi.Input<string>[]>;
  securityGroupId: pulumi.Input<string>;
  /** ARN of the SNS topic that gets the alarms. @default only CloudWatch shows them */
  alarmTopicArn?: pulumi.Input<string> | undefined;
}

/** Replication lag at which the alarm fires, as on Strimzi. */
const lateMilliseconds = 60_000;

/** An MSK Replicator for each source, in the region that it writes to, with alarms. */
export class MskReplicator extends pulumi.ComponentResource {
  readonly replicators: Record<string, aws.msk.Replicator> = {};

  constructor(name: string, args: MskReplicatorArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:MskReplicator", name, {}, options);
    const { region, sources, topics, groups, clusterArn, subnetIds, securityGroupId, alarmTopicArn } = args;
    const child = { parent: this };
    for (const source of sources) {
      const sourceArn = source.clusterArn ?? "";
      const role = iamRole(
        `${name}-${source.region}-role`,
        {
          assumeRolePolicy: JSON.stringify({
            Version: "2012-10-17",
            Statement: [{ Effect: "Allow", Principal: { Service: "kafka.amazonaws.com" }, Action: ["sts:AssumeRole"] }],
          }),
        },
        child,
      );
      const policy = new aws.iam.RolePolicy(
        `${name}-${source.region}-policy`,
        {
          role: role.name,
          policy: pulumi.jsonStringify({
            Version: "2012-10-17",
            Statement: replicatorStatements([sourceArn, clusterArn]).map(({ actions, resources }) => ({
              Effect: "Allow",
              Action: actions,
              Resource: resources,
            })),
          }),
        },
        { ...child, ...disposable },
      );
      const replicatorName = `${source.region}-to-${region}`;
      const replicator = new aws.msk.Replicator(
        `${name}-${source.region}`,
        {
          replicatorName,
          serviceExecutionRoleArn: role.arn,
          kafkaClusters: [
            cluster(sourceArn, source.subnetIds ?? [], source.securityGroupIds ?? []),
            cluster(clusterArn, subnetIds, [securityGroupId]),
          ],
          replicationInfoList: {
            sourceKafkaClusterArn: sourceArn,
            targetKafkaClusterArn: clusterArn,
            targetCompressionType: "NONE",
            topicReplications: [
              {
                topicsToReplicates: derived(topics, (names) => names.map(literalPattern)),
                // By default it starts with the latest message, so older ones would never be copied.
                startingPosition: { type: "EARLIEST" },
                topicNameConfiguration: { type: "PREFIXED_WITH_SOURCE_CLUSTER_ALIAS" },
                copyTopicConfigurations: true,
                copyAccessControlListsForTopics: false,
                detectAndCopyNewTopics: true,
              },
            ],
            consumerGroupReplications: [{ consumerGroupsToReplicates: groups, synchroniseConsumerGroupOffsets: true }],
          },
        },
        {
          ...child,
          dependsOn: [policy],
          // The provider plans an update for these, and then doesn't send them.
          replaceOnChanges: ["kafkaClusters", "replicatorName", "serviceExecutionRoleArn"],
          // Two can't have one name.
          deleteBeforeReplace: true,
          // AWS takes up to half an hour to create one, which is all that the provider waits by default.
          customTimeouts: { create: "90m", update: "90m", delete: "60m" },
        },
      );
      this.replicators[source.region] = replicator;
      const { replicationInfoList } = replicator;
      const ofReplicator = { namespace: "AWS/Kafka", alarmTopicArn } as const;
      const dimensions = { ReplicatorName: replicatorName };
      createAlarm(
        `${name}-${source.region}-late`,
        {
          ...ofReplicator,
          dimensions,
          section: "MirrorBehind",
          description: `Replication from ${source.region} to ${region} lags by more than ${lateMilliseconds} ms`,
          metric: "ReplicationLatency",
          limit: { most: lateMilliseconds },
        },
        child,
      );
      createAlarm(
        `${name}-${source.region}-failing`,
        {
          ...ofReplicator,
          dimensions,
          section: "MirrorStopped",
          description: `Messages from ${source.region} can't be replicated to ${region}`,
          metric: "ReplicatorFailure",
          limit: { most: 0 },
        },
        child,
      );
      // Latency has no values while nothing is copied: only the number of connections shows that.
      const clusters = {
        [source.region]: replicationInfoList.sourceKafkaClusterAlias,
        [region]: replicationInfoList.targetKafkaClusterAlias,
      };
      for (const [place, alias] of Object.entries(clusters)) {
        createAlarm(
          `${name}-${source.region}-without-${place}`,
          {
            ...ofReplicator,
            section: "MirrorStopped",
            description: `The replicator from ${source.region} to ${region} can't reach the brokers of ${place}`,
            metric: "KafkaClusterPingSuccessCount",
            dimensions: { ...dimensions, ClusterAlias: alias },
            limit: { least: 1 },
          },
          child,
        );
      }
    }
    this.registerOutputs({});
  }
}

const cluster = (
  mskClusterArn: pulumi.Input<string>,
  subnetIds: pulumi.Input<pulumi.Input<string>[]>,
  securityGroupsIds: pulumi.Input<pulumi.Input<string>[]>,
) => ({ amazonMskCluster: { mskClusterArn }, vpcConfig: { subnetIds, securityGroupsIds } });

/**
 * The rights that AWS' documentation lists, on both clusters:
 * https://docs.aws.amazon.com/msk/latest/developerguide/msk-replicator-service-execution-role.html
 */
function replicatorStatements(clusterArns: pulumi.Input<string>[]): AwsStatement[] {
  const actions = (...names: string[]) => names.map((action) => `kafka-cluster:${action}`);
  return [
    {
      actions: actions("Connect", "DescribeCluster", "AlterCluster", "WriteDataIdempotently"),
      resources: clusterArns,
    },
    {
      actions: [
        ...actions("DescribeTopic", "CreateTopic", "AlterTopic", "ReadData", "WriteData"),
        ...actions("DescribeTopicDynamicConfiguration", "AlterTopicDynamicConfiguration"),
      ],
      resources: clusterArns.map((arn) => mskArn(arn, "topic", "*")),
    },
    {
      actions: actions("DescribeGroup", "AlterGroup"),
      resources: clusterArns.map((arn) => mskArn(arn, "group", "*")),
    },
  ];
}
