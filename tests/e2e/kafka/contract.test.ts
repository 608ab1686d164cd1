import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { type EventEnvelope, failureHeaders, type Subscription } from "../../../runtime/events";
import { EventValidator } from "../../../runtime/events/schemas";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { run } from "../support";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { declare } from "./declared";
import { startStrimzi } from "../../../cli/rehearsal/operators/kafka/operators";
import { orderCreated, recordsOf, schemas, Services } from "./services";

jest.setTimeout(600_000);

const service = "payment-service";
const example = join(__dirname, "../../../examples/contract");
const folder = mkdtempSync(join(tmpdir(), "omega-contract-"));
const validator = new EventValidator(schemas);
let cluster: KafkaCluster;
let services: Services;
let payments: Subscription;
let environment: Record<string, string>;
let program: RunningProgram;
let port: number;

/** The service in Python, as a pod would run it. */
async function startProgram(): Promise<void> {
  port = await freePort();
  program = new RunningProgram({
    command: "python3",
    args: [join(example, "service.py")],
    folder,
    logFile: join(folder, "log"),
    environment: { ...environment, PORT: String(port) },
  });
  await program.until(() => answers("ready"), 120);
}

async function answers(check: string): Promise<boolean> {
  try {
    return (await fetch(`http://127.0.0.1:${port}/health/${check}`)).ok;
  } catch {
    return false;
  }
}

beforeAll(async () => {
  const client = ["-m", "pip", "install", "--quiet", "--target", join(folder, "packages")];
  const { code, output } = await run("python3", [...client, "--requirement", join(example, "requirements.txt")]);
  if (code !== 0) throw new Error(output);
  const { objects, routes } = await declare();
  const started = await startStrimzi(objects);
  cluster = started.cluster;
  services = new Services(cluster, routes, started.passwords);
  payments = services.subscriptionOf(service);
  environment = {
    PATH: process.env.PATH ?? "",
    PYTHONPATH: join(folder, "packages"),
    PYTHONDONTWRITEBYTECODE: "1",
    PAYMENTS_FILE: join(folder, "payments.db"),
    ...services.environmentOf(service, folder),
  };
  await startProgram();
});

afterAll(async () => {
  await program.stop();
  await services.stop();
  await cluster.stop();
  rmSync(folder, { recursive: true, force: true });
});

const paid = async (): Promise<EventEnvelope[]> =>
  (await recordsOf(cluster, ["payments"])).map(({ value }) => validator.parse(value));

function order(id: string, total: { amountMinor: number; currency: string }) {
  const created = orderCreated(id);
  return {
    ...created,
    data: { ...created.data, total },
    metadata: { tenantId: "acme" },
    correlationId: `request-${id}`,
  };
}

test("a service written from the page takes and declines payments, by events that fit their schemas", async () => {
  const orders = await services.publisher("order-service");
  const small = await orders.publish(order("small", { amountMinor: 4_200, currency: "EUR" }));
  const large = await orders.publish(order("large", { amountMinor: 420_000, currency: "EUR" }));
  await waitFor("both answers", async () => (await paid()).length >= 2, 60);
  const events = await paid();
  for (const event of events) validator.assertData(event);
  const answering = ({ id, correlationId, metadata }: EventEnvelope) => ({ causationId: id, correlationId, metadata });
  expect(events).toHaveLength(2);
  expect(events).toContainEqual(expect.objectContaining({ ...answering(small), type: "payment.completed" }));
  expect(events).toContainEqual(expect.objectContaining({ ...answering(large), type: "payment.failed" }));
});

test("a duplicate has no second effect and the same answer, also after the service was killed", async () => {
  const orders = await services.publisher("order-service");
  const event = orders.envelope(order("twice", { amountMinor: 100, currency: "EUR" }));
  const answersTo = async () => (await paid()).filter(({ causationId }) => causationId === event.id);
  await orders.send(event, "twice");
  await waitFor("the answer", async () => (await answersTo()).length === 1, 60);
  await program.stop();
  await orders.send(event, "twice");
  await startProgram();
  await waitFor("the second answer", async () => (await answersTo()).length >= 2, 120);
  expect(new Set((await answersTo()).map(({ id }) => id)).size).toBe(1);
  const count = "import sqlite3, sys; print(sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchone()[0])";
  const query = "SELECT COUNT(*) FROM payments WHERE orderId = 'twice'";
  const { output } = await run("python3", ["-c", count, environment.PAYMENTS_FILE ?? "", query]);
  expect(output.trim()).toBe("1");
});

test("what fails waits in the retry topics and ends as a dead letter; what is no event is one at once", async () => {
  const orders = await services.publisher("order-service");
  const failing = await orders.publish(order("dollars", { amountMinor: 100, currency: "USD" }));
  const producer = services.client("order-service").producer();
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ key: "order", value: "no event" }] });
  await producer.disconnect();
  const path = [...payments.retryTopics.map(({ topic }) => topic), payments.deadLetterTopic];
  await waitFor(
    "both dead letters",
    async () => (await recordsOf(cluster, [payments.deadLetterTopic])).length >= 2,
    60,
  );
  const records = await recordsOf(cluster, path);
  const invalid = records.filter(({ value }) => value === "no event");
  expect(invalid.map(({ topic, headers }) => [topic, headers])).toEqual([
    [
      payments.deadLetterTopic,
      {
        [failureHeaders.reason]: "invalid-event",
        [failureHeaders.error]: expect.stringContaining("is no envelope"),
        [failureHeaders.origin]: expect.stringMatching(/^orders\/\d+\/\d+$/),
      },
    ],
  ]);
  const [first, second, dead] = records
    .filter(({ value }) => value.includes(failing.id))
    .sort((one, other) => one.timestamp - other.timestamp);
  expect([first, second, dead].map((record) => record?.topic)).toEqual(path);
  expect((second?.timestamp ?? 0) - (first?.timestamp ?? 0)).toBeGreaterThanOrEqual(2_000);
  expect((dead?.timestamp ?? 0) - (second?.timestamp ?? 0)).toBeGreaterThanOrEqual(4_000);
  expect(dead?.headers).toEqual({
    [failureHeaders.attempt]: "3",
    [failureHeaders.error]: "ValueError: the bank takes no USD",
    [failureHeaders.reason]: "attempts-exhausted",
    [failureHeaders.origin]: first?.headers[failureHeaders.origin],
  });
});

test("it answers every check, and Prometheus", async () => {
  for (const check of ["startup", "ready", "live"]) expect(await answers(check)).toBe(true);
  const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  expect(metrics).toContain('payment_answers_total{type="payment.completed"}');
});
