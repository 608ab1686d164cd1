import { type Assessment, assess } from "../../../cli/assess/assessment";
import { merge } from "../../../cli/assess/design";
import { readStatement } from "../../../cli/assess/load";
import { publicPrices } from "../../../cli/assess/prices";
import { designOfPlan, surroundingsOf } from "../../../cli/assess/stack";
import { listAt, recordAt, textAt } from "../../../cli/assess/values";
import { stackIn } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { updateOf } from "../../components/builder/next-update";
import { planned } from "../../stacks/planned";

// Each mode plans two regions.
jest.setTimeout(240_000);

const { sections: sample } = stackIn(projectRoot, "prod");

/** The sample production with its edge, the writer's region and the next one. */
async function assessProduction(writeForwarding: boolean, load: unknown): Promise<Assessment> {
  const aurora = { ...recordAt(sample, "database.aurora"), writeForwarding };
  const database = { ...recordAt(sample, "database"), aurora };
  // The sample doesn't forward, and other tests share its plans.
  const change = writeForwarding ? { "omega:database": database } : {};
  const designs = [designOfPlan("prod", await planned("prod"))];
  for (const stack of ["prod-us-east", "prod-eu-west"]) designs.push(designOfPlan(stack, await planned(stack, change)));
  const statement = readStatement({ load }, "load.yaml");
  const surroundings = surroundingsOf({ ...sample, database });
  return assess({ design: merge("prod", designs), statement, prices: publicPrices(), ...surroundings });
}

describe.each([false, true])("with writeForwarding: %s", (writeForwarding) => {
  test("writes fail without the writer's region, until a person promotes another", async () => {
    const { losses } = await assessProduction(writeForwarding, { writePercent: 10 });
    const loss = losses.find(({ id }) => id === "region us-east-1");
    expect(loss?.share).toBeCloseTo(0.1);
    expect(loss?.recovery).toMatch(
      /^writes \(10 % of the requests\) fail.* until a person promotes eu-west-1; reads of .*catalog.* go on/,
    );
  });

  test("one writer takes the writes of all four regions", async () => {
    const load = { requestsPerSecond: 4000, peakFactor: 1, cacheHitPercent: 0, writePercent: 100, eventsPerSecond: 0 };
    const { limits } = await assessProduction(writeForwarding, load);
    const writers = limits.filter(({ what }) => /^database: .*writer/.test(what));
    expect(writers).toMatchObject([{ region: "us-east-1", reachedAt: 2 }]);
  });
});

test("the sample's sizes fit its stated load, also after a failover", async () => {
  const { limits, quotas, unpriced, writeLatencies } = await assessProduction(false, sample.load);
  expect(limits.filter(({ reachedAt }) => reachedAt < 1)).toEqual([]);
  expect(quotas.filter(({ change }) => change !== undefined)).toEqual([]);
  expect(unpriced).toEqual([]);
  expect(writeLatencies.find(({ region }) => region === "ap-south-1")?.milliseconds).toBe(293);
});

test("with forwarding its pools exceed the writer's quota", async () => {
  const { quotas } = await assessProduction(true, sample.load);
  const [fullest] = quotas;
  expect(fullest).toMatchObject({ what: expect.stringContaining("3 regions forward") as string, capacity: 1250 });
  expect(fullest?.needed).toBeGreaterThan(1250);
});

test("a keyspace with its own cluster has its own writer, of any class, and relieves the shared one", async () => {
  const stock = { name: "stock", ownCluster: { instanceClass: "db.x2g.4xlarge" } };
  const database = { ...recordAt(sample, "database"), keyspaces: [...listAt(sample, "database.keyspaces"), stock] };
  const entities = listAt(sample, "entities").map((entity) =>
    textAt(entity, "owner") === "inventory" ? { ...(entity as object), keyspace: "stock" } : entity,
  );
  const servicePatches = { inventory: { database: { keyspace: "stock" } } };
  const change = { "omega:database": database, "omega:entities": entities, "omega:servicePatches": servicePatches };
  const design = designOfPlan("prod-us-east", await planned("prod-us-east", change));
  const statement = readStatement({ load: sample.load }, "load.yaml");
  const divided = assess({ design, statement, prices: publicPrices(), ...surroundingsOf({ ...sample, database }) });
  const writerOf = ({ limits }: Assessment, start: string) =>
    limits.find(({ what }) => what.startsWith(start) && what.includes("one writer"));
  const before = writerOf(await assessProduction(false, sample.load), "database:");
  expect(writerOf(divided, "stock")?.what).toContain("with 16 vCPU");
  expect(writerOf(divided, "database:")?.reachedAt).toBeGreaterThan(before?.reachedAt ?? Infinity);
  expect(divided.unpriced).toEqual([]);
});

test("a plan warns of more partitions than the brokers take, and assess counts as many", async () => {
  const topics = listAt(sample, "events.topics").map((topic) => ({
    ...(topic as object),
    peak: { messagesPerSecond: 20_000 },
  }));
  const events = { ...recordAt(sample, "events"), topics };
  const plan = await updateOf({ inherits: "prod", scope: "region", region: "us-east", events });
  const [, warned] =
    /events\.brokers.*: each broker gets (\d+) partition replicas, \d+ of them of other regions'/.exec(plan.warnings) ??
    [];
  expect(Number(warned)).toBeGreaterThan(2000);
  const statement = readStatement({}, "load.yaml");
  const { quotas } = assess({ design: designOfPlan("prod-us-east", plan), statement, prices: publicPrices() });
  expect(quotas.find(({ what }) => what.includes("partition replicas"))?.needed).toBe(Number(warned));
});
