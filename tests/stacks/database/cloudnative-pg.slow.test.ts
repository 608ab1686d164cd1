import { awaitedSecrets } from "../../../cli/plan/awaited-secrets";
import { manifestsOf } from "../../../cli/plan/manifests";
import type { PlannedResource } from "../../../cli/plan/plan";
import { imagesOf, nodesFor } from "../../../cli/rehearsal/cluster/nodes/choice";
import { builtImage } from "../../../cli/rehearsal/cluster/nodes/own-images";
import { needBeyondNode } from "../../../cli/rehearsal/cluster/nodes/small-stack";
import { withSmallDefaults } from "../../../stacks/configuration/small-stack";
import { backupWarnings, postgresInStack } from "../../../stacks/database/postgres";
import { Scope, type SecretKey } from "../../../stacks/schema";
import { validate } from "../../../stacks/validation";
import { evaluate } from "../../policies/evaluate";
import { plannedFile, plannedSections } from "../planned";

const services = [{ name: "web", image: "ghcr.io/stefanprodan/podinfo:6.7.1", database: {} }];
const sectionsWith = (postgres: object) => ({ services, database: { engine: "postgres", postgres } });

async function plan(stack: string, postgres: object): Promise<PlannedResource[]> {
  const config = Object.fromEntries(
    Object.entries(sectionsWith(postgres)).map(([key, value]) => [`omega:${key}`, value]),
  );
  return (await plannedFile(stack, { config, secrets: [] }, false)).resources;
}

