import { fullStack } from "../full-stack";
import { ruleWarnings } from "../rule-warnings";

const sections = Object.fromEntries(
  Object.entries(fullStack().config).flatMap(([key, value]) =>
    key.startsWith("omega:") ? [[key.slice("omega:".length), value]] : [],
  ),
);

function warningsWith(service: object): string[] {
  const services = [...(sections.services as object[]), { name: "loyalty", image: "loyalty:1.0.0", ...service }];
  return ruleWarnings({ ...sections, services }, /connections/);
}

test("a service with so many replicas that each gets one connection is named", () => {
  const database = { keyspace: "shop" };
  expect(warningsWith({ replicas: { min: 2, max: 10 }, database })).toEqual([]);
  expect(warningsWith({})).toEqual([]);
  expect(warningsWith({ database })).toEqual([
    "database.size: leaves each replica only 1 of the database's connections, because loyalty may have 100 replicas: " +
      "lower its replicas.max, or take a larger size",
  ]);
});

describe("a rollout", () => {
  const postgres = { engine: "postgres" };
  const inCluster = { scope: "single", environment: "dev", regions: [{ name: "home" }], database: postgres };
  const regions = [{ name: "home", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }];
  const onRds = { ...inCluster, cluster: { source: "eks" }, regions };
  const web = (max: number, database = {}) => ({
    name: "web",
    image: "web:1.0.0",
    replicas: { min: 1, max },
    database,
  });
  const job = (runs: string) => [{ name: "report", like: "web", command: ["report"], runs }];

  function warningsOf(stack: object, services: object[], jobs: object[] = []): string[] {
    return ruleWarnings({ ...stack, services, jobs }, /connections/);
  }

  test("of seven replicas has nine pods, for which only the server in the cluster has room", () => {
    expect(warningsOf(onRds, [web(7)])).toEqual([
      "database.size: allows 70 connections, and in a rollout at replicas.max the services' pools add up to 90 " +
        "(web 9 × 10): take a larger size, or lower connectionsPerReplica or replicas.max",
    ]);
    expect(warningsOf(onRds, [web(7, { connectionsPerReplica: 7 })])).toEqual([]);
    expect(warningsOf(inCluster, [web(7)])).toEqual([]);
    expect(warningsOf(inCluster, [web(2, { connectionsPerReplica: 33 })])).toEqual([
      expect.stringContaining("allows 97 connections"),
    ]);
  });

  test("may meet a scheduled job, but not a migration", () => {
    expect(warningsOf(onRds, [web(5)], job("before-update"))).toEqual([]);
    expect(warningsOf(onRds, [web(5)], job("@daily"))).toEqual([
      expect.stringContaining("(web 7 × 10, report 1 × 10)"),
    ]);
  });

  test("of a single replica has no second pod", () => {
    expect(warningsOf(onRds, [web(1, { connectionsPerReplica: 70 })])).toEqual([]);
  });

  test("counts against an external database's budget", () => {
    const external = {
      ...{ product: "other", dialect: "postgresql", writerHost: "db.example.com", username: "shop" },
      ...{ password: { name: "shop", key: "password" }, connectionBudget: 20 },
    };
    expect(warningsOf({ ...inCluster, database: { engine: "external", external } }, [web(4)])).toEqual([
      expect.stringMatching(/^database.external.connectionBudget: allows 20 .* \(web 5 × 5\)/),
    ]);
  });

  test("isn't judged behind Aurora's proxy, or with an instance class of unknown memory", () => {
    expect(warningsOf({ ...onRds, database: { engine: "aurora" } }, [web(200)])).toEqual([]);
    const database = { ...postgres, postgres: { instanceClass: "db.m7g.large" } };
    expect(warningsOf({ ...onRds, database }, [web(7)])).toEqual([]);
  });
});
