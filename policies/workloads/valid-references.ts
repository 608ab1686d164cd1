import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { isOfChart } from "../resources/chart-roles";
import { ifUsual } from "../resources/chart-excuses";
import { autoscalers, hasReason, namespaceOf, ofKind, perList, rollout, selects } from "../resources/kubernetes";
import { byLabels, byName, podLabels, podsByLabels, withPods } from "../resources/lookup";
import { containersOf, podOf, portsOf } from "../resources/pods";
import { type Located, valuesAt } from "../resources/requirements";
import { hasUnseenObjects, mayBeUnseen } from "../resources/unseen";
import { at, empty, equal, isMissing, isRecord, list, some, textOf, unknown, type Value } from "../resources/values";

export const validReferences = definePolicy<object>({
  name: "valid-references",
  family: "workloads",
  principle: "Ω3",
  severity: "high",
  since: "0.2.0",
  description:
    "What a Service, a route, an autoscaler, a NetworkPolicy, a ServiceMonitor or a pod refers to exists in the stack.",
  protects: "objects that deploy without an error and then route, scale, protect or monitor nothing",
  fix: "correct the name or the selector; if another stack creates the object, say so in the annotation omega-policies/external",
  url: "https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/",
  settings: {},
  stack: (resources) => {
    const check = (objects: readonly Resource[], rule: Rule): Finding[] =>
      objects
        .filter(({ props }) => hasReason(at(props, "metadata", "annotations"), "external") === false)
        .flatMap((resource) => rule(resource, resources));
    return [
      ...check(autoscalers(resources), (autoscaler) => checkTarget(autoscaler, resources, "scaleTargetRef")),
      ...check(ofKind(resources, "keda.sh:ScaledObject"), checkLogins),
      ...check(ofKind(resources, rollout), (each) => checkTarget(each, resources, "workloadRef")),
      ...check(ofKind(resources, service), checkService),
      ...check(ofKind(resources, "networking.k8s.io:Ingress", "extensions:Ingress"), checkIngress),
      ...check(
        ofKind(resources, "gateway.networking.k8s.io:HTTPRoute", "gateway.networking.k8s.io:GRPCRoute"),
        checkRoute,
      ),
      ...check(ofKind(resources, "apps:StatefulSet"), checkHeadlessService),
      ...check(ofKind(resources, "networking.k8s.io:NetworkPolicy"), checkNetworkPolicy),
      ...check(ofKind(resources, "monitoring.coreos.com:ServiceMonitor"), checkMonitor),
      ...check(withPods(resources), checkServiceAccount),
      ...check(withPods(resources), checkKeys),
    ];
  },
  // A chart names its own Service there, and many have none. Only the pods' own host names are missing then.
  excuse: ({ resource, path }) => (path === "spec.serviceName" ? ifUsual(resource) : undefined),
});

type Rule = (resource: Resource, resources: readonly Resource[]) => Finding[];

const service = "core:Service";

const usedNamespaces = perList(
  (resources) => new Set([...withPods(resources), ...ofKind(resources, service)].map(namespaceOf)),
);

/** Whether the stack has pods or Services in the namespace, and can see all of them. Otherwise a rule may be for those of others. */
const isOwnNamespace = (resources: readonly Resource[], namespace: Value): boolean =>
  usedNamespaces(resources).has(namespace) && !hasUnseenObjects(resources, namespace);

/** Reports a name that no object of the kind has. */
function checkName(
  resource: Resource,
  resources: readonly Resource[],
  path: string,
  kind: string,
  name: Value,
  namespace: Value = namespaceOf(resource),
): Finding[] {
  if (typeof name !== "string" || mayBeUnseen(resources, namespace, name)) return [];
  const since = hasUnseenObjects(resources, namespace) ? "0.3.0" : undefined;
  const [, title] = kind.split(":");
  const reason = `is ${name}, and the stack has no such ${title} in the namespace ${textOf(namespace)}`;
  const formerReason = `is ${name}, and the namespace ${textOf(namespace)} has no such ${title}`;
  return byName(resources, kind)(namespace, name) === undefined
    ? [{ resource, path, reason, formerReason, since }]
    : [];
}

const scalableKinds = new Map<Value, string>([
  ["Deployment", "apps:Deployment"],
  ["StatefulSet", "apps:StatefulSet"],
  ["ReplicaSet", "apps:ReplicaSet"],
  ["Rollout", rollout],
]);

function checkTarget(resource: Resource, resources: readonly Resource[], field: string): Finding[] {
  const target = at(resource.props, "spec", field);
  const kind = scalableKinds.get(at(target, "kind") ?? "Deployment");
  return kind === undefined ? [] : checkName(resource, resources, `spec.${field}.name`, kind, at(target, "name"));
}

