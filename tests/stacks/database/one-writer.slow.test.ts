import type { PlannedResource } from "../../../cli/plan/plan";
import { project } from "../project";
import { keyspace, ofType, planOf, regions, regionStack, variablesOf, workload } from "./aurora-stacks";

jest.setTimeout(120_000);

const names = regions.map(({ name }) => name);
const services = [
  workload("order"),
  workload("payment", { isolation: "dedicated", database: { keyspace: "payments" } }),
];
const keyspaces = [keyspace("shop"), keyspace("payments")];

/** The region and the account in each ARN of a plan. */
const mocked = "us-east-1:123456789012";

const plans = new Map<string, ReturnType<typeof planOf>>();
function planIn(region: string, writerRegion = "us-east"): ReturnType<typeof planOf> {
  const key = `${region} ${writerRegion}`;
  const aurora = { writeForwarding: false, writerRegion };
  const plan = plans.get(key) ?? planOf(regionStack(region, aurora, { services }, { keyspaces }));
  plans.set(key, plan);
  return plan;
}

/** Passwords differ from plan to plan. An update ignores `sourceRegion`, which is only for a cluster's creation. */
const comparable = ({ urn, props, secretProperties }: PlannedResource): [string, object] => [
  urn,
  { ...props, ...Object.fromEntries(secretProperties.map((name) => [name, "secret"])), sourceRegion: undefined },
];

test.each(names)("another writer changes no resource of %s", async (region) => {
  const before = await planIn(region);
  const after = await planIn(region, "eu-west");
  expect(Object.fromEntries(after.resources.map(comparable))).toEqual(
    Object.fromEntries(before.resources.map(comparable)),
  );
});

test.each(names)("in %s pods write through the proxy, and nothing is forwarded", async (region) => {
  const plan = await planIn(region);
  expect(variablesOf(plan, "order")).toMatchObject({
    DATABASE_WRITER_HOST: expect.stringMatching(`^prod-${region}\\.proxy`),
    DATABASE_REGION: region,
    DATABASE_FAILOVER_REGIONS: JSON.stringify(names),
  });
  expect(ofType(plan, /rds\/cluster:/).map(({ props }) => props.enableGlobalWriteForwarding)).toEqual([false, false]);
  const group = plan.resources.find(({ name }) => name === "database-database-group");
  expect(group?.props.ingress).toEqual([expect.objectContaining({ description: "The proxy" })]);
  expect(JSON.stringify(plan.resources)).not.toMatch(/apg_write_forward|rdswriteforwarduser/);
});

test("the primary region has the only passwords, and replicates their Secrets to all others", async () => {
  const secrets = ofType(await planIn("us-east"), /secretsmanager\/secret:/).map(({ props }) => props);
  const replicas = [{ region: "eu-west-1" }, { region: "ap-south-1" }];
  expect(secrets).toMatchObject([
    { namePrefix: "prod-us-east-master-", replicas },
    { namePrefix: "prod-payment-database-us-east-master-", replicas },
  ]);
  expect(ofType(await planIn("eu-west", "eu-west"), /secretsmanager|RandomPassword/)).toEqual([]);
});

test("a reading region has the migration and the drill, which may read its replica of the Secret", async () => {
  const plan = await planIn("eu-west");
  const clusterArn = `arn:aws:rds:${mocked}:cluster:prod-eu-west`;
  expect(variablesOf(plan, "database-migration")).toMatchObject({
    ...{ CLUSTER_ARN: clusterArn, GLOBAL_NAME: "prod", SECRET_PREFIX: "prod-us-east-master-" },
  });
  const jobs = ofType(plan, /:(Cron)?Job$/).filter(({ name }) => name.startsWith("database-"));
  expect(jobs.map(({ name }) => name).sort()).toEqual(["database-migration-job", "database-restore-drill-shop"]);
  for (const { props } of jobs) expect(JSON.stringify(props)).toMatch(/describe-global-clusters.*"GLOBAL_NAME"/);
  const policy = plan.resources.find(({ name }) => name === "database-jobs-policy");
  const { Statement } = JSON.parse(String(policy?.props.policy)) as { Statement: object[] };
  const allowed = (action: string, resource: string): object => ({
    Effect: "Allow",
    Action: [action],
    Resource: [resource],
  });
  expect(Statement).toEqual(
    expect.arrayContaining([
      allowed("rds-data:ExecuteStatement", clusterArn),
      allowed("secretsmanager:GetSecretValue", `arn:aws:secretsmanager:${mocked}:secret:prod-us-east-master-*`),
      allowed("rds:DescribeGlobalClusters", "arn:aws:rds::123456789012:global-cluster:prod"),
    ]),
  );
});

