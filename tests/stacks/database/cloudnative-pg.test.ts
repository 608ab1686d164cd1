import { awaitedSecrets } from "../../../plan/awaited-secrets";
import type { PlannedResource } from "../../../plan/plan";
import { imagesOf, nodesFor } from "../../../rehearsal/cluster/nodes/choice";
import { builtImage } from "../../../rehearsal/cluster/nodes/own-images";
import { needBeyondNode } from "../../../rehearsal/cluster/nodes/small-stack";
import { withSmallDefaults } from "../../../stacks/configuration/small-stack";
import { backupWarnings } from "../../../stacks/database/postgres";
import type { SecretKey } from "../../../stacks/schema";
import { validate } from "../../../stacks/validation";
import { evaluate } from "../../policies/evaluate";
import { plannedFile } from "../planned";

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
  [{ restore: { folder: "old" } }, "database.postgres.backups"],
  [{ backups, restore: { folder: "prod" } }, "database.postgres.backups.folder"],
  [{ backups, restore: { folder: "old", targetTime: "2026-03-01 09:30" } }, "database.postgres.restore.targetTime"],
  [{ backups, restore: { folder: "old", targetTime: "2026-02-30T09:30:00Z" } }, "database.postgres.restore.targetTime"],
])("%j is refused at %s", (postgres, path) => {
  expect(checked(postgres).errors.map((error) => error.path)).toEqual([path]);
});
