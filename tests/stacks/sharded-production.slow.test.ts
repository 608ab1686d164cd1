import { assess } from "../../cli/assess/assessment";
import { merge } from "../../cli/assess/design";
import { readStatement } from "../../cli/assess/load";
import { publicPrices } from "../../cli/assess/prices";
import { designOfPlan, surroundingsOf } from "../../cli/assess/stack";
import type { Plan } from "../../cli/plan/plan";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import type { VitessClusterArgs } from "../../components";
import { productionsOf } from "../../policies/pack/production";
import { evaluate } from "../../policies/rules";
import { readStack } from "../../stack-file/stack";
import { shardedFolder, shardedPlan } from "./sharded-production";

jest.setTimeout(240_000);

let edge: Plan;
let region: Plan;

beforeAll(async () => {
  edge = await shardedPlan("prod-sharded");
  region = await shardedPlan("prod-sharded-us-east");
});

test("both stacks pass all policies as production", () => {
  const pack = { enforceVersion: "latest" } as const;
  for (const { resources } of [edge, region]) {
    expect(productionsOf(resources, pack)).toMatchObject([{ isProduction: true }]);
    expect(evaluate(resources, { pack }).map(({ message }) => message)).toEqual([]);
  }
});

test("the shop has two shards in the zones of the stack's subnets, and the stack installs the operator", () => {
  const propsOf = (name: string) => region.resources.find((each) => each.name === name)?.props;
  const spec = propsOf("database-cluster")?.spec as VitessClusterArgs["spec"];
  const ofSubnets = [0, 1, 2].map((zone) => propsOf(`us-east-private-${zone}`)?.availabilityZone);
  expect(spec.cells.map(({ zone }) => zone)).toEqual(ofSubnets);
  expect(spec.keyspaces).toMatchObject([{ name: "shop", partitionings: [{ equal: { parts: 2 } }] }]);
  expect(spec.globalLockserver.cellInfoAddress).toContain("nearest-etcd");
  expect(propsOf("operators-vitess-operator")).toBeDefined();
});

test("its sizes fit the stated load, and its pools ten times that", () => {
  const { sections } = readStack(projectRoot, "prod-sharded", readStackFile(shardedFolder, "prod-sharded"));
  const designs = [designOfPlan("prod-sharded", edge), designOfPlan("prod-sharded-us-east", region)];
  const design = merge("prod-sharded", designs);
  const statement = readStatement({ load: sections.load }, "load.yaml");
  const { limits } = assess({ design, statement, prices: publicPrices(), ...surroundingsOf(sections) });
  expect(limits.filter(({ reachedAt }) => reachedAt < 1)).toEqual([]);
  const pools = limits.filter(({ what }) => what.includes("to its database"));
  expect(pools).not.toEqual([]);
  expect(pools.filter(({ reachedAt }) => reachedAt < 10)).toEqual([]);
});
