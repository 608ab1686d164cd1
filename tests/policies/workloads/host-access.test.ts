import { alone, changed, fixesOf, pod, tables, web } from "../cases";
import { agent, ofChart } from "../chart-objects";
import { evaluate } from "../evaluate";
import { testReworded } from "../reworded";
import { reported } from "../shared-causes";

test("the fix for a node's directory keeps its files", () => {
  const stack = changed([[web, `${pod}.volumes`, [{ name: "data", hostPath: { path: "/srv/data" } }]]]);
  expect(fixesOf("host-access", stack)).toEqual([
    expect.stringMatching(/^copy the files of hostPath to a persistentVolumeClaim/),
  ]);
});

const access = tables("host-access");
const devicePlugins = "/var/lib/kubelet/device-plugins";
for (const directory of [devicePlugins, "/var/lib/kubelet/plugins_registry/", "/opt/cni/bin"]) {
  access.accepts(`a chart's DaemonSet that mounts ${directory}`, [ofChart(agent(directory))]);
}
access.adds(
  "a chart's DaemonSet that mounts all of the kubelet's files",
  [ofChart(agent("/var/lib/kubelet"))],
  `DaemonSet/agent ${pod}`,
);
access.adds(
  "a chart's Deployment that mounts the directory of device plug-ins",
  [ofChart(agent(devicePlugins, "Deployment"))],
  "Deployment/agent spec.template.spec",
);
access.finds(
  "the program's own device plug-in without a reason",
  [agent(devicePlugins)],
  `DaemonSet/agent ${pod}.hostNetwork`,
  `DaemonSet/agent ${pod}.volumes[0].hostPath.path`,
);

test("a chart's DaemonSet with the node's network and /proc has one violation, which names both", () => {
  const found = evaluate([ofChart(agent("/proc"))], alone("host-access"));
  expect(found.map(({ message }) => message)).toEqual([expect.stringContaining("uses its node's hostNetwork, /proc")]);
});

testReworded("host-access", {
  type: "kubernetes:apps/v1:Deployment",
  props: { metadata: { name: "app", namespace: "shop" }, spec: { template: { spec: { hostNetwork: true } } } },
  words: "aren't isolated from their node",
  fingerprint: "e38ee06900af0b4e",
});

testReworded("host-access", {
  type: "kubernetes:apps/v1:Deployment",
  props: {
    metadata: { name: "app", namespace: "shop" },
    spec: { template: { spec: { volumes: [{ name: "files", hostPath: { path: "/srv/files" } }] } } },
  },
  words: "reach files of their node",
  fingerprint: "d208f15f84721ba7-e3b0c44298fc1c14",
});

test("all that a chart's Deployment uses of its node is one violation", () => {
  const own = agent("/proc", "Deployment");
  expect(reported("host-access", [own])).toHaveLength(2);
  expect(reported("host-access", [ofChart(own)])).toHaveLength(1);
});
