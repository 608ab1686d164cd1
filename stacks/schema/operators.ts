import { z } from "zod";
import { metricsBounds, metricsDefaults } from "../../components/foundation/operators/monitoring";
import { argumentsOf, storageClassName, whole } from "./common";

const installed = (what: string) =>
  z.boolean().default(true).describe(`Installs ${what}. false: the cluster already has it, or does without it`);

/** An operator that can't be left out if a section needs it. */
const required = (what: string) =>
  z.boolean().default(true).describe(`Installs ${what}. false: the cluster already has it`);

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
    istio: required("Istio"),
    gatewayApi: installed("the CRDs of the Gateway API"),
    prometheus: z
      .boolean()
      .default(true)
      .describe(
        "Installs Prometheus with its operator, Alertmanager and Grafana. false: the cluster does without it, or already has it with the settings in docs/operations.md",
      ),
    certManager: installed("cert-manager"),
    metricsServer: installed("metrics-server, which autoscalers need"),
    keda: installed("KEDA, which scales services by consumerLag"),
    chaosMesh: required("Chaos Mesh, which the section chaos needs"),
    argoRollouts: required("Argo Rollouts, which canary releases need"),
    strimzi: required("Strimzi, which events.engine strimzi needs"),
    dragonfly: required("Dragonfly's operator, which cache.engine dragonfly needs"),
    cloudNativePg: required("CloudNativePG, which database.engine postgres needs on other clusters than EKS"),
    barmanCloud: required("CloudNativePG's Barman Cloud plug-in, which database.postgres.backups needs"),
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
