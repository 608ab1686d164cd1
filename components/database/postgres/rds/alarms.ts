import * as aws from "@pulumi/aws";
import type * as pulumi from "@pulumi/pulumi";
import { createAlarm } from "../../../foundation/alarm";
import { derived, text } from "../../../shared/inputs";

interface AlarmArgs {
  identifier: pulumi.Output<string>;
  connectionBudget: pulumi.Input<number>;
  gibibytes: pulumi.Input<number>;
  alarmTopicArn: pulumi.Input<string> | undefined;
}

/** Alarms with the same names as Prometheus' alerts for a database in the cluster. */
export function createAlarms(name: string, args: AlarmArgs, options: pulumi.CustomResourceOptions): void {
  const { identifier, connectionBudget, gibibytes, alarmTopicArn } = args;
  const alarms = [
    {
      section: "DatabasePrimaryMissing",
      description: "The database reports no metrics",
      // No value is below zero, so only missing values count.
      metric: "DatabaseConnections",
      limit: { least: 0 },
    },
    {
      section: "DatabaseConnectionsNearBudget",
      description: text`The database has four in five of the connections that services may have, which are ${connectionBudget}`,
      metric: "DatabaseConnections",
      limit: { most: derived(connectionBudget, (budget) => Math.floor(0.8 * budget)) },
    },
    {
      section: "DatabaseVolumeFilling",
      // RDS adds storage when a tenth is left, so it has failed to.
      description: "The database has less than 5% of its declared storage left",
      metric: "FreeStorageSpace",
      limit: { least: derived(gibibytes, (size) => Math.floor(0.05 * size * 2 ** 30)) },
    },
  ];
  const dimensions = { DBInstanceIdentifier: identifier };
  const duration = { periodSeconds: 60, periods: 5 };
  for (const alarm of alarms) {
    createAlarm(
      `${name}-${alarm.section}`,
      { ...alarm, namespace: "AWS/RDS", dimensions, duration, alarmTopicArn },
      options,
    );
  }
  if (alarmTopicArn === undefined) return;
  new aws.rds.EventSubscription(
    `${name}-failovers`,
    {
      name: identifier.apply((text) => `${text}-failovers`),
      snsTopic: alarmTopicArn,
      sourceType: "db-instance",
      sourceIds: [identifier],
      eventCategories: ["failover", "failure", "low storage"],
    },
    options,
  );
}
