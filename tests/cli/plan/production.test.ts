import { planReport } from "../../../cli/plan/report";
import { describeStacks, judge, sumUp } from "../../../policies/rules";
import { mutant } from "../../policies/fixture";
import { image, planOf } from "../../stacks/extended";

test("a plan says whether the policies took its stack for production, and why", async () => {
  const plan = await planOf({ services: [{ name: "web", image }] }, {}, {}, "blue");
  const told = (config?: { pack: { production: string[] } }) => {
    const production = describeStacks(plan.resources, config);
    return planReport("blue", plan, { own: 3, inherited: 0 }, { verdicts: [], policies: 1, unseen: [], production });
  };
  expect(told()).toMatch(/no violation\n {2}Stack blue is not production, by its .*pack\.production/);
  expect(told({ pack: { production: ["blue"] } })).toContain("Stack blue is production");
});

test("a changed label doesn't take a stack out of production, and the plan sums up what follows", async () => {
  const database = { engine: "postgres", postgres: { highAvailability: false } };
  const sections = { environment: "prod", database, services: [{ name: "web", image, database: {} }] };
  const plan = await planOf(sections, {}, {}, "blue");
  const label = 'metadata.labels["omega-platform/environment"]';
  const namespaces = plan.resources.filter(({ type }) => type === "kubernetes:core/v1:Namespace");
  const resources = namespaces.reduce<Parameters<typeof judge>[0]>(
    (stack, { name }) => mutant(`Namespace/${name}`, label, "shop", stack),
    plan.resources,
  );
  const judged = judge(resources, { pack: { enforceVersion: "0.3.0" } });
  const mandatory = judged.verdicts.filter(({ level }) => level === "mandatory");
  expect(mandatory.map(({ policy }) => policy)).toEqual(["redundant-stores", "scheduled-backups"]);
  const judgement = { ...judged, policies: 1, unseen: [], summary: sumUp(resources, judged) };
  expect(planReport("blue", plan, { own: 3, inherited: 0 }, judgement)).toMatch(/^ {2}By principle: Ω6 antifragility/m);
});
