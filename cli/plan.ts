import { manifestsOf } from "../plan/manifests";
import { writeManifests } from "../plan/manifest-folder";
import { planStack } from "../plan/plan";
import { counted, planReport } from "../plan/report";
import { configurationLines } from "../plan/stack-file";
import { projectRoot } from "../plan/shared/paths";
import { loadPureRules } from "../plan/policy-pack";

/**
 * Shows what a stack would create, in seconds and with only Node. Exit code 1 if the pack's rules find a violation.
 *
 * @param folder gets the Kubernetes objects as files
 */
export async function plan(stack: string, [folder]: string[] = []): Promise<void> {
  const planned = await planStack(projectRoot, stack);
  const { evaluate, policies } = await loadPureRules();
  const verdicts = evaluate(planned.resources);
  console.log(planReport(stack, planned, configurationLines(projectRoot, stack), verdicts, policies.length));
  if (verdicts.length > 0) process.exitCode = 1;
  if (folder !== undefined) await saveManifests(stack, folder);
}

async function saveManifests(stack: string, folder: string): Promise<void> {
  const { resources } = await planStack(projectRoot, stack, false);
  const { files, leftOut } = manifestsOf(resources);
  writeManifests(folder, files);
  const without = leftOut.length === 0 ? [] : ["Without a file:", ...leftOut.map((line) => `  ${line}`)];
  console.log([`\n${counted(files.size, "file")} in ${folder}`, ...without].join("\n"));
}