const ofKind = (resources: PlannedResource[], kind: string) =>
  resources.filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`));
const charts = (resources: PlannedResource[]) => ofKind(resources, "Release").map(({ props }) => props.name);
const violations = (resources: PlannedResource[]) =>
  evaluate(resources).flatMap(({ urn, message }) => (/database/i.test(urn) ? message : []));

test("two lines give one instance, which one real node can rehearse", async () => {
  const resources = await plan("dev", {});
  expect(charts(resources).sort()).toEqual(["cert-manager", "cloudnative-pg"]);
  expect(ofKind(resources, "Cluster")).toMatchObject([{ props: { spec: { instances: 1, enablePDB: false } } }]);
  expect(violations(resources)).toEqual([]);
  expect([needBeyondNode(resources, { cpu: 2, memory: 2 ** 33 }), nodesFor(resources)]).toEqual([undefined, 1]);
  expect(imagesOf(resources).filter((image) => builtImage(image) === undefined)).toEqual([]);
});

test("production has three protected instances, and only they and the services reach each other", async () => {
  const resources = await plan("prod", { backups: { bucket: "backups", endpoint: "http://minio.example.com:9000" } });
  expect(charts(resources)).toContain("plugin-barman-cloud");
  expect(ofKind(resources, "Cluster")).toMatchObject([
    {
      isProtected: true,
      props: {
        spec: {
          instances: 3,
          postgresql: { synchronous: { method: "any", number: 1, failoverQuorum: true } },
          plugins: [{ parameters: { serverName: "prod" } }],
        },
      },
    },
  ]);
  expect(violations(resources)).toEqual([]);
  expect(nodesFor(resources)).toBe(3);
  expect(awaitedSecrets(resources)).toEqual([
    "prod-database/backup-credentials: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY",
  ]);
  const { ingress, egress } = resources.find(({ name }) => name === "database-network")?.props.spec as {
    ingress: object[];
    egress: { ports: object[] }[];
  };
  expect(ingress).toMatchObject([
    { from: [{ podSelector: { matchExpressions: [{ values: ["web"] }] } }], ports: [{ port: 5432 }] },
    { from: [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "cnpg-system" } } }] },
  ]);
  expect(egress[0]?.ports).toContainEqual({ port: 9000, protocol: "TCP" });
});

const checked = (postgres: object, secrets: SecretKey[] = []) =>
  validate(withSmallDefaults(sectionsWith(postgres), "prod"), secrets);

test("production without backups gets a warning", () => {
  expect(backupWarnings(checked({}).sections!)).toEqual([expect.stringContaining("backups: is missing")]);
  expect(backupWarnings(checked({ backups: { bucket: "backups" } }).sections!)).toEqual([]);
});

const backups = { bucket: "backups" };

test("a restore reads the old folder up to a time, also as Pulumi passes one without quotes", async () => {
  const resources = await plan("rescue", {
    backups,
    restore: { folder: "prod", targetTime: "2026-03-01 09:30:00.5 +0000 UTC" },
  });
  expect(ofKind(resources, "Cluster")[0]?.props.spec).toMatchObject({
    bootstrap: { recovery: { recoveryTarget: { targetTime: "2026-03-01T09:30:00.5+00:00" } } },
    externalClusters: [{ plugin: { parameters: { serverName: "prod" } } }],
    plugins: [{ parameters: { serverName: "rescue" } }],
  });
});

test.each([
  [{ backups: { bucket: "s3://backups/app" } }, "database.postgres.backups.bucket"],
  [{ backups: { ...backups, endpoint: "minio:9000" } }, "database.postgres.backups.endpoint"],
  [{ backups: { ...backups, endpoint: "https://key:secret@s3.example.com" } }, "database.postgres.backups.endpoint"],
  [{ backups: { ...backups, folder: "../other" } }, "database.postgres.backups.folder"],
  [{ backups: { ...backups, accessKeyId: "id" } }, "databaseBackupKey"],
  [{ image: "ghcr.io/cloudnative-pg/postgis:18-3.6-standard-trixie" }, "database.postgres.image"],
  [{ restore: { folder: "old" } }, "database.postgres.backups"],
  [{ backups, restore: { folder: "prod" } }, "database.postgres.backups.folder"],
  [{ backups, restore: { folder: "old", targetTime: "2026-03-01 09:30" } }, "database.postgres.restore.targetTime"],
  [{ backups, restore: { folder: "old", targetTime: "2026-02-30T09:30:00Z" } }, "database.postgres.restore.targetTime"],
])("%j is refused at %s", (postgres, path) => {
  expect(checked(postgres).errors.map((error) => error.path)).toEqual([path]);
});

describe("the Jobs of an update", () => {
  let first: PlannedResource[];
  beforeAll(async () => {
    first = await plan("dev", { backups });
  });
  const jobsOf = (resources: PlannedResource[]) =>
    ofKind(resources, "Job").map(({ props }) => props.metadata as { name: string; annotations: object });

  test("each runs again after a failure", () => {
    expect(jobsOf(first).map(({ annotations }) => annotations)).toEqual(
      Array(4).fill({ "pulumi.com/replaceUnready": "true" }),
    );
  });

  test.each([
    [{ backups: { bucket: "other" } }, ["backup"]],
    [{ backups: { ...backups, endpoint: "https://s3.example.com" } }, ["backup"]],
    [{ backups: { ...backups, folder: "dev-2" } }, ["backup", "ready"]],
    [{ backups, version: 18 }, ["backup", "ready"]],
    [{ backups, highAvailability: true }, ["prepare", "ready"]],
    [{ backups, retentionDays: 30 }, []],
  ])("%j runs %j", async (postgres, steps) => {
    const names = jobsOf(first).map(({ name }) => name);
    const added = jobsOf(await plan("dev", postgres)).filter(({ name }) => !names.includes(name));
    expect(added.map(({ name }) => name.split("-")[1]).sort()).toEqual(steps);
  });

  test("manifests have them and the Cluster, and leave out only Secrets", async () => {
    const { resources } = await plannedSections("dev", sectionsWith({ backups, version: 18 }));
    const { files, leftOut, jobs } = manifestsOf(resources);
    expect(leftOut.filter((line) => !line.startsWith("Secret "))).toEqual([]);
    const setup = jobs.find(({ title }) => title.includes("database-setup"));
    expect(files.get(setup?.file ?? "")).toContain("image: docker.io/library/postgres:18.");
  });
});

test("Karpenter leaves a single instance alone, which has no priority class that the cluster may lack", async () => {
  const spec = ofKind(await plan("dev", {}), "Cluster")[0]?.props.spec;
  expect(spec).toMatchObject({ inheritedMetadata: { annotations: { "karpenter.sh/do-not-disrupt": "true" } } });
  expect(spec).not.toHaveProperty("priorityClassName");
});

test.each([
  ["live", "live-eu"],
  ["live-eu", "live-eu"],
  ["live-us", "live-us"],
  ["live/", "live"],
])("in a region the database is critical, and restore.folder %s is %s", (folder, whole) => {
  const { sections } = checked({ backups: { ...backups, folder: "new" }, restore: { folder: "old" } });
  const { database, regions } = sections!;
  const postgres = { ...database!.postgres, restore: { folder } };
  const inRegion = {
    ...sections!,
    scope: Scope.Region,
    regions: ["eu", "us"].map((name) => ({ ...regions[0]!, name })),
  };
  expect(postgresInStack.argsOf({ ...database!, postgres }, { ...inRegion, secrets: {} }, "eu")).toMatchObject({
    postgres: { backups: { folder: "new-eu" }, restore: { folder: whole } },
  });
});

describe("extensions", () => {
  const errorsOf = (extensions: string[], further: object = {}) => {
    const database = { engine: "postgres", keyspaces: [{ name: "app", extensions }], ...further };
    const { errors } = validate(withSmallDefaults({ services, database }, "dev"), []);
    return errors.map(({ path, reason }) => `${path}: ${reason}`);
  };

  test("the operator creates them in each database of a keyspace, with the owner that it has", async () => {
    const keyspaces = [
      { name: "app", extensions: ["vector", "pg_stat_statements"] },
      { name: "crm", extensions: ["citext"], tenantIsolation: "database-per-tenant" },
      { name: "plain" },
    ];
    const database = { engine: "postgres", keyspaces, tenants: ["big-co"] };
    const { resources } = await plannedSections("dev", { services, database }, false);
    const databases = ofKind(resources, "Database").sort((one, other) => one.name.localeCompare(other.name));
    expect(databases.map(({ props }) => props.spec)).toMatchObject([
      { name: "app", owner: "owner_app", extensions: [{ name: "vector" }, { name: "pg_stat_statements" }] },
      { name: "crm_big_co", owner: "omega_admin", extensions: [{ name: "citext" }], databaseReclaimPolicy: "retain" },
    ]);
    expect(ofKind(resources, "Cluster")[0]?.props.spec).toHaveProperty(
      ["postgresql", "parameters", "pg_stat_statements.track"],
      "top",
    );
    expect(violations(resources)).toEqual([]);
  });

  test("the plan names the image that has PostGIS", () => {
    const [error = ""] = errorsOf(["vector", "postgis"]);
    expect(error).toContain(`database.keyspaces[0].extensions[1]: "postgis" isn't in the default image`);
    expect(errorsOf(["postgis"], { postgres: { image: error.split(" ").at(-1) } })).toEqual([]);
  });

  test("wrong names, and other engines, are refused", () => {
    expect(errorsOf(["vector", "vector"])).toEqual([expect.stringContaining("already in the list")]);
    expect(errorsOf(['a"; DROP'])).toContainEqual(expect.stringContaining("must be an extension's name"));
    expect(errorsOf(["vector"], { engine: "vitess" })).toContainEqual(
      "database.keyspaces[0].extensions: is only for the engine postgres: remove it",
    );
  });
});
