import type { OperatorDefinition } from "./definition";

// The Gateway API project publishes no chart (kubernetes-sigs/gateway-api#4809), and Envoy Gateway's is too big for the
// Secret of a Helm release.
export const gatewayApi: OperatorDefinition = {
  title: "the Gateway API",
  help: "Installs the CRDs of the Gateway API. false: the cluster already has it, or does without it. From defaultsVersion 0.7.0 a stack without this key uses one that it finds",
  isUsual: true,
  chart: "gateway-api-crds",
  // renovate: datasource=go depName=sigs.k8s.io/gateway-api
  version: "1.6.3",
  namespace: "gateway-api",
  podSecurity: "restricted",
  images: {},
  after: [],
  values: () => ({}),
};
