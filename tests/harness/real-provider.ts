import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { writePrivateFile } from "../../cli/shared/files";
import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "./tools";

let bundle: string | undefined;

/** In one file, because the engine starts it several times in each update. It must be in the repository, whose CRDs it reads. */
function bundled(): string {
  const folder = join(projectRoot, "dist/tests");
  const noCompiler = join(projectRoot, "cli/rehearsal/providers/no-compiler.ts");
  const { outputFiles } = buildSync({
    entryPoints: [join(__dirname, "real-provider-process.ts")],
    bundle: true,
    platform: "node",
    alias: { typescript: noCompiler, "@npmcli/arborist": noCompiler },
    write: false,
  });
  mkdirSync(folder, { recursive: true });
  const file = join(folder, "real-provider.js");
  writePrivateFile(file, outputFiles[0]?.text ?? "");
  return file;
}

/**
 * Makes the engine start Pulumi's real Kubernetes provider in place of the stand-in: it takes what is on PATH first.
 *
 * @param folder gets the command
 * @returns the variables under which the engine must run
 */
export async function realProvider(folder: string): Promise<{ PATH: string }> {
  const { "pulumi-resource-kubernetes": program } = await provideTools(["pulumi-resource-kubernetes"]);
  bundle ??= bundled();
  mkdirSync(folder, { recursive: true });
  const command = [process.execPath, bundle, program].map((word) => `'${word}'`).join(" ");
  writeFileSync(join(folder, "pulumi-resource-kubernetes"), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o700 });
  return { PATH: `${folder}:${process.env.PATH ?? ""}` };
}
