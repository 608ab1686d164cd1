import { planProgram } from "../../../../cli/plan/plan";
import { readStackFile } from "../../../../cli/plan/stack-file";
import { projectRoot } from "../../../../cli/shared/paths";
import { readReleasedPlans } from "../../../../scripts/upgrades/released-plans";
import { platform } from "../../../../stacks";
import { Planned, type Pod } from "../two-regions/planned";

export const stack = "prod-us-east";

/** As an update creates it. */
export async function production(): Promise<Planned> {
  const file = readStackFile(projectRoot, stack);
  const { resources } = await planProgram(async () => platform(projectRoot), stack, file, false);
  return new Planned(resources);
}

/** The recorded plan of a release. It has digests in place of long texts. */
export function productionOf(release: string): Planned {
  const plan = readReleasedPlans(release).find(({ folder }) => folder === "samples")?.plans[stack];
  if (plan === undefined || "refusal" in plan) throw new Error(`${release} has no plan of ${stack}.`);
  return new Planned(plan.resources);
}

/** The service that uses all three stores, and calls no other service. */
export function catalogOf({ services }: Planned): Pod {
  const catalog = services.find(({ name }) => name === "catalog");
  if (catalog === undefined) throw new Error("The plan has no catalog.");
  return catalog;
}
