import fs from "node:fs";
import type { PlannedResource } from "../../../../../cli/plan/plan";
import { chooseNodes, isOnKind } from "../../../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../../../cli/rehearsal/shared/paths";
import { putProgram, useSandbox } from "../../toolchain/sandbox";

// Each machine has an empty tool cache, and on its PATH only scripts that succeed.

const sandbox = useSandbox();
const { platform, arch } = process;
const ofNodes = ["apt-get", "go", "micromamba", "ip", "nsenter", "openssl", "unshare"];
const withDocker = ["docker"];

function setSystem(system: string, architecture: string): void {
  Object.defineProperties(process, { platform: { value: system }, arch: { value: architecture } });
}

afterEach(() => {
  setSystem(platform, arch);
  jest.restoreAllMocks();
});

/** @param machine such as `linux x64 root` */
async function choose(machine: string, programs: string[], nodes?: string, types: string[] = []): Promise<string> {
  const [system = "", architecture = "", user] = machine.split(" ");
  setSystem(system, architecture);
  jest.spyOn(process as { getuid(): number }, "getuid").mockReturnValue(user === "root" ? 0 : 1000);
  const { accessSync } = fs;
  jest.spyOn(fs, "accessSync").mockImplementation((path, mode) => {
    if (path !== "/sys/fs/cgroup") accessSync(path, mode);
  });
  for (const name of programs) putProgram(sandbox.programs, name, "#!/bin/sh\n");
  process.env.PATH = sandbox.programs;
  const paths = rehearsalPaths(sandbox.root);
  const resources = types.map((type) => ({ type, name: "it", props: {} }) as PlannedResource);
  let said = "";
  const chosen = await chooseNodes(
    paths,
    "hello",
    { nodes },
    resources,
    async () => true,
    (line) => (said = line),
  );
  expect(isOnKind(paths, "hello", chosen.choice)).toBe(said.startsWith("nodes: kind"));
  expect(chosen.nodes).toBe(said.startsWith("nodes: simulated") ? 0 : 1);
  return said;
}

test.each([
  ["linux x64 root", ofNodes, "real, because"],
  ["linux x64 root", ofNodes.filter((name) => name !== "go"), "simulated, because go can't be found"],
  ["linux arm64 root", ofNodes, "simulated, because coredns can't be installed here"],
  ["linux x64 user", withDocker, "simulated, because only root"],
  ["darwin arm64 user", withDocker, "kind, because kube-apiserver, kube-controller-manager, kube-scheduler can't"],
  [
    "darwin arm64 user",
    [...withDocker, "go"],
    "simulated, because containers need Linux. Kubernetes must be compiled for them first. NODES=kind runs",
  ],
])("on %s with %j the nodes are %s", async (machine, programs, reason) => {
  expect(await choose(machine, programs)).toContain(`nodes: ${reason}`);
});

test("a Mac without Go and Docker is told of both", async () => {
  await expect(choose("darwin arm64 user", [])).rejects.toThrow(/simulated: .*\bgo\b.*\n.*needs docker or podman/);
});

test("kind isn't chosen for a stack that needs AWS, nor against the user's choice", async () => {
  expect(await choose("darwin x64 user", withDocker, "simulated")).toContain("simulated, because you chose");
  jest.restoreAllMocks();
  const onAws = choose("darwin x64 user", withDocker, undefined, ["aws:eks/cluster:Cluster"]);
  await expect(onAws).rejects.toThrow("kind: the stack needs AWS");
});

test("real nodes are refused before any build if a chart's tool can't be had", async () => {
  const withChart = choose("linux x64 root", ofNodes, "real", ["kubernetes:helm.sh/v3:Release"]);
  await expect(withChart).rejects.toThrow(/envoy.* can't be installed here.*python3/);
});
