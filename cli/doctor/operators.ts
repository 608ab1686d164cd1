import { charts, type Operator, releaseName } from "../../components/foundation/operators/charts";
import { ownerAnnotation, stackLabel } from "../../components/kubernetes/names";
import type { Settings } from "../../stack-file/values";
import {
  at,
  type Case,
  distinct,
  error,
  listAt,
  mapsIn,
  nameOf,
  ofKind,
  paths,
  type Read,
  type Rule,
  textAt,
} from "./case";

/** By their keys in `omega:operators`: the stack's Helm release, and a kind that shows one in a cluster. */
export const operators: Record<Operator | "istio", [release: string, apiVersion: string, kind: string]> = {
  istio: ["istio-base", "networking.istio.io/v1", "Sidecar"],
  gatewayApi: ["gateway-api-crds", "gateway.networking.k8s.io/v1", "HTTPRoute"],
  prometheus: ["kube-prometheus-stack", "monitoring.coreos.com/v1", "PrometheusRule"],
  certManager: ["cert-manager", "cert-manager.io/v1", "Certificate"],
  metricsServer: ["metrics-server", "metrics.k8s.io/v1beta1", "PodMetrics"],
  keda: ["keda", "keda.sh/v1alpha1", "ScaledObject"],
  chaosMesh: ["chaos-mesh", "chaos-mesh.org/v1alpha1", "Schedule"],
  argoRollouts: ["argo-rollouts", "argoproj.io/v1alpha1", "Rollout"],
  strimzi: ["strimzi-kafka-operator", "kafka.strimzi.io/v1", "Kafka"],
  dragonfly: ["dragonfly-operator", "dragonflydb.io/v1alpha1", "Dragonfly"],
  cloudNativePg: ["cloudnative-pg", "postgresql.cnpg.io/v1", "Cluster"],
  barmanCloud: ["plugin-barman-cloud", "barmancloud.cnpg.io/v1", "ObjectStore"],
  vitess: ["vitess-operator", "planetscale.com/v2", "VitessCluster"],
};

const regionLabel = "metadata.labels.omega-platform/region";
const releaseOf = (given: Case, name?: string) => ofKind(given, "Release").find((each) => each.name === name);
const groupOf = (apiVersion: unknown): string => String(apiVersion).replace(/^\w+\.(?=istio\.io)|\/.*/g, "");
const has = (api: Settings, kind: unknown): boolean => listAt(api, "resources").some((each) => each.kind === kind);
const ownerOf = (namespace: unknown): string => textAt(namespace, `metadata.labels.${stackLabel}`);

/** The stack's namespace, in its plan and in the cluster. */
function namespacesOf(given: Case, read: Read): { planned?: Settings; found?: Settings } {
  const isOwn = (each: Settings): boolean => nameOf(each) === given.namespace;
  return { planned: ofKind(given, "Namespace").find(isOwn), found: listAt(read(paths.namespaces)).find(isOwn) };
}

/** A program's namespace has no label that tells. So any namespace of its name may be its own. */
function isRunning(given: Case, read: Read): boolean {
  const { found } = namespacesOf(given, read);
  return given.isProgram === true ? found !== undefined : at(found, regionLabel) === given.region;
}

/** A rule for each operator: the stack must not install one that the cluster has. */
export const twice = Object.entries(operators).map(([key, [name, api, kind]]): Rule => (given, read) => {
  if (releaseOf(given, name) === undefined || !has(read(`/apis/${api}`), kind)) return [];
  const reason = `the stack would install ${name}, and the cluster has ${groupOf(api)} already`;
  const off = { [`operators.${key}`]: false };
  const { planned, found } = ownersOf(name, given, read);
  if (found !== "") return found === planned ? [] : error(`${reason}, from the stack ${found}`, off);
  if (!isRunning(given, read)) return error(`${reason}. Unless an update of this stack put it there:`, off);
  // To switch off an operator that the stack has installed would remove it.
  const test = `It is this stack's only if \`pulumi stack\` lists that Release. If not, \`pulumi preview\` says what to do`;
  return [{ level: "unknown", reason: `${reason}, without an owner's name. ${test}` }];
});

