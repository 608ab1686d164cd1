import { existsSync } from "node:fs";
import { relative } from "node:path";
import { withHosts } from "./calls";
import type { Context } from "./context";
import { dockerfilePath, findBuild } from "./dockerfile";
import { type Item, pathOf } from "./item";
import type { Part } from "./parts";
import { valuesOf } from "./project";

/** A workload's key `image` or `build`. */
export function imageOf({ item }: Part, context: Context): { image?: string; build?: unknown } {
  const image = item.get("image").text || undefined;
  const build = findBuild(item, context.parts);
  if (build === undefined) {
    if (image === undefined) item.error("needs image or build");
    return { image };
  }
  const sources = pathOf(build.get("context"));
  const dockerfile = build.get("dockerfile").text;
  if (!existsSync(dockerfilePath(build))) {
    if (image !== undefined) {
      build.leftOut("has no Dockerfile on this machine, so the image is pulled");
      return { image };
    }
    build.stops("has no Dockerfile on this machine: add one");
  }
  const args = argumentsOf(build, context);
  const target = build.get("target").text;
  const path = relative(context.folder, sources).replaceAll("\\", "/") || ".";
  if (image !== undefined) item.get("image").changed("is built under the service's name");
  const needsLongForm = Boolean(dockerfile || target || args);
  return { build: needsLongForm ? { context: path, dockerfile, target, args } : path };
}

function argumentsOf(build: Item, { project, parts, secrets }: Context): Record<string, string> | undefined {
  const args = new Map<string, string>();
  for (const [name, at] of valuesOf(build.get("args"), project.variables)) {
    const { text } = at;
    if (text === undefined || secrets.isWhole(name, at) || secrets.isIn(text)) {
      at.leftOut("has no value, or a secret that the image would show");
    } else {
      args.set(name, withHosts(text, at, parts, name));
    }
  }
  return args.size === 0 ? undefined : Object.fromEntries(args);
}
