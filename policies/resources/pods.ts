import { borrowsPods, kindOf, markAsChecked, namespaceOf, perList, rollout, selects } from "./kubernetes";
import type { Resource } from "./resource";
import { type Answer, at, equal, every, list, present, some, unknown, type Value } from "./values";

/** A pod, or the pod template of a workload. */
export interface Pod {
  metadata: Value;
  spec: Value;
  /** Path of the pod's spec in the resource. */
  path: string;
}

const templatePaths: Record<string, string> = {
  "apps:Deployment": "spec.template",
  "extensions:Deployment": "spec.template",
  "apps:StatefulSet": "spec.template",
  "apps:DaemonSet": "spec.template",
  "extensions:DaemonSet": "spec.template",
  "apps:ReplicaSet": "spec.template",
  "extensions:ReplicaSet": "spec.template",
  "core:ReplicationController": "spec.template",
  [rollout]: "spec.template",
  "batch:Job": "spec.template",
  "batch:CronJob": "spec.jobTemplate.spec.template",
};

export function podOf(resource: Resource): Pod | undefined {
  const kind = kindOf(resource);
  const path = templatePaths[kind];
  if (path === undefined && kind !== "core:Pod") return undefined;
  markAsChecked(kind);
  if (borrowsPods(resource)) return undefined;
  const template = path === undefined ? resource.props : at(resource.props, ...path.split("."));
  return {
    metadata: at(template, "metadata"),
    spec: at(template, "spec"),
    path: path === undefined ? "spec" : `${path}.spec`,
  };
}

export interface Container {
  container: Value;
  path: string;
  /** Whether it runs as long as its pod, as containers and sidecars do. */
  runsOn: boolean;
  /** Whether Istio replaces it with its proxy, and fills in the missing fields. */
  isInjected: Answer;
}

/** Annotation of pods whose only container is Istio's proxy. */
const templatesAnnotation = "inject.istio.io/templates";

export function containersOf(pod: Pod): Container[] {
  const isGateway = present(at(pod.metadata, "annotations", templatesAnnotation));
  return ["containers", "initContainers"].flatMap((field) =>
    list(at(pod.spec, field)).map((container, index): Container => ({
      container,
      path: `${pod.path}.${field}[${index}]`,
      runsOn: field === "containers" || at(container, "restartPolicy") === "Always",
      isInjected: every([isGateway, equal(at(container, "image"), "auto")]),
    })),
  );
}

/** The pod's spec and its containers, for fields that both have. */
export const podAndContainers = (pod: Pod): Pick<Container, "container" | "path">[] => [
  { container: pod.spec, path: pod.path },
  ...containersOf(pod),
];

/** A container's ports. An unknown list becomes one unknown port. */
export function portsOf(container: Value): Value[] {
  const ports = at(container, "ports");
  return ports === unknown ? [unknown] : list(ports);
}

const gatewayPods = perList((resources) =>
  resources.flatMap((resource) => {
    const pod = podOf(resource);
    const isAny = pod !== undefined && present(at(pod.metadata, "annotations", templatesAnnotation)) !== false;
    return isAny ? [[resource, pod] as const] : [];
  }),
);

/** Whether a Service's pods are gateways. Their callers are outside the mesh, where no rule applies. */
export function leadsToGateway(service: Resource, resources: readonly Resource[]): Answer {
  const selector = at(service.props, "spec", "selector");
  return some(
    gatewayPods(resources).map(([resource, pod]) => {
      return every([
        equal(namespaceOf(resource), namespaceOf(service)),
        present(at(pod.metadata, "annotations", templatesAnnotation)),
        present(selector),
        selects({ matchLabels: selector }, at(pod.metadata, "labels")),
      ]);
    }),
  );
}

/** Spread constraints and anti-affinities of a pod. An unknown list becomes one unknown rule. */
export function spreadRules(pod: Value): Value[] {
  const rules = (value: Value): Value[] => (value === unknown ? [unknown] : list(value));
  const antiAffinity = at(pod, "affinity", "podAntiAffinity");
  return [
    ...rules(at(pod, "topologySpreadConstraints")),
    ...rules(at(antiAffinity, "requiredDuringSchedulingIgnoredDuringExecution")),
    ...rules(at(antiAffinity, "preferredDuringSchedulingIgnoredDuringExecution")).map((preference) =>
      at(preference, "podAffinityTerm"),
    ),
  ];
}

/** Of these, those that the scheduler must obey. The others are wishes, and it puts all pods into one zone if that is easier. */
export function bindingSpreadRules(pod: Value): Value[] {
  const affinity = at(pod, "affinity");
  const required = "requiredDuringSchedulingIgnoredDuringExecution";
  const constraints = at(pod, "topologySpreadConstraints");
  return spreadRules({
    topologySpreadConstraints:
      constraints === unknown
        ? unknown
        : list(constraints).filter((rule) => at(rule, "whenUnsatisfiable") !== "ScheduleAnyway"),
    affinity: { podAntiAffinity: { [required]: at(affinity, "podAntiAffinity", required) } },
  });
}

/** Whether a rule spreads pods over the values of a node label. */
export function spreadsOver(rule: Value, topologyKey: string): Answer {
  return every([equal(at(rule, "topologyKey"), topologyKey), present(at(rule, "labelSelector"))]);
}

/** A Job without a port isn't called, and neither a NetworkPolicy nor a mesh applies to a pod in its node's network. */
export function mayBeCalled(workload: Resource): boolean {
  const pod = podOf(workload);
  if (pod === undefined || at(pod.spec, "hostNetwork") === true) return false;
  const hasPort = containersOf(pod).some(({ container }) => list(at(container, "ports")).length > 0);
  return hasPort || !kindOf(workload).startsWith("batch:");
}

/** A bare pod that isn't always restarted ends, as a Job's pod does. */
export function runsToItsEnd(workload: Resource): boolean {
  const kind = kindOf(workload);
  if (kind !== "core:Pod") return kind.startsWith("batch:");
  return (at(workload.props, "spec", "restartPolicy") ?? "Always") !== "Always";
}
