import { planReport } from "../../plan/report";
import { describeStacks } from "../../policies/rules";
import { image, planOf } from "../stacks/extended";

test("a plan says whether the policies took its stack for production, and why", async () => {
  const plan = await planOf({ services: [{ name: "web", image }] }, {}, {}, "blue");
  const told = (config?: { pack: { production: string[] } }) => {
    const production = describeStacks(plan.resources, config);
    return planReport("blue", plan, { own: 3, inherited: 0 }, { verdicts: [], policies: 1, unseen: [], production });
  };
  expect(told()).toMatch(/no violation\n {2}Stack blue is not production, by its .*pack\.production/);
  expect(told({ pack: { production: ["blue"] } })).toContain("Stack blue is production");
});
