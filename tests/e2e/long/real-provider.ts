import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { provideTools } from "../../harness/tools";

/**
 * Makes the engine start Pulumi's real Kubernetes provider in place of the stand-in: it takes what is on PATH first.
 *
 * @param folder gets the command
 * @returns the variables under which the engine must run
 */
export async function realProvider(folder: string): Promise<{ PATH: string }> {
  const { "pulumi-resource-kubernetes": program } = await provideTools(["pulumi-resource-kubernetes"]);
  mkdirSync(folder, { recursive: true });
  const command = join(folder, "pulumi-resource-kubernetes");
  const process_ = [
    process.execPath,
    "--require",
    require.resolve("tsx/cjs"),
    join(__dirname, "real-provider-process.ts"),
  ];
  writeFileSync(command, `#!/bin/sh\nexec ${[...process_, program].map((word) => `'${word}'`).join(" ")} "$@"\n`);
  chmodSync(command, 0o700);
  return { PATH: `${folder}:${process.env.PATH ?? ""}` };
}
