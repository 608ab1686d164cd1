/** The library with a suspended tenant, on real PostgreSQL and Kafka. The tenants' files come from the plan of a stack file. */

import { once } from "node:events";
import { rmSync } from "node:fs";
import { type IncomingMessage, request as createRequest, type ServerResponse } from "node:http";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { startStrimzi } from "../../../cli/rehearsal/operators/kafka/operators";
import { entityTable } from "../../../components/entities/expansion";
import { createService, type Service, type ServiceOptions } from "../../../runtime/service";
import { updateOf } from "../../components/builder/next-update";
import { Workplace } from "../../harness/workplace";
import { callTo, gate, patientLimits, settingsOf } from "../../runtime/service/fixture";
import { documentedTables, startPostgreSql } from "../kafka/databases";
import { declare } from "../kafka/declared";
import { orderCreated, schemas, Services } from "../kafka/services";
import { databaseSettings, databaseVariables } from "./database-settings";
import { pageSchemas } from "./storage";

jest.setTimeout(600_000);

const place = new Workplace();
const services: Service[] = [];
const rejection = { status: 403, message: "This tenant is suspended." };
let cluster: KafkaCluster;
let clients: Services;
let passwords: ReadonlyMap<string, string>;
let databaseEnvironment: NodeJS.ProcessEnv;
let order: Service;

/** Writes the ConfigMap `tenants` of a stack in which `acme` has these settings, as the kubelet would. */
async function mountTenants(acme: object): Promise<void> {
  const tenants = [{ id: "acme", ...acme }, { id: "globex" }];
  const update = await updateOf({
    scope: "single",
    environment: "dev",
    regions: [{ name: "eu" }],
    tenants: tenants.map((tenant) => ({ ...tenant, tier: "free", dataRegion: "eu" })),
    database: { engine: "postgres", keyspaces: [{ name: "app", tenantIsolation: "shared-database" }] },
    services: [{ name: "web", image: "registry.example.com/web:1.0.0", database: {} }],
  });
  const files = update.named("tenants")?.props.data as Record<string, string>;
  rmSync(join(place.folder("tenants"), "suspended-tenants.json"), { force: true });
  for (const [name, text] of Object.entries(files)) place.file(`tenants/${name}`, text);
}

/** Returns when each running service has read the new files. */
async function setSuspended(suspended: boolean): Promise<void> {
  await mountTenants({ suspended });
  const isRead = async (): Promise<boolean> => services.every(({ tenants }) => tenants.includes("acme") !== suspended);
  await waitFor("the new files", isRead, 60);
}

async function startService(name: string, options: ServiceOptions = {}, calls: object[] = []): Promise<Service> {
  const password = passwords.get(name) ?? "";
  const { brokers, certificateAuthority = "" } = cluster.connection({ username: name, password });
  const settings = settingsOf({
    name,
    calls,
    accepts: { standard: patientLimits },
    streamPaths: { "/live": true },
    entities: { page: "pages" },
    unpublishedEvents: ["page.created", "page.updated"],
  });
  const environment = {
    ...databaseEnvironment,
    HOST: "127.0.0.1",
    OMEGA_SERVICE: JSON.stringify(settings),
    OMEGA_TENANTS_FILE: join(place.folder("tenants"), "tenants.json"),
    OMEGA_EVENTS: JSON.stringify(clients.routesOf(name)),
    KAFKA_BOOTSTRAP_SERVERS: brokers.join(),
    KAFKA_SECURITY_PROTOCOL: "SASL_SSL",
    KAFKA_SASL_MECHANISM: "SCRAM-SHA-512",
    KAFKA_USERNAME: name,
    KAFKA_PASSWORD: password,
    KAFKA_SSL_CA_LOCATION: place.file("ca.crt", certificateAuthority),
  };
  const allSchemas = { ...schemas, data: { ...schemas.data, ...pageSchemas.data } };
  const service = createService({ environment, schemas: allSchemas, log: () => undefined, ...options });
  services.push(service);
  return service.start((request, response) => storeLines(service, request, response));
}

/** Stores a page for each line of the request's body, and responds with a line for each. */
async function storeLines(service: Service, request: IncomingMessage, response: ServerResponse): Promise<void> {
  for await (const id of createInterface(request)) {
    const result = await service.entities.create("page", { text: id }, id).then(
      () => "stored",
      (error: Error) => error.message,
    );
    response.write(`${result}\n`);
  }
  response.end();
}

