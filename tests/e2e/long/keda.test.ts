import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { workloadRows, workloadTable } from "../../../cli/operate/workload-status";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { type DeclaredObject, startStrimzi } from "../../../cli/rehearsal/operators/kafka/operators";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import type { EventRoutes } from "../../../runtime/events";
import { DeadLetterTask } from "../../../runtime/events/dead-letters";
import { handleDeadLetters } from "../../../runtime/events/redrive";
import { createService, type Service } from "../../../runtime/service";
import { provideTools } from "../../harness/tools";
import { plannedFile } from "../../stacks/planned";
import { addressesOf, removeStages } from "../controllers";
import { orderCreated, schemas, Services } from "../kafka/services";
import { run, succeeded, TestRehearsal } from "../support";

// KEDA's operator, the API server with its controllers, Kafka and the library are real. Nodes are simulated, so this file runs the
// library while the Deployment has a pod.

jest.setTimeout(600_000);

const image = "registry.example.com/shop:1.0.0";
const config = {
  "omega:events": {
    topics: [
      { name: "orders", events: ["order.*"] },
      { name: "payments", events: ["payment.*"] },
    ],
    redrive: { image },
  },
  "omega:services": [
    { name: "order", image, port: "none", publishes: ["order.*", "payment.*"] },
    {
      ...{ name: "ledger", image, port: "none", consumes: ["order.created", "payment.completed"] },
      ...{ autoscaling: { memoryPercent: 80 }, consumerLag: { messagesPerReplica: 50 } },
    },
    {
      ...{ name: "mailer", image, port: "none", consumes: ["order.created"] },
      ...{ replicas: { min: 0, max: 3 }, consumerLag: { pollingSeconds: 2, cooldownSeconds: 20 } },
    },
  ],
};

interface PodTemplate {
  spec: { containers: { env: { name: string; value?: string }[] }[] };
}

interface Planned extends DeclaredObject {
  metadata: { name: string; namespace?: string };
  spec?: {
    template?: PodTemplate;
    jobTemplate?: { spec: { template: PodTemplate } };
    triggers?: { type: string; metadata: Record<string, string> }[];
    secretTargetRef?: { parameter: string; name: string; key: string }[];
  };
}

const rehearsal = new TestRehearsal();
const { paths } = rehearsal;
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
let objects: Planned[];
let cluster: KafkaCluster;
let passwords: ReadonlyMap<string, string>;
let clients: Services;
let controller: RunningProgram;
let node: Promise<void>;
let isEnding = false;
let mailer: Service | undefined;
let isMailerBroken = false;
const handled: string[] = [];

const ofKind = (...kinds: string[]) => objects.filter(({ kind }) => kinds.includes(kind));
const connectionOf = (username: string) => cluster.connection({ username, password: passwords.get(username) ?? "" });

/** The variables that the stack gives a service or the operator. */
function variableOf(workload: string, variable: string): string {
  const { spec } = ofKind("Deployment", "CronJob").find(({ metadata }) => metadata.name === workload) ?? {};
  const [container] = (spec?.jobTemplate?.spec ?? spec)?.template?.spec.containers ?? [];
  return container?.env.find(({ name }) => name === variable)?.value ?? "";
}

/** Without blocking this process, whose consumer must send heartbeats. */
async function get(...what: string[]) {
  const { kubectl: program } = await provideTools(["kubectl"]);
  const flags = [`--kubeconfig=${paths.kubeconfig}`, "--namespace=shop", "--output=json"];
  return JSON.parse(await succeeded(run(program, [...flags, "get", ...what])));
}

const ofMailer = "--selector=app.kubernetes.io/name=mailer";

/** Starts and stops the service as its pod comes and goes. */
async function followPods(): Promise<void> {
  for (; !isEnding; await sleep(500)) {
    const hasPod = (await get("pods", ofMailer)).items.length > 0;
    if (hasPod && mailer === undefined) {
      mailer = createService({
        ...{ schemas, log: () => undefined },
        environment: {
          ...clients.environmentOf("mailer", paths.root),
          OMEGA_SERVICE: variableOf("mailer", "OMEGA_SERVICE"),
        },
        handlers: {
          "order.created": async ({ id }) => {
            if (isMailerBroken) throw new Error("no mail server");
            handled.push(id);
          },
        },
      });
      await mailer.start();
    } else if (!hasPod && mailer !== undefined) {
      await mailer.stop();
      mailer = undefined;
    }
  }
  await mailer?.stop();
}

async function until(what: string, condition: () => Promise<boolean>): Promise<void> {
  try {
    await waitFor(what, () => sleep(400).then(condition), 120);
  } catch (error) {
    const state = kubectl("get scaledobjects,deployments,pods,events -n shop");
    const log = readFileSync(join(paths.root, "controller.log"), "utf8").slice(-6_000);
    throw new Error(`${String(error)}\n${state}\n${log}`, { cause: error });
  }
}

const asleep = () =>
  until("no pod", async () => (await get("deployment", "mailer")).spec.replicas === 0 && mailer === undefined);

/** As the stack has them, except for the brokers' address. The Secrets are those that Strimzi and cert-manager would make. */
function applyObjects(): void {
  for (const object of ofKind("Namespace", "PriorityClass")) kubectl("apply -f -", object);
  for (const { metadata, spec } of ofKind("TriggerAuthentication")) {
    const user = metadata.name.replace("kafka-", "");
    for (const { parameter, name, key } of spec?.secretTargetRef ?? []) {
      const stringData = { [key]: parameter === "ca" ? connectionOf(user).certificateAuthority : passwords.get(user) };
      kubectl("apply -f -", { apiVersion: "v1", kind: "Secret", metadata: { name, namespace: "shop" }, stringData });
    }
  }
  for (const { type, metadata } of ofKind("ScaledObject").flatMap(({ spec }) => spec?.triggers ?? [])) {
    if (type === "kafka") metadata.bootstrapServers = connectionOf("").brokers.join();
  }
  for (const kind of ["ServiceAccount", "ConfigMap", "TriggerAuthentication", "Deployment", "ScaledObject"]) {
    const items = ofKind(kind).filter(({ metadata }) => /ledger|mailer/.test(metadata.name));
    kubectl("apply -f -", { apiVersion: "v1", kind: "List", items });
  }
}

