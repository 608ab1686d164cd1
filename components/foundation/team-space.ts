import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type ImageRegistry, MeshNamespace } from "../mesh/mesh-namespace";
import { type DeepInput, derived, picked, text, withEntries } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { unknownIfMissing } from "../shared/missing-values";
import { disposable } from "../shared/protection";
import { guardedResources, guardValidations, type TeamLimits } from "./team-guard";

export interface TeamSpaceArgs extends TeamLimits {
  team: pulumi.Input<string>;
  /** Most that its pods request together. */
  quota: DeepInput<{ cpu: string; memory: string; pods: number }>;
  /** On EKS: the IAM role that gets the namespace's role. @default none does */
  access?: { clusterName: pulumi.Input<string>; roleArn: pulumi.Input<string> };
  /** Whether the namespace stays when it leaves the stack. Otherwise the team's volumes go with it. @default false */
  retainOnDelete?: boolean;
  /** Revision or tag of the Istio that gives the sidecars, as the label istio.io/rev. @default the default one */
  istioRevision?: pulumi.Input<string>;
  labels?: pulumi.Input<Record<string, pulumi.Input<string>>>;
  imageRegistry?: pulumi.Input<ImageRegistry>;
}

/** Group of Kubernetes whose members may update a team's stack. */
export const teamGroup = (namespace: string): string => `omega:team:${namespace}`;

const all = ["get", "list", "watch", "create", "update", "patch", "delete"];

/** What a team's stack is made of, by API group. */
const objects: Record<string, string[]> = {
  "": ["configmaps", "persistentvolumeclaims", "secrets", "serviceaccounts", "services"],
  apps: ["deployments"],
  autoscaling: ["horizontalpodautoscalers"],
  batch: ["cronjobs", "jobs"],
  "gateway.networking.k8s.io": ["httproutes"],
  "monitoring.coreos.com": ["prometheusrules"],
  "networking.istio.io": ["destinationrules", "envoyfilters", "serviceentries", "sidecars", "virtualservices"],
  "networking.k8s.io": ["networkpolicies"],
  policy: ["poddisruptionbudgets"],
  "security.istio.io": ["authorizationpolicies"],
};

/** Kinds that Pulumi reads to know whether an object is ready, and people to see why it isn't. */
const readable: Record<string, string[]> = {
  "": ["endpoints", "events", "namespaces", "pods", "pods/log", "resourcequotas"],
  apps: ["replicasets"],
  "discovery.k8s.io": ["endpointslices"],
};

/** What people do by hand: replace a pod, and set a number of replicas. */
const byHand = [
  { apiGroups: [""], resources: ["pods"], verbs: ["delete"] },
  { apiGroups: ["apps"], resources: ["deployments/scale"], verbs: ["get", "patch", "update"] },
];

/** A Rollout is promoted or aborted through its status. */
const ofCanaries = [
  { apiGroups: ["argoproj.io"], resources: ["rollouts"], verbs: all },
  { apiGroups: ["argoproj.io"], resources: ["rollouts/status"], verbs: ["get", "patch", "update"] },
  { apiGroups: ["argoproj.io"], resources: ["analysisruns"], verbs: ["get", "list", "watch"] },
];

function roleRules(hasCanaries: boolean): kubernetes.types.input.rbac.v1.PolicyRule[] {
  return [
    ...Object.entries(objects).map(([group, resources]) => ({ apiGroups: [group], resources, verbs: all })),
    ...Object.entries(readable).map(([group, resources]) => ({
      apiGroups: [group],
      resources,
      verbs: ["get", "list", "watch"],
    })),
    ...byHand,
    ...(hasCanaries ? ofCanaries : []),
  ];
}

/** The requests that the admission policy looks at. */
function guardedRules(hasCanaries: boolean): kubernetes.types.input.admissionregistration.v1.NamedRuleWithOperations[] {
  const guarded = hasCanaries ? { ...guardedResources, "argoproj.io": ["rollouts"] } : guardedResources;
  return Object.entries(guarded).map(([apiGroup, resources]) => ({
    apiGroups: [apiGroup],
    apiVersions: ["*"],
    operations: ["CREATE", "UPDATE", "DELETE"],
    resources,
  }));
}

