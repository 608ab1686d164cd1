import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { actionOf, matchesHost, type MeshConfig, meshSettings } from "../resources/istio";
import {
  displayName,
  kindOf,
  namespaceOf,
  objectName,
  ofKind,
  replicatedWorkloads,
  selects,
} from "../resources/kubernetes";
import { checkClaimedNodes, checkTolerations } from "../resources/dedicated-nodes";
import { pathStep } from "../resources/requirements";
import { at, equal, every, isMissing, isRecord, list, present, some, textOf, type Value } from "../resources/values";

interface IsolationConfig extends Pick<MeshConfig, "clusterDomain"> {
  isolationLabel: string;
  nodeLabel: string;
}

const settings = {
  isolationLabel: {
    type: "string",
    description: "Label whose value dedicated marks the isolated pods.",
    default: "omega-platform/isolation",
  },
  nodeLabel: {
    type: "string",
    description: "Label and taint of dedicated nodes, by which they are recognised in a stack without NodePools.",
    default: "omega-platform/dedicated-to",
  },
  clusterDomain: meshSettings.clusterDomain,
} as const;

/** PCI DSS calls this segmentation: everything that can reach these pods, or shares their nodes, is in the same scope. */
export const dedicatedIsolation = definePolicy<IsolationConfig>({
  name: "dedicated-isolation",
  family: "workloads",
  principle: "Ω7",
  severity: "critical",
  description:
    "Pods with dedicated isolation have their own namespace, and nodes whose taint no other pods tolerate. No gateway routes to them, and no chaos experiment hits them.",
  protects:
    "one compromised service or node that gives access to card data, and brings the whole platform into the scope of PCI DSS",
  fix: "give them their own namespace and a tainted NodePool, allow only declared services to call them, and leave them out of experiments",
  url: "https://docs.aws.amazon.com/whitepapers/latest/architecting-amazon-eks-for-pci-dss-compliance/architecting-amazon-eks-for-pci-dss-compliance.html",
  settings,
  stack: (resources, { isolationLabel, nodeLabel, clusterDomain }) => {
    const isDedicated = (resource: Resource): boolean =>
      at(resource.props, ...templatePath, "metadata", "labels", isolationLabel) === "dedicated";
    return [
      ...replicatedWorkloads(resources)
        .filter(isDedicated)
        .flatMap((workload) => [
          ...checkNamespace(workload, resources, isolationLabel),
          ...checkNodes(workload, resources),
          ...checkRoutes(workload, resources),
          ...checkGateways(workload, resources),
          ...checkExperiments(workload, resources),
          ...checkFaults(workload, resources, clusterDomain),
        ]),
      ...addedIn("0.2.0", checkClaimedNodes(resources, nodeLabel, isolationLabel)),
    ];
  },
});

const nameLabel = "app.kubernetes.io/name";

const templatePath = ["spec", "template"];

const labelsOf = (resource: Resource) => at(resource.props, "metadata", "labels");

function checkNamespace(workload: Resource, resources: readonly Resource[], label: string): Finding[] {
  const namespace = namespaceOf(workload);
  const known = ofKind(resources, "core:Namespace").filter((each) => equal(objectName(each), namespace) === true);
  const unmarked = known
    .filter((each) => isMissing(at(labelsOf(each), label)))
    .map((resource) => ({
      resource,
      path: "metadata.labels",
      reason: `lack ${label}, although the namespace has the isolated pods of ${displayName(objectName(workload))}`,
      fix: `add ${label}: dedicated to metadata.labels`,
    }));
  const own = at(workload.props, ...templatePath, "metadata", "labels", nameLabel);
  const others = replicatedWorkloads(resources).filter(
    (other) =>
      equal(namespaceOf(other), namespace) === true &&
      equal(at(other.props, ...templatePath, "metadata", "labels", nameLabel), own) === false,
  );
  return [
    ...unmarked,
    ...others.map((resource) => ({
      resource,
      path: "metadata.namespace",
      reason: `is ${displayName(namespace)}, which only the isolated ${displayName(own)} may use`,
      fix: "set metadata.namespace to another one",
    })),
  ];
}

/** If the stack has node pools, the workload must select one of its own, with a taint that keeps other pods away. */
function checkNodes(workload: Resource, resources: readonly Resource[]): Finding[] {
  const pools = ofKind(resources, "karpenter.sh:NodePool");
  if (pools.length === 0) return [];
  const path = "spec.template.spec.nodeSelector";
  const selector = at(workload.props, ...path.split("."));
  const wanted = isRecord(selector) ? Object.entries(selector) : [];
  const chosen = pools.filter((pool) => {
    const labels = at(pool.props, ...templatePath, "metadata", "labels");
    return wanted.length > 0 && wanted.every(([key, value]) => equal(at(labels, key), value) !== false);
  });
  if (chosen.length === 0) {
    return [{ resource: workload, path, reason: "selects no NodePool, so its pods share nodes with others" }];
  }
  return chosen.flatMap((pool) => {
    if (Array.isArray(at(pool.props, ...templatePath, "spec", "taints"))) {
      return addedIn("0.2.0", checkTolerations(pool, workload, resources));
    }
    const reason = `is not set, so other pods can run on the nodes of ${displayName(objectName(workload))}`;
    return [{ resource: pool, path: "spec.template.spec.taints", reason }];
  });
}