/** The stacks that the namespace of a release names, in the plan and in the cluster. Empty where it names none. */
function ownersOf(release: string, given: Case, read: Read): { planned: string; found: string } {
  const chart = Object.values(charts).find((each) => releaseName(each) === release);
  // A namespace that isn't the release's own says nothing about its owner.
  if (chart !== undefined && chart.podSecurity === undefined) return { planned: "", found: "" };
  const namespace = releaseOf(given, release)?.namespace;
  const ownerIn = (namespaces: Settings[]): string =>
    textAt(
      namespaces.find((each) => nameOf(each) === namespace),
      `metadata.annotations.${ownerAnnotation}`,
    );
  return { planned: ownerIn(ofKind(given, "Namespace")), found: ownerIn(listAt(read(paths.namespaces))) };
}

export const ownNamespace: Rule = (given, read) => {
  const { namespace } = given;
  if (!ofKind(given, "Namespace").some((each) => nameOf(each) === namespace)) return [];
  const { planned, found } = namespacesOf(given, read);
  if (found === undefined) return [];
  const fix = given.isProgram === true ? "give the Mesh another namespace" : "set another omega:namespace";
  const owner = ownerOf(found);
  if (owner !== "") {
    return owner === ownerOf(planned) ? [] : error(`the namespace ${namespace} belongs to the stack ${owner}: ${fix}`);
  }
  if (!isRunning(given, read)) return error(`the namespace ${namespace} exists`, { createNamespace: false });
  const reason = `the namespace ${namespace} exists, and doesn't name its project. Unless this stack has made it, ${fix}`;
  return [{ level: "warning", reason }];
};

/** A rule for each API group, whose kinds the stack or the cluster must define. An autoscaler needs the metrics'. */
export function kindRules({ objects }: Case): Rule[] {
  const used = objects.map(({ apiVersion = "v1", kind }) => [apiVersion, kind].map(String));
  if (objects.some(({ kind }) => kind === "HorizontalPodAutoscaler")) used.push(operators.metricsServer.slice(1));
  const groups = distinct(used.map(([api]) => groupOf(api)));
  return groups.map((group) => ruleOfGroup(group, used));
}

function operatorOf(group: string): { key?: string; release?: string } {
  for (const [key, [release, api]] of Object.entries(operators)) {
    if (groupOf(api) === group) return { key, release };
  }
  return {};
}

/** @param used the API version and the kind of each object */
function ruleOfGroup(group: string, used: string[][]): Rule {
  const { key, release } = operatorOf(group);
  return (given, read) => {
    const defined = ["v1", ...ofKind(given, "CustomResourceDefinition").map((each) => textAt(each, "spec.group"))];
    if (defined.includes(group) || releaseOf(given, release) !== undefined) return [];
    const missing = used.filter(([api, kind]) => groupOf(api) === group && !has(read(`/apis/${String(api)}`), kind));
    if (missing.length === 0) return [];
    const reason = `the cluster lacks ${distinct(missing.map((each) => each.join(" "))).join(", ")}`;
    if (ofKind(given, "Release").some(({ urn }) => !String(urn).includes("omega:index:")))
      return [{ level: "unknown", reason: `${reason}, unless a chart of your program brings that` }];
    if (given.isProgram === true && key !== undefined) {
      return error(`${reason}. Install the operator first, or let the Mesh do that: operators.${key}`);
    }
    // The stack never installs the Gateway API for a Gateway of the cluster.
    const keys = key === undefined || (key === "gatewayApi" && given.sections.ingress) ? [] : ["install", key];
    const off = keys.map((each) => `operators.${each}`).filter((path) => at(given.sections, path) === false);
    // Its key isn't true by default.
    if (key === "vitess" && given.sections.platform === undefined) off.push("operators.vitess");
    if (off.length === 0) return error(`${reason}. Install the operator first`);
    return error(reason, Object.fromEntries(off.map((path) => [path, true])));
  };
}

/** Istio's chart has a profile for each distribution whose CNI plug-ins are in folders of its own. */
export const istioCni: Rule = (given) => {
  const values = releaseOf(given, "istio-cni")?.values;
  const isChosen = mapsIn(values).some(({ platform, cniBinDir }) => (platform ?? cniBinDir) !== undefined);
  const [, distribution] = /[+-](k3s|gke)/.exec(given.version) ?? [];
  if (values === undefined || isChosen || distribution === undefined) return [];
  const reason = `Istio's CNI plug-in would go into a folder that ${distribution} doesn't use`;
  return error(reason, { "charts.istio-cni.values.global.platform": distribution });
};
