import { defaultsHint } from "./plan/defaults-hint";
import { manifestsOf } from "./plan/manifests";
import { writeManifests } from "./plan/manifest-folder";
import { assertObjects } from "./plan/object-checks";
import { planStack } from "./plan/plan";
import { counted, isMandatory, planReport } from "./plan/report";
import { checkStackFiles } from "./plan/stack-checks";
import { configurationLines } from "./plan/stack-file";
import { commandLine } from "./shared/command-line";
import { warnAbout } from "./shared/errors";
import { projectRoot } from "./shared/paths";
import { loadPureRules, readPolicyConfig } from "./plan/policy-pack";
import { buildsOf } from "../stack-file/builds";
import { lineOf } from "../stack-file/errors";
import { hasRegistry } from "../stack-file/image-names";
import { madeUpImages } from "../stack-file/images";
import type { Stack } from "../stack-file/stack";
import { ignoredSections } from "./plan/classes";

/**
 * Shows what a stack would create, in seconds and with only Node. Exit code 1 if the pack's rules find a mandatory violation.
 *
 * @param folder gets the Kubernetes objects as files
 */
export async function plan(stack: string, folder: string | undefined): Promise<void> {
  const { stack: written, warnings } = checkStackFiles(projectRoot, stack);
  warnAbout(warnings);
  // No file may have a made-up address.
  const planned = await planStack(projectRoot, stack, folder === undefined);
  warnAbout([...assertObjects(planned.resources, written), ...ignoredSections(planned, written)]);
  const { errors } = buildsOf(written);
  if (errors.length > 0) warnAbout([["These images can't be built:", ...errors.map(lineOf)].join("\n  ")]);
  const rules = await loadPureRules();
  const packConfig = await readPolicyConfig(projectRoot, rules);
  const resources = await rules.withCharts(planned.resources, packConfig, projectRoot);
  const judged = rules.judge(resources, packConfig);
  const verdicts = rules.asReported(judged.verdicts, packConfig ?? {});
  const judgement = {
    verdicts,
    policies: rules.policies.length,
    workloads: rules.describeWorkloads(rules.workloadsOf(resources, judged, packConfig)),
    summary: rules.sumUp(resources, { ...judged, verdicts }, packConfig),
    unseen: rules.notChecked(resources),
    production: rules.describeStacks(resources, packConfig),
  };
  const hint = defaultsHint(planned, written.sections);
  console.log(planReport(stack, planned, configurationLines(written), judgement, hint));
  const unbuilt = Object.keys(madeUpImages(written.images));
  if (unbuilt.length > 0) {
    const registry: Record<string, string> = unbuilt.every(hasRegistry) ? {} : { registry: "<your registry>" };
    const build = commandLine("build", { stack: stackWithImages(written), ...registry });
    console.log(`\nNot built yet: ${unbuilt.join(", ")}. Before pulumi up: ${build}`);
  }
  if (verdicts.some(isMandatory)) process.exitCode = 1;
  if (folder === undefined) return;
  const manifests = manifestsOf(planned.resources);
  const notes = writeManifests(folder, manifests);
  console.log([`\n${counted(manifests.files.size, "file")} in ${folder}`, ...notes].join("\n"));
  if (verdicts.some(isMandatory))
    console.error("\nThe plan has policy violations, listed above. Fix them before you apply these files.");
}

/** All regions run the same images, so these are pinned in the shared stack's file. */
function stackWithImages({ name, layers, sections }: Stack): string {
  const shared = layers.find((layer) => layer.sections.scope === "global");
  return sections.scope === "region" && shared !== undefined ? shared.stack : name;
}