/** A ClusterTriggerAuthentication usually comes from whoever runs the cluster. */
function checkLogins(resource: Resource, resources: readonly Resource[]): Finding[] {
  const kind = "TriggerAuthentication";
  const findings = valuesAt(resource.props, "spec.triggers[].authenticationRef")
    .filter(({ value }) => (at(value, "kind") ?? kind) === kind)
    .flatMap(({ path, value }) => checkName(resource, resources, `${path}.name`, `keda.sh:${kind}`, at(value, "name")));
  return addedIn("0.3.0", findings);
}

function checkService(resource: Resource, resources: readonly Resource[]): Finding[] {
  const selector = at(resource.props, "spec", "selector");
  const hasPods = empty(selector) === false && equal(at(resource.props, "spec", "type"), "ExternalName") === false;
  if (!hasPods || hasUnseenObjects(resources, namespaceOf(resource))) return [];
  const selected = [
    ...podsByLabels(resources)(namespaceOf(resource), withoutAddedLabels({ matchLabels: selector })).keys(),
  ];
  // The programs of a chart may label their own pods, as Vault marks its leader.
  if (selected.length === 0 && isOfChart(resource)) return [];
  if (selected.length === 0) return [{ resource, path: "spec.selector", reason: "selects no pod of its namespace" }];
  const ports = selected.flatMap((each): Value[] => {
    const pod = podOf(each);
    if (pod === undefined || at(pod.spec, "containers") === unknown) return [unknown];
    return containersOf(pod).flatMap(({ container, isInjected }) =>
      isInjected === false ? portsOf(container) : [unknown],
    );
  });
  return valuesAt(resource.props, "spec.ports[].targetPort")
    .filter(
      ({ value }) => typeof value === "string" && some(ports.map((port) => equal(at(port, "name"), value))) === false,
    )
    .map(({ path, value }) => ({
      resource,
      path,
      reason: `is ${textOf(value)}, and its pods have no port with this name`,
      fix: `set ${path} to the name or the number of a container's port`,
    }));
}

/** Labels that controllers add to pods, and that aren't in a template. */
const addedLabel =
  /^((rollouts-)?pod-template-hash|controller-revision-hash|job-name|controller-uid|(batch|apps|statefulset)\.kubernetes\.io\/.*|(security|service)\.istio\.io\/.*)$/;

function withoutAddedLabels(selector: Value): Value {
  const labels = at(selector, "matchLabels");
  const expressions = at(selector, "matchExpressions");
  return {
    matchLabels: isRecord(labels)
      ? Object.fromEntries(Object.entries(labels).filter(([key]) => !addedLabel.test(key)))
      : labels,
    matchExpressions: Array.isArray(expressions)
      ? expressions.filter((each) => !addedLabel.test(textOf(at(each, "key"))))
      : expressions,
  };
}

/** Reports a backend whose Service is missing, or lacks the port. */
function checkBackend(
  resource: Resource,
  resources: readonly Resource[],
  path: string,
  name: Value,
  port: Value,
  namespace: Value = namespaceOf(resource),
): Finding[] {
  const found = byName(resources, service)(namespace, name);
  if (found === undefined) return checkName(resource, resources, path, service, name, namespace);
  if (found === unknown || isMissing(port) || equal(at(found.props, "spec", "type"), "ExternalName") !== false)
    return [];
  const ports = portsOf(at(found.props, "spec"));
  const exists = some(ports.flatMap((each) => [equal(at(each, "port"), port), equal(at(each, "name"), port)]));
  const reason = `has the port ${textOf(port)}, which the Service ${textOf(name)} doesn't have`;
  return exists === false ? [{ resource, path, reason, fix: `use a port of the Service in ${path}` }] : [];
}

function checkIngress(resource: Resource, resources: readonly Resource[]): Finding[] {
  return ["spec.defaultBackend", "spec.backend", "spec.rules[].http.paths[].backend"]
    .flatMap((path) => valuesAt(resource.props, path))
    .flatMap(({ path, value }): Finding[] => {
      if (!isRecord(value) || !isMissing(value["resource"])) return [];
      const [name, port]: Value[] = resource.type.includes("/v1beta1:")
        ? [value["serviceName"], value["servicePort"]]
        : [
            at(value, "service", "name"),
            at(value, "service", "port", "number") ?? at(value, "service", "port", "name"),
          ];
      if (isMissing(name)) return [{ resource, path, reason: "names no Service", fix: `name a Service in ${path}` }];
      // AWS's load balancer controller takes this backend from an annotation.
      return port === "use-annotation" ? [] : checkBackend(resource, resources, path, name, port);
    });
}

