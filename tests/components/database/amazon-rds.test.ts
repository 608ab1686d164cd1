import * as pulumi from "@pulumi/pulumi";
import { AuroraCluster, RdsPostgres, type RdsPostgresArgs } from "../../../components";
import { isBehind } from "../../../components/database/amazon-rds/versions";
import { planProgram } from "../../../cli/plan/plan";
import { refusalOf } from "../../../cli/rehearsal/providers/refusals";
import { auroraCluster } from "./fixture";

type Inputs = Record<string, unknown>;

const instance = "aws:rds/instance:Instance";

/** AWS answers with these values, whatever the component asks for. */
const answering = (type: string, values: Inputs): pulumi.ComponentResourceOptions => ({
  transformations: [
    (each) => (each.type === type ? { props: { ...each.props, ...values }, opts: each.opts } : undefined),
  ],
});

const run = (program: () => unknown, isPreview = false) =>
  planProgram(async () => void program(), "test", { config: {}, secrets: [] }, isPreview);

async function inputsOf(args: Partial<RdsPostgresArgs>, answer: Inputs = {}, isPreview = false): Promise<Inputs> {
  const given = { identifier: "shop", placement: auroraCluster.placement, ...args };
  const { resources } = await run(() => new RdsPostgres("database", given, answering(instance, answer)), isPreview);
  return resources.find(({ type }) => type === instance)?.props ?? {};
}

const refusal = (old: Inputs | undefined, inputs: Inputs) =>
  refusalOf(instance, { inputs, settings: {} }, () => (old === undefined ? [] : [{ id: "db-1", properties: old }]));

afterEach(() => jest.restoreAllMocks());

describe("storage on RDS", () => {
  let small: Inputs, large: Inputs, least: Inputs;
  beforeAll(async () => {
    small = await inputsOf({ gibibytes: 399 });
    large = await inputsOf({ gibibytes: 400 });
    least = await inputsOf({});
  });

  test("can be created with less than 400 GiB or more, and raised past that", () => {
    expect(large).toMatchObject({ iops: 12_000, storageThroughput: 500 });
    expect([refusal(undefined, small), refusal(undefined, large)]).toEqual([undefined, undefined]);
    expect(refusal(least, large)).toBeUndefined();
    // Releases up to 0.2.0 sent no IOPS.
    expect(refusal(least, { ...large, iops: undefined })).toMatch(/Invalid iops value .*: 3000 \(https:/);
    expect(refusal({ ...large, iops: undefined }, large)).toBeUndefined();
  });

  test("has no IOPS below 400 GiB, also where autoscaling may pass that", () => {
    expect(small.maxAllocatedStorage).toBeGreaterThan(400);
    expect([small.iops, small.storageThroughput]).toEqual([undefined, undefined]);
    expect(refusal(undefined, { ...small, iops: 3000 })).toContain("can't specify IOPS");
  });

  test("can't get a limit below what it has", () => {
    expect(refusal(large, least)).toContain("Invalid max storage size");
  });
});

describe("the version on RDS", () => {
  test("has a minor version either from AWS or from the arguments", async () => {
    const [usual, named] = [await inputsOf({}), await inputsOf({ version: 18, minorVersion: 10 })];
    expect(usual).toMatchObject({ engineVersion: "17", autoMinorVersionUpgrade: true });
    expect(named).toMatchObject({ engineVersion: "18.10", autoMinorVersionUpgrade: false });
    expect(refusal(usual, named)).toBeUndefined();
    expect(refusal(named, usual)).toContain("Cannot upgrade postgres from 18.10 to 17");
    expect(refusal(named, { ...named, engineVersion: "18.9" })).toContain("from 18.10 to 18.9");
  });

  test.each([
    ["17.10", "18", true],
    ["18.9", "18.10", true],
    ["18.10", "18.9", false],
    ["18.1", "18", false],
    ["18.6", "18.6", false],
    [undefined, "18", false],
  ])("%s is behind %s: %s", (running, wanted, expected) => {
    expect(isBehind(running, wanted)).toBe(expected);
  });

  test("may be any minor one after the update, and the old one in a preview", async () => {
    await expect(inputsOf({ version: 18 }, { engineVersion: "18.1" })).resolves.toBeDefined();
    await expect(inputsOf({ version: 18 }, { engineVersion: "17.10" }, true)).resolves.toBeDefined();
  });
});

test.each([
  ["cluster:Cluster", { engineVersion: "17.5" }, [/runs PostgreSQL 17.5, because engineVersion 17.7 is only for new/]],
  ["cluster:Cluster", { engineVersion: "17.10" }, []],
  ["clusterInstance:ClusterInstance", { availabilityZone: "us-east-1a" }, [/all instances of .* into us-east-1a/]],
])("Aurora whose %s has %j warns: %s", async (type, answer, warnings) => {
  const warn = jest.spyOn(pulumi.log, "warn").mockResolvedValue();
  const args = { ...auroraCluster, engineVersion: "17.7" };
  await run(() => new AuroraCluster("database", args, answering(`aws:rds/${type}`, answer)));
  expect(warn.mock.calls.map(([message]) => message)).toEqual(warnings.map((each) => expect.stringMatching(each)));
});
