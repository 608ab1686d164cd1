import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { createAlarm } from "../../foundation/alarm";
import { keptLogs, type LogKeeping } from "../../foundation/log-retention";
import { archiveFolders } from "../event-archive";
import type { DeliveryRequest } from "../engine";
import { TopicKind } from "../topics";
import { mskArn } from "./access";
import { iamRole } from "../../foundation/iam-role";
import { disposable } from "../../shared/protection";
import { shortened } from "../../kubernetes/names";

export interface MskDeliveryArgs extends DeliveryRequest {
  clusterArn: pulumi.Input<string>;
  /** Permissions by which Firehose reaches the brokers. */
  access: pulumi.Resource[];
  /** ARN of the SNS topic that gets the alarms. @default only CloudWatch shows them */
  alarmTopicArn?: pulumi.Input<string> | undefined;
  /** Retention of the log of events that couldn't be written. */
  logs: pulumi.Input<LogKeeping>;
}

/** Firehose writes after so many seconds or mebibytes, whichever comes first. */
const buffer = { bufferingInterval: 300, bufferingSize: 64 };

/** Seconds. Firehose's documentation advises an alarm above the longest buffering, which is 15 minutes. */
const lateSeconds = 900;

/** By default Firehose starts when the stream is active. The epoch stands for the topic's oldest message. */
const oldestMessage = "1970-01-01T00:00:00Z";

/** A Firehose stream for each topic, which starts with the topic's oldest message, with its alarms. */
export class MskDelivery extends pulumi.ComponentResource {
  readonly streams: Record<string, aws.kinesis.FirehoseDeliveryStream> = {};

  constructor(name: string, args: MskDeliveryArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:MskDelivery", name, {}, options);
    const { archive, topics, clusterArn, access, alarmTopicArn } = args;
    const child = { parent: this };
    const logs = new aws.cloudwatch.LogGroup(`${name}-logs`, keptLogs(args.logs), child);
    const role = iamRole(
      `${name}-role`,
      {
        assumeRolePolicy: JSON.stringify({
          Version: "2012-10-17",
          Statement: [
            { Effect: "Allow", Principal: { Service: "firehose.amazonaws.com" }, Action: ["sts:AssumeRole"] },
          ],
        }),
      },
      child,
    );
    const statements = [
      ...archive.writerStatements,
      {
        actions: [
          "kafka:GetBootstrapBrokers",
          "kafka:DescribeCluster",
          "kafka:DescribeClusterV2",
          "kafka-cluster:Connect",
        ],
        resources: [clusterArn],
      },
      {
        actions: [
          "kafka-cluster:DescribeTopic",
          "kafka-cluster:DescribeTopicDynamicConfiguration",
          "kafka-cluster:ReadData",
        ],
        // A role's policies have 10,240 characters, which is too little for each name.
        resources: [mskArn(clusterArn, "topic", "*")],
      },
      // Firehose chooses the names of its groups.
      { actions: ["kafka-cluster:DescribeGroup"], resources: [mskArn(clusterArn, "group", "*")] },
      { actions: ["logs:PutLogEvents"], resources: [pulumi.interpolate`${logs.arn}:*`] },
    ];
    const policy = new aws.iam.RolePolicy(
      `${name}-policy`,
      {
        role: role.name,
        policy: pulumi.jsonStringify({
          Version: "2012-10-17",
          Statement: statements.map(({ actions, resources }) => ({
            Effect: "Allow",
            Action: actions,
            Resource: resources,
          })),
        }),
      },
      { ...child, ...disposable },
    );
    for (const { name: topic, kind, resource } of topics) {
      const { name: logStreamName } = new aws.cloudwatch.LogStream(
        `${name}-${topic}-log`,
        { logGroupName: logs.name, name: topic },
        child,
      );
      const folder = kind === TopicKind.EventStore ? archiveFolders.kept : archiveFolders.expiring;
      const fullName = `${name}-${topic}`;
      // Firehose allows 64 characters, and Pulumi adds 8. With other autonaming, a stream may be deployed under its full name.
      const streamName = shortened(fullName, 56);
      const aliases = streamName === fullName ? undefined : [{ name: fullName }];
      const stream = new aws.kinesis.FirehoseDeliveryStream(
        streamName,
        {
          destination: "extended_s3",
          mskSourceConfiguration: {
            mskClusterArn: clusterArn,
            topicName: topic,
            readFromTimestamp: oldestMessage,
            authenticationConfiguration: { connectivity: "PRIVATE", roleArn: role.arn },
          },
          extendedS3Configuration: {
            ...buffer,
            bucketArn: archive.bucketArn,
            roleArn: role.arn,
            kmsKeyArn: archive.keyArn,
            compressionFormat: "GZIP",
            prefix: `${folder}/events/${topic}/!{timestamp:yyyy/MM/dd/HH}/`,
            errorOutputPrefix: `${folder}/failed/${topic}/!{firehose:error-output-type}/!{timestamp:yyyy/MM/dd}/`,
            cloudwatchLoggingOptions: { enabled: true, logGroupName: logs.name, logStreamName },
            processingConfiguration: {
              enabled: true,
              processors: [
                {
                  type: "AppendDelimiterToRecord",
                  parameters: [{ parameterName: "Delimiter", parameterValue: "\\n" }],
                },
              ],
            },
          },
        },
        // A stream without permission to read gives up.
        { ...child, aliases, dependsOn: [policy, ...access, ...(resource === undefined ? [] : [resource])] },
      );
      this.streams[topic] = stream;
      const ofStream = {
        ...({ section: "ArchiveBehind", namespace: "AWS/Firehose", alarmTopicArn } as const),
        dimensions: { DeliveryStreamName: stream.name },
      };
      createAlarm(
        `${name}-${topic}-late`,
        {
          ...ofStream,
          description: `Of ${topic} there is something that waits for more than ${lateSeconds} s to be archived`,
          metric: "DeliveryToS3.DataFreshness",
          limit: { most: lateSeconds },
        },
        child,
      );
      // A stream that doesn't read has no late events. One that reads reports how far it is behind, at least 0.
      createAlarm(
        `${name}-${topic}-silent`,
        {
          ...ofStream,
          description: `For a day nothing has read ${topic} for the archive`,
          metric: "KafkaOffsetLag",
          limit: { least: 0 },
          // A topic may have no messages for some hours, and then there may be no value either.
          duration: { periodSeconds: 3600, periods: 24 },
        },
        child,
      );
    }
    this.registerOutputs({});
  }
}