/**
 * Where one team's stack lives: a namespace in the mesh, a quota, and a role that can change what services are made of there and
 * nothing else. What RBAC can't say, such as the paths of a route, an admission policy does.
 *
 * @see `omega:teams`, for which a stack file creates this part and connects it.
 *
 * @example
 * import { TeamSpace } from "omega-platform";
 *
 * new TeamSpace("ordering", {
 *   team: "ordering",
 *   namespace: "shop-ordering",
 *   quota: { cpu: "20", memory: "40Gi", pods: 100 },
 *   routes: [{ path: "/orders", hosts: ["api.example.com"], except: [] }],
 * });
 */
export class TeamSpace extends pulumi.ComponentResource {
  readonly namespace: MeshNamespace;
  readonly quota: kubernetes.core.v1.ResourceQuota;
  readonly role: kubernetes.rbac.v1.Role;

  constructor(name: string, args: WithLiterals<TeamSpaceArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: TeamSpaceArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:TeamSpace", name, {}, options);
    const { team, labels, imageRegistry, retainOnDelete, canaries = false } = args;
    const child = { parent: this };
    this.namespace = new MeshNamespace(
      name,
      {
        name: args.namespace,
        labels: withEntries(labels, { "omega-platform/team": team }),
        istioRevision: args.istioRevision,
        imageRegistry,
        retainOnDelete,
      },
      child,
    );
    const namespace = this.namespace.namespaceName;
    const metadata = { name: "team", namespace };

    this.quota = new kubernetes.core.v1.ResourceQuota(
      `${name}-quota`,
      {
        metadata,
        spec: {
          hard: derived(picked(args, "quota", "restricted"), ({ quota, restricted = false }) => ({
            "requests.cpu": quota.cpu,
            "requests.memory": quota.memory,
            pods: String(quota.pods),
            ...(restricted ? { "services.loadbalancers": "0", "services.nodeports": "0" } : {}),
          })),
        },
      },
      child,
    );
    // The quota refuses pods with a container that requests nothing.
    new kubernetes.core.v1.LimitRange(
      `${name}-containers`,
      {
        metadata,
        spec: { limits: [{ type: "Container", defaultRequest: { cpu: "100m", memory: "128Mi" } }] },
      },
      child,
    );

    const role = new kubernetes.rbac.v1.Role(`${name}-role`, { metadata, rules: derived(canaries, roleRules) }, child);
    const group = derived(args.namespace, teamGroup);
    new kubernetes.rbac.v1.RoleBinding(
      `${name}-members`,
      {
        metadata,
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: role.metadata.name },
        subjects: [{ apiGroup: "rbac.authorization.k8s.io", kind: "Group", name: group }],
      },
      child,
    );

    if (args.access !== undefined) {
      const { clusterName, roleArn } = args.access;
      const entry = { clusterName, principalArn: roleArn, kubernetesGroups: [group] };
      new aws.eks.AccessEntry(`${name}-access`, entry, { ...child, ...disposable });
    }

    const guard = new kubernetes.admissionregistration.v1.ValidatingAdmissionPolicy(
      `${name}-guard`,
      {
        metadata: { name: text`omega-${args.namespace}` },
        spec: {
          matchConstraints: { resourceRules: derived(canaries, guardedRules) },
          matchConditions: [{ name: "of-the-team", expression: text`"${group}" in request.userInfo.groups` }],
          validations: derived(
            picked(args, "namespace", "routes", "bulkheads", "hasDedicatedNodes", "restricted", "canaries"),
            guardValidations,
          ),
        },
      },
      child,
    );
    new kubernetes.admissionregistration.v1.ValidatingAdmissionPolicyBinding(
      `${name}-guard`,
      {
        metadata: { name: text`omega-${args.namespace}` },
        spec: {
          policyName: unknownIfMissing(guard.metadata).name,
          validationActions: ["Deny"],
          matchResources: { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": args.namespace } } },
        },
      },
      child,
    );
    this.role = role;
    this.registerOutputs({});
  }
}
