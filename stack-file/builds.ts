import { existsSync, statSync } from "node:fs";
import { relative, resolve } from "node:path";
import { type Problem } from "./errors";
import { isRepository, repositoryOf } from "./image-names";
import type { Stack } from "./stack";
import { isRecord, itemsOf, mapped, recordOf, textOf } from "./values";

/** How one image is built. Its paths are absolute. */
export interface Build {
  /** Of the image: its key in `omega:images`. */
  name: string;
  /** The image as the stack file has it now, with what `omega:images` says. */
  reference: string;
  context: string;
  dockerfile: string;
  target: string | undefined;
  /** null: the value comes from the environment. */
  args: Record<string, string | null>;
  /** Undefined: that of this machine. */
  platform: string | undefined;
}

/**
 * The builds of a stack whose structure is checked, one for each image. The errors stop a build, but no plan: a job that only deploys may
 * not have the sources.
 */
export function buildsOf({ directory, images, located }: Stack): { builds: Build[]; errors: Problem[] } {
  const builds = new Map<string, Build>();
  const errors: Problem[] = [];
  for (const { path, written, reference, build } of images) {
    const name = repositoryOf(written);
    if (!isRecord(build) || builds.has(name)) continue;
    const refuse = (key: string, reason: string) => errors.push(located({ path: `${path}.${key}`, reason }));
    const context = resolve(directory, String(build.context));
    const dockerfile = resolve(context, String(build.dockerfile));
    if (!isRepository(name)) refuse("image", `"${name}" must be a name in lower case, such as ghcr.io/acme/web`);
    if (!existsSync(context) || !statSync(context).isDirectory()) {
      refuse("build", `${relative(directory, context)} is no folder: write its path from ${directory}`);
    } else if (!existsSync(dockerfile) || statSync(dockerfile).isDirectory()) {
      refuse("build", `there is no ${relative(directory, dockerfile)}: add it, or set build.dockerfile`);
    }
    const args = mapped(recordOf(build.args), (value) => (value === null ? null : String(value)));
    const target = textOf(build.target);
    const platform = textOf(itemsOf(build.platforms)[0]);
    builds.set(name, { name, reference, context, dockerfile, target, args, platform });
  }
  return { builds: [...builds.values()], errors };
}