test("a region's outputs have what the commands of a failover need", async () => {
  const { outputs } = await planIn("eu-west");
  const arn = `arn:aws:rds:${mocked}:cluster`;
  expect(outputs.globalDatabases).toEqual({
    prod: { clusterArn: `${arn}:prod-eu-west`, secretPrefix: "prod-us-east-master-", keyspaces: ["shop"] },
    "prod-payment-database": {
      clusterArn: `${arn}:prod-payment-database-eu-west`,
      secretPrefix: "prod-payment-database-us-east-master-",
      keyspaces: ["payments"],
    },
  });
});

test("a cluster's alarms hold whether it writes or follows", async () => {
  const alarms = ofType(await planIn("eu-west"), /:MetricAlarm$/).map(({ props }) => props);
  const alarm = (name: string): unknown => alarms.find((each) => each.name === `prod-eu-west-${name}`);
  expect(alarm("DatabasePrimaryMissing")).toMatchObject({
    ...{ comparisonOperator: "LessThanThreshold", threshold: 1, treatMissingData: "breaching" },
    metricQueries: [
      { expression: "term0 + term1", returnData: true },
      { id: "term0", metric: { metricName: "EngineUptime", dimensions: { Role: "WRITER" } } },
      { id: "term1", metric: { metricName: "AuroraGlobalDBReplicationLag", stat: "SampleCount" } },
    ],
  });
  for (const name of ["DatabaseReplicationLag-of-region", "DatabaseWriterBusy"]) {
    expect(alarm(name)).toMatchObject({ treatMissingData: "notBreaching" });
  }
  expect(alarm("DatabaseConnectionsNearBudget")).not.toHaveProperty("dimensions.Role");
});

test("the key means nothing to a keyspace that each region has for itself", async () => {
  const apart = { keyspaces: [keyspace("shop", { spansRegions: false })] };
  const plan = await planOf(regionStack("eu-west", { writeForwarding: false }, {}, apart));
  expect(variablesOf(plan, "order")).not.toHaveProperty("DATABASE_FAILOVER_REGIONS");
  expect(variablesOf(plan, "database-migration")).toHaveProperty("SECRET_ARN");
  expect(plan.outputs).not.toHaveProperty("globalDatabases");
});

describe("a job of the user's", () => {
  const jobs = [
    workload("migrate", { runs: "before-update" }),
    workload("tidy", { runs: "after-update" }),
    workload("seed", { runs: "once" }),
    workload("report", { runs: "0 3 * * *" }),
    workload("ping", { runs: "before-update", database: undefined }),
  ];
  const planWith = (region: string, aurora: Record<string, unknown>): ReturnType<typeof planOf> =>
    planOf(regionStack(region, aurora, { jobs }));
  const idle = (plan: { resources: PlannedResource[] }): string[] =>
    ofType(plan, /:(Cron)?Job$/)
      .filter(({ props }) => {
        const { completions, suspend } = props.spec as { completions?: number; suspend?: boolean };
        return completions === 0 || suspend === true;
      })
      .map(({ name }) => name.replace(/-.*/, ""))
      .sort();

  test("starts pods only in the writer's region if it uses the database, and has its role everywhere", async () => {
    const reading = await planWith("eu-west", { writeForwarding: false });
    const writing = await planWith("eu-west", { writeForwarding: false, writerRegion: "eu-west" });
    expect(idle(reading)).toEqual(["migrate", "report", "seed", "tidy"]);
    expect(idle(writing)).toEqual([]);
    const [before, after] = [reading, writing].map((plan) =>
      Object.fromEntries(ofType(plan, /^aws:iam/).map(comparable)),
    );
    expect(after).toEqual(before);
    // The same resource, whose changes are ignored: the rows are seeded already.
    const [seeded, again] = [reading, writing].map(
      (plan) => ofType(plan, /:Job$/).find(({ name }) => name.startsWith("seed"))?.urn,
    );
    expect(again).toBe(seeded);
  });

  test("runs in each region that forwards writes", async () => {
    expect(idle(await planWith("eu-west", {}))).toEqual([]);
  });

  test.each([
    ["us-east", []],
    ["eu-west", ["migrate"]],
  ])("in a team's stack follows its region %s", async (region, expected) => {
    const clients = [{ service: "migrate", replicas: 1, database: { keyspace: "shop" } }];
    const { plan } = project({
      prod: regionStack(region, { writeForwarding: false }, { teams: [{ name: "billing", clients }] }),
      "prod-billing": {
        platform: "prod",
        services: [workload("web", { database: undefined })],
        jobs: [{ ...jobs[0], database: undefined }],
      },
    });
    const { outputs } = await plan("prod", {}, false);
    expect(idle(await plan("prod-billing", { prod: outputs }))).toEqual(expected);
  });
});