function checkRoute(resource: Resource, resources: readonly Resource[]): Finding[] {
  return valuesAt(resource.props, "spec.rules[].backendRefs[]").flatMap(({ path, value }) => {
    const namespace = at(value, "namespace") ?? namespaceOf(resource);
    const isService = (at(value, "kind") ?? "Service") === "Service" && (at(value, "group") ?? "") === "";
    return isService && isOwnNamespace(resources, namespace)
      ? checkBackend(resource, resources, path, at(value, "name"), at(value, "port"), namespace)
      : [];
  });
}

/** The pods of a StatefulSet get their host names from a headless Service that selects them. */
function checkHeadlessService(resource: Resource, resources: readonly Resource[]): Finding[] {
  const path = "spec.serviceName";
  const name = at(resource.props, "spec", "serviceName");
  if (typeof name !== "string" || name === "") return [];
  const found = byName(resources, service)(namespaceOf(resource), name);
  if (found === undefined) return checkName(resource, resources, path, service, name);
  if (found === unknown) return [];
  const isHeadless = equal(at(found.props, "spec", "clusterIP"), "None");
  const selectsPods = selects({ matchLabels: at(found.props, "spec", "selector") }, podLabels(resource));
  if (isHeadless !== false && selectsPods !== false) return [];
  const reason = `is ${name}, which ${isHeadless === false ? "isn't headless" : "selects other pods"}, so these pods have no host names`;
  return [{ resource, path, reason, fix: `set ${path} to a Service with the cluster IP None that selects these pods` }];
}

function checkNetworkPolicy(resource: Resource, resources: readonly Resource[]): Finding[] {
  const namespace = namespaceOf(resource);
  if (!isOwnNamespace(resources, namespace)) return [];
  const peers = ["spec.ingress[].from[]", "spec.egress[].to[]"]
    .flatMap((path) => valuesAt(resource.props, path))
    .filter(({ value }) => isMissing(at(value, "namespaceSelector")))
    .map(({ path, value }): Located => ({ path: `${path}.podSelector`, value: at(value, "podSelector") }));
  return [...valuesAt(resource.props, "spec.podSelector"), ...peers]
    .filter(
      ({ value }) => empty(value) === false && podsByLabels(resources)(namespace, withoutAddedLabels(value)).size === 0,
    )
    .map(({ path }) => ({ resource, path, reason: "selects no pod of its namespace" }));
}

const servicesByLabels = perList((resources) =>
  byLabels(ofKind(resources, service), ({ props }) => at(props, "metadata", "labels")),
);

function checkMonitor(resource: Resource, resources: readonly Resource[]): Finding[] {
  const scope = at(resource.props, "spec", "namespaceSelector");
  const names = at(scope, "matchNames");
  if (equal(at(scope, "any"), true) !== false || names === unknown) return [];
  const namespaces: Value[] = list(names).length > 0 ? list(names) : [namespaceOf(resource)];
  const selector = at(resource.props, "spec", "selector");
  const isIdle = namespaces.every(
    (each) => isOwnNamespace(resources, each) && servicesByLabels(resources)(each, selector).size === 0,
  );
  return isIdle ? [{ resource, path: "spec.selector", reason: "selects no Service, so nothing is scraped" }] : [];
}

function checkServiceAccount(resource: Resource, resources: readonly Resource[]): Finding[] {
  const pod = podOf(resource);
  const name = at(pod?.spec, "serviceAccountName") ?? at(pod?.spec, "serviceAccount");
  if (pod === undefined || name === "default" || name === "") return [];
  return checkName(resource, resources, `${pod.path}.serviceAccountName`, "core:ServiceAccount", name);
}

/** Secrets and ConfigMaps often come from outside the stack, so only a key that one of the stack lacks is reported. */
function checkKeys(resource: Resource, resources: readonly Resource[]): Finding[] {
  const pod = podOf(resource);
  return (pod === undefined ? [] : containersOf(pod)).flatMap(({ container, path }) =>
    keySources.flatMap(([field, kind]) =>
      valuesAt(container, `env[].valueFrom.${field}`).flatMap((reference): Finding[] => {
        const key = at(reference.value, "key");
        if (typeof key !== "string" || equal(at(reference.value, "optional"), true) !== false) return [];
        const source = byName(resources, kind)(namespaceOf(resource), at(reference.value, "name"));
        if (source === undefined || source === unknown) return [];
        const maps = ["data", "stringData", "binaryData"].map((each) => at(source.props, each));
        // An empty object is filled by somebody else.
        const isFilled = maps.some((map) => empty(map) === false);
        if (!isFilled || maps.some((map) => !isMissing(at(map, key)))) return [];
        const place = `${path}.${reference.path}.key`;
        const reason = `is ${key}, which ${source.name} doesn't have, so the container doesn't start`;
        return [{ resource, path: place, reason, fix: `set ${place} to a key of ${source.name}` }];
      }),
    ),
  );
}

const keySources = [
  ["configMapKeyRef", "core:ConfigMap"],
  ["secretKeyRef", "core:Secret"],
] as const;
