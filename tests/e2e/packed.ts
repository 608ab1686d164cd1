import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandFile, projectRoot } from "../../cli/shared/paths";
import { fill } from "../../cli/rehearsal/toolchain/cache";
import { run, succeeded } from "./support";

const modules = join(projectRoot, "node_modules");
/** What the compiler needs. */
const ofCompilers = ["typescript", "@types/node", "undici-types"];

/**
 * The archive that `init` makes of this repository, once for all tests of a run.
 *
 * @param folder gets it if jest was started without tests/run.js
 */
export async function pack(folder: string): Promise<string> {
  const project = join(process.env.OMEGA_TEST_FOLDER ?? folder, "packed");
  await fill(project, async (scratch) => {
    await succeeded(run(process.execPath, [commandFile, "init", "--name", "packed"], { cwd: scratch }));
    return scratch;
  });
  return join(project, readdirSync(project).find((file) => file.endsWith(".tgz")) ?? "");
}

/** What npm installs of the archive and of what it depends on, without any SDK. It is the same for each project. */
export async function installedModules(archive: string): Promise<string> {
  const folder = join(dirname(archive), "installed");
  await fill(folder, async (scratch) => {
    const dependencies = { "omega-platform": `file:${archive}` };
    writeFileSync(join(scratch, "package.json"), JSON.stringify({ dependencies }));
    const argv = ["install", "--prefer-offline", "--legacy-peer-deps", "--no-audit", "--no-fund", "--loglevel=error"];
    await succeeded(run("npm", argv, { cwd: scratch }));
    return scratch;
  });
  return join(folder, "node_modules");
}

/** A copy of a project with the archive installed. */
export async function installed(project: string, archive: string, folder: string): Promise<string> {
  cpSync(join(projectRoot, project), folder, { recursive: true });
  return install(archive, folder);
}

/**
 * Installs the archive in a project, with what its package.json names. That are links to this repository's packages: they are
 * hundreds of megabytes.
 */
export async function install(archive: string, folder: string): Promise<string> {
  cpSync(await installedModules(archive), join(folder, "node_modules"), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Record<string, object>;
  for (const scope of ["@pulumi", "@types"]) mkdirSync(join(folder, "node_modules", scope), { recursive: true });
  const named = [manifest.dependencies, manifest.devDependencies].flatMap((each) => Object.keys(each ?? {}));
  for (const name of [...named.filter((each) => existsSync(join(modules, each))), ...ofCompilers]) {
    const link = join(folder, "node_modules", name);
    // npm may have brought types for something else.
    rmSync(link, { recursive: true, force: true });
    symlinkSync(join(modules, name), link);
  }
  return folder;
}

/** Installs the provider for other languages. Returns `plugin` in this folder, from which the engine starts it. */
export async function installPlugin(folder: string): Promise<string> {
  const provider = await installed("provider", await pack(folder), join(folder, "provider"));
  const plugin = join(folder, "plugin");
  mkdirSync(plugin);
  // As newer language hosts start the folder of a PulumiPlugin.yaml; the one that can be had here is too old to.
  const runner = join(provider, "node_modules/@pulumi/pulumi/cmd/run-plugin/index.js");
  const script = `#!/bin/sh\ncd '${provider}' && exec '${process.execPath}' '${runner}' '${provider}' "$@"\n`;
  writeFileSync(join(plugin, "pulumi-resource-omega"), script, { mode: 0o700 });
  return plugin;
}
