import { planProgram } from "../../cli/plan/plan";
import { loadProgram } from "../../cli/plan/program";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { problemReport, upgradeProblems } from "./compare";
import { listedStacks, listOf, readList, writeList } from "./urn-list";

/**
 * `npm run urns`: accepts the present resources of all listed stacks, and reports the effects on existing ones. `npm run urns --
 * <stack>` starts the list of another stack.
 */
async function main(): Promise<void> {
  const named = process.argv.slice(2);
  for (const stack of named.length > 0 ? named : listedStacks()) {
    const plan = await planProgram(loadProgram(projectRoot), stack, readStackFile(projectRoot, stack), false);
    const [before, after] = [readList(stack), listOf(plan)];
    writeList(stack, after);
    const accepted = upgradeProblems(before, after).filter(({ kind }) => kind !== "not listed");
    console.log(`${stack}: ${after.length} resources${accepted.length > 0 ? "; accepted:" : ""}`);
    if (accepted.length > 0) console.log(problemReport(stack, accepted));
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
