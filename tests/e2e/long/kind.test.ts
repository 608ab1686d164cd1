import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { withLoadBalancers } from "../../../cli/rehearsal/cluster/nodes/addresses";
import { startKind } from "../../../cli/rehearsal/cluster/nodes/kind";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { kindNodeImage } from "../../../cli/rehearsal/toolchain/catalog";
import { LocalClusters } from "../../harness/clusters";
import { provideTools } from "../../harness/tools";
import { ProjectCopy, run, succeeded } from "../support";

// The real kind, on stand-ins for Docker and Podman. No container runs: the API server that kind is told of has simulated nodes.
// A small server answers for `kubectl port-forward`.

jest.setTimeout(600_000);

const project = new ProjectCopy();
const behind = new LocalClusters();
const within = (...path: string[]) => join(behind.paths.root, ...path);
const usersKubeconfig = "apiVersion: v1\nkind: Config\ncurrent-context: work\n";
const environment = {
  ...{ PATH: `${within("bin")}:${process.env.PATH}`, KUBECONFIG: within("users-kubeconfig"), OMEGA_NODES: "" },
  ...{ CONTAINERS: within("containers"), STORE: within("images.json"), BEHIND: behind.paths.kubeconfig },
  ...{ KIND_EXPERIMENTAL_PROVIDER: "", KIND_CLUSTER_NAME: "mine", OMEGA_BUILDER: "" },
};

const omega = (command: string, argv: string[] = [], further = {}) => {
  const stack = ["stop", "reset"].includes(command) ? [] : ["--stack=try"];
  const env = project.environment({ ...environment, PULUMI_SKIP_CHECKPOINTS: "true", ...further });
  return run(process.execPath, ["bin/omega-platform.js", "rehearse", command, ...stack, ...argv], {
    cwd: project.root,
    env,
  });
};
const containers = (engine = "docker") =>
  readdirSync(within("containers", engine)).filter((name) => !name.startsWith("mine-"));
const ofNode = (node: string | undefined, file: string, engine = "docker") =>
  readFileSync(within("containers", engine, node ?? "", file), "utf8");
const callsOf = (pattern: RegExp) =>
  readFileSync(within("containers/calls"), "utf8")
    .split("\n")
    .filter((call) => pattern.test(call));
const addressIn = (output: string) => /^ {2}- web: (http:\/\/127\.0\.0\.1:\d+)$/m.exec(output)?.[1] ?? output;
const answerOf = (address: string) =>
  fetch(address).then(
    (response) => response.text(),
    () => "refused",
  );

function writeStack(further = {}): void {
  const web = { name: "web", build: "./app", port: 28080, replicas: 1 };
  writeFileSync(join(project.root, "Pulumi.try.yaml"), stringify({ config: { "omega:services": [web], ...further } }));
}
const writeSource = (text: string) => writeFileSync(join(project.root, "app/Dockerfile"), `FROM scratch\n# ${text}\n`);

beforeAll(async () => {
  const { kind, kubectl } = await provideTools(["kind", "kubectl"]);
  await behind.startClusters(["local-1"]);
  for (const folder of [within("bin"), within("containers"), join(project.root, "app")]) mkdirSync(folder);
  const harness = join(dirname(__dirname), "../harness");
  const engine = `require(${JSON.stringify(join(harness, "engine-stand-in.js"))})`;
  const forwarding = `require(${JSON.stringify(join(harness, "port-forward-stand-in.js"))})(${JSON.stringify(kubectl)})`;
  for (const [name, code] of Object.entries({ docker: engine, podman: engine, kubectl: forwarding }))
    writeFileSync(within("bin", name), `#!${process.execPath}\n${code};\n`, { mode: 0o755 });
  writeFileSync(environment.KUBECONFIG, usersKubeconfig);
  writeStack();
  writeSource("first");
  const env = project.environment({ ...environment, KIND_EXPERIMENTAL_PROVIDER: "docker" });
  await succeeded(run(kind, ["create", "cluster", "--kubeconfig", within("mine")], { env }));
});

afterAll(async () => {
  await omega("stop");
  rmSync(project.root, { recursive: true, force: true });
  await behind.remove();
});

let address = "";

test("kind's failure is reported with its log, and the next run tries again", async () => {
  const { code, output } = await omega("up", ["--nodes=kind"], { REFUSED: "run" });
  expect([code, output]).toEqual([1, expect.stringMatching(/the stand-in refuses run\nSee \S+kind\.log, and https:/)]);
  expect(output).not.toMatch(/^\s+at /m);
});

