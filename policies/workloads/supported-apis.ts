import { definePolicy } from "../pack/policy";

export const supportedApis = definePolicy<object>({
  name: "supported-apis",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  since: "0.2.0",
  description: "No object has an API version that Kubernetes has removed.",
  protects: "a stack that can't be updated after an upgrade of its cluster",
  fix: "use the current version of the API",
  url: "https://kubernetes.io/docs/reference/using-api/deprecation-guide/",
  settings: {},
  resource: (resource) => {
    const [, version = "", kind = ""] = /^kubernetes:([^:]+):(\w+?)(?:Patch|List)?$/.exec(resource.type) ?? [];
    const [release, successor] = removed.get(`${version}:${kind}`) ?? removed.get(version) ?? [];
    if (release === undefined) return [];
    const reason = `is ${version}, which has no ${kind} since Kubernetes ${release}`;
    return [{ resource, path: "apiVersion", reason, fix: `replace this apiVersion with ${successor}` }];
  },
});

/** By group and version, or by these and a kind: the release without it, and what to use. */
const removed = new Map<string, readonly [release: string, successor: string]>([
  ["extensions/v1beta1", ["1.16", "apps/v1"]],
  ["extensions/v1beta1:NetworkPolicy", ["1.16", "networking.k8s.io/v1"]],
  ["extensions/v1beta1:PodSecurityPolicy", ["1.16", "Pod Security Admission"]],
  ["extensions/v1beta1:Ingress", ["1.22", "networking.k8s.io/v1"]],
  ["apps/v1beta1", ["1.16", "apps/v1"]],
  ["apps/v1beta2", ["1.16", "apps/v1"]],
  ...stableSince(
    "1.22",
    "admissionregistration.k8s.io",
    "MutatingWebhookConfiguration",
    "ValidatingWebhookConfiguration",
  ),
  ...stableSince("1.22", "apiextensions.k8s.io", "CustomResourceDefinition"),
  ...stableSince("1.22", "apiregistration.k8s.io", "APIService"),
  ...stableSince("1.22", "certificates.k8s.io", "CertificateSigningRequest"),
  ...stableSince("1.22", "coordination.k8s.io", "Lease"),
  ...stableSince("1.22", "networking.k8s.io", "Ingress", "IngressClass"),
  ...stableSince("1.22", "rbac.authorization.k8s.io", "ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding"),
  ...stableSince("1.22", "scheduling.k8s.io", "PriorityClass"),
  ...stableSince("1.22", "storage.k8s.io", "CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"),
  ...stableSince("1.25", "batch", "CronJob"),
  ...stableSince("1.25", "discovery.k8s.io", "EndpointSlice"),
  ...stableSince("1.25", "node.k8s.io", "RuntimeClass"),
  ...stableSince("1.25", "policy", "PodDisruptionBudget"),
  ...stableSince("1.27", "storage.k8s.io", "CSIStorageCapacity"),
  ["policy/v1beta1:PodSecurityPolicy", ["1.25", "Pod Security Admission"]],
  ["autoscaling/v2beta1", ["1.25", "autoscaling/v2"]],
  ["autoscaling/v2beta2", ["1.26", "autoscaling/v2"]],
  ["flowcontrol.apiserver.k8s.io/v1beta1", ["1.26", "flowcontrol.apiserver.k8s.io/v1"]],
  ["flowcontrol.apiserver.k8s.io/v1beta2", ["1.29", "flowcontrol.apiserver.k8s.io/v1"]],
  ["flowcontrol.apiserver.k8s.io/v1beta3", ["1.32", "flowcontrol.apiserver.k8s.io/v1"]],
]);

/** Kinds whose v1beta1 was replaced by v1. */
function stableSince(release: string, group: string, ...kinds: string[]): [string, [string, string]][] {
  return kinds.map((kind) => [`${group}/v1beta1:${kind}`, [release, `${group}/v1`]]);
}
