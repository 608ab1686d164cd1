import * as pulumi from "@pulumi/pulumi";
import type { AwsPlacement } from "../../data/placement";
import { charts } from "../../foundation/operators/charts";
import type { PodRoleArgs } from "../../foundation/pod-role";
import type { PlainStatement } from "../../shared/store-connection";
import { observerStatements } from "./access";

/**
 * Rights of the `PodRole` with which KEDA reads lags on MSK. Pods never get a role that is associated after their start, so it
 * must exist before KEDA. It can't wait for the brokers, and knows their cluster only by name.
 *
 * @param bus name of the `EventBus`
 */
export function lagReader(
  bus: string,
  { region, clusterName }: Pick<AwsPlacement, "region" | "clusterName">,
): Omit<PodRoleArgs, "serviceAccount" | "statements"> & { serviceAccount: string; statements: PlainStatement[] } {
  return {
    clusterName,
    namespace: charts.keda.namespace,
    // Name in KEDA's chart.
    serviceAccount: "keda-operator",
    statements: observerStatements(pulumi.interpolate`arn:aws:kafka:${region}:*:cluster/${bus}-cluster-*`),
  };
}
