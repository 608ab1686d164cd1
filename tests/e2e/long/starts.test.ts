import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { types } from "@pulumi/kubernetes";
import { stringify } from "yaml";
import { waitContainerName } from "../../../components/service/startup-wait";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { ProjectCopy, succeeded } from "../support";

// A static program without a shell, which connects at once and never retries: in real pods, with Istio, CloudNativePG and enforced
// NetworkPolicies. Each test goes on from the one before it.

jest.setTimeout(1_800_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a hasty program in the mesh", onNodes);
else test.skip(`a hasty program in the mesh: ${obstacle}`, () => undefined);

type Pod = types.output.core.v1.Pod;

function onNodes(): void {
  const [stack, image] = ["hasty", "omega.local/hasty:1"];
  const project = new ProjectCopy();
  const kubectl = (...argv: string[]) => project.kubectl("-n", stack, ...argv);
  const podsOf = async (name: string): Promise<Pod[]> =>
    (await project.json<{ items: Pod[] }>("-n", stack, "get", "pods", "-l", `app.kubernetes.io/name=${name}`)).items;
  const uidsOf = async (name: string) => (await podsOf(name)).map(({ metadata }) => metadata.uid);
  const logOf = (pod: Pod | undefined, container: string) => kubectl("logs", pod?.metadata.name ?? "", "-c", container);

  async function podThat(name: string, holds: (pod: Pod) => boolean): Promise<Pod | undefined> {
    let found: Pod | undefined;
    const isThere = async () => (found = (await sleep(1000).then(() => podsOf(name))).find(holds)) !== undefined;
    await waitFor(`a pod of ${name} with ${String(holds)}`, isThere, 600);
    return found;
  }

  function update(worker: object, afterUpdate: object = {}) {
    const job = { like: "web", args: ["end"], retries: 0 };
    const config = {
      "omega:operators": { metricsServer: false },
      "omega:database": { engine: "postgres", gibibytes: 1 },
      "omega:services": [
        { name: "web", image, args: ["serve"], database: {}, replicas: 1, resources: { cpu: "10m", memory: "64Mi" } },
        // A call brings the mesh. Without metrics the autoscaler keeps one replica.
        {
          name: "worker",
          like: "web",
          port: "none",
          dependencies: [{ service: "web" }],
          replicas: { min: 1, max: 2 },
          ...worker,
        },
      ],
      "omega:jobs": [
        { ...job, name: "before", runs: "before-update" },
        { ...job, name: "after", runs: "after-update", ...afterUpdate },
        { ...job, name: "yearly", runs: "0 0 1 1 *" },
      ],
    };
    writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
    return project.update({ stack, environment: { OMEGA_NODES: "real" } });
  }

  beforeAll(async () => {
    const program = join(project.root, "hasty");
    const env = { ...process.env, CGO_ENABLED: "0" };
    execFileSync("go", ["build", "-o", program, join(__dirname, "hasty/main.go")], { env });
    const [paths, tools] = [rehearsalPaths(project.rehearsal), await provideNodeTools()];
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes: { count: 3, tools } });
    const own = { name: image, files: { "/hasty": program }, command: ["/hasty"] };
    importImages(join(paths.controlPlanes, realCluster), [own], tools);
  });
  afterAll(() => project.remove());

  test("jobs, a service and a worker connect at the first try", async () => {
    await succeeded(update({ args: ["linger"], pod: { spec: { terminationGracePeriodSeconds: 3600 } } }));
    for (const name of ["before", "web", "worker", "after"]) {
      const pods = await podsOf(name);
      expect(pods).toMatchObject([{ status: { containerStatuses: [{ name, restartCount: 0 }] } }]);
      expect(pods[0]?.spec.initContainers.slice(-2)).toMatchObject([
        { name: "istio-proxy" },
        { name: waitContainerName },
      ]);
      expect([await logOf(pods[0], waitContainerName), await logOf(pods[0], name)]).toEqual(["", "connected\n"]);
    }
  });

  test("an after-update job starts only when the last old pod is gone", async () => {
    const [[old], earlier] = [await podsOf("worker"), await uidsOf("after")];
    const updating = update({ args: ["work"] });
    const isRefused = ({ status }: Pod) => status.conditions?.some(({ message }) => /anti-affinity/.test(message));
    await podThat("after", isRefused);
    await podThat("worker", ({ metadata }) => metadata.uid === old?.metadata.uid && "deletionTimestamp" in metadata);
    // The kubelet doesn't shorten a grace period that has begun.
    await kubectl("delete", "pod", old?.metadata.name ?? "", "--force");
    await succeeded(updating);
    const pods = (await podsOf("after")).filter(({ metadata }) => !earlier.includes(metadata.uid));
    expect(pods).toMatchObject([{ status: { phase: "Succeeded" } }]);
  });

  test("one that fails also fails the update, and the next update tries it again", async () => {
    const tries = new Set(await uidsOf("after"));
    for (const count of [2, 3]) {
      const outcome = await update({ args: ["work"] }, { args: ["fail"] });
      expect(outcome).toMatchObject({ code: 1, output: expect.stringContaining('"after" failed after the services') });
      for (const uid of await uidsOf("after")) tries.add(uid);
      expect(tries.size).toBe(count);
    }
  });

  test("while the database is away a service starts anyway, and a cron job waits for it", async () => {
    const policy = ["-n", `${stack}-database`, "networkpolicy/database"];
    const { spec } = await project.json<{ spec: { ingress: object[] } }>("get", ...policy);
    const admit = (ingress: object[]) =>
      project.kubectl("patch", ...policy, "--type=merge", "--patch", JSON.stringify({ spec: { ingress } }));
    await admit([]);
    await kubectl("delete", "pods", "-l", "app.kubernetes.io/name=web");
    const web = await podThat("web", ({ status }) => status.containerStatuses?.[0]?.ready === true);
    expect(await logOf(web, waitContainerName)).toMatch(/^database-rw\S+:5432 accepts no connection after 30 s/);
    expect(await logOf(web, "web")).toBe("serving without the database\n");

    await kubectl("create", "job", "now", "--from=cronjob/yearly");
    await podThat("yearly", ({ status }) => status.initContainerStatuses?.at(-1)?.state.running !== undefined);
    await admit(spec.ingress);
    const ended = await podThat("yearly", ({ status }) => ["Succeeded", "Failed"].includes(status.phase));
    expect(await logOf(ended, "yearly")).toBe("connected\n");
  });

  test("a worker that crashes after 8 s fails the release: the old pod stays, and no job follows", async () => {
    const [[old], jobs] = [await uidsOf("worker"), await uidsOf("after")];
    const outcome = await update({ args: ["crash"], rolloutSeconds: 60 });
    expect(outcome).toMatchObject({ code: 1, output: expect.stringMatching(/worker-deployment.*no queue/s) });
    const kept = (await podsOf("worker")).find(({ metadata }) => metadata.uid === old);
    expect(kept?.status.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }]);
    expect(kept?.metadata).not.toHaveProperty("deletionTimestamp");
    expect(await uidsOf("after")).toEqual(jobs);
  });
}
