import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { get } from "../../../rehearsal/engines/http";
import { obstacleOfMachine } from "../../../rehearsal/nodes/choice";
import { Network } from "../../../rehearsal/nodes/network";
import { realCluster } from "../../../rehearsal/nodes/nodes";
import { ProjectCopy, run, succeeded } from "../support";

// Pods in containers, on nodes with network policies in force. All tests share the cluster.

jest.setTimeout(900_000);

const image = "omega.local/test:1";
const host = "api.example.com";
const stacks = {
  mesh: {
    ...{ scope: "single", environment: "test", regions: [{ name: "local" }] },
    operators: { highlyAvailable: false, prometheus: false, keda: false },
    gateway: { hosts: [host], sources: ["10.88.0.0/16"], size: "small" },
    services: [
      {
        ...{ name: "front", version: "1.0.0", image, capabilities: ["testing"], replicas: { min: 2, max: 2 } },
        dependencies: [{ service: "back", idempotent: true }],
        routes: [{ path: "/front", isPublic: true }],
      },
      { name: "back", version: "1.0.0", image, capabilities: ["testing"], replicas: { min: 2, max: 2 } },
    ],
  },
};

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("pods in containers", onNodes);
else test.skip(`pods in containers: ${obstacle}`, () => undefined);

function onNodes(): void {
  const project = new ProjectCopy();
  const network = new Network(join(project.rehearsal, "control-planes", realCluster));
  /** @param OMEGA_NODES Default: the command chooses */
  const up = (stack: string, OMEGA_NODES = "") =>
    succeeded(project.omega("up", { stack, environment: { OMEGA_NODES } }));

  /** The command for work on this repository. */
  const nodes = (...argv: string[]) =>
    succeeded(
      run(process.execPath, ["--require", "tsx/cjs", "rehearsal/nodes/cli.ts", ...argv], {
        cwd: project.root,
        env: project.environment(),
      }),
    );

  beforeAll(async () => {
    for (const [name, sections] of Object.entries(stacks)) {
      const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
      writeFileSync(join(project.root, `Pulumi.${name}.yaml`), stringify({ config }));
    }
    await nodes("start", "3");
    const files = [`/application.js=${join(__dirname, "application.js")}`, `/usr/local/bin/node=${process.execPath}`];
    await nodes("image", image, ...files, "--", "/usr/local/bin/node", "/application.js");
  });

  afterAll(async () => {
    await project.remove();
    // Also those of a test that failed.
    expect(readdirSync("/run/netns").filter((name) => name.startsWith(network.name))).toEqual([]);
    expect(existsSync(`/sys/fs/cgroup/cpu/${network.name}`) || existsSync(`/sys/fs/cgroup/${network.name}`)).toBe(
      false,
    );
  });

  describe("a service without a mesh", () => {
    const version = async (output: string) => {
      const [, port] = /podinfo: http:\/\/127\.0\.0\.1:(\d+)/.exec(output) ?? [];
      return JSON.parse((await get(Number(port), "/version")).body) as object;
    };

    test("answers at the address that the command prints", async () => {
      expect(await version(await up("hello"))).toHaveProperty("version");
    });

    test("and at once when it was stopped in between", async () => {
      await succeeded(project.omega("stop"));
      expect(await version(await up("hello"))).toHaveProperty("version");
    });
  });

  describe("services in a mesh, behind a gateway", () => {
    interface Pod {
      metadata: { name: string };
      spec: { nodeName: string };
      status: { podIP: string };
    }
    const podsOf = async (service: string) =>
      (await project.json<{ items: Pod[] }>("-n", "shop", "get", "pods", "-l", `app.kubernetes.io/name=${service}`))
        .items;

    /** What a request through the gateway gets, by the command that `make up` prints. */
    let request: string[];
    const ask = async (path = "") => {
      const [command = "", ...argv] = request;
      return (
        await run(command, [
          "--silent",
          "--show-error",
          "--max-time",
          "20",
          ...argv.slice(0, -1),
          `${argv.at(-1)}${path}`,
        ])
      ).output;
    };

    /** What a request to a pod gets that comes from another network: the control plane's, or a node's. */
    const askPod = async (namespace: string, address: string) =>
      (
        await run("nsenter", [
          ...Network.within(namespace).slice(1),
          "curl",
          "--silent",
          "--show-error",
          "--max-time",
          "5",
          `http://${address}`,
        ])
      ).output;

    /** What a program in a pod gets. */
    const askFrom = (pod: string, url: string) =>
      project.kubectl(
        ...["-n", "shop", "exec", pod, "--", "/usr/local/bin/node", "--eval"],
        `fetch("${url}").then(async (answer) => console.log(answer.status, await answer.text()), ({ cause }) => console.log(cause.code))`,
      );

    beforeAll(async () => {
      const [, command = ""] = /gateway: (curl .*)/.exec(await up("mesh", "real")) ?? [];
      request = command.split(" ");
    });

    test("a request passes the gateway, and reaches a declared dependency", async () => {
      expect(await ask()).toBe("front");
      expect(await ask("/call/back:8080/")).toBe("200 back");
    });

    /** Has the labels of front, so that network rules let it call back, and another ServiceAccount. */
    const impostor = {
      ...{ apiVersion: "v1", kind: "Pod" },
      metadata: { name: "impostor", namespace: "shop", labels: { "app.kubernetes.io/name": "front" } },
      spec: {
        // It never becomes ready, so front's Service leaves it out.
        readinessGates: [{ conditionType: "example.com/never" }],
        securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: "RuntimeDefault" } },
        containers: [
          {
            name: "main",
            image,
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
          },
        ],
      },
    };

    test("a caller without the right is refused by its certificate, whatever its labels", async () => {
      const file = join(project.root, "impostor.json");
      writeFileSync(file, JSON.stringify(impostor));
      await project.kubectl("apply", "-f", file);
      await project.kubectl("-n", "shop", "wait", "--for=condition=ContainersReady", "pod/impostor", "--timeout=120s");
      expect(await askFrom("impostor", "http://back:8080/")).toBe("403 RBAC: access denied\n");
      // Without requests of CPU, it would also keep front's autoscaler from counting.
      await project.kubectl("-n", "shop", "delete", "pod", "impostor", "--now");
      const [front] = await podsOf("front");
      expect(await askFrom(front?.metadata.name ?? "", "http://back:8080/")).toBe("200 back\n");
    });

    test("a pod refuses plain text", async () => {
      const [back] = await podsOf("back");
      const nodeNames = (await project.kubectl("get", "nodes", "-o", "name")).trim().split("\n").sort();
      // Network rules always admit the pod's own node, which checks its health.
      const own = network.node(nodeNames.indexOf(`node/${back?.spec.nodeName}`));
      expect(await askPod(own, `${back?.status.podIP}:8080`)).toContain("Connection reset by peer");
    });

    test("and connections that no rule allows", async () => {
      const [back] = await podsOf("back");
      expect(await askPod(network.name, `${back?.status.podIP}:8080`)).toMatch(/Failed to connect|timed out/);
      const { items } = await project.json<{ items: Pod[] }>("-n", "hello", "get", "pods");
      expect(await askPod(network.name, `${items[0]?.status.podIP}:9898/version`)).toContain("version");
    });

    test("istiod's priority is as high as the gateway's", async () => {
      const priority = (namespace: string, ...selector: string[]) =>
        project.kubectl("-n", namespace, "get", "pods", ...selector, "-o", "jsonpath={.items[0].spec.priority}");
      expect(await priority("istio-system", "-l", "app=istiod")).toBe(await priority("gateway"));
    });

    test("autoscalers have real metrics", async () => {
      await project.kubectl("-n", "shop", "wait", "--for=condition=ScalingActive", "hpa/front", "--timeout=120s");
    });

    test("a pod that is deleted is replaced without a failed request", async () => {
      const before = (await podsOf("back")).map(({ metadata }) => metadata.name);
      let isReplaced = false;
      const replaced = project.kubectl("-n", "shop", "delete", "pod", before[0] ?? "").then(async () => {
        await project.kubectl("-n", "shop", "rollout", "status", "deployment/back", "--timeout=120s");
        isReplaced = true;
      });
      const answers = new Set<string>();
      while (!isReplaced) answers.add(await ask("/call/back:8080/"));
      await replaced;
      expect([...answers]).toEqual(["200 back"]);
    });
  });
}
