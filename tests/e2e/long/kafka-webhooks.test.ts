/** A product that isn't the shop: its own names and numbers go from a stack file to the library, on real Kafka. */

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ConfigResourceTypes } from "kafkajs";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { type DeclaredObject, startStrimzi, withAdmin } from "../../../cli/rehearsal/operators/kafka/operators";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { valueAt } from "../../../components/shared/stored-state";
import { type EventHandler, readEventSchemas } from "../../../runtime/events";
import { createService, type Service } from "../../../runtime/service";
import { writeSchemaFiles } from "../../../stacks/events/schema-files";
import { type Update, updateOf } from "../../components/builder/next-update";
import { recordsOf, Services } from "../kafka/services";

jest.setTimeout(600_000);

const invoices = "billing.invoices.v1";
const documents = "Billing_Documents";
const image = "registry.example.com/app:1.0.0";
const versions = [{ type: "object", properties: { content: { type: "string" } } }];
const types = ["invoice.*", "DocumentRendered"];
const sections = {
  defaultsVersion: "0.6.0",
  namespace: "billing",
  events: {
    topics: [
      { name: invoices, events: ["invoice.*"], partitions: 1, config: { "retention.bytes": 5_000_000_000 } },
      { name: documents, events: ["DocumentRendered"], partitions: 2, maxMessageBytes: 8_388_608 },
    ],
    schemas: { "invoice.payment_failed": versions, "invoice.paid": versions, DocumentRendered: versions },
  },
  services: [
    { name: "billing", image, publishes: types },
    { name: "hooks", image, consumes: types, consumer: { retryDelaysSeconds: [5, 20, 45, 60], timeoutSeconds: 60 } },
  ],
};

const folder = mkdtempSync(join(tmpdir(), "omega-webhooks-"));
const receiver = createServer((_, response) => response.end());
const running: Service[] = [];
/** Ids of events, in the order in which their handlers succeeded. */
const handled: string[] = [];
let receiverPort: number;
let update: Update;
let cluster: KafkaCluster;
let passwords: ReadonlyMap<string, string>;
let billing: Service;

const handlers: Record<string, EventHandler> = {
  "invoice.*": async ({ id, type }) => {
    if (type === "invoice.payment_failed") await fetch(`http://127.0.0.1:${receiverPort}`, { method: "POST" });
    handled.push(id);
  },
  DocumentRendered: async ({ id }) => {
    // Without timeoutSeconds it would have 5 seconds.
    await sleep(7_000);
    handled.push(id);
  },
};

/** With the settings of its planned Deployment, on a free port. */
async function start(name: string): Promise<Service> {
  const pod = valueAt(update.named(`${name}-deployment`)?.props, "spec", "template", "spec");
  const variables = valueAt(pod, "containers", 0, "env") as { name: string; value: string }[];
  const parsed = (variable: string) => JSON.parse(variables.find((each) => each.name === variable)!.value);
  const routes = new Map([[name, parsed("OMEGA_EVENTS")]]);
  const environment = {
    ...new Services(cluster, routes, passwords).environmentOf(name, folder),
    HOST: "127.0.0.1",
    OMEGA_SERVICE: JSON.stringify({ ...parsed("OMEGA_SERVICE"), port: await freePort() }),
  };
  const service = createService({ schemas: readEventSchemas(folder), handlers, environment, log: () => undefined });
  running.push(service);
  await service.start();
  return service;
}

async function publish(type: string, data: object = {}): Promise<string> {
  const event = await billing.within({}, () => billing.publish({ type, aggregateId: "invoice-1", data }));
  return event.id;
}

const untilHandled = (id: string): Promise<unknown> =>
  waitFor(`the event ${id}`, async () => handled.includes(id), 180);

beforeAll(async () => {
  update = await updateOf(sections);
  writeSchemaFiles(sections, folder);
  const strimzi = update.resources.filter(({ type }) => type.startsWith("kubernetes:kafka.strimzi.io/"));
  ({ cluster, passwords } = await startStrimzi(strimzi.map(({ props }) => props as unknown as DeclaredObject)));
  receiverPort = await freePort();
  billing = await start("billing");
  await start("hooks");
});

afterAll(async () => {
  await Promise.all(running.map((service) => service.stop()));
  receiver.close();
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

test("Kafka has the topics with their names, partitions and config", async () => {
  await withAdmin(cluster.client(), async (admin) => {
    const { topics } = await admin.fetchTopicMetadata({ topics: [invoices, documents] });
    const counts = topics.map(({ name, partitions }) => [name, partitions.length]);
    expect(Object.fromEntries(counts)).toEqual({ [invoices]: 1, [documents]: 2 });
    const asked = { type: ConfigResourceTypes.TOPIC, name: invoices, configNames: ["retention.bytes"] };
    const { resources } = await admin.describeConfigs({ resources: [asked], includeSynonyms: false });
    expect(resources[0]?.configEntries).toMatchObject([{ configValue: "5000000000" }]);
  });
});

test("an event is handled after its receiver was down for a minute, and others of its partition pass it", async () => {
  const first = await publish("invoice.paid");
  await untilHandled(first);
  const failed = await publish("invoice.payment_failed");
  const others: string[] = [];
  for (let round = 0; round < 6; round += 1) {
    await sleep(10_000);
    const paid = await publish("invoice.paid");
    await untilHandled(paid);
    others.push(paid);
  }
  await once(receiver.listen(receiverPort, "127.0.0.1"), "listening");
  await untilHandled(failed);
  expect(handled).toEqual([first, ...others, failed]);
  expect(await recordsOf(cluster, [`${invoices}.hooks.retry-3`])).toHaveLength(1);
  expect(await recordsOf(cluster, [`${invoices}.hooks.dead-letter`])).toEqual([]);
});

test("a slow handler gets an event of 8 MB done in its first attempt", async () => {
  await untilHandled(await publish("DocumentRendered", { content: randomBytes(6_000_000).toString("base64") }));
  expect(await recordsOf(cluster, [`${documents}.hooks.retry-1`])).toEqual([]);
});
