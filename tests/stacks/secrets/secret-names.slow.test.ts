import { awaitedSecrets } from "../../../cli/plan/awaited-secrets";
import { assertObjects } from "../../../cli/plan/object-checks";
import { errorsOf, image, objectsOf, planOf } from "../extended";
import { writtenStack } from "../project";

const services = [{ name: "web", image, database: {} }];
const table = { name: "notes", columns: [{ name: "id", type: "identifier" }], primaryKey: ["id"] };
const external = (secrets: object) => ({
  services,
  database: {
    engine: "external",
    keyspaces: [{ name: "app", tenantIsolation: "shared-database", tables: [table] }],
    external: {
      ...{ product: "yugabytedb", dialect: "postgresql", writerHost: "db.example.com", username: "web" },
      ...{ connectionBudget: 100, ...secrets },
    },
  },
});
const vitess = (credentials: object) => {
  const buckets = { default: { bucket: "backups", region: "auto", credentials } };
  return {
    services,
    database: { engine: "vitess", vitess: { zones: { default: ["a", "b", "c"] }, backups: { buckets } } },
  };
};
const gateway = (certificateSecret: unknown) => ({
  services: [{ name: "web", image, routes: [{ path: "/", isPublic: true }] }],
  gateway: { hosts: ["shop.example.com"], sources: ["internet"], certificateSecret },
});
const archive = (secret: object) => ({
  events: { topics: [{ name: "orders", events: ["order.*"], kind: "event-store" }] },
  eventArchive: { kafkaImage: image, bucket: { name: "events", region: "auto", ...secret } },
});
const postgres = (more: object) => ({
  services,
  database: { engine: "postgres", postgres: { backups: { bucket: "backups", ...more } } },
});

const [secretName, key] = ["1st.example.com", "k"];
const password = { secretName, key };

test.each([
  [
    "an external database",
    external({ password, admin: { secretName: "db.admin" }, authority: { secretName: "db.ca" } }),
    external({ password: { name: secretName, key }, adminSecretName: "db.admin", authoritySecretName: "db.ca" }),
  ],
  ["Vitess' backups", vitess(password), vitess({ key, name: secretName })],
  ["the gateway's certificate", gateway({ secretName }), gateway(secretName)],
  ["the archive", archive({ credentials: { secretName } }), archive({ credentialsSecretName: secretName })],
])("%s has the same objects with secretName as with the older form", async (_, ofToday, older) => {
  const [plan, before] = [await planOf(ofToday), await planOf(older)];
  expect(plan.fingerprint()).toBe(before.fingerprint());
  expect(JSON.stringify(plan.resources)).toContain(`"${secretName}"`);
  expect(assertObjects(plan.resources, writtenStack("own", {}))).toEqual([]);
});

test("PostgreSQL's backups read the Secret that they name, and the stack may fill it", async () => {
  const credentials = { secretName };
  expect(awaitedSecrets((await planOf(postgres({ credentials }))).resources)).toEqual([
    `own-database/${secretName}: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY`,
  ]);
  const filled = await planOf({ ...postgres({ credentials, accessKeyId: "id" }), databaseBackupKey: "hidden" });
  expect(awaitedSecrets(filled.resources)).toEqual([]);
  expect(JSON.stringify(filled.resources)).not.toContain('"name":"backup-credentials"');
});

test("both forms at once, or neither, are errors", async () => {
  const both = { password: { ...password, name: "a" }, admin: { secretName }, adminSecretName: "a" };
  expect(await errorsOf(planOf(external(both)))).toEqual([
    "database.external.password.name: is the older form of secretName, which is set too: remove it",
    "database.external.adminSecretName: is the older form of admin, which is set too: remove it",
  ]);
  expect(await errorsOf(planOf(external({ password: { key }, admin: "db-admin" })))).toEqual([
    "database.external.password.secretName: is missing: name the Secret",
    "database.external.admin: must be a map such as { secretName: db-admin }",
  ]);
  expect(await errorsOf(planOf(gateway({ name: "tls" })))).toEqual([
    expect.stringMatching(/^gateway.certificateSecret.secretName: is missing/),
    expect.stringMatching(/^gateway.certificateSecret.name: is not known here/),
  ]);
});

test("a shared Secret with a dot is another one than a dedicated service's own", async () => {
  const reading = (name: string) => [{ variable: "KEY", secretName: name, key }];
  const plan = await planOf({
    services: [
      { name: "cart", image, secrets: reading("payment.psp") },
      { name: "payment", image, isolation: "dedicated", secrets: reading("psp") },
    ],
    serviceSecrets: { psp: { [key]: "a" }, "payment.psp": { [key]: "b" } },
  });
  expect(objectsOf(plan, "Secret").map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)).toEqual(
    expect.arrayContaining(["own/payment.psp", "own-payment/psp"]),
  );
});
