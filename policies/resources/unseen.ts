import type { Resource } from "./resource";
import { kindOf, namespaceOf, perList } from "./kubernetes";
import { at, unknown, type Value } from "./values";

/** Kubernetes' own kinds, and custom ones from which no operator makes pods, Services or ServiceAccounts. */
const passive =
  /^(\w+|(?!gateway\.)[\w.]+\.k8s\.io|\w+\.istio\.io|cert-manager\.io|chaos-mesh\.org|cilium\.io|eks\.amazonaws\.com|external-secrets\.io|karpenter\.sh|keda\.sh|yaml|kustomize):|:(\w+Route|ReferenceGrant|Rollout|\w*AnalysisTemplate|\w+Monitor|PrometheusRule|AlertmanagerConfig|KafkaTopic|KafkaUser|Chart)$/;

const namespacesWithOperators = perList(
  (resources) =>
    new Set(
      resources
        .filter(({ type }) => type.startsWith("kubernetes:"))
        .flatMap((resource): Value[] => {
          if (kindOf(resource) === "helm.sh:Release") return [at(resource.props, "namespace") ?? "default"];
          return passive.test(kindOf(resource)) ? [] : [namespaceOf(resource)];
        }),
    ),
);

/** Whether a Helm release or an operator may create objects in the namespace, which the pack can't see. */
export function hasUnseenObjects(resources: readonly Resource[], namespace: Value): boolean {
  const namespaces = namespacesWithOperators(resources);
  return namespace === unknown || namespaces.has(namespace) || namespaces.has(unknown);
}