const readPage = (tenant: string, id: string): Promise<unknown> =>
  order.within({ tenant }, async () => (await order.entities.get("page", id))?.data);

const createPage = (tenant: string, id: string): Promise<unknown> =>
  order.within({ tenant }, () => order.entities.create("page", { text: id }, id));

beforeAll(async () => {
  const { objects, routes } = await declare();
  const tables = [...documentedTables(), entityTable({ name: "page" })];
  const [kafka, database] = await Promise.all([startStrimzi(objects), startPostgreSql(place, tables, true)]);
  ({ cluster, passwords } = kafka);
  clients = new Services(cluster, routes, passwords);
  databaseEnvironment = databaseVariables(databaseSettings(database));
  await mountTenants({});
  order = await startService("order-service");
});

beforeEach(() => setSuspended(false));

afterAll(async () => {
  await Promise.all(services.map((service) => service.stop()));
  await clients.stop();
  await cluster.stop();
  await place.remove();
});

describe("a suspended tenant", () => {
  test("can't write on a stream that was open before, until the suspension ends", async () => {
    const headers = { "x-omega-tenant": "acme" };
    const stream = createRequest(`http://127.0.0.1:${order.port}/live`, { method: "POST", headers });
    stream.write("before\n");
    const [response] = await once(stream, "response");
    const lines = createInterface(response)[Symbol.asyncIterator]();
    expect((await lines.next()).value).toBe("stored");

    await setSuspended(true);
    stream.write("meanwhile\n");
    expect((await lines.next()).value).toBe(rejection.message);
    expect(await readPage("acme", "meanwhile")).toBeUndefined();

    await setSuspended(false);
    stream.end("afterwards\n");
    expect((await lines.next()).value).toBe("stored");
  });

  test.each<[string, (id: string) => Promise<unknown>]>([
    ["create", (id) => order.entities.create("page", { text: "new" }, `${id}-2`)],
    ["update", (id) => order.entities.update("page", id, () => ({ text: "new" }))],
    ["delete", (id) => order.entities.delete("page", id)],
    ["publish", (id) => order.publish({ type: "order.created", aggregateId: id, data: orderCreated(id).data })],
  ])("gets 403 for %s", async (id, write) => {
    await createPage("acme", id);
    await setSuspended(true);
    await expect(order.within({ tenant: "acme" }, () => write(id))).rejects.toMatchObject(rejection);
    expect(await readPage("acme", id)).toEqual({ text: id });
  });

  test("can't commit a write from before the suspension", async () => {
    const written = gate();
    const suspended = gate();
    const transaction = order.within({ tenant: "acme" }, () =>
      order.transaction(async () => {
        await order.entities.create("page", { text: "uncommitted" }, "uncommitted");
        written.open();
        await suspended.opened;
      }),
    );
    await written.opened;
    await setSuspended(true);
    suspended.open();
    await expect(transaction).rejects.toMatchObject(rejection);
    expect(await readPage("acme", "uncommitted")).toBeUndefined();
  });

  test("can be read in a transaction, is left out of service.tenants, and stops no other tenant", async () => {
    await createPage("acme", "kept");
    await setSuspended(true);
    const read = (): Promise<unknown> => order.transaction(() => order.entities.get("page", "kept"));
    expect(await order.within({ tenant: "acme" }, read)).toMatchObject({ data: { text: "kept" } });
    expect(order.tenants).toEqual(["globex"]);
    await createPage("globex", "other");
    expect(await readPage("globex", "other")).toEqual({ text: "other" });
  });

  test("has its events handled, with the writes of the services that the handler calls", async () => {
    const handleOrder = async (): Promise<void> => {
      await payment.entities.create("page", { text: "handler" }, "handler");
      await payment.within({ tenant: "acme" }, () => payment.entities.create("page", { text: "within" }, "within"));
      await payment.call("order", "/pages", { method: "POST", body: "callee\n" });
    };
    const call = callTo([`http://127.0.0.1:${order.port}`], { service: "order" });
    const payment = await startService("payment-service", { handlers: { "order.created": handleOrder } }, [call]);
    await setSuspended(true);
    const publisher = await clients.publisher("order-service");
    await publisher.publish({ ...orderCreated("order-1"), metadata: { tenantId: "acme" } });

    await waitFor("the handler's commit", async () => (await readPage("acme", "handler")) !== undefined, 60);
    expect(await readPage("acme", "within")).toEqual({ text: "within" });
    expect(await readPage("acme", "callee")).toEqual({ text: "callee" });
  });
});
