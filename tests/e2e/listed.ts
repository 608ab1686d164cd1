import { writeFileSync } from "node:fs";
import { planProgram } from "../../cli/plan/plan";
import { loadProgram } from "../../cli/plan/program";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { listOf } from "../../scripts/upgrades/urn-list";

/** Writes what an update of a stack would make, of the project in whose folder this runs: `listed.ts <stack> <file>`. */
async function main([stack = "", file = ""]: string[]): Promise<void> {
  const plan = await planProgram(loadProgram(projectRoot), stack, readStackFile(projectRoot, stack), false);
  writeFileSync(file, JSON.stringify(listOf(plan)));
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
