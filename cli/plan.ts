import { manifestsOf } from "../plan/manifests";
import { writeManifests } from "../plan/manifest-folder";
import { assertObjects } from "../plan/object-checks";
import { planStack } from "../plan/plan";
import { counted, planReport } from "../plan/report";
import { checkStackFiles } from "../plan/stack-checks";
import { configurationLines } from "../plan/stack-file";
import { projectRoot } from "../plan/shared/paths";
import { loadPureRules } from "../plan/policy-pack";

/**
 * Shows what a stack would create, in seconds and with only Node. Exit code 1 if the pack's rules find a violation.
 *
 * @param folder gets the Kubernetes objects as files
 */
export async function plan(stack: string, [folder]: string[] = []): Promise<void> {
  const { warnings, workloads } = checkStackFiles(projectRoot, stack);
  for (const warning of warnings) console.warn(`warning: ${warning}`);
  const planned = await planStack(projectRoot, stack);
  for (const warning of assertObjects(planned.resources, workloads, projectRoot)) console.warn(`warning: ${warning}`);
  const { evaluate, policies } = await loadPureRules();
  const verdicts = evaluate(planned.resources);
  console.log(planReport(stack, planned, configurationLines(projectRoot, stack), verdicts, policies.length));
  if (verdicts.length > 0) process.exitCode = 1;
  if (folder !== undefined) await saveManifests(stack, folder);
}

async function saveManifests(stack: string, folder: string): Promise<void> {
  const { resources } = await planStack(projectRoot, stack, false);
  const manifests = manifestsOf(resources);
  const notes = writeManifests(folder, manifests);
  console.log([`\n${counted(manifests.files.size, "file")} in ${folder}`, ...notes].join("\n"));
}
