import { assessState, type Entry, object } from "./fixture";

const web: Entry = ["web", "aws:ecs/service:Service", { desiredCount: 2 }, ["data"]];
const reports: Entry = ["reports", "aws:ecs/service:Service", { desiredCount: 2 }];
const data: Entry = [
  "data",
  "aws:rds/instance:Instance",
  { identifier: "data", multiAz: true, backupRetentionPeriod: 7 },
];
const alarm = (actions: string[]): Entry => [
  "data-down",
  "aws:cloudwatch/metricAlarm:MetricAlarm",
  {
    name: "data-down",
    dimensions: { DBInstanceIdentifier: "data" },
    treatMissingData: "breaching",
    alarmActions: actions,
  },
];
const lossOf = (entries: Entry[], id: string, load = {}) =>
  assessState(entries, load).losses.find((loss) => loss.id === id);

test("a loss takes down what needs it, by its part of the requests", () => {
  expect(lossOf([web, reports, data], "store data")).toMatchObject({ share: 0.5, takesDown: ["service web"] });
  const load = { services: { web: { requestsPercent: 90 } } };
  expect(lossOf([web, reports, data], "store data", load)?.share).toBeCloseTo(0.9);
  expect(lossOf([web, reports, data], "service reports", load)?.share).toBeCloseTo(0.1);
});

test.each([
  [{ instances: 1 }, "the data is lost"],
  [{ instances: 1, plugins: [{ isWALArchiver: true }] }, "a restore from its backups"],
  [{ instances: 3 }, "may lack the newest commits"],
  [{ instances: 3, postgresql: { synchronous: { number: 1 } } }, "has every commit"],
])("CloudNativePG with %j: %s", (spec, recovery) => {
  const apiVersion = "postgresql.cnpg.io/v1";
  const cluster: Entry = ["data", `kubernetes:${apiVersion}:Cluster`, object(apiVersion, "data", spec)];
  expect(lossOf([cluster], "store data")?.recovery).toContain(recovery);
});

test("the loss of one copy is told apart from that of all", () => {
  expect(lossOf([web, data], "service web")?.recovery).toBe(
    "if one task is lost, the other tasks answer while ECS starts another",
  );
  expect(lossOf([["web", "aws:ecs/service:Service", { desiredCount: 1 }]], "service web")?.recovery).toBe(
    "ECS starts another task",
  );
});

test("an alarm counts for what its dimensions name, and nobody hears one without actions", () => {
  expect(lossOf([web, data], "store data")).toMatchObject({ alerts: [], isHeard: false });
  expect(lossOf([web, data, alarm([])], "store data")).toMatchObject({ alerts: ["data-down"], isHeard: false });
  expect(lossOf([web, data, alarm(["arn:aws:sns:us-east-1:1:page"])], "store data")).toMatchObject({ isHeard: true });
  expect(lossOf([web, data, alarm(["arn:aws:sns:us-east-1:1:page"])], "service web")).toMatchObject({ alerts: [] });
});

test("an alert of Prometheus counts for the services that its expression reads", () => {
  const service = (name: string): Entry => [
    name,
    "kubernetes:apps/v1:Deployment",
    object("apps/v1", name, { replicas: 2 }),
  ];
  const rule = (expr: string): Entry => [
    "rules",
    "kubernetes:monitoring.coreos.com/v1:PrometheusRule",
    object("monitoring.coreos.com/v1", "rules", { groups: [{ rules: [{ alert: "Down", expr }] }] }),
  ];
  const seen = (expr: string) =>
    assessState([service("cart"), service("order"), rule(expr)])
      .losses.filter(({ alerts }) => alerts.includes("Down"))
      .filter(({ kind }) => kind === "service")
      .map(({ id }) => id);
  expect(seen('sum by (service) (rate(istio_requests_total{response_code=~"5.."}[1m])) > 1')).toEqual([
    "service cart",
    "service order",
  ]);
  expect(seen('absent(up{service="cart"})')).toEqual(["service cart"]);
  expect(seen("node_filesystem_avail_bytes < 1")).toEqual([]);
});

describe("another program's Deployment", () => {
  const entry = (apiVersion: string, kind: string, spec: object): Entry => [
    kind,
    `kubernetes:${apiVersion}:${kind}`,
    object(apiVersion, "web", { spec }),
  ];
  const deployment = entry("apps/v1", "Deployment", {
    replicas: 3,
    template: { metadata: { labels: { app: "web" } } },
  });
  const recoveryWith = (other: Entry) => lossOf([deployment, other], "service web")?.recovery;

  test("scales to zero under a ScaledObject without minReplicaCount", () => {
    const scaler = entry("keda.sh/v1alpha1", "ScaledObject", { scaleTargetRef: { name: "web" } });
    expect(recoveryWith(scaler)).toContain("it scales to zero");
  });

  test.each([
    [{ matchExpressions: [{ key: "app", operator: "In", values: ["web"] }] }, false],
    [{ matchLabels: { app: "web" }, matchExpressions: [{ key: "tier", operator: "Exists" }] }, true],
    [{}, false],
    [undefined, true],
  ])("lacks a budget beside one with the selector %j: %s", (selector, lacks) => {
    const budget = entry("policy/v1", "PodDisruptionBudget", { selector });
    expect(recoveryWith(budget)?.includes("no PodDisruptionBudget")).toBe(lacks);
  });
});
