import { Network } from "../../../cli/rehearsal/cluster/nodes/network";
import { run } from "../support";
import type { RunningShop } from "./running-shop";

/** Tests of the mesh, network rules and autoscalers, in the shop's cluster. */
export function meshTests(shop: RunningShop): void {
  /** What a request to a pod gets that comes from another network: the control plane's, or a node's. */
  const askPod = async (namespace: string, address: string) => {
    const curl = ["curl", "--silent", "--show-error", "--max-time", "5", `http://${address}`];
    return (await run("nsenter", [...Network.within(namespace).slice(1), ...curl])).output;
  };

  /** What a script prints in a container. */
  const inPod = (pod: string, container: string, script: string) =>
    shop.kubectl("-n", "shop", "exec", pod, "-c", container, "--", "/usr/local/bin/node", "--eval", script);

  const askFrom = (pod: string, url: string) =>
    inPod(
      pod,
      "order",
      `fetch("${url}").then(async (answer) => console.log(answer.status, await answer.text()), ({ cause }) => console.log(cause.code))`,
    );

  const fieldOf = (namespace: string, label: string, path: string) =>
    shop.kubectl("-n", namespace, "get", "pods", "-l", label, "-o", `jsonpath={.items[0].${path}}`);
  const ofService = (service: string, path: string) => fieldOf("shop", `app.kubernetes.io/name=${service}`, path);

  test("a caller without the right is refused by its certificate, whatever its labels", async () => {
    const [order = ""] = await shop.podsOf("order");
    const image = await ofService("order", 'spec.containers[?(@.name=="order")].image');
    // Has the labels of order, so that network rules let it call cart, and another ServiceAccount.
    const spec = {
      // It never becomes ready, so order's Service leaves it out.
      readinessGates: [{ conditionType: "example.com/never" }],
      securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: "RuntimeDefault" } },
      containers: [
        {
          ...{ name: "order", image, command: ["/usr/local/bin/node", "--eval", "setInterval(() => {}, 60_000)"] },
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
        },
      ],
    };
    await shop.kubectl(
      ...["-n", "shop", "run", "impostor", `--image=${image}`, "--labels=app.kubernetes.io/name=order"],
      // On two cores the shop requests nearly all CPU. This pod has no priority, so a sidecar's usual 100m may fit on no node.
      "--annotations=sidecar.istio.io/proxyCPU=10m",
      `--overrides=${JSON.stringify({ spec })}`,
    );
    try {
      await shop.kubectl("-n", "shop", "wait", "--for=condition=ContainersReady", "pod/impostor", "--timeout=300s");
    } catch (cause) {
      throw new Error(await shop.kubectl("-n", "shop", "describe", "pod/impostor"), { cause });
    }
    const url = "http://cart:8080/carts/nobodys";
    expect(await askFrom("impostor", url)).toBe("403 RBAC: access denied\n");
    await shop.kubectl("-n", "shop", "delete", "pod", "impostor", "--now");
    // The service itself answers.
    expect(await askFrom(order, url)).toMatch(/^\d+ \{/);
  });

  test("a pod refuses plain text", async () => {
    const nodeNames = (await shop.kubectl("get", "nodes", "-o", "name")).trim().split("\n").sort();
    // Network rules always admit the pod's own node, which checks its health.
    const own = shop.network.node(nodeNames.indexOf(`node/${await ofService("cart", "spec.nodeName")}`));
    expect(await askPod(own, `${await ofService("cart", "status.podIP")}:8080`)).toContain("Connection reset by peer");
  });

  test("and connections that no rule allows", async () => {
    const { name } = shop.network;
    const cart = await ofService("cart", "status.podIP");
    expect(await askPod(name, `${cart}:8080`)).toMatch(/Failed to connect|timed out/);
    const withoutRules = await fieldOf("kube-system", "k8s-app=kube-dns", "status.podIP");
    expect(await askPod(name, `${withoutRules}:8080/health`)).toBe("OK");
  });

  test("istiod's priority is as high as the gateway's", async () => {
    const ofGateway = await fieldOf("gateway", "app.kubernetes.io/name=gateway", "spec.priority");
    expect(await fieldOf("istio-system", "app=istiod", "spec.priority")).toBe(ofGateway);
  });

  test("autoscalers have real metrics", async () => {
    await shop.kubectl("-n", "shop", "wait", "--for=condition=ScalingActive", "hpa/catalog", "--timeout=300s");
  });

  test("a pod that is deleted is replaced without a failed request", async () => {
    // A new service starts with one pod, and its autoscaler adds the second.
    await shop.kubectl("-n", "shop", "rollout", "status", "deployment/catalog", "--timeout=300s");
    const available = ["get", "deployment/catalog", "-o", "jsonpath={.status.availableReplicas}"];
    expect(Number(await shop.kubectl("-n", "shop", ...available))).toBeGreaterThan(1);
    const [[cart = ""], [catalog = ""]] = await Promise.all([shop.podsOf("cart"), shop.podsOf("catalog")]);
    // From a pod, because the edge would answer for a service that fails. Calls of this class have a minute, and aren't repeated
    // once they have reached a replica.
    const calls = `(async () => {
      const statuses = new Set();
      while (!fs.existsSync("/tmp/replaced")) {
        const answer = await fetch("http://catalog:8080/health/live", { headers: { "x-omega-bulkhead": "background" } });
        const body = await answer.text();
        statuses.add(answer.ok ? answer.status : answer.status + " " + body);
        await timers.promises.setTimeout(100);
      }
      console.log(...statuses);
    })()`;
    const replace = async () => {
      await shop.kubectl("-n", "shop", "delete", "pod", catalog);
      await shop.kubectl("-n", "shop", "rollout", "status", "deployment/catalog", "--timeout=300s");
      await inPod(cart, "cart", 'fs.writeFileSync("/tmp/replaced", "")');
    };
    const [statuses] = await Promise.all([inPod(cart, "cart", calls), replace()]);
    expect(statuses).toBe("200\n");
  });
}
