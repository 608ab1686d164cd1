import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plan } from "../../cli/plan/plan";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { evaluate } from "../../policies/rules";
import { planned, plannedSections } from "../stacks/planned";

// The runbooks prescribe these edits for incidents and maintenance. Production's own policies must not refuse them.

const { config } = readStackFile(projectRoot, "prod");
const strict = { pack: { preset: "strict", enforceVersion: "latest", helm: { skip: ["*"] } } };

/** Before the last day of the manual's exemptions. */
const today = new Date("2030-01-01");

const refusalsOf = ({ resources }: Plan, exemptions: object = {}) =>
  evaluate(resources, { ...strict, ...exemptions }, today)
    .filter(({ level }) => level !== "advisory")
    .map(({ message }) => message);

/** The first block of JSON below a heading. */
function exemptionsOf(page: string, heading: string): object {
  const [, section = ""] = readFileSync(join(projectRoot, "docs", page), "utf8").split(`\n## ${heading}\n`);
  const [, block = ""] = /```json\n(.*?)```/s.exec(section) ?? [];
  return JSON.parse(block);
}

const edge = (change: object) => ({ "omega:edge": { ...(config["omega:edge"] as object), ...change } });

function failover() {
  const database = config["omega:database"] as { aurora: object };
  const aurora = { ...database.aurora, writerRegion: "eu-west" };
  return { ...edge({ drained: ["us-east", "ap-south", "ap-north"] }), "omega:database": { ...database, aurora } };
}

function stoppedServices() {
  const patches = Object.entries(config["omega:servicePatches"] as Record<string, object>);
  const stopped = patches.map(([name, patch]) => [name, { ...patch, replicas: 0 }]);
  return { "omega:servicePatches": Object.fromEntries(stopped) };
}

test.each([
  ["a failover that leaves one region", "prod", failover()],
  ["a failover that leaves one region", "prod-eu-west", failover()],
  ["a bypassed Worker and shed load", "prod", edge({ isBypassed: true, shedPercent: { "eu-west": 50 } })],
  [
    "a Worker's rollback",
    "prod",
    edge({ canary: { stableVersion: "11111111-1111-4111-8111-111111111111", percent: 0 } }),
  ],
  ["stopped services", "prod-us-east", stoppedServices()],
  ["the consent to delete data", "prod-us-east", { "omega:allowDataDeletion": true }],
])("the sample production takes %s in %s", async (_, stack, change) => {
  expect(refusalsOf(await planned(stack, change))).toEqual([]);
});

test("the sample production's edge can be deleted only with the manual's exemption", async () => {
  const plan = await planned("prod", { "omega:allowDataDeletion": true });
  expect(refusalsOf(plan)).not.toEqual([]);
  expect(refusalsOf(plan, exemptionsOf("operations/ownership.md", "Deleting data"))).toEqual([]);
});

describe("a production on CloudNativePG", () => {
  const backups = { bucket: "acme-backups", accessKeyId: "AKIAEXAMPLE" };
  const web = { name: "web", image: `registry.example.com/web@sha256:${"1".repeat(64)}`, database: {} };

  const plannedWith = (postgres: object, sections: object = {}) =>
    plannedSections("prod", {
      defaultsVersion: "0.7.0",
      hasZones: true,
      networkPolicy: { enabled: true },
      databaseBackupKey: "a placeholder",
      database: { engine: "postgres", postgres: { backups, ...postgres } },
      services: [web],
      ...sections,
    });

  test.each([
    ["stopped services", {}, { services: [{ ...web, replicas: 0 }] }],
    ["a restore", { backups: { ...backups, folder: "prod-2" }, restore: { folder: "prod" } }, {}],
    ["the consent to delete data", {}, { allowDataDeletion: true }],
  ])("takes %s", async (_, postgres, sections) => {
    expect(refusalsOf(await plannedWith(postgres, sections))).toEqual([]);
  });

  test("loses its replicas only with the runbook's exemptions", async () => {
    const plan = await plannedWith({ highAvailability: false });
    expect(refusalsOf(plan)).not.toEqual([]);
    expect(refusalsOf(plan, exemptionsOf("runbooks.md", "DatabaseCommitsBlocked"))).toEqual([]);
  });
});
