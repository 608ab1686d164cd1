import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Plan, planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { platform } from "../../../stacks";
import { evaluate } from "../../policies/evaluate";
import { quietly } from "../planned";

const registry = "123456789012.dkr.ecr.us-east-1.amazonaws.com/prod";
const built = { "omega:images": { web: `${registry}/web@sha256:${"ab".repeat(32)}` } };
const config = {
  "omega:cluster": { source: "eks" },
  "omega:regions": [{ name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" }],
  "omega:scope": "single",
  "omega:environment": "prod",
  "omega:allowDataDeletion": false,
  "omega:cost": { owner: "notes", costCenter: "notes" },
  "omega:operators": { gatewayApi: false, prometheus: false, certManager: false, metricsServer: false, keda: false },
  "omega:ecr": { pullAccounts: ["210987654321"], keepImages: 500 },
  "omega:services": [
    { name: "web", build: "./web" },
    { name: "worker", like: "web", port: "none" },
    { name: "search", image: "search:1" },
  ],
  "omega:jobs": [{ name: "migrate", like: "web", runs: "before-update" }],
};

/** A plan makes up AWS's answers only if it has no digest to make up. @param last outputs of the stack's last update */
const updated = (change: object = {}, last?: Record<string, unknown>) =>
  quietly(() => {
    const file = { config: { ...config, ...change }, secrets: [] };
    return planProgram(
      () => platform(projectRoot),
      "prod",
      file,
      true,
      () => last,
      "omega:images" in change,
    );
  });

const withPods = ({ resources }: Plan) =>
  resources
    .filter(({ type }) => /:(Deployment|Job)$/.test(type))
    .map(({ name }) => name.split("-")[0] ?? "")
    .sort();

test("the first update creates the repositories, and the second one what runs their images", async () => {
  const first = await updated({}, { services: { web: "web.shop.svc" }, ecr: { running: [] } });
  const ofEcr = first.resources.filter(({ type }) => type.startsWith("aws:ecr/"));
  expect(ofEcr.map(({ type }) => type.split(":")[2]).sort()).toEqual([
    "LifecyclePolicy",
    "Repository",
    "RepositoryPolicy",
  ]);
  expect(ofEcr[0]?.props).toMatchObject({ name: "prod/web", imageTagMutability: "IMMUTABLE" });
  expect(first.unchecked).toEqual([]);
  expect(withPods(first)).toEqual(["search"]);
  expect(JSON.stringify(first.resources)).not.toContain("not/built");
  expect(evaluate(first.resources).map(({ message }) => message)).toEqual([]);

  const second = await updated(built);
  expect(withPods(second)).toEqual(["migrate", "search", "web", "worker"]);
  expect(second.outputs).toMatchObject({ ecr: { registry, running: ["web", "worker", "search"] } });
  await expect(updated({}, { ...second.outputs })).rejects.toThrow("images: has no entry for web, worker, so this");
});

test("a service that ran before the stack had repositories isn't stopped either", async () => {
  await expect(updated({}, { services: { web: "web.prod.svc" } })).rejects.toThrow("has no entry for web, so this");
});

test.each([
  [{ "omega:cluster": { source: "existing" } }, "ecr: must be left out: it is for cluster.source eks"],
  [{ "omega:services": [{ name: "web", image: "web:1" }] }, "ecr: has no repository"],
  [{ "omega:ecr": { pullAccounts: ["production"] } }, 'ecr.pullAccounts[0]: is "production", must be 12 digits'],
])("%j is refused", async (change, error) => {
  await expect(updated(change)).rejects.toThrow(error);
});

test("the deploying role may create repositories and push to them", () => {
  const role = JSON.parse(readFileSync(join(projectRoot, "docs/roles/omega-deploy.json"), "utf8")) as {
    Statement: object[];
  };
  // A login's token is for no single repository.
  expect(role.Statement).toContainEqual(
    expect.objectContaining({ Effect: "Allow", Action: expect.arrayContaining(["ecr:*"]), Resource: "*" }),
  );
});
