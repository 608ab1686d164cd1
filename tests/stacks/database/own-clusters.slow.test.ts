import { validate } from "../../../stacks/validation";
import { checkOf, type Update, updateOf } from "../../components/builder/next-update";
import { keyspace, ofType, planOf, regionStack, variablesOf, workload } from "./aurora-stacks";

jest.setTimeout(120_000);

type Sections = Record<string, unknown>;

const stock = (change: Sections = {}): Sections =>
  workload("inventory", { database: { keyspace: "in_stock" }, replicas: { min: 2, max: 10 }, ...change });

const stack = (
  ownCluster: Sections | undefined,
  aurora: Sections = {},
  services = [workload("order"), stock()],
): Sections =>
  regionStack(
    "us-east",
    { writeForwarding: false, ...aurora },
    { services },
    { keyspaces: [keyspace("shop"), keyspace("in_stock", ownCluster && { ownCluster })] },
  );

const errorsOf = (sections: Sections): string[] =>
  validate(sections, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

const classesOf = (plan: Parameters<typeof ofType>[0]): string[] =>
  ofType(plan, /:ClusterInstance$/)
    .map(({ props }) => `${String(props.identifier)} ${String(props.instanceClass)}`)
    .sort();

test("a keyspace with ownCluster has a writer of its own, of its own class", async () => {
  const plan = await planOf(
    stack({ instanceClass: "db.r8g.48xlarge", instances: 2 }, { instanceClass: "db.r7i.xlarge" }),
  );
  expect(classesOf(plan)).toEqual([
    ...[0, 1].map((index) => `prod-in-stock-keyspace-us-east-${index} db.r8g.48xlarge`),
    ...[0, 1, 2].map((index) => `prod-us-east-${index} db.r7i.xlarge`),
  ]);
  expect(variablesOf(plan, "order").DATABASE_WRITER_HOST).toMatch(/^prod-us-east\.proxy/);
  expect(variablesOf(plan, "inventory").DATABASE_WRITER_HOST).toMatch(/^prod-in-stock-keyspace-us-east\.proxy/);
  expect(plan.outputs.globalDatabases).toMatchObject({
    prod: { keyspaces: ["shop"] },
    "prod-in-stock-keyspace": { keyspaces: ["in_stock"] },
  });
  const budgets = ofType(plan, /:MetricAlarm$/).filter(({ name }) => name.endsWith("NearBudget"));
  // Four fifths of 3250 and of 2108.
  expect(budgets.map(({ props }) => props.threshold).sort()).toEqual([1686, 2600]);
  const objects = ofType(plan, /^kubernetes:/).map(({ type, props }) => {
    const { name, namespace } = (props.metadata ?? props) as { name?: string; namespace?: string };
    return [type, namespace, name].join();
  });
  expect(objects.filter((object, index) => objects.indexOf(object) !== index)).toEqual([]);
});

test("a dedicated service's size wins over the section's class, and its keyspace's class over both", async () => {
  const services = [
    workload("order"),
    stock({ isolation: "dedicated", database: { keyspace: "in_stock", size: "small" } }),
  ];
  const aurora = { instanceClass: "db.r8g.16xlarge" };
  const first = "prod-inventory-database-us-east-0";
  expect(classesOf(await planOf(stack(undefined, aurora, services)))).toContain(`${first} db.r8g.large`);
  expect(classesOf(await planOf(stack({ instanceClass: "db.x2g.large" }, aurora, services)))).toContain(
    `${first} db.x2g.large`,
  );
});

test("a keyspace with its own cluster may stay in its region while the others span all", () => {
  const keyspaces = [keyspace("shop"), keyspace("local", { spansRegions: false, ownCluster: {} })];
  expect(errorsOf(regionStack("us-east", {}, {}, { keyspaces }))).toEqual([]);
});

const hungry = (connectionsPerReplica: number): Sections[] => [
  stock({ replicas: { min: 2, max: 100 }, database: { keyspace: "in_stock", connectionsPerReplica } }),
];
const withKeyspace = (name: string, database: Sections = {}): Sections =>
  regionStack("us-east", {}, {}, { keyspaces: [keyspace("shop"), keyspace(name, { ownCluster: {} })], ...database });

test.each<[string, Sections, RegExp]>([
  [
    "a burstable class",
    stack({}, { instanceClass: "db.t4g.large" }),
    /^database.aurora.instanceClass: .* has no Data API/,
  ],
  [
    "an unknown class",
    stack({ instanceClass: "big" }),
    /^database.keyspaces\[1].ownCluster.instanceClass: "big" isn't/,
  ],
  ["too many instances", stack({ instances: 15 }), /^database.keyspaces\[1].ownCluster.instances: is 15, .* 2 to 14/],
  ["a name that is too long", withKeyspace("a".repeat(32)), /^database.keyspaces\[1].ownCluster: would be named/],
  ["a name that ends in an underscore", withKeyspace("a_"), /would be named "prod-a--keyspace-us-east"/],
  ["a name twice", withKeyspace("shop"), /^database.keyspaces\[1].name: "shop" is already in the list/],
  [
    "more connections than its class has",
    stack({ instanceClass: "db.r8g.large" }, {}, hungry(20)),
    /^database.keyspaces\[1].ownCluster.instanceClass: is 1054, .*: take a larger instanceClass, or lower/,
  ],
  [
    "more connections than any class has",
    regionStack("us-east", {}, { services: hungry(40) }, { size: "large", keyspaces: [keyspace("in_stock")] }),
    /^database.size: is 3250, .*\): move a keyspace to a cluster of its own, because no class has more connections, or lower/,
  ],
])("%s is refused", (_, sections, error) => {
  expect(errorsOf(sections)).toEqual([expect.stringMatching(error)]);
});

