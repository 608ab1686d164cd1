import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { Bulkhead, priorityClassName } from "../../mesh/bulkheads";
import { PodMonitor } from "../../observability/prometheus-operator";
import { rollingUpdate } from "../../service/availability";
import { toPodIdentityAgent } from "../../service/network-policy";
import { restricted, restrictedPod, zoneSpread } from "../../service/pod";
import { resourceRequirements } from "../../service/size";
import { limitDisruption, podAccount } from "../../service/platform-pods";
import { exporterMonitorSpec } from "../monitoring";
import { relayContainer, relayVariable } from "./relay-container";
import { images } from "../../shared/images";
import { text } from "../../shared/inputs";
import { disposable } from "../../shared/protection";
import { awaitedDeployment } from "../../updates/deployment";

/** Also the name of its ServiceAccount, which has an IAM role. */
export const exporterName = "kafka-exporter";

export interface KafkaExporterArgs {
  /** Name of a `DataNamespace`. */
  namespace: pulumi.Input<string>;
  bootstrapServers: pulumi.Input<string>;
  /** AWS region. */
  region: pulumi.Input<string>;
  /** IPv4 block of the brokers' VPC. */
  cidrBlock: pulumi.Input<string>;
}

export const exporterPort = 9308;
const image = images.kafkaExporter;

/** Exports offsets, lags and replicas of MSK's topics, under the same names as Strimzi's exporter. */
export class KafkaExporter extends pulumi.ComponentResource {
  constructor(name: string, args: KafkaExporterArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:KafkaExporter", name, {}, options);
    const { namespace, bootstrapServers, region, cidrBlock } = args;
    const child = { parent: this };
    const selector = { "app.kubernetes.io/name": exporterName };
    const metadata = { name: exporterName, namespace, labels: selector };
    const account = podAccount(name, metadata, child);
    const servers = pulumi
      .output(bootstrapServers)
      .apply((list) => list.split(",").map((server) => `--kafka.server=${server}`));
    const answers = { httpGet: { path: "/healthz", port: "http-metrics" }, periodSeconds: 10, timeoutSeconds: 2 };
    awaitedDeployment(
      `${name}-deployment`,
      {
        metadata: {
          ...metadata,
          annotations: { "omega-policies/single-replica": "two would report everything twice" },
        },
        spec: {
          replicas: 1,
          selector: { matchLabels: selector },
          strategy: rollingUpdate,
          template: {
            metadata: { labels: selector },
            spec: {
              serviceAccountName: account.metadata.name,
              automountServiceAccountToken: false,
              priorityClassName: priorityClassName(Bulkhead.Standard),
              securityContext: restrictedPod,
              topologySpreadConstraints: zoneSpread(selector),
              initContainers: [relayContainer()],
              containers: [
                {
                  name: exporterName,
                  image,
                  args: servers.apply((list) => [
                    ...list,
                    "--kafka.version=3.8.0",
                    ...[
                      "--tls.enabled",
                      "--sasl.enabled",
                      "--sasl.mechanism=awsiam",
                      text`--sasl.aws-region=${region}`,
                    ],
                  ]),
                  env: [relayVariable],
                  ports: [{ name: "http-metrics", containerPort: exporterPort }],
                  resources: resourceRequirements({ cpu: "50m", memory: "128Mi" }),
                  securityContext: restricted,
                  startupProbe: { ...answers, failureThreshold: 30 },
                  readinessProbe: { ...answers, failureThreshold: 3 },
                  livenessProbe: { ...answers, failureThreshold: 6 },
                },
              ],
            },
          },
        },
      },
      child,
    );
    limitDisruption(name, metadata, child);
    new kubernetes.networking.v1.NetworkPolicy(
      `${name}-network-policy`,
      {
        metadata,
        // Adds to what the namespace allows: brokers in the VPC, and the node's agent for IAM credentials.
        spec: {
          podSelector: { matchLabels: selector },
          policyTypes: ["Egress"],
          egress: [
            { to: [{ ipBlock: { cidr: cidrBlock } }], ports: [{ port: 9098, protocol: "TCP" }] },
            toPodIdentityAgent,
          ],
        },
      },
      { ...child, ...disposable },
    );
    new PodMonitor(`${name}-monitor`, { metadata, spec: exporterMonitorSpec(selector) }, { ...child, ...disposable });
    this.registerOutputs({});
  }
}
