import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { buildSync, type Metafile } from "esbuild";
import { readFileIfExists, replaceLink, writePrivateFile } from "../../shared/files";
import { isClone, packageRoot } from "../../shared/paths";
import { policyPack } from "../../plan/policy-pack";
import { findOnPath } from "../toolchain/command";

const standInPackages = ["kubernetes", "aws", "cloudflare", "random"] as const;

const sources = join(packageRoot, "cli/rehearsal/providers");

const local = createRequire(__filename);

/** The version that programs ask for: the plug-in's folder must be named after it. */
function sdkVersion(packageName: string): string {
  const { version }: { version: string } = local(`@pulumi/${packageName}/package.json`);
  return version;
}

/** A project installs only the SDKs of its own stacks. */
function hasSdk(packageName: string): boolean {
  try {
    return sdkVersion(packageName) !== "";
  } catch {
    return false;
  }
}

/** Where the engine looks for a package's plug-in. */
export function pluginExecutable(pulumiHome: string, packageName: string): string {
  const folder = join(pulumiHome, "plugins", `resource-${packageName}-v${sdkVersion(packageName)}`);
  return join(folder, `pulumi-resource-${packageName}`);
}

const quote = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

/** A program in one file, with all that it imports. It is as deep as its sources, so that it finds the package's other files. */
const compiled = (name: string): string => join(packageRoot, "dist", `${name}.js`);

/** The policy pack's program. Its folder has only what that is built of. */
export const compiledPolicyPack = compiled("policy-pack");

/** For the engine's PATH. */
export const languageHostFolder = (pulumiHome: string): string => join(pulumiHome, "node-host");

/** Makes the engine find the stand-ins where it looks for plug-ins, so that it never downloads a real one. */
export function installPlugins(pulumiHome: string): void {
  // The published package has them ready.
  if (isClone && readFileIfExists(sourceFile) !== String(lastChange())) compileStandIns();
  for (const packageName of standInPackages.filter(hasSdk)) {
    const argv = [compiled("stand-ins"), packageName, sdkVersion(packageName)];
    installCommand(pluginExecutable(pulumiHome, packageName), argv);
  }
  installCommand(join(pulumiHome, "bin", "aws"), [compiled("aws")]);
  installCommand(join(languageHostFolder(pulumiHome), "pulumi-language-nodejs"), [compiled("language-host")]);
}

/** The engine prefers a plug-in on PATH, where Nix installs them. A cloud's real one would change a real account. */
export function hideCloudPlugins(pulumiHome: string): void {
  for (const packageName of ["aws", "cloudflare"].filter(hasSdk)) {
    const name = `pulumi-resource-${packageName}`;
    const link = join(pulumiHome, "bin", name);
    // The engine warns of each plug-in that it takes from PATH.
    if (findOnPath(name) === undefined) rmSync(link, { force: true });
    else replaceLink(link, pluginExecutable(pulumiHome, packageName));
  }
}

/** Has the time of the sources that were compiled last. */
const sourceFile = join(packageRoot, "dist/stand-ins.source");

/**
 * Compiles the stand-ins, the `aws` command and the policy pack. The engine starts several at every run, one after the other, and
 * each of them would take seconds to load its packages.
 *
 * @returns what they are made of
 */
export function compileStandIns(): Metafile {
  const source = String(lastChange());
  mkdirSync(dirname(sourceFile), { recursive: true });
  const entryPoints = {
    aws: join(sources, "clouds/aws-command.ts"),
    "stand-ins": join(sources, "main.ts"),
    "language-host": join(sources, "language-host/main.ts"),
    "policy-pack": join(policyPack, "index.ts"),
  };
  const noCompiler = join(sources, "no-compiler.ts");
  const alias = { typescript: noCompiler, "@npmcli/arborist": noCompiler };
  // Node prints the line of a crash before its error, which a very long line would crowd out.
  const format = { bundle: true, minifyWhitespace: true, lineLimit: 200, platform: "node", target: "node20" } as const;
  const options = { ...format, alias, outdir: dirname(sourceFile), write: false, metafile: true } as const;
  const { outputFiles, metafile } = buildSync({ ...options, entryPoints });
  // Another run may be starting the old ones right now.
  for (const { path, text } of outputFiles) writePrivateFile(path, text, 0o644);
  writePrivateFile(sourceFile, source);
  return metafile;
}

/** When the sources or the packages were changed last, in milliseconds since 1970. */
function lastChange(): number {
  const files = ["cli", "components", "policies", "stack-file"].flatMap((folder) =>
    readdirSync(join(packageRoot, folder), { recursive: true, encoding: "utf8" }).map((file) => join(folder, file)),
  );
  return Math.max(...["package-lock.json", ...files].map((file) => statSync(join(packageRoot, file)).ctimeMs));
}

function installCommand(file: string, argv: string[]): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const command = [process.execPath, ...argv].map(quote).join(" ");
  writePrivateFile(file, `#!/bin/sh\nexec ${command} "$@"\n`, 0o700);
}
