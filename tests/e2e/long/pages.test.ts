import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { stringify } from "yaml";
import { charts } from "../../../components/foundation/operators/charts";
import { images } from "../../../components/shared/images";
import { readFileIfExists } from "../../../cli/shared/files";
import { projectRoot } from "../../../cli/shared/paths";
import { ProcessGroup } from "../../../cli/rehearsal/cluster/control-plane/processes";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { insideName } from "../../../cli/rehearsal/cluster/nodes/inside";
import { controlPlaneAddress, Network } from "../../../cli/rehearsal/cluster/nodes/network";
import { forwarding, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { chartObjects, releaseSecret, requestCounter, startOperator, valuesOf } from "../../harness/monitoring";
import { ProjectCopy, succeeded } from "../support";

// From a crashing release to a person: the stack's monitors, rules and receivers as they are, with the real operator, Prometheus and
// Alertmanager. Each test goes on from the one before it. The last one waits for Alertmanager's interval of five minutes.
// The test writes the chart's objects, and a stock Envoy's access logger counts `istio_requests_total`.

jest.setTimeout(1_200_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a service that breaks", onNodes);
else test.skip(`a service that breaks: ${obstacle}`, () => undefined);

interface Alert {
  labels: Record<string, string>;
  annotations: Record<string, string>;
}

/** Of a webhook, or of Slack. */
interface Message {
  status?: string;
  alerts?: Alert[];
  attachments?: { title: string; text: string }[];
}

function onNodes(): void {
  const [stack, monitoring, alertname] = ["paged", charts.prometheus.namespace, "AvailabilityBudgetBurn"];
  const project = new ProjectCopy();
  const cluster = join(project.rehearsal, "control-planes", realCluster);
  const kubectl = (...argv: string[]) => project.kubectl("-n", stack, ...argv);

  const received = { pager: [] as Message[], chat: [] as Message[], tickets: [] as Message[] };
  /** Serves the runbooks, and takes each receiver's messages at its name. */
  const server = createServer((request, response) => {
    const [, messages] = Object.entries(received).find(([name]) => request.url === `/${name}`) ?? [];
    if (request.url === "/runbooks.md") response.end(readFileSync(join(projectRoot, "docs/runbooks.md")));
    else if (messages === undefined) response.writeHead(404).end();
    else void text(request).then((body) => messages.push(JSON.parse(body)) && response.end("ok"));
  });

  async function apply(...items: object[]): Promise<void> {
    const file = join(project.root, "objects.json");
    writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    await project.kubectl("apply", "-f", file);
  }

  async function ask<Answer>(program: "prometheus" | "alertmanager", path: string): Promise<Answer> {
    const pod = `${program}-${charts.prometheus.chart}-0:${program === "prometheus" ? 9090 : 9093}`;
    return JSON.parse(
      await project.kubectl("get", "--raw", `/api/v1/namespaces/${monitoring}/pods/${pod}/proxy${path}`),
    );
  }

  async function query(expression: string): Promise<object[]> {
    const path = `/api/v1/query?query=${encodeURIComponent(expression)}`;
    return (await ask<{ data: { result: object[] } }>("prometheus", path)).data.result;
  }

  /** @throws with what may explain why it didn't happen */
  async function until(what: string, seconds: number, holds: () => boolean | Promise<boolean>): Promise<void> {
    const end = Date.now() + seconds * 1000;
    const isSo = async () => holds();
    while (!(await isSo().catch(() => false))) {
      if (Date.now() > end) throw new Error([`Waited in vain for ${what}`, ...(await evidence())].join("\n\n"));
      await sleep(3000);
    }
  }

  async function evidence(): Promise<string[]> {
    const logs = (...argv: string[]) => project.kubectl("logs", "--all-containers", "--tail=15", "--prefix", ...argv);
    const series = 'up or {__name__=~".*istio_requests_total|omega:request.*:rate(1m|5m)|ALERTS"}';
    const parts = [
      project.kubectl("get", "pods", "-A"),
      project.kubectl("-n", monitoring, "get", "events", "--field-selector=type=Warning"),
      logs("-n", monitoring, "-l", "app.kubernetes.io/name in (prometheus, alertmanager)"),
      logs("-n", stack, "deployment/caller"),
      query(series).then((result) => result.map((each) => JSON.stringify(each)).join("\n")),
    ];
    const operator = readFileIfExists(new ProcessGroup(cluster).logFile(insideName("prometheus-operator"))) ?? "";
    return [
      JSON.stringify(received),
      operator.slice(-4000),
      ...(await Promise.all(parts.map((part) => part.catch(String)))),
    ];
  }

  /** Runs a script in the caller's pod, in which `call` asks the service. */
  function inCaller(script: string): Promise<string> {
    const call = "call() { /bin/busybox wget -q -O /dev/null http://web:9898/version; }";
    return kubectl("exec", "deployment/caller", "-c", "caller", "--", "/bin/busybox", "sh", "-c", `${call}; ${script}`);
  }

  beforeAll(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const small = { replicas: 1, resources: { cpu: "10m", memory: "64Mi" } };
    const receiver = (name: string, severity: string) => ({
      ...{ name, kind: "webhook", severities: [severity], secretName: "receivers", key: name },
    });
    const config = {
      "omega:scope": "single",
      "omega:environment": "dev",
      "omega:namespace": stack,
      "omega:regions": [{ name: "us-east" }],
      "omega:operators": {
        ...{ highlyAvailable: false, gatewayApi: false, certManager: false, metricsServer: false, keda: false },
      },
      "omega:observability": {
        backend: { host: "localhost" },
        runbooksUrl: `http://127.0.0.1:${port}/runbooks.md`,
        receivers: [
          // Nobody creates its Secret, which must not silence the others.
          { ...receiver("forgotten", "page"), secretName: "forgotten" },
          receiver("pager", "page"),
          { ...receiver("chat", "page"), kind: "slack", channel: "#incidents" },
          receiver("tickets", "ticket"),
        ],
      },
      "omega:services": [
        {
          ...{ name: "web", image: "ghcr.io/stefanprodan/podinfo:6.7.1", port: 9898, health: { path: "/readyz" } },
          // With the largest budget, the alert ends after the fewest good requests.
          ...{ objective: { availabilityPercent: 95 }, ...small },
        },
        {
          ...{ name: "caller", image: images.busybox, command: ["/bin/busybox", "sleep", "86400"] },
          ...{ port: "none", dependencies: [{ service: "web" }], ...small },
        },
      ],
    };
    writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
    await succeeded(project.update({ stack, environment: { OMEGA_NODES: "real" } }));

    const tools = await provideNodeTools();
    // Pods reach the server at the control plane's address.
    const listen = `TCP4-LISTEN:${port},reuseaddr,fork,netns=${new Network(cluster).name}`;
    const args = [listen, `TCP4:127.0.0.1:${port}`];
    await new ProcessGroup(cluster).start({ name: `${forwarding}-receivers`, command: tools.socat, args });
    const urls = Object.keys(received).map((name) => [name, `http://${controlPlaneAddress}:${port}/${name}`]);
    const metadata = { name: "receivers", namespace: monitoring };
    const secret = { apiVersion: "v1", kind: "Secret", metadata, stringData: Object.fromEntries(urls) };
    const { data } = await project.json<{ data: { release: string } }>(
      "-n",
      monitoring,
      "get",
      "secret",
      releaseSecret,
    );
    await apply(secret, requestCounter, ...chartObjects(valuesOf(data.release)));
    await startOperator(cluster, tools);
    await until("both proxies as targets", 240, async () => (await query('up{job="mesh-proxies"} == 1')).length === 2);
  });

  afterAll(async () => {
    server.close();
    await project.remove();
  });

  test("Prometheus finds the targets of each monitor, and can evaluate each rule", async () => {
    const jobs = ["istiod", "log-agent", "mesh-proxies", "telemetry-collector"];
    await until("all targets", 90, async () => (await query("min by (job) (up) == 1")).length === jobs.length);
    type Rules = { data: { groups: { rules: { name: string; lastError?: string }[] }[] } };
    const rules = (await ask<Rules>("prometheus", "/api/v1/rules")).data.groups.flatMap((group) => group.rules);
    expect(rules.map(({ name }) => name)).toContain(alertname);
    expect(rules.filter(({ lastError }) => lastError !== undefined)).toEqual([]);
    expect(received).toEqual({ pager: [], chat: [], tickets: [] });
  });

  test("a release that crashes pages once, with a link to its runbook, and opens no ticket", async () => {
    await inCaller("call");
    const crash = [{ op: "add", path: "/spec/template/spec/containers/0/command", value: ["./podinfo", "--no-such"] }];
    await kubectl("patch", "deployment/web", "--type=json", "--patch", JSON.stringify(crash));
    await kubectl("wait", "deployment/web", "--for=condition=Available=false", "--timeout=120s");
    await until("a page", 300, async () => {
      await inCaller("for i in 1 2 3 4 5; do call; done; true");
      return received.pager.length > 0 && received.chat.length > 0;
    });

    const labels = { alertname, severity: "page", namespace: stack, service: "web" };
    const summary = "web: too many requests fail";
    // One message for both burn rates.
    const alert = { labels, annotations: { summary } };
    expect(received.pager).toMatchObject([{ status: "firing", alerts: [alert, alert] }]);
    const link = new URL(received.pager[0]?.alerts?.[0]?.annotations.runbook_url ?? "");
    const headings = [...(await (await fetch(link)).text()).matchAll(/^## (.+)$/gm)];
    expect(headings.map(([, title]) => `#${title?.toLowerCase()}`)).toContain(link.hash);
    expect(received.chat).toMatchObject([
      { attachments: [{ title: `firing: ${summary}`, text: expect.stringContaining(`<${link.href}|Runbook>`) }] },
    ]);
    const inhibited = await ask<Alert[]>("alertmanager", "/api/v2/alerts?active=false");
    expect(inhibited).toMatchObject(Array(2).fill({ labels: { ...labels, severity: "ticket" } }));
    expect(received.tickets).toEqual([]);
  });

  test("after the rollback the page is resolved", async () => {
    await kubectl("rollout", "undo", "deployment/web");
    await until("an answer", 180, () => inCaller("call").then(() => true));
    // The slower burn rate looks back half an hour, in which the failures must become rare.
    await inCaller("for i in $(/bin/busybox seq 1500); do call; done; true");
    await until("the resolution", 420, () => received.pager.length > 1 && received.chat.length > 1);
    expect(received.pager).toMatchObject([{ status: "firing" }, { status: "resolved", commonLabels: { alertname } }]);
    expect(received.chat[1]).toMatchObject({ attachments: [{ title: "resolved: web: too many requests fail" }] });
  });
}