/** Its metrics service needs a certificate. */
function certificateFolder(): string {
  const folder = join(paths.root, "keda");
  mkdirSync(folder);
  const { certificate, key } = new CertificateAuthority(folder).issue("IP:127.0.0.1");
  writeFileSync(join(folder, "tls.crt"), certificate);
  writeFileSync(join(folder, "tls.key"), key, { mode: 0o600 });
  return folder;
}

beforeAll(async () => {
  const tools = await provideTools(["keda-operator"]);
  const { resources } = await plannedFile("shop", { config, secrets: [] }, false);
  objects = resources.flatMap(({ type, props }) => (type.startsWith("kubernetes:") ? (props as never) : []));
  ({ cluster, passwords } = await startStrimzi(objects));
  const routes = ["order", "mailer", "event-operator"].map(
    (name) => [name, JSON.parse(variableOf(name, "OMEGA_EVENTS")) as EventRoutes] as const,
  );
  clients = new Services(cluster, new Map(routes), passwords);
  await rehearsal.startClusters(["one"], [definitionsOf("keda")]);
  removeStages(kubectl, ["scaledobject"]);
  controller = new RunningProgram({
    ...{ command: tools["keda-operator"], folder: paths.root, logFile: join(paths.root, "controller.log") },
    args: [
      `--kubeconfig=${paths.kubeconfig}`,
      `--cert-dir=${certificateFolder()}`,
      "--enable-prometheus-metrics=false",
      "--health-probe-bind-address=0",
      "--metrics-service-bind-address=127.0.0.1:0",
    ],
    environment: { WATCH_NAMESPACE: "", KEDA_CLUSTER_OBJECT_NAMESPACE: "keda" },
  });
  applyObjects();
});

afterAll(async () => {
  isEnding = true;
  await node?.catch(console.error);
  await clients?.stop();
  await controller?.stop();
  await cluster?.stop();
  await rehearsal.remove();
});

test("KEDA makes of a consumer's ScaledObject an autoscaler on CPU, memory and the lag of each topic", async () => {
  await until("both autoscalers", async () => (await get("hpa")).items.length === 2);
  const { spec } = await get("hpa", "keda-hpa-ledger");
  expect(spec).toMatchObject({
    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "ledger" },
    minReplicas: 2,
    maxReplicas: 100,
    behavior: { scaleDown: { stabilizationWindowSeconds: 300 }, scaleUp: { stabilizationWindowSeconds: 0 } },
  });
  const targets = spec.metrics.map(({ type, resource, external }: Metric) =>
    type === "External"
      ? `${external?.metric.name} ${external?.target.averageValue}`
      : `${resource?.name} ${resource?.target.averageUtilization} %`,
  );
  expect(targets.sort()).toEqual(["cpu 70 %", "memory 80 %", "s2-kafka-orders 50", "s3-kafka-payments 50"]);
});

test("a consumer that has never committed has no pod, gets one for an event, handles it, and has none again", async () => {
  await until("no pod", async () => (await get("pods", ofMailer)).items.length === 0);
  await asleep();
  const workload = { name: "mailer", namespace: "shop", isJob: false, uid: "", provider: undefined };
  const { items } = await get("deployments,pods", ofMailer);
  expect(workloadTable(workloadRows([workload], items, Date.now()))).toMatch(/^mailer +shop +scaled to zero /m);

  node = followPods();
  const { id } = await (await clients.publisher("order")).publish(orderCreated("order-1"));
  const published = Date.now();
  await until("the event to be handled", async () => handled.length > 0);
  const woken = Date.now();
  await asleep();
  console.log(`handled after ${woken - published} ms, no pod ${Date.now() - woken} ms later`);
  expect(handled).toEqual([id]);
});

test("a dead letter can be resent while the consumer has no pod, and wakes it through its retry topic", async () => {
  const dead = (task: DeadLetterTask) =>
    handleDeadLetters({
      ...{ operator: "event-operator", connection: connectionOf("event-operator"), task, log: () => undefined },
      subscription: clients.routesOf("event-operator").subscriptions.find(({ group }) => group === "mailer.orders")!,
    });
  isMailerBroken = true;
  const { id } = await (await clients.publisher("order")).publish(orderCreated("order-2"));
  await until("the dead letter", async () => (await dead(DeadLetterTask.List)).there === 1);
  await asleep();

  isMailerBroken = false;
  expect(await dead(DeadLetterTask.Redrive)).toMatchObject({ sent: 1 });
  await until("the event to be handled", async () => handled.includes(id));
  await asleep();
});

test("a consumer that loses its ScaledObject while it has no pod gets one back", async () => {
  await asleep();
  kubectl("delete scaledobject mailer -n shop");
  expect((await get("deployment", "mailer")).spec.replicas).toBe(1);
});

test("the operator listens on loopback only", () => {
  const addresses = addressesOf(controller);
  expect(addresses.length).toBeGreaterThan(0);
  expect(addresses.filter((address) => !address.startsWith("127.0.0.1:"))).toEqual([]);
});

interface Metric {
  type: "Resource" | "External";
  resource?: { name: string; target: { averageUtilization: number } };
  external?: { metric: { name: string }; target: { averageValue: string } };
}
