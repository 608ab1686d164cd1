import { validate } from "../../../stacks/validation";
import { planned, plannedSections } from "../planned";
import { registryOnMsk } from "../sample";

const service = (name: string, given: object = {}) => ({
  ...{ name, version: "1.0.0", capabilities: ["search"], image: `registry.example.com/${name}:1` },
  ...given,
});
const shop = {
  ...{
    scope: "single",
    environment: "dev",
    regions: [{ name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" }],
  },
  services: [service("catalog", { dependencies: [{ service: "schema-registry", bulkhead: "background" }] })],
  events: { topics: [{ name: "orders", events: ["order.*"] }] },
  schemaRegistry: {},
};
const database = {
  host: "db.example.com",
  username: "registry",
  password: { secretName: "registry", key: "password" },
};

const errorsOf = (change: object) =>
  validate({ ...shop, ...change }, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

test("a registry keeps its schemas in the bus, and whoever depends on it is let in", () => {
  const { sections, errors } = validate(shop, []);
  expect(errors).toEqual([]);
  expect(sections?.schemaRegistry).toEqual({ replicas: { min: 2, max: 4 } });
});

test.each<[string, object, string[]]>([
  [
    "a service that depends on a registry that isn't there",
    { schemaRegistry: undefined },
    ['services[0].dependencies[0].service: "schema-registry" must be one of the services'],
  ],
  ["one without a bus", { events: undefined }, ["schemaRegistry: needs the section events, which is missing"]],
  [
    "one in MSK",
    { events: { ...shop.events, engine: "msk" }, cluster: { source: "eks" } },
    [
      "schemaRegistry.database: is missing: with events.engine msk the registry can't store schemas in Kafka, so it needs a database",
    ],
  ],
  [
    "one in a database, beside MSK",
    { events: { ...shop.events, engine: "msk" }, cluster: { source: "eks" }, schemaRegistry: { database } },
    [],
  ],
  [
    "fewer replicas at most than at least",
    { schemaRegistry: { replicas: { min: 5, max: 3 } } },
    ["schemaRegistry.replicas.max: must be at least replicas.min, which is 5"],
  ],
  [
    "a service of its name",
    { services: [service("schema-registry"), service("schema-registry-registrar")] },
    [
      'services[0].name: "schema-registry" is reserved for the schema registry: choose another name',
      'services[1].name: "schema-registry-registrar" is reserved for the schema registry: choose another name',
    ],
  ],
])("%s", (_, change, expected) => {
  expect(errorsOf(change)).toEqual(expected);
});

test("its database's password is a Secret of the platform's where the stack has it, and refused without a name", async () => {
  const made = async (change: Record<string, unknown>) => {
    const { resources } = await plannedSections("dev", {
      ...shop,
      schemaRegistry: { database },
      ...change,
    });
    return resources.filter(({ type, name }) => type.endsWith(":Secret") && name.startsWith("schemaRegistryPassword"));
  };
  expect(await made({})).toEqual([]);
  const [secret] = await made({ schemaRegistryPassword: "hidden" });
  expect(secret?.props).toMatchObject({ metadata: { name: "registry", namespace: "shop" } });
  expect(secret?.secretProperties).toEqual(["stringData"]);
  expect(validate(shop, ["schemaRegistryPassword"]).errors).toEqual([
    { path: "schemaRegistry.database.password", reason: "is missing, but schemaRegistryPassword is set" },
  ]);
});

test("each region's registry has the database of its region", async () => {
  const { resources } = await planned("prod-us-east", { "omega:schemaRegistry": registryOnMsk });
  const deployment = resources.find(({ name }) => name === "schema-registry-deployment");
  expect(JSON.stringify(deployment?.props)).toContain("jdbc:postgresql://registry.us-east.shop.example:5432/");
});

test("it is in the plan with the schemas of entities too, and its brokers let it in", async () => {
  const { resources } = await planned("dev");
  const propsOf = (wanted: string) => JSON.stringify(resources.find(({ name }) => name === wanted)?.props ?? {});
  expect(propsOf("schema-registry-registrar-content")).toContain("user.created-1.artifact.json");
  expect(propsOf("schema-registry-registrar-content")).toContain("order.created-1.artifact.json");
  expect(propsOf("events-kafka")).toContain('"schema-registry"');
  expect(propsOf("schema-registry-deployment")).toContain("kafka-schema-registry");
});
