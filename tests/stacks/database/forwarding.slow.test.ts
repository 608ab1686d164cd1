import { transactionSeconds } from "../../../components/database/transactions";
import { checkOf, updateOf } from "../../components/builder/next-update";
import { keyspace, ofType, planOf, regionStack, workload } from "./aurora-stacks";

jest.setTimeout(120_000);

const oneWriter = { writeForwarding: false };
const failedOver = { writerRegion: "eu-west" };

test("Aurora's forwarding user may connect to each database, where it exists", async () => {
  const keyspaces = [keyspace("shop"), keyspace("notes", { tenantIsolation: "database-per-tenant" })];
  const plan = await planOf(regionStack("us-east", {}, {}, { keyspaces, tenants: ["acme"] }));
  const files = plan.resources.find(({ name }) => name === "database-migration-content")?.props.data as Record<
    string,
    string
  >;
  const grants = Object.entries(files).filter(([, sql]) => sql.includes("TO rdswriteforwarduser"));
  expect(grants.map(([, sql]) => sql)).toEqual(
    ["shop", "notes_acme"].map((name) => `GRANT CONNECT ON DATABASE "${name}" TO rdswriteforwarduser;\n`),
  );
  for (const [file] of grants)
    expect(files[file.replace(".sql", ".unless")]).toMatch(/NOT EXISTS .*'rdswriteforwarduser'/);
});

test.each([
  ["us-east", "DatabaseWriterBusy", "DatabaseForwardingRefused"],
  ["eu-west", "DatabaseForwardingRefused", "DatabaseWriterBusy"],
])("%s ends abandoned transactions of other regions, and has the alarm %s", async (region, alarm, other) => {
  const plan = await planOf(regionStack(region, {}));
  expect(ofType(plan, /:ClusterParameterGroup$/)[0]?.props.parameters).toContainEqual({
    name: "apg_write_forward.idle_in_transaction_session_timeout",
    value: String(1_000 * transactionSeconds),
  });
  const alarms = ofType(plan, /:MetricAlarm$/).map(({ name }) => name);
  expect(alarms).toContain(`database-${alarm}`);
  expect(alarms).not.toContain(`database-${other}`);
});

test("pools that fit each region, but not the writer's quota for all, get a warning", async () => {
  const warningsAt = async (max: number, aurora = {}): Promise<string> => {
    const services = [workload("order", { replicas: { min: 2, max } })];
    return (await checkOf(regionStack("eu-west", aurora, { services }))).warnings;
  };
  expect(await warningsAt(40)).not.toContain("forward");
  expect(await warningsAt(41)).toMatch(
    /database.aurora.writeForwarding: .* takes 405 forwarded sessions, which is 202 for each other region.* 205 \(order 41 × 5\): set it to false/,
  );
  expect(await warningsAt(41, { instanceClass: "db.r8g.xlarge" })).not.toContain("forward");
  expect(await warningsAt(41, oneWriter)).not.toContain("forward");
});

describe("a Secret whose password the cluster doesn't have", () => {
  const wrongPassword = "a password that the cluster doesn't have";

  test("gets a warning in the update that follows a failover, and names the key", async () => {
    const before = await updateOf(regionStack("eu-west", {}));
    const promoted = await updateOf(regionStack("eu-west", failedOver), before);
    expect(before.warnings).not.toContain(wrongPassword);
    expect(promoted.warnings).toMatch(/database.aurora.writeForwarding: is true, .*doesn't have.*With false/);
    expect((await checkOf(regionStack("eu-west", failedOver), promoted)).warnings).not.toContain(wrongPassword);
  });

  test("gets one if forwarding ends after a failover, which took the primary region's Secret away", async () => {
    const demoted = await updateOf(regionStack("us-east", failedOver));
    expect((await checkOf(regionStack("us-east", { ...failedOver, ...oneWriter }), demoted)).warnings).toContain(
      wrongPassword,
    );
  });

  test("isn't made if forwarding ends before a failover: the Secret stays, with its rotated password", async () => {
    const before = await updateOf(regionStack("us-east", {}));
    const after = await updateOf(regionStack("us-east", oneWriter), before);
    expect(before.warnings + after.warnings).not.toContain(wrongPassword);
    const [was, is] = [before, after].map((update) => ofType(update, /secret:Secret$/)[0]);
    expect(is).toMatchObject({ urn: was?.urn, props: was?.props });
  });
});

test("a region that stops forwarding says which stacks come first, once", async () => {
  const before = await updateOf(regionStack("eu-west", {}));
  const after = await updateOf(regionStack("eu-west", oneWriter), before);
  expect(after.warnings).toContain("first update the shared stack, and then the primary region's");
  expect((await checkOf(regionStack("eu-west", oneWriter), after)).warnings).not.toContain("first update");
});
