import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { policyPack } from "../plan/policy-pack";
import { provideEnvironment, rememberCluster } from "../rehearsal/environment";
import { ignoredVariables, openSession } from "../rehearsal/pulumi/session";
import { rehearsalPaths } from "../rehearsal/shared/paths";
import { messageOf } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { prepareCluster, type RunFlags } from "./stack";

/** Shell lines with which the user's own `pulumi` works on the rehearsal: `eval "$(omega-platform rehearse env)"`. */
export async function env(stack: string, flags: RunFlags): Promise<void> {
  const paths = rehearsalPaths();
  await onStandardError(() => prepareForUpdate(stack, flags));
  const tools = await provideEnvironment(paths, stack, flags);
  const { environment } = await openSession(paths, tools, stack);
  // Only a link is put first, because the folder of an installed Pulumi also has its plug-ins.
  const PATH = [join(paths.pulumiHome, "cli/bin"), environment.PATH].join(":");
  for (const [name, value] of Object.entries({ ...environment, PATH })) {
    console.log(`export ${name}='${value.replaceAll("'", `'\\''`)}'`);
  }
  console.log(`unset ${ignoredVariables.join(" ")}`);
  console.error(commandsToType(stack));
}

/** Gives the stack its nodes, images and charts. A stack that doesn't plan still gets its variables, e.g. for `pulumi destroy`. */
async function prepareForUpdate(stack: string, flags: RunFlags): Promise<void> {
  try {
    const { environment } = await prepareCluster(stack, flags, true);
    if (environment.realNodes || environment.kind) rememberCluster(rehearsalPaths(), stack, flags, environment);
  } catch (error) {
    console.error(`warning: the rehearsal isn't ready for an update: ${messageOf(error)}`);
  }
}

/** A shell evaluates the standard output. */
async function onStandardError(work: () => Promise<void>): Promise<void> {
  const { write } = process.stdout;
  process.stdout.write = process.stderr.write.bind(process.stderr);
  try {
    await work();
  } finally {
    process.stdout.write = write;
  }
}

function commandsToType(stack: string): string {
  const settings = "omega-policies.json";
  const configured = existsSync(join(projectRoot, settings)) ? ` --policy-pack-config ${settings}` : "";
  return [
    `# Set these variables again after a change of Pulumi.${stack}.yaml or of an image's source. Then, in ${projectRoot}:`,
    `#   pulumi preview --stack ${stack}`,
    `#   pulumi up --stack ${stack} --policy-pack ${relative(projectRoot, policyPack)}${configured}`,
    "# Setting them again drops what pulumi config set wrote. To keep a secret, use rehearse config set.",
  ].join("\n");
}
