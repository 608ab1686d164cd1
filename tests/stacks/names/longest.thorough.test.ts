import { assertObjects } from "../../../cli/plan/object-checks";
import { writtenStack } from "../project";
import { excesses } from "./limits";
import { longestPlans, templateNames } from "./longest";

jest.setTimeout(120_000);

const seeds = [1, -1];

test.each(templateNames.flatMap((name) => seeds.map((seed) => [name, seed] as const)))(
  "Kubernetes and the operators accept the longest names of the stack %s, seed %d",
  async (name, seed) => {
    for (const plan of await longestPlans(name, seed)) {
      expect(excesses(plan)).toEqual([]);
      expect(assertObjects(plan.resources, writtenStack("own", {}))).toEqual([]);
    }
  },
);
