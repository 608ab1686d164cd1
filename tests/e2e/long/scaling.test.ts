import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { stringify } from "yaml";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { messageOf } from "../../../cli/shared/errors";
import { alertGroups } from "../../../components/observability/alerts";
import { proxyMonitorSpec } from "../../../components/observability/scraping";
import { prometheusService } from "../../../components/shared/prometheus-address";
import { Gateway } from "../../../examples/shop/run/gateway";
import { provideTools } from "../../harness/tools";
import { ProjectCopy, succeeded } from "../support";
import { startKeda } from "./scaling/keda";
import { type Monitor, type Pod, prometheusImage, prometheusObjects } from "./scaling/prometheus";

// Pods, Istio with its agent and Envoy, Prometheus, KEDA and Kubernetes' autoscaler are real, and the stack's objects are unchanged.
// Each test goes on from the one before it.

jest.setTimeout(1_200_000);

const stack = "waiting";
const host = "waiting.example";
const image = "omega.local/waiting/web:1";
const web = {
  name: "web",
  image,
  resources: { cpu: "50m" },
  replicas: { min: 1, max: 5 },
  containerConcurrency: 4,
  targetConcurrency: 20,
  routes: [{ path: "/", isPublic: true, timeoutMilliseconds: 600_000 }],
};
const config = {
  "omega:defaultsVersion": "0.6.0",
  // Without metrics-server only requests can add a replica.
  "omega:operators": { highlyAvailable: false, metricsServer: false },
  "omega:gateway": { hosts: [host], sources: ["10.0.0.0/8"], size: "small" },
  "omega:services": [web],
};
/** Running requests, and a full queue. */
const heldByReplica = web.containerConcurrency + 50;

/** An error counts as "not yet". A timeout names the last error as its cause. */
async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  let cause: unknown;
  const check = async (): Promise<boolean> => {
    await sleep(3000);
    try {
      return await holds();
    } catch (error) {
      cause = error;
      return false;
    }
  };
  try {
    await waitFor(what, check, 400);
  } catch (error) {
    throw new Error(messageOf(error), { cause });
  }
}

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a service whose requests take minutes", onNodes);
else test.skip(`a service whose requests take minutes: ${obstacle}`, () => undefined);

