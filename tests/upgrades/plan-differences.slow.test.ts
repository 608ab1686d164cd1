import type { PlannedResource } from "../../cli/plan/plan";
import { dataTypesIn, differencesOf } from "../../scripts/upgrades/plan-differences";
import { unexplained } from "../../scripts/upgrades/reasons";
import { readReleasedPlans, type StackPlan } from "../../scripts/upgrades/released-plans";

// What tests/e2e/released-plans.test.ts says about changes of a released plan.

const plans = readReleasedPlans("d5e7cdf").flatMap((project) => Object.entries(project.plans));
const dataTypes = dataTypesIn(plans.map(([, plan]) => plan));
const released = plans.find(([stack]) => stack === "deletion")?.[1] as Exclude<StackPlan, { refusal: string }>;

/** @param change returns what becomes of the resource */
function problemsOf(name: string, change: (resource: PlannedResource) => PlannedResource[], reasons = ""): string[] {
  const resources = released.resources.flatMap((each) => (each.name === name ? change(each) : [each]));
  const differences = differencesOf(released, { ...released, resources }, dataTypes);
  const found = differences.map((each) => ({ release: "d5e7cdf", stack: "awkward/deletion", ...each }));
  return unexplained(found, reasons).map((problem) => problem.replace(/ \(.*/, ""));
}

const withInputs = (inputs: object) => (each: PlannedResource) => [{ ...each, props: { ...each.props, ...inputs } }];
const tagged = withInputs({ tags: { team: "a" } });
const ofTags = "* Vault backups-* tags # Costs by team";

test("a changed input needs a reason that is newer than the release", () => {
  const problem = "has no reason since d5e7cdf: awkward/deletion Vault backups-vault tags";
  expect(problemsOf("backups-vault", tagged)).toEqual([problem]);
  expect(problemsOf("backups-vault", tagged, `[unreleased]\n${ofTags}`)).toEqual([]);
  expect(problemsOf("backups-vault", tagged, `[d5e7cdf]\n${ofTags}`)).toContain(problem);
});

test("each part of a reason must explain something", () => {
  expect(problemsOf("backups-vault", tagged, "[unreleased]\n* Vault|Bucket * tags # Costs by team")).toEqual([
    "line 2 explains nothing with: Bucket",
  ]);
  expect(() => problemsOf("backups-vault", tagged, "[unreleased]\n* Vault * tags")).toThrow("line 2");
});

test.each([
  ["gone", () => []],
  ["replaced", withInputs({ name: "other" })],
])("no reason excuses that a vault is %s, also where it isn't protected", (what, change) => {
  expect(problemsOf("backups-vault", change, "[unreleased]\n* * * * # Anything")).toEqual([
    `loses data since d5e7cdf: awkward/deletion Vault backups-vault ${what}`,
  ]);
});

test("a rename with an alias is no difference", () => {
  expect(problemsOf("backups-vault", (each) => [{ ...each, urn: `${each.urn}-2`, formerUrns: [each.urn] }])).toEqual(
    [],
  );
});