test("up creates a cluster of one node with a zone, loads the built image, and prints an address that answers", async () => {
  const output = await succeeded(omega("up", ["--nodes=kind"]));
  const [node, ...others] = containers();
  expect([node, others]).toEqual([expect.stringMatching(/^omega-[0-9a-f]{8}-control-plane$/), []]);
  expect(ofNode(node, "run")).toContain(kindNodeImage);
  expect(ofNode(node, "run")).toMatch(/--publish=127\.0\.0\.1:\d+:6443/);
  expect(ofNode(node, "kubeadm.conf")).toContain("topology.kubernetes.io/zone=local-1a");
  const image = behind.kubectl("-n try get deployment web -o jsonpath={..image}");
  expect(ofNode(node, "images")).toBe(`${image} archive of ${image.split("@sha256:")[1]}\n`);
  expect(output).toMatch(/Kubernetes \(the kind cluster omega-/);
  expect(output).not.toContain("Simulated:");
  address = addressIn(output);
  expect(await answerOf(address)).toMatch(/^service\/web /);
});

test("the address answers again after kubectl has ended", async () => {
  const before = await answerOf(`${address}/end`);
  await waitFor("another kubectl", async () => ![before, "refused"].includes(await answerOf(address)), 120);
  expect(await answerOf(address)).toMatch(/^service\/web /);
});

test("without the option, the next up loads a new image into the same cluster, and forwards the same port anew", async () => {
  const [runs, before] = [callsOf(/^docker run/), await answerOf(address)];
  writeSource("second");
  expect(addressIn(await succeeded(omega("up")))).toBe(address);
  expect(callsOf(/^docker run/)).toEqual(runs);
  expect(ofNode(containers()[0], "images").trim().split("\n")).toHaveLength(2);
  expect([before, "refused"]).not.toContain(await answerOf(address));
});

test("kubectl and status reach it", async () => {
  expect(await succeeded(omega("kubectl", ["--", "-n", "try", "get", "deploy", "-o", "name"]))).toBe(
    "deployment.apps/web\n",
  );
  expect(await succeeded(omega("status"))).toContain("web");
});

test("stop stops its node and its address, and up starts them with nothing to load or update", async () => {
  expect(await succeeded(omega("stop"))).toMatch(/Stopped: omega-/);
  expect([ofNode(containers()[0], "state"), await answerOf(address)]).toEqual(["stopped", "refused"]);
  const output = await succeeded(omega("up"));
  expect(output).toMatch(/on the nodes already[^]*There is nothing to update/);
  expect(await answerOf(addressIn(output))).toMatch(/^service\/web /);
});

test("a stack that has outgrown its cluster is refused, but goes down, which frees its address", async () => {
  writeStack({ "omega:database": { engine: "postgres", postgres: { highAvailability: true } } });
  const { code, output } = await omega("up");
  expect([code, output]).toEqual([1, expect.stringMatching(/needs 3 nodes, and kind can't add any .*: make reset/)]);
  await succeeded(omega("down"));
  expect([await answerOf(address), containers().length]).toEqual(["refused", 1]);
});

test("reset keeps the cluster's name while the engine doesn't answer, and then deletes only that cluster", async () => {
  const { code, output } = await omega("reset", [], { REFUSED: "all" });
  expect([code, output]).toEqual([1, expect.stringContaining("the engine of docker doesn't answer: start it")]);
  await succeeded(omega("reset"));
  expect([containers(), existsSync(project.rehearsal)]).toEqual([[], false]);
  expect(ofNode("mine-control-plane", "state")).toBe("running");
  expect(readFileSync(environment.KUBECONFIG, "utf8")).toBe(usersKubeconfig);
});

describe("with rootless Podman", () => {
  const paths = rehearsalPaths(within("podman"));
  const start = () => startKind(paths, 3, () => undefined);
  beforeAll(
    () =>
      void jest.replaceProperty(process, "env", {
        ...process.env,
        ...environment,
        KIND_EXPERIMENTAL_PROVIDER: "podman",
      }),
  );
  afterAll(() => jest.restoreAllMocks());

  test("three workers have a zone each, and get the images", async () => {
    const { containerds } = await start();
    const workers = containers("podman").filter((name) => name.includes("-worker"));
    const zones = workers.map(
      (node) => /topology\.kubernetes\.io\/zone=([\w-]+)/.exec(ofNode(node, "kubeadm.conf", "podman"))?.[1],
    );
    expect(zones).toEqual(["local-1a", "local-1b", "local-1c"]);
    expect(containerds.map(([engine, , , , node]) => [engine, node])).toEqual(workers.map((node) => ["podman", node]));
  });

  test("a load balancer gets its Service's address during an update", async () => {
    behind.kubectl("delete stages.kwok.x-k8s.io service-load-balancer");
    const cluster = await start();
    behind.kubectl("create service loadbalancer gateway --tcp=443");
    const read = (path: string) => behind.kubectl(`get service gateway -o jsonpath={${path}}`);
    await withLoadBalancers(
      waitFor("an address", async () => read(".status..ip") !== "", 120),
      cluster,
    );
    expect(read(".status..ip")).toBe(read(".spec.clusterIP"));
  });

  test("a cluster that was deleted by hand isn't silently replaced", async () => {
    rmSync(within("containers/podman"), { recursive: true });
    await expect(start()).rejects.toThrow(/podman no longer has the kind cluster omega-\w+: make reset/);
  });
});
