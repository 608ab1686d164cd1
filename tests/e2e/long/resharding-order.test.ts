import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import type { VitessClusterArgs } from "../../../components";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { type Outcome, ProjectCopy, succeeded } from "../support";

// The updates of a resharding, on real Pulumi and a real API server. Pods and Vitess' operator are simulated.

jest.setTimeout(600_000);

const project = new ProjectCopy().reduce(["database", "certManager", "prometheus"]);
afterAll(() => project.remove());

const tables = [{ name: "orders", columns: [{ name: "id", type: "identifier" }], primaryKey: ["id"] }];
const step = (reshardStep: string) => ({ reshardTo: 4, reshardStep });

function declare(change: object): void {
  const path = join(project.root, "Pulumi.dev.yaml");
  const file = parse(readFileSync(path, "utf8")) as { config: { "omega:database": { keyspaces: object[] } } };
  file.config["omega:database"].keyspaces = [{ name: "shop", shards: 2, tables, ...change }];
  writeFileSync(path, stringify(file));
}

function update(change: object): Promise<Outcome> {
  declare(change);
  return project.update();
}

async function partitionings(): Promise<number[] | undefined> {
  const { spec } = await project.json<VitessClusterArgs>("-n", "database", "get", "vitesscluster/database");
  return spec.keyspaces[0]?.partitionings.map(({ equal }) => equal.parts);
}

const jobs = async (): Promise<string[]> =>
  (await project.kubectl("-n", "database", "get", "jobs", "-o", "name")).match(/\S+reshard\S+/g) ?? [];

/** Simulated pods succeed at once. So the new Job gets no pod, and a deadline that has passed. */
async function failingUpdate(change: object): Promise<void> {
  const inDatabase = (...argv: string[]) => project.kubectl("-n", "database", ...argv);
  await inDatabase("create", "quota", "no-pods", "--hard=pods=0");
  const full = JSON.stringify({ status: { hard: { pods: "0" }, used: { pods: "0" } } });
  await inDatabase("patch", "quota/no-pods", "--subresource=status", "--type=merge", "-p", full);
  const before = await jobs();
  const outcome = update(change);
  const added = async () => (await jobs()).filter((job) => !before.includes(job));
  await waitFor("the step's Job", async () => (await added()).length > 0, 300);
  await inDatabase("patch", ...(await added()), "-p", JSON.stringify({ spec: { activeDeadlineSeconds: 1 } }));
  const { code, output } = await outcome;
  await inDatabase("delete", "quota/no-pods");
  expect({ code, output }).toMatchObject({ code: 1, output: expect.stringContaining("database-reshard-shop") });
}

async function isRefused(change: object, reason: string): Promise<void> {
  expect(await update(change)).toEqual({ code: 1, output: expect.stringContaining(reason) });
}

test("a copy that failed allows no switch, and runs again in the next update", async () => {
  await succeeded(update({}));
  await failingUpdate(step("copy"));
  expect(await partitionings()).toEqual([2, 4]);
  await isRefused(step("switch"), "needs a successful update with reshardStep: copy first");
  await succeeded(update(step("copy")));
});

test("after a switch that failed, no shards can be dropped by an edit", async () => {
  await failingUpdate(step("switch"));
  await isRefused({}, "a resharding is under way");
  await isRefused(step("complete"), "needs a successful update with reshardStep: switch first");
  await succeeded(update(step("switch")));
  expect(await jobs()).toHaveLength(1);
});

test("the cluster keeps all shards while the Job that checks them fails", async () => {
  for (const ending of ["cancel", "complete"]) {
    await failingUpdate(step(ending));
    expect(await partitionings()).toEqual([2, 4]);
  }
});

test("the old shards go when it has succeeded, and then the keys can go too", async () => {
  await succeeded(update(step("complete")));
  expect(await partitionings()).toEqual([4]);
  await succeeded(update({ shards: 4 }));
  expect(await partitionings()).toEqual([4]);
  expect(await jobs()).toEqual([]);
});
