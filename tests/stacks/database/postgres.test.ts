import type { PlannedResource } from "../../../cli/plan/plan";
import { productionOf } from "../../../policies/pack/production";
import { withSmallDefaults } from "../../../stacks/configuration/small-stack";
import { operatorReasons } from "../../../stacks/configuration/operator-needs";
import { isProduction } from "../../../stacks/protection";
import { platformSchema, Scope } from "../../../stacks/schema";
import { validate } from "../../../stacks/validation";
import { assessState } from "../../cli/assess/fixture";
import { evaluate } from "../../policies/evaluate";
import { plannedFile } from "../planned";
import { ruleWarnings } from "../rule-warnings";

type Props = { resources: string[]; spec: { egress: unknown; template: { spec: { containers: [{ env: unknown }] } } } };

const image = "registry.example.com/web:1.0.0";
const east = { name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" };
const onEks = {
  ...{ scope: "single", environment: "dev", cluster: { source: "eks" }, regions: [east] },
  cost: { owner: "platform", costCenter: "platform" },
  foundation: { alarmEmail: "platform@example.com", dataKeys: ["confidential"], backups: {} },
  database: { engine: "postgres", keyspaces: [{ name: "app", extensions: ["postgis"] }] },
  services: [
    { name: "web", image, database: {} },
    { name: "docs", image },
  ],
  jobs: [{ name: "migrate", like: "web", runs: "before-update", command: ["migrate"] }],
};

const errorsOf = (change: object) =>
  validate({ ...onEks, ...change }, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

describe("on EKS, in production", () => {
  let resources: PlannedResource[];
  const propsOf = (type: string, name: string) =>
    resources.find((each) => each.type.endsWith(`:${type}`) && each.name.startsWith(name))?.props as Props;

  beforeAll(async () => {
    const sections = Object.entries({ ...onEks, environment: "prod", allowDataDeletion: false });
    const config = Object.fromEntries(sections.map(([key, value]) => [`omega:${key}`, value]));
    ({ resources } = await plannedFile("app", { config, secrets: [] }, false));
  });

  test("it is one protected instance with a standby, which the policies accept", () => {
    const instances = resources.filter(({ type }) => type === "aws:rds/instance:Instance");
    expect(instances).toMatchObject([
      {
        isProtected: true,
        props: { instanceClass: "db.t4g.micro", multiAz: true, backupRetentionPeriod: 14, deletionProtection: true },
      },
    ]);
    expect(evaluate(resources).flatMap(({ urn, message }) => (/database/i.test(urn) ? message : []))).toEqual([]);
  });

  test("the policies refuse the instance without its safeguards", () => {
    const instance = resources.find(({ type }) => type === "aws:rds/instance:Instance")!;
    const off = { multiAz: false, storageEncrypted: false, deletionProtection: false, backupRetentionPeriod: 0 };
    const changed = resources.map((each) => (each === instance ? { ...each, props: { ...each.props, ...off } } : each));
    const found = evaluate(changed).map(({ message }) => message);
    for (const key of Object.keys(off)) expect(found.join()).toContain(key);
  });

  test("the setup Job creates its extensions", () => {
    expect(JSON.stringify(propsOf("ConfigMap", "database-setup"))).toContain(
      'CREATE EXTENSION IF NOT EXISTS \\"postgis\\"',
    );
  });

  test("AWS Backup selects it", () => {
    expect(propsOf("Selection", "backups").resources).toContain("arn:aws:rds:*:*:db:*");
  });

  test("it costs less than 50 USD a month, also with the standby", () => {
    const own = resources.filter(
      ({ engineUrn, type }) => engineUrn.includes("RdsPostgres$") && type.startsWith("aws:"),
    );
    const { totals, unpriced } = assessState(
      own.map(({ name, type, props }) => [name, type, props]),
      { requestsPerSecond: 1 },
    );
    expect(unpriced).toEqual([]);
    expect(totals.monthly[0]).toBeGreaterThan(30);
    expect(totals.monthly[0]).toBeLessThan(50);
  });

  test("a service and its job have logins of their own, and another service has neither login nor path", () => {
    const envOf = (type: string, name: string) => propsOf(type, name).spec.template.spec.containers[0].env;
    const urlFrom = (name: string) => ({ name: "DATABASE_URL", valueFrom: { secretKeyRef: { name, key: "url" } } });
    expect(envOf("Deployment", "web")).toContainEqual(urlFrom("database-login-web"));
    expect(envOf("Job", "migrate")).toContainEqual(urlFrom("database-login-migrate"));
    expect(JSON.stringify(propsOf("Deployment", "docs"))).not.toMatch(/database|datasource/i);
    expect(propsOf("Secret", "database-login-docs")).toBeUndefined();
    const reaches = (name: string) => JSON.stringify(propsOf("NetworkPolicy", name).spec.egress).includes("5432");
    expect(["web", "migrate", "database-setup", "docs"].map(reaches)).toEqual([true, true, true, false]);
  });
});

test("a small stack needs no mesh for it", () => {
  const given = { database: onEks.database, services: onEks.services };
  const reasons = operatorReasons(platformSchema.parse(withSmallDefaults(given, "app")));
  expect(reasons.join()).toMatch(/^cert-manager, because database/);
  expect(reasons.join()).not.toMatch(/Istio|Prometheus/);
});

test.each([
  [{ database: { engine: "postgres", gibibytes: 5 } }, /^database.gibibytes: .*20/],
  [{ database: { engine: "postgres", keyspaces: [{ name: "app", shards: 2 }] } }, /shards: is 2, and postgres has one/],
  [{ database: { engine: "postgres", keyspaces: [{ name: "shop" }] }, jobs: [] }, /"app" is no keyspace .* has: shop$/],
  [{ database: { engine: "postgres", keyspaces: [{ name: "app" }, { name: "postgres" }] } }, /of PostgreSQL itself/],
  [{ services: [{ name: "postgres", image, database: {} }], jobs: [] }, /^services\[0\].database: needs a login/],
  [{ services: [{ name: "pay", image, database: {}, isolation: "dedicated" }], jobs: [] }, /one database for all/],
  [{ services: [{ name: "web", image, database: {}, replicas: { max: 71 } }], jobs: [] }, /^database.size: is 70/],
  [{ environment: "a--b" }, /^environment: "a--b-us-east-postgres" must be a name for RDS/],
])("%j is refused", (change, error) => {
  expect(errorsOf(change)).toEqual([expect.stringMatching(error)]);
});

test.each(["prod", "prod2", "production", "eu-prod", "live", "prd-1", "dev", "pre-prod", "non-prod", "product"])(
  "stack and policies agree on whether %s is production",
  (environment) => {
    expect(isProduction({ scope: Scope.Single, environment })).toBe(
      productionOf("any", environment, {} as never).isProduction,
    );
  },
);

test("on RDS an extension that must be preloaded gets a warning", () => {
  const database = { engine: "postgres", keyspaces: [{ name: "app", extensions: ["vector", "pgaudit"] }] };
  expect(ruleWarnings({ ...onEks, database }, /extensions/)).toEqual([expect.stringContaining("pgaudit fails on RDS")]);
});
