import { stores } from "../resources/data-stores";
import { kindOf, perList } from "../resources/kubernetes";
import type { Resource, Version } from "../resources/resource";
import { append, at, matchesPattern } from "../resources/values";

/** Clusters and their nodes. What runs on them has rows of its own. */
const nodeKinds = [
  "azure*:containerservice*Cluster",
  "azure*:containerservice*Pool",
  "gcp:container/*:Cluster",
  "gcp:container/*:NodePool",
  "civo:*:KubernetesCluster",
  "digitalocean:*:KubernetesCluster",
  "linode:*:LkeCluster",
  "oci:ContainerEngine/*:Cluster",
];

export const isNodes = (resource: Resource): boolean =>
  nodeKinds.some((pattern) => matchesPattern(pattern, kindOf(resource)));

/** The unread kinds that version 0.6.0 added. Most are custom resources whose operator runs pods. */
const addedKinds = [
  stores.kafka,
  stores.vitessCluster,
  "elasticsearch.k8s.elastic.co:Elasticsearch",
  "k8s.keycloak.org:Keycloak",
  "opentelemetry.io:OpenTelemetryCollector",
  "rabbitmq.com:RabbitmqCluster",
  "proxmoxve:index/containerLegacy:ContainerLegacy",
];

/** The version from which a resource of an unread kind has a row, if that is later than 0.5.0. */
export const opaqueSince = (resource: Resource): Version | undefined =>
  addedKinds.includes(kindOf(resource)) ? "0.6.0" : undefined;

/** Types that run code, or create what does, and whose settings the pack doesn't read. */
const opaqueKinds = [
  "helm.sh:Release",
  "argoproj.io:Application*",
  "argoproj.io:*Workflow",
  "helm.toolkit.fluxcd.io:HelmRelease",
  "kustomize.toolkit.fluxcd.io:Kustomization",
  "keda.sh:ScaledJob",
  "aws:cloudformation/*:Stack*",
  "aws:ec2/*:*Fleet*",
  "aws:ec2/*:SpotInstanceRequest",
  "aws:ecs/*:Daemon",
  "aws:ecs/*:TaskSet",
  "aws:emr*:Cluster",
  "aws:sagemaker/*:Endpoint",
  "aws:lightsail/*:Instance",
  "aws-native:apprunner:Service",
  "azure:compute/*:VirtualMachine",
  "azure:compute/*:ScaleSet",
  "azure-native:compute/*:VirtualMachineScaleSet",
  "azure-native:compute/*:VirtualMachine",
  "azure-native:containerinstance/*:ContainerGroup",
  "azure-native:web/*:WebApp",
  "azure-native:*:ContainerApp",
  "docker:*:Service",
  "google-native:run/*:Service",
  "azure-native:web*:WebAppSlot",
  "azure:appservice/*Slot",
  "fly:*:Machine",
  "heroku:*:App",
  "koyeb:*Service",
  "nomad:*:Job",
  "proxmoxve:*:Container",
  "railway:*:Service",
  "render:*:WebService",
  "render:*:PrivateService",
  "render:*:BackgroundWorker",
  "scaleway:*:Container",
  "scaleway:*:Function",
  "vercel:*:Project",
  ...nodeKinds,
  ...addedKinds,
];

/** Components whose workloads a provider creates. Only the engine sees those. */
const remoteKinds = [
  "eks:index:*Cluster",
  "eks:index:*NodeGroup*",
  "helm.sh:Chart",
  "kustomize:Directory",
  "yaml:Config*",
];

export const isRemoteComponent = (resource: Resource): boolean =>
  remoteKinds.some((pattern) => matchesPattern(pattern, kindOf(resource)));

/** The kinds of a stack that match one of the patterns. */
const kindsLike = (patterns: string[]) =>
  perList((resources) => {
    const kinds = [...new Set(resources.map(kindOf))];
    return new Set(kinds.filter((kind) => patterns.some((pattern) => matchesPattern(pattern, kind))));
  });

const opaqueIn = kindsLike(opaqueKinds);
const remoteIn = kindsLike(remoteKinds);

/** The URNs of the resources that have children. A program may hang its own Kubernetes provider below a cluster. */
export const parentsIn = perList((resources) => {
  const children = resources.filter(({ type }) => !type.startsWith("pulumi:"));
  const byTypes = new Map<string, string[]>();
  for (const { urn } of resources) append(byTypes, typesIn(urn).join("$"), urn);
  // A child's URN has the types of its parents. Without the parent's own URN they tell it only if no other resource has them.
  const byUrn = ({ urn }: Resource): string | undefined => {
    const candidates = byTypes.get(typesIn(urn).slice(0, -1).join("$"));
    return candidates?.length === 1 ? candidates[0] : undefined;
  };
  return new Set(children.map((child) => child.parent ?? byUrn(child)));
});

const typesIn = (urn: string): string[] => urn.split("::")[2]?.split("$") ?? [];

/** Whether a resource of no known kind is a workload, or hides some. */
export function isOpaque(resource: Resource, resources: readonly Resource[]): boolean {
  if (resource.isOpened === true) return false;
  const kind = kindOf(resource);
  if (remoteIn(resources).has(kind))
    return resource.whyUnopened !== undefined || !parentsIn(resources).has(resource.urn);
  const hasPods = Array.isArray(at(resource.props, "spec", "template", "spec", "containers"));
  return opaqueIn(resources).has(kind) || hasPods;
}