function onNodes(): void {
  const project = new ProjectCopy();
  const paths = rehearsalPaths(project.rehearsal);
  const cluster = join(paths.controlPlanes, realCluster);
  const kubectl = (...argv: string[]) => project.kubectl("-n", stack, ...argv);
  let gateway: Gateway;

  /** It is a POST, because the gateway would hide a failed GET by trying again. */
  async function post(path: string): Promise<string> {
    const response = await gateway.send({ host, path, method: "POST", headers: {}, body: undefined });
    return `${response.statusCode} ${await text(response)}`;
  }

  /** Sends more requests than fit. They come one by one, because a request also fills the queue while its connection opens. */
  async function overload(): Promise<void> {
    const answers: Promise<string>[] = [];
    for (let sent = 0; sent < heldByReplica + 10; sent++) {
      answers.push(post("/slow").catch(String));
      await sleep(100);
    }
    expect(await Promise.race(answers)).toMatch(/^503/);
  }

  async function create(items: object[]): Promise<void> {
    const file = join(project.root, "objects.json");
    writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    // To validate a List, kubectl downloads the schemas of all CRDs, which can outlast its timeout.
    await project.kubectl("create", "--validate=false", "-f", file);
  }

  async function restart(namespace: string, deployment: string): Promise<void> {
    await project.kubectl("-n", namespace, "rollout", "restart", "deployment", deployment);
    await project.kubectl("-n", namespace, "rollout", "status", "deployment", deployment);
  }

  async function query(expression: string): Promise<{ metric: object; value: [number, string] }[]> {
    const { namespace, name, port } = prometheusService;
    const api = `/api/v1/namespaces/${namespace}/pods/${name}:${port}/proxy/api/v1`;
    return JSON.parse(await kubectl("get", "--raw", `${api}/query?query=${encodeURIComponent(expression)}`)).data
      .result;
  }

  /** As the stack's trigger counts them. */
  async function requestsInFlight(): Promise<number> {
    const [series] = await query(
      await kubectl("get", "scaledobject/web", "-o=jsonpath={.spec.triggers[1].metadata.query}"),
    );
    return Number(series?.value[1]);
  }

  beforeAll(async () => {
    // The update would add nodes up to three, and those would lack Prometheus' image.
    const nodes = { count: 3, tools: await provideNodeTools() };
    const { prometheus } = await provideTools(["prometheus"]);
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes });
    const files = { "/bin/node": process.execPath, "/server.js": join(__dirname, "scaling/server.js") };
    const ofWeb = { name: image, files, command: ["/bin/node", "/server.js"] };
    const ofPrometheus = {
      name: prometheusImage,
      files: { "/bin/prometheus": prometheus },
      command: ["/bin/prometheus"],
    };
    importImages(cluster, [ofWeb, ofPrometheus], nodes.tools);
    writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
    const output = await succeeded(project.update({ stack, environment: { OMEGA_NODES: "real" } }));
    const port = Number(/--connect-to ::127\.0\.0\.1:(\d+)/.exec(output)?.[1]);
    const secret = await project.json<{ data: { "ca.crt": string } }>(
      "-n",
      `${stack}-gateway`,
      "get",
      "secret/gateway-tls",
    );
    gateway = new Gateway("127.0.0.1", port, atob(secret.data["ca.crt"]));
    await until("an answer", async () => (await post("/")).startsWith("200"));
  });

  afterAll(() => project.remove());

  test("a request survives a rollout of the gateway and of the service", async () => {
    const fromOldPod = await post("/");
    const answer = post("/slow").catch(String);
    await until("the request's arrival", async () => (await kubectl("logs", "deployment/web")).includes("holding"));
    await restart(`${stack}-gateway`, "gateway");
    await restart(stack, "web");
    expect(await answer).toBe(fromOldPod);
  });

  test("the monitors keep the series of waiting and of refused requests", async () => {
    const { spec } = await project.json<{ spec: Monitor }>("-n", stack, "get", "podmonitor/web.requests");
    const selector = Object.entries(spec.selector.matchLabels ?? {}).map((label) => label.join("="));
    const { items } = await project.json<{ items: Pod[] }>("-n", stack, "get", "pods", "-l", selector.join());
    const running = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    await create(prometheusObjects([spec, proxyMonitorSpec], running));
    await until("a pod without any request to count as idle", async () => (await requestsInFlight()) === 0);

    const rules = alertGroups("").flatMap((group) => group.rules);
    const alert = rules.find((rule) => "alert" in rule && rule.alert === "RequestsRefused")?.expr ?? "";
    const counter = 'envoy_cluster_upstream_rq_pending_overflow{cluster_name=~"inbound.*"}';
    // Unlike the trigger, alerts read the port that merges the container's metrics with the proxy's.
    await post("/remove-metrics-page");
    await until("the counter of refusals", async () => (await query(counter)).length > 0);
    expect(await query(alert)).toEqual([]);

    await overload();
    await until("all requests to be counted", async () => (await requestsInFlight()) === heldByReplica);
    expect(await query(alert)).toMatchObject([{ metric: { namespace: stack, service: "web" } }]);
  });

  test("KEDA adds replicas for the waiting requests, and they answer", async () => {
    const replicas = async () => Number(await kubectl("get", "deployment/web", "-o=jsonpath={.status.readyReplicas}"));
    expect(await replicas()).toBe(1);
    // They answer in place of KEDA.
    await kubectl("delete", "stage/scaledobject", "stage/scaledobject-fail");
    await create(await startKeda(cluster));
    const wanted = Math.ceil(heldByReplica / web.targetConcurrency);
    await until(`${wanted} replicas`, async () => (await replicas()) === wanted);
    await until("an answer", async () => (await post("/")).startsWith("200"));
    expect(await kubectl("get", "hpa/keda-hpa-web", "-o=jsonpath={.status.desiredReplicas}")).toBe(String(wanted));
  });
}
