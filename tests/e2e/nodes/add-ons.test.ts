import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { ProcessGroup } from "../../../cli/rehearsal/cluster/control-plane/processes";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { builtImage } from "../../../cli/rehearsal/cluster/nodes/own-images";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { ProjectCopy, run, succeeded } from "../support";

jest.setTimeout(900_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe.each(["rehearse up", "pulumi up"])("a stack that grows by %s", grows);
else test.skip(`a stack that grows: ${obstacle}`, () => undefined);

function grows(command: string): void {
  const project = new ProjectCopy();
  const folder = join(project.rehearsal, "control-planes", realCluster);
  const hello = { stack: "hello", environment: { OMEGA_NODES: "" } };
  const addOns = (): string[] => new ProcessGroup(folder).names().filter((name) => /kwok|kube-router/.test(name));

  async function update(): Promise<string> {
    if (command === "rehearse up") return succeeded(project.update(hello));
    const script = `${await project.exports("hello")}\npulumi up --stack hello --yes --skip-preview`;
    return succeeded(run("bash", ["-ec", script], { cwd: project.root, env: project.environment() }));
  }

  /** Starts a pod in another namespace than the stack's. */
  async function startStranger(): Promise<void> {
    const name = "docker.io/library/busybox:1";
    const image = await builtImage(name)?.();
    importImages(folder, image ? [image] : [], await provideNodeTools(undefined, []));
    await project.kubectl("run", "stranger", `--image=${name}`, "--command", "--", "busybox", "sleep", "3600");
    await project.kubectl("wait", "pod/stranger", "--for=condition=Ready", "--timeout=120s");
  }

  /** Returns the service's answer, or the error. */
  function askAsStranger(): Promise<string> {
    const wget = ["busybox", "wget", "-qO-", "http://podinfo.hello.svc.cluster.local:9898/version"];
    return project.kubectl("exec", "stranger", "--", ...wget).catch(String);
  }

  afterAll(() => project.remove());

  test("starts without KWOK and kube-router, and any pod reaches it", async () => {
    await succeeded(project.update(hello));
    await succeeded(project.omega("kubectl", { ...hello, argv: ["--", "get", "pods"] }));
    expect(addOns()).toEqual([]);
    await startStranger();
    expect(await askAsStranger()).toContain('"version"');
  });

  test("has its first NetworkPolicy enforced", async () => {
    appendFileSync(join(project.root, "Pulumi.hello.yaml"), "  omega:networkPolicy: { enabled: true }\n");
    await update();
    await waitFor("a refused connection", async () => (await askAsStranger()).includes("Connection refused"), 60);
    const own = await project.kubectl("get", "endpointslices", "--namespace=hello", "--output=yaml");
    expect(own).toContain("ready: true");
    expect(addOns().includes("kwok")).toBe(command === "pulumi up");
  });

  test("gets its first volume", async () => {
    const volume = "port: 9898\n      replicas: 1\n      volumes: [{ path: /data, gibibytes: 1 }]";
    project.edit("Pulumi.hello.yaml", "port: 9898", volume);
    await update();
    const phases = "--output=jsonpath={.items[*].status.phase}";
    expect(await project.kubectl("get", "persistentvolumeclaims", "--namespace=hello", phases)).toBe("Bound");
  });
}
