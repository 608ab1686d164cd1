import { rmSync } from "node:fs";
import { stringify } from "yaml";
import { readProject } from "../../../cli/plan/project";
import { plansOf, type StackPlan, unpackRelease } from "../../../scripts/upgrades/released-plans";
import { asWritten, type Sections } from "./stacks";

export type ReleasedPlan = Exclude<StackPlan, { refusal: string }>;

/** What a release's own code plans for these stacks. */
export function planWithRelease<Name extends string>(
  release: string,
  stacks: Record<Name, Sections>,
): Record<Name, ReleasedPlan> {
  const files = Object.entries<Sections>(stacks).map(([name, sections]) => [`Pulumi.${name}.yaml`, textOf(sections)]);
  const project = { folder: readProject().name, files: Object.fromEntries(files) };
  const tree = unpackRelease(release);
  try {
    const [plans = {}] = plansOf(tree, [project], "whole");
    for (const plan of Object.values(plans)) {
      if ("refusal" in plan) throw new Error(plan.refusal);
    }
    return JSON.parse(JSON.stringify(plans), withEncodedModules);
  } finally {
    rmSync(tree, { recursive: true });
  }
}

function textOf(sections: Sections): string {
  const entries = Object.entries(asWritten(sections)).map(([key, value]) => [`omega:${key}`, value]);
  return stringify({ config: Object.fromEntries(entries) });
}

/** `plansOf` decodes the Worker's modules. */
function withEncodedModules(key: string, value: unknown): unknown {
  return key === "contentBase64" ? Buffer.from(String(value)).toString("base64") : value;
}
