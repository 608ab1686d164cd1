import { obstacleOfMachine } from "../rehearsal/cluster/nodes/choice";
import { screen } from "../rehearsal/shared/screen";
import { catalog, provideTools, type ToolName } from "./harness/tools";

/** Each is large or takes minutes to build, and is needed by `make test-long` only. */
const ofLongTests: string[] = [
  "barman",
  "chaos-controller-manager",
  "django",
  "keda-operator",
  "newest-kube-apiserver",
  "newest-kube-controller-manager",
  "newest-kube-scheduler",
  "plugin-barman-cloud",
  "plugin-barman-cloud-manifest",
  "pulumi-with-clouds",
  "pulumi-resource-kubernetes",
  "python",
  "rollouts-controller",
  "terraform-provider-aws",
  "weed",
] satisfies ToolName[];
/** For tests with real nodes, which not every machine can run. */
const ofNodes: string[] = [
  "buildah",
  "cloudnative-pg",
  "cloudnative-pg-manifest",
  "coredns",
  "docker-registry",
  "install-cni",
  "istio-bootstrap",
  "istio-cni",
  "kube-proxy",
  "kube-router",
  "kubelet",
  "metrics-server",
  "netavark",
  "node-packages",
  "pilot-agent",
  "podinfo",
  "socat",
  "valkey",
] satisfies ToolName[];
const areLong = process.argv.includes("long");
const unused = [...(areLong ? [] : ofLongTests), ...(obstacleOfMachine() === undefined ? [] : ofNodes)];
const names = (Object.keys(catalog) as ToolName[]).filter((name) => !unused.includes(name));

/** Before the tests, for a build beside them would starve what they start. */
provideTools(names, screen).catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
