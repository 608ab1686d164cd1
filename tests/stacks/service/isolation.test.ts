import { DatabaseEngine, Isolation, Size } from "../../../components";
import { databaseParts } from "../../../stacks/database/parts";
import { dedicatedNamespace, namespaceOf } from "../../../stacks/configuration/isolation";
import { Calls } from "../../../components/builder/calls";
import { servicesModel } from "../../../stacks/model";
import { firstConfig } from "../first-config";
import { validate } from "../../../stacks/validation";
import { fullStack } from "../full-stack";

type Sections = Record<string, unknown>;

/** A valid stack file, as validation gets it. */
function devSections(): Sections {
  const entries = Object.entries(fullStack().config).filter(([key]) => key.startsWith("omega:"));
  return Object.fromEntries(entries.map(([key, value]) => [key.slice("omega:".length), value]));
}

/** Problems after a change of one service's entry. */
function problems(name: string, change: object, further: Sections = {}): string[] {
  const sections = devSections();
  const services = Array.isArray(sections["services"]) ? sections["services"] : [];
  const changed = services.map((service: { name: string }) =>
    service.name === name ? { ...service, ...change } : service,
  );
  const { errors } = validate({ ...sections, services: changed, ...further }, []);
  return errors.map(({ path, reason }) => `${path}: ${reason}`);
}

function config() {
  const { sections } = validate(devSections(), []);
  if (sections === undefined) throw new Error("the dev stack is wrong");
  return sections;
}

test("the shop as it is has nothing to complain of", () => {
  expect(problems("payment", {})).toEqual([]);
});

test.each([
  [
    "a route of its own",
    "payment",
    { routes: [{ path: "/payments" }] },
    "services[3].routes[0]: leads from the gateway",
  ],
  [
    "a route of another service that leads to it",
    "order",
    { routes: [{ path: "/orders", backends: [{ service: "payment", weight: 100 }] }] },
    "services[2].routes[0]: leads from the gateway",
  ],
  ["the shared cache", "payment", { cache: { profile: "private" } }, "services[3].cache: is shared"],
  [
    "its keyspace used by another",
    "inventory",
    { database: { keyspace: "payments" } },
    'services[4].database.keyspace: "payments" belongs only to "payment"',
  ],
  [
    "a size for a database that it shares",
    "inventory",
    { database: { keyspace: "shop", size: "large" } },
    "services[4].database.size: is of a database of its own",
  ],
  [
    "more connections than its own database takes",
    "payment",
    { database: { keyspace: "payments", size: "small", connectionsPerReplica: 100 } },
    "services[3].database.size: is 300",
  ],
  [
    "a datum that another one owns",
    "shipping",
    { owns: ["shipments", "transactions"] },
    'services[5].owns[1]: "transactions" is owned by services[3]',
  ],
])("%s is an error", (_, service, change, problem) => {
  expect(problems(service, change)).toEqual([expect.stringContaining(problem)]);
});

test("experiments on it are an error", () => {
  const limits = { errorRatePercent: 5, p99Milliseconds: 1000 };
  const chaos = { limits, window: { cron: "0 10 * * 2-4", minutes: 60 }, targets: [{ service: "payment" }] };
  expect(problems("payment", {}, { chaos })).toEqual([
    expect.stringContaining('chaos.targets[0].service: "payment" takes no experiments'),
  ]);
});

test("one database for all has no part that is its own", () => {
  const { database } = config();
  const external = { ...database, engine: DatabaseEngine.External };
  expect(problems("payment", {}, { database: external })).toEqual(
    expect.arrayContaining([
      expect.stringContaining("services[3].isolation: is dedicated, and database.engine external"),
    ]),
  );
});

test("its keyspace is in a cluster of its own, and only there", () => {
  const { database, services, namespace } = config();
  if (database === undefined) throw new Error("no database");
  const [shared, own, ...others] = databaseParts(database, { services, namespace });
  expect(others).toEqual([]);
  expect(shared).toMatchObject({ name: "database", clientsNamespace: "shop", section: { namespace: "database" } });
  expect(shared?.section.keyspaces.map(({ name }) => name)).toEqual(["shop"]);
  expect(shared?.services.map(({ name }) => name)).not.toContain("payment");
  expect(own).toMatchObject({
    ...{ name: "payment-database", clientsNamespace: "shop-payment", keyspaceIndexes: [1] },
    section: { namespace: "database-payment" },
  });
  expect(own?.section.keyspaces.map(({ name }) => name)).toEqual(["payments"]);
  expect(own?.services.map(({ name }) => name)).toEqual(["payment"]);
});

test("its cluster may have another size", () => {
  const { database, services, namespace } = config();
  if (database === undefined) throw new Error("no database");
  const sized = services.map((service) =>
    service.name === "payment" && service.database !== undefined
      ? { ...service, database: { ...service.database, size: Size.Medium } }
      : service,
  );
  const parts = databaseParts(database, { services: sized, namespace });
  expect(parts.map(({ section }) => section.size)).toEqual([Size.Small, Size.Medium]);
});

test("without a dedicated service there is one database, as before", () => {
  const { database, namespace, ...rest } = config();
  if (database === undefined) throw new Error("no database");
  const services = rest.services.map((service) => ({ ...service, isolation: Isolation.Shared }));
  const parts = databaseParts(database, { services, namespace });
  expect(parts).toHaveLength(1);
  expect(parts[0]?.section).toEqual(database);
});

test("callers of another namespace are named with theirs", () => {
  const image = "registry.example.com/shop:1.0.0";
  const services = [
    { name: "order", image, dependencies: [{ service: "payment" }, { service: "catalog" }] },
    { name: "payment", image, isolation: "dedicated", dependencies: [{ service: "catalog" }] },
    { name: "catalog", image },
  ];
  const { sections } = validate({ scope: "single", environment: "dev", regions: [{ name: "here" }], services }, []);
  const model = servicesModel(firstConfig(sections!));
  const calls = new Calls(model);
  const callers = model.workloads.map((each) =>
    calls.callersOf(each).map(({ service, namespace }) => ({ service, namespace })),
  );
  expect(namespaceOf("payment", sections!)).toBe(dedicatedNamespace("shop", "payment"));
  expect(callers).toEqual([
    [],
    [{ service: "order", namespace: "shop" }],
    [{ service: "order" }, { service: "payment", namespace: "shop-payment" }],
  ]);
});

test.each<[string, object, boolean]>([
  ["catalog", { operator: "Exists" }, true],
  ["catalog", { key: "omega-platform/dedicated-to", value: "payment" }, true],
  ["catalog", { operator: "Exists", effect: "NoExecute" }, false],
  ["catalog", { key: "gpu", operator: "Exists" }, false],
  ["payment", { key: "omega-platform/dedicated-to", value: "payment" }, false],
  ["payment", { key: "omega-platform/dedicated-to", operator: "Exists" }, true],
])("%s with the toleration %j: refused for the dedicated nodes: %s", (name, toleration, isRefused) => {
  const refusals = (dedicatedNodes: boolean) =>
    problems(
      name,
      { pod: { spec: { tolerations: [toleration] } } },
      { cluster: { source: "existing", dedicatedNodes } },
    ).filter((line) => line.includes("pod.spec.tolerations[0]: lets the pod onto"));
  expect([refusals(true).length, refusals(false).length]).toEqual([Number(isRefused), 0]);
});
