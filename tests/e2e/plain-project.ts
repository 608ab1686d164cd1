import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildSync } from "esbuild";
import { compile as compileProgram } from "../../cli/plan/compile";
import { installPlugins } from "../../cli/rehearsal/providers/install";
import { engineEnvironment, installCommands } from "../../cli/rehearsal/pulumi/session";
import type { RehearsalPaths } from "../../cli/rehearsal/shared/paths";
import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";

export function compile(source: string, outfile: string): void {
  const tsconfig = join(projectRoot, "tsconfig.json");
  buildSync({ entryPoints: [source], outfile, tsconfig, bundle: true, packages: "external", platform: "node" });
}

/** Makes a project whose program will be `index.js`, with the pack in `pack/`. Returns how to run Pulumi's CLI there. */
export async function createPlainProject(
  project: string,
  paths: RehearsalPaths,
): Promise<{ command: string; environment: NodeJS.ProcessEnv }> {
  const write = (file: string, text: string): void => writeFileSync(join(project, file), text);
  const pack = join(project, "pack");
  const { pulumi: command, kubectl } = await provideTools(["pulumi", "kubectl"]);
  installPlugins(paths.pulumiHome);
  installCommands(paths, command);
  writeFileSync(paths.passphraseFile, "rehearsal");
  const tools = { pulumi: command, customResourceDefinitions: project, kubeconfig: paths.kubeconfig };
  const variables = engineEnvironment(paths, tools);
  const PATH = [dirname(kubectl), variables.PATH].join(":");
  const environment = { ...process.env, ...variables, PATH };

  mkdirSync(pack, { recursive: true });
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  write("Pulumi.yaml", "name: shop\nruntime: nodejs\nmain: index.js\n");
  write("package.json", "{}");
  write("pack/PulumiPolicy.yaml", "runtime: nodejs\n");
  write("pack/package.json", '{ "version": "1.0.0" }');
  compile(join(projectRoot, "policies/index.ts"), join(pack, "index.js"));
  return { command, environment };
}

/** Gives the project the program of the template `service`, with this clone in place of the package. */
export async function useTemplate(project: string): Promise<void> {
  cpSync(join(projectRoot, "templates/service/index.ts"), join(project, "source.ts"));
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ extends: join(projectRoot, "tsconfig.json") }));
  await compileProgram(join(project, "source.ts"), join(project, "index.js"));
  rmSync(join(project, "tsconfig.json"));
}
