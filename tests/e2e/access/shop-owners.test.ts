import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { projectRoot } from "../../../cli/shared/paths";
import { entityTable } from "../../../components/entities/expansion";
import { get, send } from "../../../examples/shop/run/http";
import { writeEventSchemas } from "../../../scripts/generate/event-schema-files";
import { bundleWith } from "../../harness/libraries";
import { Workplace } from "../../harness/workplace";
import { callTo, settingsOf } from "../../runtime/service/fixture";
import { startMySql, startPostgreSql } from "../kafka/databases";
import { databaseSettings, databaseVariables } from "../runtime/database-settings";

// The shop's services with routes, as processes on a real database. Requests have the headers that the gateway gives them.

jest.setTimeout(600_000);

const services = [
  { name: "catalog", collection: "products", entity: "product" },
  { name: "account", collection: "accounts", entity: "user" },
  { name: "cart", collection: "carts", entity: "cart" },
  { name: "order", collection: "orders", entity: "order" },
];
const timeoutMilliseconds = 60_000;
const ann = "auth0|ann";
const bob = "auth0|bob";
const cups = { items: [{ productId: "cup", quantity: 2 }] };
const tea = { items: [{ productId: "tea", quantity: 1 }] };

describe.each([
  ["PostgreSQL", startPostgreSql],
  ["MySQL", startMySql],
])("two customers of one tenant, on %s", (_, startDatabase) => {
  const place = new Workplace();
  const programs: RunningProgram[] = [];
  const ports = new Map<string, number>();

  beforeAll(async () => {
    const tables = services.map(({ entity }) => entityTable({ name: entity }));
    const store = await startDatabase(place, tables, true);
    const common = {
      ...databaseVariables(databaseSettings(store)),
      HOST: "127.0.0.1",
      EVENT_SCHEMAS: join(place.root, "schemas"),
      OMEGA_TENANTS_FILE: place.file("tenants/tenants.json", '["acme"]'),
    };
    writeEventSchemas("shop", common.EVENT_SCHEMAS, projectRoot);
    const calls: ReturnType<typeof callTo>[] = [];
    const accepts = { standard: { inFlight: 10, queued: 50, timeoutMilliseconds } };
    for (const { name, collection, entity } of services) {
      const port = await freePort();
      const entities = { [entity]: entityTable({ name: entity }).name };
      const program = new RunningProgram({
        command: process.execPath,
        args: [bundleWith("current", join(projectRoot, "examples/shop", name, "index.ts"))],
        folder: place.root,
        logFile: join(place.root, `${name}.log`),
        environment: { ...common, OMEGA_SERVICE: JSON.stringify(settingsOf({ name, port, entities, accepts, calls })) },
      });
      programs.push(program);
      await program.until(() =>
        get(port, "/health/ready").then(
          ({ status }) => status === 200,
          () => false,
        ),
      );
      ports.set(collection, port);
      calls.push(
        callTo([`http://127.0.0.1:${port}`], {
          service: name,
          timeoutMilliseconds,
          deadlineMilliseconds: timeoutMilliseconds,
        }),
      );
    }
  });

  afterAll(async () => {
    await Promise.all(programs.map((program) => program.stop()));
    await place.remove();
  });

  async function ask(user: string, method: string, path: string, content?: object, key: string = randomUUID()) {
    const [, collection = ""] = path.split("/");
    const headers = { "x-omega-tenant": "acme", "x-omega-user": user, "idempotency-key": key };
    const answer = await send(ports.get(collection) ?? 0, { method, path, headers, body: JSON.stringify(content) });
    return {
      status: answer.status,
      body: JSON.parse(answer.body) as unknown,
      caching: answer.headers["cache-control"],
    };
  }

  /** @returns an id under which each of the two has a cart */
  async function fillCarts(): Promise<string> {
    const cartId = randomUUID();
    await ask(ann, "PUT", `/carts/${cartId}`, cups);
    await ask(bob, "PUT", `/carts/${cartId}`, tea);
    return cartId;
  }

  const accountOf = (user: string): string => `/accounts/${encodeURIComponent(user)}`;
  const own = (body: object): object => ({ status: 200, body, caching: "private, no-store" });

  test("can't create, read or change each other's account", async () => {
    const ofAnn = { name: "Ann", email: "ann@example.com" };
    const ofBob = { name: "Bob", email: "bob@example.com" };
    expect(await ask(bob, "PUT", accountOf(ann), ofBob)).toMatchObject({ status: 403 });
    await ask(ann, "PUT", accountOf(ann), ofAnn);
    expect(await ask(bob, "GET", accountOf(ann))).toMatchObject({ status: 403 });
    expect(await ask(bob, "PUT", accountOf(ann), ofBob)).toMatchObject({ status: 403 });
    const inCapitals = ann.toUpperCase();
    expect(await ask(inCapitals, "GET", accountOf(inCapitals))).toMatchObject({ status: 404 });
    await ask(inCapitals, "PUT", accountOf(inCapitals), ofBob);
    expect(await ask(ann, "GET", accountOf(ann))).toMatchObject(own(ofAnn));
  });

  test("can't read, order or change each other's cart", async () => {
    await ask(ann, "PUT", "/carts/wishes", cups);
    expect(await ask(bob, "GET", "/carts/wishes")).toMatchObject(own({ items: [] }));
    expect(await ask(bob, "POST", "/orders", { cartId: "wishes" })).toMatchObject({ status: 400 });
    expect(await ask(bob, "PUT", "/carts/wishes", tea)).toMatchObject(own(tea));
    expect(await ask(ann, "GET", "/carts/wishes")).toMatchObject(own(cups));
  });

  test("can't place, read or repeat each other's order", async () => {
    const cartId = await fillCarts();
    const forAnn = { cartId, customerId: ann };
    expect(await ask(bob, "POST", "/orders", forAnn)).toMatchObject({ status: 403 });
    expect(await ask(ann, "POST", "/orders", forAnn, "first")).toMatchObject({ status: 201, body: cups });
    expect(await ask(bob, "GET", "/orders/first")).toMatchObject({ status: 404 });
    expect(await ask(bob, "POST", "/orders", { cartId }, "first")).toMatchObject({ status: 409 });
    expect(await ask(ann, "POST", "/orders", { cartId }, "first")).toMatchObject(own(cups));
    expect(await ask(ann, "GET", "/orders/first")).toMatchObject(own({ ...cups, customerId: ann }));
  });

  test("don't both get an order that they send with one key at the same time", async () => {
    const cartId = await fillCarts();
    const answers = await Promise.all(
      [ann, bob, ann, bob].map((user) => ask(user, "POST", "/orders", { cartId }, "same")),
    );
    const statuses = answers.map(({ status }) => status).sort((one, other) => one - other);
    expect(statuses).toEqual([200, 201, 409, 409]);
  });

  test.each([accountOf(ann), "/carts/wishes", "/orders/first"])("and nobody reads %s without a user", async (path) => {
    expect(await ask("", "GET", path)).toMatchObject({ status: 401 });
  });
});
