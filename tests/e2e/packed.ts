import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../../plan/shared/paths";
import { run, succeeded } from "./support";

const modules = join(projectRoot, "node_modules");
/** What the compiler needs. */
const ofCompilers = ["typescript", "@types/node", "undici-types"];
/** What npm installs with Pulumi's SDK. */
const ofSdk = ["@grpc/grpc-js", "google-protobuf"];

/** Packs this repository as it would be published. @returns the archive's path */
export async function pack(folder: string): Promise<string> {
  const output = await succeeded(run("npm", ["pack", "--silent", "--pack-destination", folder], { cwd: projectRoot }));
  const [archive] = readdirSync(folder).filter((file) => file.endsWith(".tgz"));
  if (archive === undefined) throw new Error(output);
  return join(folder, archive);
}

/** The archive's own folder has what npm installs of it and of what it depends on, which is the same for each project. */
async function installedModules(archive: string): Promise<string> {
  const folder = join(dirname(archive), "installed");
  if (!existsSync(folder)) {
    mkdirSync(folder);
    writeFileSync(
      join(folder, "package.json"),
      JSON.stringify({ dependencies: { "omega-platform": `file:${archive}` } }),
    );
    const argv = ["install", "--prefer-offline", "--legacy-peer-deps", "--no-audit", "--no-fund", "--loglevel=error"];
    await succeeded(run("npm", argv, { cwd: folder }));
  }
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
  for (const scope of ["@grpc", "@pulumi", "@types"])
    mkdirSync(join(folder, "node_modules", scope), { recursive: true });
  const named = [manifest.dependencies, manifest.devDependencies].flatMap((each) => Object.keys(each ?? {}));
  for (const name of [...named.filter((each) => existsSync(join(modules, each))), ...ofSdk, ...ofCompilers]) {
    const link = join(folder, "node_modules", name);
    // npm may have brought types for something else.
    rmSync(link, { recursive: true, force: true });
    symlinkSync(join(modules, name), link);
  }
  return folder;
}
