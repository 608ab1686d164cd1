import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AgenticService } from "../../../components";
import { waitFor } from "../../../rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../rehearsal/cluster/definitions";
import { provideTools } from "../../harness/tools";
import { CertificateAuthority } from "../../../rehearsal/shared/certificates";
import { addressesOf, removeStages } from "../controllers";
import { emittedObjects } from "../data-plane/emitted";
import { RunningProgram } from "../../../rehearsal/shared/processes";
import { TestRehearsal } from "../support";
import { type Broker, startKafkaMetadata } from "./keda-kafka";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const { paths } = rehearsal;
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
const topics = ["orders", "payments"];
let controller: RunningProgram;
let broker: Broker;

/** The service as its component makes it; what the scaling needs of it goes to the cluster. */
async function applyService(): Promise<void> {
  const objects = await emittedObjects(() => {
    new AgenticService("orders", {
      namespace: "shop",
      image: "registry.example.com/orders:1",
      contract: {
        ...{ name: "orders", version: "1.0.0", capabilities: ["ordering"] },
        ...{ owns: [], publishes: [], consumes: [], dependencies: [] },
      },
      consumerLag: {
        bootstrapServers: broker.address,
        subscriptions: topics.map((topic) => ({ topic, group: `orders.${topic}` })),
        messagesPerReplica: 50,
      },
    });
  });
  const needed = objects.filter(({ kind }) => ["ServiceAccount", "Deployment", "ScaledObject"].includes(kind));
  expect(needed).toHaveLength(3);
  for (const object of needed) kubectl("apply -f -", object);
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
  broker = await startKafkaMetadata(topics);
  await rehearsal.startClusters(["one"], [definitionsOf("keda")]);
  removeStages(kubectl, ["scaledobject"]);
  for (const name of ["keda", "shop"]) kubectl(`create namespace ${name}`);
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
  await applyService();
});

afterAll(async () => {
  await controller?.stop();
  broker?.close();
  await rehearsal.remove();
});

test("KEDA makes of a consumer's ScaledObject an autoscaler on CPU, memory and the lag of each topic", async () => {
  // Not by kubectl, which would keep the broker in this process from answering.
  const status = '.status.conditions[?(@.type=="Ready")].status';
  const isReady = async () => kubectl(`get scaledobject orders -n shop -o jsonpath={${status}}`) === "True";
  await waitFor("the ScaledObject to be ready", isReady, 60);
  const { items: autoscalers } = JSON.parse(kubectl("get hpa -n shop -o json"));
  expect(autoscalers).toHaveLength(1);
  const [{ spec }] = autoscalers;
  expect(spec).toMatchObject({
    scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "orders" },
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
