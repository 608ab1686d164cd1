import { join } from "node:path";
import { loadAnew } from "./load";
import { isClone, packageRoot } from "./shared/paths";

/** The policy pack for all stacks here. */
export const policyPack = join(packageRoot, "policies");

export interface PureRules {
  policies: object[];
  evaluate(resources: object[]): { message: string; level: string }[];
  notChecked(resources: object[]): string[];
}

/** The pack's rules without the engine. They are loaded at run time, so that the rehearsal doesn't depend on the pack. */
export async function loadPureRules(): Promise<PureRules> {
  if (isClone) return (await loadAnew(join(policyPack, "rules.ts"))) as PureRules;
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- the path is known only at run time
  return require(join(policyPack, "bin/rules.js")) as PureRules;
}