test("a larger class takes the pools that the size doesn't", () => {
  expect(errorsOf(stack({ instanceClass: "db.r8g.xlarge" }, {}, hungry(20)))).toEqual([]);
});

test("other engines refuse ownCluster, and advise no size above large", () => {
  const postgres = {
    engine: "postgres",
    size: "large",
    aurora: {},
    keyspaces: [keyspace("in_stock", { spansRegions: false })],
  };
  expect(errorsOf(regionStack("us-east", {}, { services: hungry(400) }, postgres))).toEqual([
    expect.stringMatching(/\): lower connectionsPerReplica or replicas.max$/),
  ]);
  expect(errorsOf(withKeyspace("a", { engine: "postgres" }))).toContain(
    "database.keyspaces[1].ownCluster: is only for the engine aurora: remove it",
  );
});

describe("a keyspace that exists", () => {
  let shared: Update;
  let apart: Update;
  beforeAll(async () => {
    shared = await updateOf(stack(undefined));
    apart = await updateOf(stack({}));
  });
  const toOwn = /database.keyspaces\[1]: "in_stock" has its rows in .*, and would start empty in "in-stock-keyspace"/;

  test("can't move to or from its own cluster without consent", async () => {
    await expect(updateOf(stack({}), shared)).rejects.toThrow(toOwn);
    await expect(updateOf(stack(undefined), apart)).rejects.toThrow(
      'in the database "in-stock-keyspace", and would start empty in "database"',
    );
    expect((await checkOf({ ...stack({}), allowDataRenames: true }, shared)).warnings).toMatch(toOwn);
  });

  test("can't either after an update by 0.4.0, which recorded no keyspaces in its components", async () => {
    const state = Object.entries(shared.state).map(([urn, outputs]) => [
      urn,
      urn.endsWith(":ShardedDatabase::database") ? {} : outputs,
    ]);
    const released = { ...shared, state: Object.fromEntries(state) as Update["state"] };
    await expect(updateOf(stack({}), released)).rejects.toThrow(toOwn);
    expect((await checkOf(stack(undefined), released)).warnings).not.toContain("start empty");
  });

  test("gets a warning if its service becomes dedicated, which releases allowed", async () => {
    const dedicated = stack(undefined, {}, [workload("order"), stock({ isolation: "dedicated" })]);
    expect((await checkOf(dedicated, shared)).warnings).toContain('would start empty in "inventory-database"');
  });

  test("may change its class, and a new one may start in its own cluster", async () => {
    expect((await checkOf(stack({ instanceClass: "db.r8g.4xlarge" }), apart)).warnings).not.toContain("start empty");
    const before = await updateOf(regionStack("us-east", { writeForwarding: false }));
    expect((await checkOf(stack({}), before)).warnings).not.toContain("start empty");
  });
});