function checkRoutes(workload: Resource, resources: readonly Resource[]): Finding[] {
  return ofKind(resources, "gateway.networking.k8s.io:HTTPRoute", "gateway.networking.k8s.io:GRPCRoute").flatMap(
    (resource) =>
      list(at(resource.props, "spec", "rules")).flatMap((rule, index) =>
        list(at(rule, "backendRefs")).flatMap((backend, position): Finding[] => {
          const namespace = at(backend, "namespace") ?? namespaceOf(resource);
          const isIt =
            equal(at(backend, "name"), objectName(workload)) === true &&
            equal(namespace, namespaceOf(workload)) === true;
          const path = `spec.rules[${index}].backendRefs[${position}]`;
          return isIt
            ? [{ resource, path, reason: `routes external requests to ${displayName(objectName(workload))}` }]
            : [];
        }),
      ),
  );
}

/** Reports rules that let a gateway call the workload. */
function checkGateways(workload: Resource, resources: readonly Resource[]): Finding[] {
  const gateways = ofKind(resources, "gateway.networking.k8s.io:Gateway", "networking.istio.io:Gateway")
    .map(namespaceOf)
    .filter((namespace) => typeof namespace === "string");
  const isOfWorkload = (each: Resource) => equal(namespaceOf(each), namespaceOf(workload)) === true;
  const allowed = ofKind(resources, "security.istio.io:AuthorizationPolicy")
    .filter((policy) => isOfWorkload(policy) && actionOf(policy) === "ALLOW")
    .flatMap((resource) =>
      list(at(resource.props, "spec", "rules")).flatMap((rule, index) =>
        list(at(rule, "from")).flatMap((from, position) =>
          list(at(from, "source", "principals")).flatMap((principal, place): Finding[] => {
            const isGateway = gateways.some((namespace) => textOf(principal).includes(`/ns/${namespace}/`));
            const path = `spec.rules[${index}].from[${position}].source.principals[${place}]`;
            return isGateway ? [{ resource, path, reason: "is a gateway, which forwards external requests" }] : [];
          }),
        ),
      ),
    );
  const reached = ofKind(resources, "networking.k8s.io:NetworkPolicy")
    .filter(isOfWorkload)
    .flatMap((resource) =>
      list(at(resource.props, "spec", "ingress")).flatMap((rule, index): Finding[] => {
        const from = at(rule, "from");
        const path = `spec.ingress[${index}].from`;
        if (isMissing(from) || (Array.isArray(from) && from.length === 0)) {
          return [{ resource, path, reason: "is empty, which allows everybody" }];
        }
        const isGateway = list(from).some((peer) =>
          gateways.some(
            (gateway) => gateway === at(peer, "namespaceSelector", "matchLabels", "kubernetes.io/metadata.name"),
          ),
        );
        return isGateway ? [{ resource, path, reason: "allows a gateway's namespace" }] : [];
      }),
    );
  return [...allowed, ...reached];
}

/** Reports experiments of Chaos Mesh that may choose the workload's pods. */
function checkExperiments(workload: Resource, resources: readonly Resource[]): Finding[] {
  const namespace = namespaceOf(workload);
  const labels = at(workload.props, ...templatePath, "metadata", "labels");
  return resources
    .filter((each) => kindOf(each).startsWith("chaos-mesh.org:"))
    .flatMap((resource) =>
      selectorsIn(at(resource.props, "spec"), "spec").flatMap(({ path, selector }): Finding[] => {
        const isHit = every([
          // One without any namespace is a matter of contained-chaos.
          some([
            ...list(at(selector, "namespaces")).map((each) => equal(each, namespace)),
            typeof namespace === "string" && present(at(selector, "pods", namespace)),
          ]),
          selects(
            { matchLabels: at(selector, "labelSelectors"), matchExpressions: at(selector, "expressionSelectors") },
            labels,
          ),
        ]);
        const reason = `selects the isolated pods of ${displayName(objectName(workload))}`;
        const fix = `leave the namespace ${displayName(namespace)} out of ${path}.namespaces`;
        return isHit === true ? [{ resource, path: `${path}.namespaces`, reason, fix }] : [];
      }),
    );
}

/** Every selector below a value: an experiment has it in the field of its kind, and a workflow in those of its templates. */
function selectorsIn(value: Value, path: string): { path: string; selector: Value }[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => selectorsIn(item, `${path}[${index}]`));
  if (!isRecord(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const place = `${path}${pathStep(key)}`;
    return key === "selector" ? [{ path: place, selector: inner }] : selectorsIn(inner, place);
  });
}

/** Reports faults that the mesh injects into requests to the workload, also those for tests. */
function checkFaults(workload: Resource, resources: readonly Resource[], clusterDomain: string): Finding[] {
  const name = objectName(workload);
  return ofKind(resources, "networking.istio.io:VirtualService").flatMap((service) =>
    list(at(service.props, "spec", "http")).flatMap((route, index): Finding[] => {
      const destinations = list(at(route, "route")).map((each) => at(each, "destination", "host"));
      const hosts = destinations.length > 0 ? destinations : list(at(service.props, "spec", "hosts"));
      const isHit = every([
        present(at(route, "fault")),
        some(hosts.map((host) => matchesHost(host, namespaceOf(service), name, namespaceOf(workload), clusterDomain))),
      ]);
      const path = `spec.http[${index}].fault`;
      const reason = `hits requests to the isolated ${displayName(name)}`;
      return isHit === true ? [{ resource: service, path, reason, fix: `leave ${path} out` }] : [];
    }),
  );
}
