import { project } from "../project";

const databaseWith = (folder?: string, further: object = {}) => ({
  engine: "postgres",
  postgres: { backups: { bucket: "acme-backups", folder }, ...further },
});
const prod = { database: databaseWith("prod-2"), networkPolicy: { enabled: true } };
const heir = { inherits: "prod" };
const restored = { database: databaseWith(undefined, { restore: { folder: "old" } }) };
const ofProject = JSON.stringify({
  name: "shop",
  runtime: "nodejs",
  config: { "omega:database": { value: prod.database } },
});
const shared = /backups\.folder: Pulumi\.\w+\.yaml also archives into s3:\/\/acme-backups\/database\//;

test.each([
  ["an inherited folder", { prod, staging: heir }, shared],
  ["an inherited environment", { prod: { environment: "prod", database: databaseWith() }, staging: heir }, shared],
  ["a copied folder", { prod, staging: prod }, shared],
  ["a sibling's folder", { base: prod, test: { inherits: "base" }, staging: { inherits: "base" } }, shared],
  ["a folder of Pulumi.yaml", { "": ofProject, test: {}, staging: {} }, shared],
  ["an inherited restore", { prod: restored, staging: heir }, /restore: comes from Pulumi\.prod\.yaml/],
])("%s is refused", async (_, stacks, error) => {
  await expect(project(stacks).plan("staging")).rejects.toThrow(error);
});

test("a folder for all previews is refused", async () => {
  const preview = { ...heir, preview: true, database: databaseWith("previews") };
  await expect(project({ prod, preview }).plan("pr-1")).rejects.toThrow("folder: would be the same in all previews");
});

test.each([
  ["the stack that others inherit from", { prod, staging: heir }, "prod", "prod-2", true],
  ["the only heir of a template", { base: prod, prod: { inherits: "base" } }, "prod", "prod-2", true],
  [
    "an heir with the default folder",
    { prod: { database: databaseWith() }, staging: heir },
    "staging",
    "staging",
    false,
  ],
  ["a parent of previews", { prod, preview: { ...heir, preview: true } }, "prod", "prod-2", false],
])("%s archives where it did", async (_, stacks, stack, serverName, isWarned) => {
  const { objects, warnings } = await project(stacks).plan(stack);
  expect(objects("Cluster")).toMatchObject([{ spec: { plugins: [{ parameters: { serverName } }] } }]);
  expect(shared.test(warnings)).toBe(isWarned);
});

describe("on Vitess", () => {
  const vitess = (folder?: string, keyspace = "app") => ({
    database: {
      engine: "vitess",
      keyspaces: [{ name: keyspace }],
      vitess: {
        zones: { default: ["a", "b", "c"] },
        backups: { buckets: { default: { bucket: "acme-backups", region: "us-east-1", folder } } },
      },
    },
  });

  test("an inherited bucket is refused", async () => {
    await expect(project({ prod: vitess(), staging: heir }).plan("staging")).rejects.toThrow(
      "buckets.default.folder: Pulumi.prod.yaml also archives into s3://acme-backups/database/app,",
    );
  });

  test.each([
    ["another folder", vitess("staging")],
    ["other keyspaces", vitess(undefined, "shop")],
  ])("stacks with %s share a bucket", async (_, staging) => {
    expect((await project({ prod: vitess(), staging }).plan("staging")).warnings).not.toContain("also archives");
  });
});
