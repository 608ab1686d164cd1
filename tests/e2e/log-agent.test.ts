import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { Server, ServerCredentials, status } from "@grpc/grpc-js";
import { BinaryReader } from "google-protobuf";
import { parse, stringify } from "yaml";
import {
  authorizationVariable,
  collectorConfiguration,
  logAgentConfiguration,
  logPositions,
  podLogs,
} from "../../components/observability/collector-configuration";
import { provideTools } from "../harness/tools";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { freePort } from "../../cli/rehearsal/shared/ports";
import { exportFailures } from "../components/observability/scraped";
import { notExported } from "./exported";
import { run } from "./support";

jest.setTimeout(1_800_000);

const folder = mkdtempSync(join(tmpdir(), "log-agent-"));
let collector: string;
let agent: RunningProgram | undefined;

interface Line {
  text: string;
  /** Of its resource. */
  attributes: Record<string, string>;
}

/** The messages, texts and bytes of a protobuf message that have this number. */
function parts(message: Uint8Array, number: number): Uint8Array[] {
  const found: Uint8Array[] = [];
  for (const reader = new BinaryReader(message); reader.nextField();) {
    const isWanted = reader.getFieldNumber() === number && Number(reader.getWireType()) === 2;
    if (isWanted) found.push(reader.readBytes() as Uint8Array);
    else reader.skipField();
  }
  return found;
}

const within = (message: Uint8Array, ...path: number[]): Uint8Array[] =>
  path.reduce((messages, number) => messages.flatMap((one) => parts(one, number)), [message]);
const text = ([bytes = new Uint8Array()]: Uint8Array[]): string => Buffer.from(bytes).toString();

/** https://github.com/open-telemetry/opentelemetry-proto/blob/main/opentelemetry/proto/logs/v1/logs.proto */
const linesOf = (request: Uint8Array): Line[] =>
  within(request, 1).flatMap((resourceLogs) => {
    const attributes = within(resourceLogs, 1, 1).map((pair) => [text(within(pair, 1)), text(within(pair, 2, 1))]);
    return within(resourceLogs, 2, 2).map((record) => ({
      text: text(within(record, 5, 1)),
      attributes: Object.fromEntries(attributes) as Record<string, string>,
    }));
  });

/** Takes what an agent sends, as the collector of a cluster does. */
class Backend {
  readonly lines: Line[] = [];
  private readonly server = new Server();

  refuses = false;

  async listen(): Promise<number> {
    const bytes = (value: Buffer) => value;
    const path = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";
    const codec = { requestSerialize: bytes, requestDeserialize: bytes, responseSerialize: bytes };
    this.server.addService(
      { export: { path, requestStream: false, responseStream: false, ...codec, responseDeserialize: bytes } },
      {
        export: ({ request }: { request: Buffer }, respond: (error: object | null, answer?: Buffer) => void) => {
          if (this.refuses) return respond({ code: status.INVALID_ARGUMENT });
          this.lines.push(...linesOf(request));
          respond(null, Buffer.alloc(0));
        },
      },
    );
    const bind = promisify(this.server.bindAsync.bind(this.server));
    return bind("127.0.0.1:0", ServerCredentials.createInsecure());
  }

  close(): void {
    this.server.forceShutdown();
  }
}
const backend = new Backend();
let metricsPort: number;

/** The same on this machine: other folders, and nothing that listens beyond loopback. */
function onThisMachine(configuration: string, port: number): string {
  const local = parse(configuration.replaceAll(podLogs, `${folder}/pods`).replaceAll(logPositions, `${folder}/read`));
  local.extensions.health_check.endpoint = "127.0.0.1:0";
  local.exporters.otlp_grpc.endpoint = `127.0.0.1:${port}`;
  Object.assign(local.service.telemetry.metrics.readers[0].pull.exporter.prometheus, {
    host: "127.0.0.1",
    port: metricsPort,
  });
  return stringify(local);
}

function write(name: string, contents: string): string {
  const file = join(folder, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, contents);
  return file;
}

beforeAll(async () => {
  collector = (await provideTools(["opentelemetry-collector"]))["opentelemetry-collector"];
  mkdirSync(join(folder, "read"));
  metricsPort = await freePort();
});

afterAll(async () => {
  await agent?.stop();
  backend.close();
  rmSync(folder, { recursive: true });
});

test("a collector reads the configurations of the collector and of the log agent", async () => {
  const port = await backend.listen();
  const configurations = {
    collector: collectorConfiguration({ host: "telemetry.example.com", port: 4317, authorizes: true }),
    agent: onThisMachine(logAgentConfiguration("monitoring"), port),
  };
  for (const [name, configuration] of Object.entries(configurations)) {
    const file = write(`${name}.yaml`, configuration);
    const env = { [authorizationVariable]: "Bearer token" };
    expect(await run(collector, ["validate", `--config=${file}`], { env })).toMatchObject({ code: 0 });
  }
});

test("a line of a container comes whole, with its namespace, pod and container", async () => {
  write(
    "pods/shop_orders-7d9c5-x2k4q_4f0c2a56-9c1e-4d5b-8a63-0e6f1f1f7a10/orders/0.log",
    [
      "2026-12-18T04:00:00.000000000Z stdout P an or",
      "2026-12-18T04:00:00.000000001Z stdout F der is paid",
      "2026-12-18T04:00:01.000000000Z stderr F done\n",
    ].join("\n"),
  );
  const logFile = join(folder, "agent.log");
  agent = new RunningProgram({ command: collector, args: [`--config=${folder}/agent.yaml`], folder, logFile });
  await agent.until(() => backend.lines.length > 1);
  const attributes = expect.objectContaining({
    "k8s.namespace.name": "shop",
    "k8s.pod.name": "orders-7d9c5-x2k4q",
    "k8s.container.name": "orders",
  });
  expect(backend.lines).toEqual([
    { text: "an order is paid", attributes },
    { text: "done", attributes },
  ]);
});

test("when the backend refuses lines, the agent exports the series that the alert is tested with", async () => {
  const series = [exportFailures.replace("spans", "log_records")];
  expect(await notExported(metricsPort, series)).toEqual(series);
  backend.refuses = true;
  write(
    "pods/shop_cart-0_5f0c2a56-9c1e-4d5b-8a63-0e6f1f1f7a10/cart/0.log",
    "2026-12-18T04:00:02.000000000Z stdout F lost\n",
  );
  await agent?.until(async () => (await notExported(metricsPort, series)).length === 0, 60);
});
