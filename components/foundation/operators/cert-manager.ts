import type * as pulumi from "@pulumi/pulumi";
import { zoneSpread } from "../../shared/helm";
import { type OperatorDefinition, resources, type ValuesArgs } from "./definition";

export const certManager: OperatorDefinition<{ gatewayApi: boolean; hasGatewayApi?: pulumi.Input<boolean> }> = {
  title: "cert-manager",
  help: "Installs cert-manager. false: the cluster already has it, or does without it",
  isUsual: true,
  chart: "oci://quay.io/jetstack/charts/cert-manager",
  version: "v1.21.4",
  namespace: "cert-manager",
  podSecurity: "restricted",
  images: { imageRegistry: "quay.io" },
  after: ["gatewayApi", "prometheus"],
  values: (common, own) => certManagerValues(common, own.hasGatewayApi ?? own.gatewayApi),
};

/** @param hasGatewayApi lets issuers answer ACME challenges by an HTTPRoute. With true, cert-manager starts only where the CRDs are */
export function certManagerValues(
  { highlyAvailable, isMonitored, priorityClassName }: ValuesArgs,
  hasGatewayApi: pulumi.Input<boolean>,
) {
  const component = (name: string, replicas: number, memoryMebibytes: number) => ({
    replicaCount: highlyAvailable ? replicas : 1,
    topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": name }),
    podDisruptionBudget: highlyAvailable ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
    // The chart allows only the ports 53, 80, 443 and 6443, but a policy sees the port behind a Service. An API server may have
    // another one, and so has the gateway, at which cert-manager checks its own answer to an ACME challenge.
    networkPolicy: { enabled: true, egress: [{}] },
    resources: resources("20m", memoryMebibytes),
  });
  return {
    ...component("cert-manager", 2, 256),
    global: priorityClassName === undefined ? undefined : { priorityClassName },
    crds: { enabled: true, keep: true },
    config: {
      apiVersion: "controller.config.cert-manager.io/v1alpha1",
      kind: "ControllerConfiguration",
      gatewayAPI: { enabled: hasGatewayApi },
    },
    // While its webhook is down no certificate can be made or changed: it gets one replica more.
    webhook: component("webhook", 3, 64),
    cainjector: component("cainjector", 2, 256),
    startupapicheck: { resources: resources("10m", 64) },
    // The namespace in a metric is its certificate's; without honorLabels it would be that of cert-manager.
    prometheus: { enabled: true, podmonitor: { enabled: isMonitored, honorLabels: true } },
  };
}
