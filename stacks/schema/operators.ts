import { z } from "zod";
import { byOperator, operators } from "../../components/foundation/operators/charts";
import { metricsBounds, metricsDefaults } from "../../components/foundation/operators/monitoring";
import { vitessSourcePattern, vitessSourceRule } from "../../components/foundation/operators/vitess-release";
import { argumentsOf, storageClassName, whole } from "./common";

const installed = (help: string) => z.boolean().default(true).describe(help);

export const operatorsSchema = z
  .strictObject({
    install: z
      .boolean()
      .exactOptional()
      .meta({ default: true })
      .describe("false: installs none, because another stack in the same cluster does"),
    highlyAvailable: z
      .boolean()
      .default(true)
      .describe("true: two replicas or more of each controller, spread over zones, if its chart allows it"),
    istio: installed("Installs Istio. false: the cluster already has it"),
    ...byOperator((operator) => installed(operators[operator].help)),
    vitess: z.boolean().exactOptional().meta({ default: false }).describe(operators.vitess.help),
    vitessSource: z
      .string()
      .regex(vitessSourcePattern, vitessSourceRule)
      .exactOptional()
      .describe("Address of a mirror that has the files of Vitess' operator. Default: GitHub"),
    metrics: argumentsOf("MetricsStorage", {
      retentionDays: whole(metricsBounds.retentionDays).default(metricsDefaults.retentionDays),
      gibibytes: whole(metricsBounds.gibibytes).default(metricsDefaults.gibibytes),
      memoryGibibytes: whole(metricsBounds.memoryGibibytes).exactOptional(),
      storageClassName: storageClassName,
    })
      .prefault({})
      .describe("How much Prometheus stores"),
  })
  .prefault({})
  .describe(
    "Controllers that the platform installs. If scope is services, it installs only those that a section needs",
  );
