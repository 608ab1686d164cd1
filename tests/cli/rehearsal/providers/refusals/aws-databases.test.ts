import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { refusalOf } from "../../../../../cli/rehearsal/providers/refusals";
import { createTableStandIn } from "../../../../../cli/rehearsal/providers/table-stand-in";
import { auroraCluster, build, vitess } from "../../../../components/database/fixture";
import { operation } from "../client";

type Inputs = Record<string, unknown>;

const cluster = "aws:rds/cluster:Cluster";
const instance = "aws:rds/clusterInstance:ClusterInstance";

/** What the component asks of AWS now, and what it asked for in the first release. */
let now: Inputs;
let released: Inputs;
beforeAll(async () => {
  const { resources } = await build({ ...vitess, clients: [] }, auroraCluster);
  now = resources.find(({ type }) => type === cluster)?.props ?? {};
  released = { ...now, engineVersion: "17.5", finalSnapshotIdentifier: "prod-us-east-final" };
});

// After the support of the first release's version has ended, and before that of any later one.
beforeEach(() => void jest.spyOn(Date, "now").mockReturnValue(Date.UTC(2027, 0)));
afterEach(() => jest.restoreAllMocks());

const refusal = (type: string, inputs: Inputs, existing: Record<string, Inputs[]> = {}) =>
  refusalOf(type, { inputs, settings: {} }, (token) =>
    (existing[token] ?? []).map((properties) => ({
      id: String(properties.identifier ?? properties.clusterIdentifier),
      properties,
    })),
  );

test("a version past its end of support is refused to a new cluster only", () => {
  expect(refusal(cluster, released)).toMatch(/^InvalidParameterCombination: .* 17\.5 .*\(https:\/\/docs\.aws/);
  expect(refusal(cluster, released, { [cluster]: [released] })).toBeUndefined();
  expect(refusal(cluster, now)).toBeUndefined();
});

test("a region joins a global database in the version that this has", () => {
  const other = { ...now, clusterIdentifier: "prod-eu-west" };
  expect(refusal(cluster, other, { [cluster]: [now] })).toBeUndefined();
  expect(refusal(cluster, other, { [cluster]: [released] })).toContain("Value for engineVersion should match");
});

test("the writing region has fewer replicas the more regions there are", () => {
  const regions = ["eu-west", "ap-south", "ap-north"].map((name) => ({
    ...{ clusterIdentifier: `prod-${name}`, globalClusterIdentifier: now.globalClusterIdentifier },
  }));
  const instances = (count: number) =>
    Array.from({ length: count }, (_, index) => ({
      ...{ identifier: `prod-us-east-${index}`, clusterIdentifier: now.clusterIdentifier },
    }));
  const next = { identifier: "next", clusterIdentifier: now.clusterIdentifier };
  const beside = (count: number) => ({ [cluster]: [now, ...regions], [instance]: instances(count) });
  expect(refusal(instance, next, beside(12))).toBeUndefined();
  expect(refusal(instance, next, beside(13))).toContain("12 replicas");
});

test("a cluster can't be deleted while there is a snapshot of the last one's name", async () => {
  const folder = mkdtempSync(join(tmpdir(), "clouds-"));
  process.env.OMEGA_CLOUDS_DIR = folder;
  const standIn = createTableStandIn("aws");
  await standIn.configure({ region: "us-east-1" });
  const reference = { urn: "urn:pulumi:dev::p::c::it", type: cluster, name: "it" };
  const remove = (finalSnapshotIdentifier: string) => {
    const inputs = {
      clusterIdentifier: "prod",
      region: "us-east-1",
      engine: "aurora-postgresql",
      finalSnapshotIdentifier,
    };
    return async () => {
      await standIn.create(reference, inputs, operation());
      await standIn.delete({ ...reference, id: "prod", inputs, outputs: {} }, operation());
    };
  };
  const [old, ...others] = ["prod-final", "prod-final-11111111", "prod-final-22222222"].map(remove);
  await old?.();
  await expect(old?.()).rejects.toThrow("DBClusterSnapshotAlreadyExistsFault");
  await standIn.delete(
    { ...reference, id: "prod", inputs: { region: "us-east-1", skipFinalSnapshot: true }, outputs: {} },
    operation(),
  );
  for (const other of others) await other();
  delete process.env.OMEGA_CLOUDS_DIR;
  rmSync(folder, { recursive: true });
});
