import { alone, app, tables } from "../cases";
import { agent, ofChart } from "../chart-objects";
import { evaluate } from "../evaluate";
import { object } from "../reliability-fixture";
import { testReworded } from "../reworded";

const agents = tables("hardened-containers");
const devicePlugin = agent("/var/lib/kubelet/device-plugins");
const agentContext = `DaemonSet/agent ${app}.securityContext`;
agents.accepts("a chart's privileged device plug-in", [ofChart(devicePlugin)]);
agents.adds("a chart's privileged agent that reads logs", [ofChart(agent("/var/log"))], agentContext);
agents.finds("the program's own privileged device plug-in", [devicePlugin], agentContext);

testReworded("hardened-containers", {
  type: "kubernetes:apps/v1:Deployment",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { template: { spec: { containers: [{ name: "app" }] } } },
  },
  words: "keeps default capabilities",
  fingerprint: "ee54ade9baef56b4",
});

testReworded("hardened-containers", {
  type: "kubernetes:apps/v1:Deployment",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { template: { spec: { containers: [{ name: "app", securityContext: { runAsUser: 101 } }] } } },
  },
  words: "its user isn't root",
  fingerprint: "6dd520ff92068939",
});

testReworded("hardened-containers", {
  type: "kubernetes:apps/v1:Deployment",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { template: { spec: { nodeSelector: { "kubernetes.io/os": "windows" }, containers: [{ name: "app" }] } } },
  },
  words: "may run as an administrator",
  fingerprint: "6dd520ff92068939",
});

const withPod = (spec: object) =>
  object("apps/v1:Deployment", "web", { spec: { template: { spec: { containers: [{ name: "web" }], ...spec } } } });

const messagesOf = (spec: object): string[] =>
  evaluate([withPod(spec)], alone("hardened-containers")).map(({ message }) => message);

test.each([
  [undefined, undefined, "it may run as root"],
  [101, undefined, "its user isn't root"],
  [0, 101, "its user isn't root"],
  [101, 0, "it runs as root"],
])("with the user %s in the pod and %s in the container, %s", (ofPod, own, words) => {
  const containers = [{ name: "web", securityContext: { runAsUser: own } }];
  const [message = ""] = messagesOf({ securityContext: { runAsUser: ofPod }, containers });
  expect(message.match(/it may run as root|its user isn't root|it runs as root/g)).toEqual([words]);
});

const onSystems = (...terms: string[][]): object => {
  const nodeSelectorTerms = terms.map((values) => ({
    matchExpressions: [{ key: "kubernetes.io/os", operator: "In", values }],
  }));
  return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } };
};

test.each([
  [{ nodeSelector: { "kubernetes.io/os": "windows" } }, false],
  [{ nodeSelector: { "beta.kubernetes.io/os": "windows" } }, false],
  [onSystems(["windows"]), false],
  [onSystems(["windows", "linux"]), true],
  [onSystems(["windows"], ["linux"]), true],
  [onSystems(), true],
  [{ ...onSystems(["windows"]), os: { name: "linux" } }, true],
])("a pod with %j needs Linux's hardening: %s", (spec, isNeeded) => {
  expect(messagesOf(spec).map((message) => message.includes("seccompProfile"))).toEqual([isNeeded]);
});

agents.finds(
  "a pod that selects Windows, as every version did",
  [withPod({ nodeSelector: { "kubernetes.io/os": "windows" } })],
  `Deployment/web ${app}.securityContext.runAsNonRoot`,
);

test("a chart's pod has one violation for all of its containers", () => {
  const own = withPod({ initContainers: [{ name: "wait" }] });
  expect(evaluate([own], alone("hardened-containers"))).toHaveLength(2);
  expect(evaluate([ofChart(own)], alone("hardened-containers"))).toMatchObject([
    { message: expect.stringContaining("(in web, wait)") },
  ]);
});
