import { assess } from "../../../cli/assess/assessment";
import { readStatement } from "../../../cli/assess/load";
import { publicPrices } from "../../../cli/assess/prices";
import { designOfPlan } from "../../../cli/assess/stack";
import { workloadRows, workloadTable } from "../../../cli/operate/workload-status";
import { argumentProblems } from "../../../components/service/argument-problems";
import type { ScaledObjectSpec } from "../../../components/service/autoscaling";
import type { Plan } from "../../../cli/plan/plan";
import { validate } from "../../../stacks/validation";
import { evaluate } from "../../policies/evaluate";
import { plannedFile, plannedFullStack } from "../planned";
import { fullStack } from "../full-stack";

const image = `registry.example.com/shop:1.0.0@sha256:${"0".repeat(64)}`;
const order = { name: "order", image, publishes: ["order.*"] };
const mailer = { name: "mailer", image, consumes: ["order.created"], replicas: { min: 0, max: 4 } };
const small = { name: "small", image, replicas: { min: 1, max: 3 } };
const events = { topics: [{ name: "orders", events: ["order.*"] }], redrive: { image } };
const sections = { scope: "single", environment: "dev", regions: [{ name: "us-east" }], events };

const errorsOf = (services: object[], further: object = {}) =>
  validate({ ...sections, services, ...further }, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

describe("the stack file", () => {
  test("may scale a consumer to zero in production too, but have a minimum of 1 only outside it", () => {
    expect(errorsOf([order, mailer, small])).toEqual([]);
    expect(errorsOf([order, mailer, small], { environment: "prod" })).toEqual([
      expect.stringContaining("services[2].replicas.min: must be at least 2 in production"),
    ]);
  });

  const fallback = { dependencies: [{ service: "small", fallbacks: ["mailer"] }] };
  test.each<[string, object, object]>([
    ["it consumes none", {}, { consumes: [] }],
    ['it is called by "order"', { dependencies: [{ service: "mailer" }] }, {}],
    ['it is called by "order"', fallback, {}],
    ["the gateway has routes to it", {}, { routes: [{ path: "/" }] }],
    ["the gateway has routes to it", { routes: [{ path: "/", backends: [{ service: "mailer" }] }] }, {}],
  ])("can't scale a service to zero if %s", (reason, ofOrder, ofMailer) => {
    const errors = errorsOf([{ ...order, ...ofOrder }, { ...mailer, ...ofMailer }, small]);
    expect(errors.filter((error) => error.startsWith("services[1].replicas.min: is 0"))).toEqual([
      expect.stringContaining(reason),
    ]);
  });

  test("can't scale a saga's coordinator to zero", async () => {
    const change = { "omega:serviceOverrides": { order: { replicas: { min: 0, max: 4 } } } };
    await expect(plannedFullStack(change)).rejects.toThrow("replicas.min: is 0, but it coordinates a saga");
  });
});

test("the component refuses a service that nothing would wake", () => {
  const args = { namespace: "shop", image, replicas: mailer.replicas, callers: [{ service: "order" }] };
  expect(argumentProblems(args, "mailer").map(({ reason }) => reason)).toEqual([
    expect.stringContaining("set consumerLag"),
    expect.stringContaining("has callers"),
  ]);
});

describe("a planned stack", () => {
  let plan: Plan;
  beforeAll(async () => {
    const observability = fullStack().config["omega:observability"];
    const all = { ...sections, observability, services: [{ ...order, port: "none" }, mailer, small] };
    const config = Object.fromEntries(Object.entries(all).map(([key, value]) => [`omega:${key}`, value]));
    plan = await plannedFile("dev", { config, secrets: [] });
  });
  const propsOf = (name: string) => plan.resources.find((each) => each.name === name)?.props ?? {};

  test("wakes the consumer by its topic and its retry topics, and keeps its pod while brokers are down", () => {
    const spec = propsOf("mailer-scaled-object").spec as ScaledObjectSpec;
    expect(spec).toMatchObject({ minReplicaCount: 0, cooldownPeriod: 300, fallback: { replicas: 1 } });
    expect(spec.triggers.filter(({ type }) => type === "kafka").map(({ metadata }) => metadata)).toMatchObject(
      ["orders", "orders.mailer.retry-1", "orders.mailer.retry-2"].map((topic) => ({
        ...{ topic, consumerGroup: "mailer.orders", offsetResetPolicy: "earliest" },
      })),
    );
  });

  test("has budgets that let a single pod be evicted", () => {
    for (const name of ["mailer", "small"]) {
      expect(propsOf(`${name}-disruption-budget`).spec).toMatchObject({ maxUnavailable: "25%" });
    }
  });

  test("doesn't alert on the missing pods of an idle consumer", () => {
    const rules = JSON.stringify(plan.resources.filter(({ type }) => type.endsWith(":PrometheusRule")));
    expect(rules).toContain('"service":"small"');
    expect(rules).not.toContain('"service":"mailer"');
    expect(rules).toContain("orders[.]mailer[.]retry-2");
  });

  test("breaks no policy, but in production a minimum of 1 would, and 0 without a reason", () => {
    expect(evaluate(plan.resources).map(({ message }) => message)).toEqual([]);
    const found = evaluate(plan.resources, { "minimum-replicas": { stacks: ["dev"] } });
    expect(found.map(({ urn }) => urn.split("::").at(-1))).toEqual(["small-autoscaler", "mailer-scaled-object"]);
  });

  test("has a status that tells an idle consumer from one without pods", () => {
    const names = ["mailer", "small"];
    const deployments = names.map((name) => ({ ...propsOf(`${name}-deployment`), spec: { replicas: 0 } }));
    const { namespace } = propsOf("mailer-deployment").metadata as { namespace: string };
    const workloads = names.map((name) => ({ name, namespace, isJob: false, uid: "", provider: undefined }));
    expect(workloadTable(workloadRows(workloads, deployments, 0))).toMatch(
      /mailer .* scaled to zero .*\nsmall .* 0\/0 ready/,
    );
  });

  test("is assessed with no requests for a worker or a consumer at zero, though nothing has routes", () => {
    const statement = readStatement({ load: {} }, "load.yaml");
    const { nodes, limits } = assess({ design: designOfPlan("dev", plan), statement, prices: publicPrices() });
    const entries = nodes.filter(({ isEntry }) => isEntry).map(({ name }) => name);
    expect(entries.filter((name) => ["order", "mailer", "small"].includes(name))).toEqual(["small"]);
    expect(limits.filter(({ what }) => what.startsWith("order:"))).toEqual([]);
  });

  test("is assessed with a consumer that costs only while it is awake, and is no single point of failure", () => {
    const assessed = (awakePercent: number) =>
      assess({
        design: designOfPlan("dev", plan),
        statement: readStatement({ load: { services: { mailer: { awakePercent } } } }, "load.yaml"),
        prices: publicPrices(),
      });
    const [always, rarely, never] = [assessed(100), assessed(10), assessed(0)];
    const cost = ({ lines }: typeof always) => lines.find(({ service }) => service === "mailer")?.monthly[0] ?? 0;
    expect(cost(always)).toBeGreaterThan(0);
    expect(cost(rarely)).toBeCloseTo(cost(always) / 10, 1);
    expect(cost(never)).toBe(0);
    expect(rarely.losses.find(({ id }) => id === "service mailer")?.alerts).toContain("ConsumerMissing");
    const singlePoint = (name: string) => rarely.losses.filter(({ id }) => id === name).map((loss) => loss.singlePoint);
    expect([singlePoint("service mailer"), singlePoint("service small")]).toEqual([[undefined], ["runs as one pod"]]);
  });
});
