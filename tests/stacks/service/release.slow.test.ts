import { join } from "node:path";
import fc from "fast-check";
import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { Protocol } from "../../../components";
import { type ReleaseArgs, releaseProblems } from "../../../components/service/release";
import type { Plan, PlannedResource } from "../../../cli/plan/plan";
import { evaluate } from "../../policies/evaluate";
import { plannedFile } from "../planned";

const service = { name: "catalog", image: "registry.example.com/shop/catalog:1.0.0", replicas: { min: 4, max: 20 } };

const planWith = (further: Record<string, unknown>, sections: Record<string, unknown> = {}): Promise<Plan> =>
  plannedFile("small", {
    config: {
      "omega:scope": "single",
      "omega:environment": "test",
      "omega:regions": [{ name: "local" }],
      "omega:observability": { backend: { host: "otlp.example.com" } },
      "omega:services": [{ ...service, ...further }],
      ...sections,
    },
    secrets: [],
  });

let plain: Plan;
let released: Plan;

beforeAll(async () => {
  // One after the other: mocks belong to the process.
  plain = await planWith({});
  released = await planWith({ release: { steps: [10, 50] } });
});

const named = ({ resources }: Plan, name: string): PlannedResource["props"] =>
  resources.find((each) => each.name === name)?.props ?? {};
const names = ({ resources }: Plan): string[] => resources.map(({ urn }) => urn);

interface Step {
  analysis?: { templates: { templateName: string }[]; args: { name: string; value?: string }[] };
}

const stepsOf = (plan: Plan, name: string): Step[] =>
  (named(plan, `${name}-rollout`).spec as { strategy: { canary: { steps: Step[] } } }).strategy.canary.steps;

test("a release adds a controller, its questions and a Rollout, and replaces nothing", () => {
  const added = released.resources.filter(({ urn }) => !names(plain).includes(urn)).map(({ name }) => name);
  expect(added.sort()).toEqual([
    "catalog-rollout",
    "operators-argo-rollouts",
    "operators-argo-rollouts-namespace",
    "release-analysis",
    "release-analysis-template",
  ]);
  expect(names(plain).filter((urn) => !names(released).includes(urn))).toEqual([]);
  expect(named(released, "catalog-deployment")).toEqual(named(plain, "catalog-deployment"));
});

test("the Rollout takes the pods from the Deployment, and the autoscaler scales it", () => {
  expect(named(released, "catalog-rollout").spec).toMatchObject({
    replicas: 4,
    workloadRef: { kind: "Deployment", name: "catalog" },
    strategy: {
      canary: {
        steps: [{ setWeight: 10 }, { pause: { duration: "5m" } }, { setWeight: 50 }, { pause: { duration: "5m" } }],
      },
    },
  });
  expect(named(released, "catalog-autoscaler").spec).toMatchObject({
    scaleTargetRef: { apiVersion: "argoproj.io/v1alpha1", kind: "Rollout", name: "catalog" },
  });
});

test("with requests, the last step judges the new pods, by a template that takes its arguments", async () => {
  const plan = await planWith({ release: { steps: [10, 50], requests: 100 } });
  const [before, after] = [stepsOf(released, "catalog"), stepsOf(plan, "catalog")];
  expect(after.slice(0, -1)).toEqual(before);
  const { metadata, spec } = named(plan, "release-analysis-new-pods-template");
  const { templates, args = [] } = after.at(-1)?.analysis ?? {};
  expect(metadata).toEqual({ name: templates?.[0]?.templateName });
  expect(spec).toMatchObject({ args: args.map(({ name }) => ({ name })) });
  expect(args.at(-1)).toEqual({ name: "requests", value: "100" });
});

describe("with one region that writes, a canary waits for requests only where the edge sends some", () => {
  const image = `${service.image}@sha256:${"1".repeat(64)}`;
  const gated = (name: string, further: object) => ({
    ...service,
    name,
    image,
    release: { requests: 100 },
    ...further,
  });
  const reading = (reads: string) => ({ database: { keyspace: "app", consistency: "eventual", reads } });
  const routed = (name: string, further: object) => gated(name, { routes: [{ path: `/${name}` }], ...further });
  const calling = (name: string) => ({ dependencies: [{ service: name, bulkhead: "critical" }] });
  const services = [
    routed("near", { ...reading("nearest"), ...calling("helper") }),
    gated("helper", {}),
    routed("strong", { database: { keyspace: "app" }, ...calling("behind") }),
    gated("behind", {}),
    routed("caller", calling("strong")),
  ];
  const all = services.map(({ name }) => name);

  test.each<[string, string[], string[]]>([
    ["us", [], all],
    ["eu", [], ["near", "helper"]],
    ["eu", ["eu"], []],
  ])("in %s, with %j drained: %j", async (region, drained, waiting) => {
    const { config } = readStackFile(join(projectRoot, "templates/region/production"), "prod");
    const { "omega:edgeClientKey": _, ...shared } = config;
    const location = { latitude: 0, longitude: 0 };
    const aurora = { primaryRegion: "us", failoverOrder: ["eu"], writeForwarding: false };
    const own = {
      "omega:scope": "region",
      "omega:region": region,
      "omega:regions": [
        { name: "us", aws: "us-east-1", cidrBlock: "10.0.0.0/16", location },
        { name: "eu", aws: "eu-west-1", cidrBlock: "10.1.0.0/16", location },
      ],
      "omega:foundation": {},
      "omega:edge": { ...(shared["omega:edge"] as object), drained },
      "omega:database": { engine: "aurora", keyspaces: [{ name: "app" }], aurora },
      "omega:services": services,
    };
    const plan = await plannedFile("region", { config: { ...shared, ...own }, secrets: [] });
    const requests = all.map((name) => stepsOf(plan, name).at(-1)?.analysis?.args.at(-1)?.value);
    expect(requests).toEqual(all.map((name) => (waiting.includes(name) ? "100" : "0")));
  });
});

test("the policies accept it", () => {
  expect(evaluate(released.resources).map(({ message }) => message)).toEqual(
    evaluate(plain.resources).map(({ message }) => message),
  );
});

test("without observability nothing measures errors", async () => {
  await expect(planWith({ release: {} }, { "omega:observability": undefined })).rejects.toThrow(
    "services[0].release: needs the section observability, which measures errors",
  );
});

test("steps that grow are accepted, and no others", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 99 }), { minLength: 1, maxLength: 6 }), (steps) => {
      const grows = steps.every((step, index) => step > (steps[index - 1] ?? 0));
      expect(releaseProblems({ release: { steps } }).length).toBe(grows ? 0 : 1);
    }),
  );
});

test.each<[ReleaseArgs, object, string[]]>([
  [{ steps: [0], minutes: 0 }, {}, ["release.steps[0]", "release.minutes", "release.steps"]],
  [{}, { replicas: { min: 1, max: 1 } }, ["release"]],
  [{ requests: -1 }, {}, ["release.requests"]],
  [{}, { port: 0 }, ["release"]],
  [{}, { protocol: Protocol.Tcp }, ["release"]],
])("%j of a service with %j is refused", (release, further, paths) => {
  expect(releaseProblems({ release, ...further }).map(({ path }) => path)).toEqual(paths);
});
