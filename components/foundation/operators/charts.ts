import { isAbsolute, join, relative } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { sourceFolder } from "../../shared/sources";
import { argoRollouts } from "./argo-rollouts";
import { certManager } from "./cert-manager";
import { chaosMesh } from "./chaos-mesh";
import { barmanCloud, cloudNativePg } from "./cloudnative-pg";
import type { Chart } from "./definition";
import { dragonfly } from "./dragonfly";
import { gatewayApi } from "./gateway-api";
import { keda } from "./keda";
import { metricsServer } from "./metrics-server";
import { prometheus } from "./monitoring";
import { drainCleaner, strimzi } from "./strimzi";
import { vitess } from "./vitess";

/** By the name of its argument, its output and its key in `omega:operators`. */
export const operators = {
  gatewayApi,
  prometheus,
  certManager,
  metricsServer,
  keda,
  chaosMesh,
  argoRollouts,
  strimzi,
  dragonfly,
  cloudNativePg,
  barmanCloud,
  vitess,
};
export type Operator = keyof typeof operators;
const isOperator = (name: string): name is Operator => name in operators;

/** A value for each operator. */
export function byOperator<Value>(valueOf: (operator: Operator) => Value): Record<Operator, Value>;
export function byOperator(valueOf: (operator: Operator) => unknown): object {
  return Object.fromEntries(
    Object.keys(operators)
      .filter(isOperator)
      .map((name) => [name, valueOf(name)]),
  );
}

export const charts = { ...operators, drainCleaner };

/** Namespaces that hold the charts' own objects and nothing else's. */
export const chartNamespaces: readonly string[] = Object.values(charts).map(({ namespace }) => namespace);

/** Name of a chart's Helm release. */
export const releaseName = ({ chart }: Pick<Chart, "chart">): string => chart.split("/").at(-1) ?? chart;

/** What Helm finds the chart by. */
export function referenceOf({ chart, repository }: Pick<Chart, "chart" | "repository">): string {
  if (repository !== undefined || chart.startsWith("oci://")) return chart;
  const folder = join(sourceFolder, "foundation/operators", chart);
  // The state has the path, which must be the same on each machine. Pulumi's CLI starts providers in the program's folder, but
  // those of an inline program elsewhere. Only the CLI says where the project is.
  return isAbsolute(pulumi.getRootDirectory()) ? `./${relative(process.cwd(), folder)}` : folder;
}
