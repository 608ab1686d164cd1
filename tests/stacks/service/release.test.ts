import fc from "fast-check";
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

test("a release adds a controller, its question and a Rollout, and replaces nothing", () => {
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
  [{}, { port: 0 }, ["release"]],
  [{}, { protocol: Protocol.Tcp }, ["release"]],
])("%j of a service with %j is refused", (release, further, paths) => {
  expect(releaseProblems({ release, ...further }).map(({ path }) => path)).toEqual(paths);
});
