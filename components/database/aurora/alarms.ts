import * as aws from "@pulumi/aws";
import type * as pulumi from "@pulumi/pulumi";
import { derived, text } from "../../shared/inputs";
import { disposable } from "../../shared/protection";

interface AlarmArgs {
  clusterName: pulumi.Input<string>;
  isPrimary: boolean;
  isGlobal: boolean;
  connectionBudget: pulumi.Input<number>;
  alarmTopicArn?: pulumi.Input<string>;
}

interface Alarm {
  /** Section of docs/runbooks.md with the instructions. */
  section: string;
  /** Part of the alarm's name, where a section has several alarms. */
  suffix?: string;
  description: pulumi.Input<string>;
  metric: string;
  dimensions: Record<string, pulumi.Input<string>>;
  statistic: "Average" | "Maximum" | "Minimum";
  comparison: "GreaterThanThreshold" | "LessThanThreshold";
  threshold: pulumi.Input<number>;
  minutes: number;
  /** State of the alarm while the metric has no values. */
  missing: "breaching" | "notBreaching";
}

const replicaLagMilliseconds = 1000;
const regionLagMilliseconds = 10_000;

/** Alarms with the same names as Prometheus' alerts for a database in the cluster. */
function alarmsOf({ clusterName, isPrimary, isGlobal, connectionBudget }: AlarmArgs): Alarm[] {
  const dimensions = { DBClusterIdentifier: clusterName };
  const ofRole = (role: "WRITER" | "READER") => ({ ...dimensions, Role: role });
  const above = { comparison: "GreaterThanThreshold", missing: "notBreaching" } as const;
  return [
    ...(isPrimary
      ? [
          {
            section: "DatabasePrimaryMissing",
            description: text`${clusterName} has no writer`,
            metric: "EngineUptime",
            dimensions: ofRole("WRITER"),
            statistic: "Minimum",
            comparison: "LessThanThreshold",
            threshold: 1,
            minutes: 2,
            missing: "breaching",
          } as const,
        ]
      : []),
    {
      section: "DatabaseReplicaMissing",
      description: text`${clusterName} has no reader`,
      metric: "EngineUptime",
      dimensions: ofRole("READER"),
      statistic: "Minimum",
      comparison: "LessThanThreshold",
      threshold: 1,
      minutes: 15,
      missing: "breaching",
    },
    {
      // Without a reader there is no lag. The alarm above reports that.
      ...above,
      section: "DatabaseReplicationLag",
      description: text`A replica of ${clusterName} is more than ${replicaLagMilliseconds} ms behind`,
      metric: "AuroraReplicaLagMaximum",
      dimensions,
      statistic: "Maximum",
      threshold: replicaLagMilliseconds,
      minutes: 5,
    },
    ...(isGlobal && !isPrimary
      ? [
          {
            ...above,
            section: "DatabaseReplicationLag",
            suffix: "-of-region",
            description: text`${clusterName} is more than ${regionLagMilliseconds} ms behind the writing region`,
            metric: "AuroraGlobalDBReplicationLag",
            dimensions,
            statistic: "Maximum",
            threshold: regionLagMilliseconds,
            minutes: 5,
            // A region that receives no changes reports no lag.
            missing: "breaching",
          } as const,
        ]
      : []),
    {
      ...above,
      section: "DatabaseConnectionsNearBudget",
      description: text`${clusterName} has four in five of the connections that services may have, which are ${connectionBudget}`,
      metric: "DatabaseConnections",
      dimensions: ofRole(isPrimary ? "WRITER" : "READER"),
      statistic: "Maximum",
      threshold: derived(connectionBudget, (budget) => Math.floor(0.8 * budget)),
      minutes: 5,
    },
  ];
}

export function createAlarms(name: string, args: AlarmArgs, options: pulumi.CustomResourceOptions): void {
  const actions = args.alarmTopicArn === undefined ? [] : [args.alarmTopicArn];
  for (const alarm of alarmsOf(args)) {
    const { section, suffix = "" } = alarm;
    new aws.cloudwatch.MetricAlarm(
      `${name}-${section}${suffix}`,
      {
        name: text`${args.clusterName}-${section}${suffix}`,
        alarmDescription: text`${alarm.description}. See ${section} in docs/runbooks.md.`,
        namespace: "AWS/RDS",
        metricName: alarm.metric,
        dimensions: alarm.dimensions,
        statistic: alarm.statistic,
        comparisonOperator: alarm.comparison,
        threshold: alarm.threshold,
        period: 60,
        evaluationPeriods: alarm.minutes,
        treatMissingData: alarm.missing,
        alarmActions: actions,
        okActions: actions,
      },
      { ...options, ...disposable },
    );
  }
  if (args.alarmTopicArn === undefined) return;
  new aws.rds.EventSubscription(
    `${name}-failovers`,
    {
      name: text`${args.clusterName}-failovers`,
      snsTopic: args.alarmTopicArn,
      sourceType: "db-cluster",
      sourceIds: [args.clusterName],
      eventCategories: ["failover", "failure", "global-failover"],
    },
    options,
  );
}
