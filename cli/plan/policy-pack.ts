import { existsSync } from "node:fs";
import { join } from "node:path";
import { loadOwn } from "./load";
import { UserError } from "../shared/errors";
import { packageRoot } from "../shared/paths";

/** The policy pack for all stacks here. */
export const policyPack = join(packageRoot, "policies");

export interface PureRules {
  policies: object[];
  evaluate(resources: object[], config?: object): { message: string; level: string }[];
  withCharts(resources: object[], config: object | undefined, project: string): Promise<object[]>;
  judge(resources: object[], config?: object): { verdicts: { message: string; level: string }[] };
  asReported(verdicts: object[], config: object): { message: string; level: string }[];
  workloadsOf(resources: object[], judged: object, config?: object): object[];
  describeWorkloads(rows: object[]): string[];
  sumUp(resources: object[], judged: object, config?: object): string[];
  readConfig(file: string): object;
  engineConfig(config: object): object;
  describeStacks(resources: object[], config?: object): string[];
  notChecked(resources: object[]): string[];
}

/** The pack's rules without the engine. They are loaded at run time, so that the rehearsal doesn't depend on the pack. */
export async function loadPureRules(): Promise<PureRules> {
  return (await loadOwn("policies/rules.ts", "policies/bin/rules.js")) as PureRules;
}

/** The project's own configuration of the pack, if it has one, in the form that the engine takes. */
export async function readPolicyConfig(directory: string, loaded?: PureRules): Promise<object | undefined> {
  const file = join(directory, "omega-policies.json");
  if (!existsSync(file)) return undefined;
  const rules = loaded ?? (await loadPureRules());
  try {
    return rules.engineConfig(rules.readConfig(file));
  } catch (error) {
    throw new UserError(error instanceof Error ? error.message : String(error));
  }
}
