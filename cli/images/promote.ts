import { UserError, warnAbout } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { differences, valueAtPath } from "../shared/property-path";
import { checkedStack } from "../plan/stack-checks";
import { buildsOf } from "../../stack-file/builds";
import { lineOf, type Problem } from "../../stack-file/errors";
import { imageKey, repositoryOf, resolveImage } from "../../stack-file/image-names";
import { madeUpImages, usesKey } from "../../stack-file/images";
import { refusal, type Stack } from "../../stack-file/stack";
import { recordOf } from "../../stack-file/values";
import { release } from "./release";

/** Copies `omega:images`, with what the other stack inherits. It deploys nothing. */
export async function promote(from: string | undefined, name: string): Promise<void> {
  if (from === undefined || from === name) {
    throw new UserError(`--from: must name another stack, whose images ${name} gets`);
  }
  const source = await checkedStack(projectRoot, from);
  const target = await checkedStack(projectRoot, name);
  const { entries, warnings } = promoted(source, target);
  warnAbout(warnings);
  release(target, entries);
}

/**
 * The entries with which the target runs what the source runs.
 *
 * @throws UserError if there are none, or if the two build an image differently
 */
export function promoted(source: Stack, target: Stack): { entries: Record<string, string>; warnings: string[] } {
  const offered = recordOf(source.sections.images);
  const pinned = recordOf(target.sections.images);
  // An inherited entry that the source doesn't use has never run there.
  const keys = Object.keys(offered).filter((key) => usesKey(source.images, key));
  if (keys.length === 0) {
    throw new UserError(
      `${source.name} has no omega:images: run omega-platform build --stack ${source.name}, or write its tags there`,
    );
  }
  const used = keys.filter((key) => usesKey(target.images, key));
  if (used.length === 0)
    throw new UserError(`${target.name} uses none of the images of ${source.name}: ${keys.join(", ")}`);
  if (source.borrowed.length > 0) throw refusal(source, source.borrowed);
  const errors = otherBuilds(source, target, used);
  if (errors.length > 0) {
    const title = `${target.name} builds its images in another way than ${source.name}, so it needs its own: omega-platform build --stack ${target.name}`;
    throw new UserError([title, ...errors.map(lineOf)].join("\n  "));
  }
  const entries = Object.fromEntries(used.map((key) => [key, String(offered[key])]));
  const warnings = [
    ...keys.filter((key) => !used.includes(key)).map((key) => `${target.name} doesn't use the image ${key}`),
    ...Object.keys(madeUpImages(source.images)).map((key) => `${source.name} hasn't built the image ${key}`),
    ...buildsOf(target).builds.flatMap(({ name, args }) => {
      const given = Object.keys(args).filter((key) => args[key] === null && used.includes(name));
      return given.length === 0 ? [] : `${name} keeps the ${given.join(", ")} with which ${source.name} was built`;
    }),
  ];
  for (const { written, reference, build } of target.images) {
    const given = imageKey(written, entries);
    const winner = imageKey(written, { ...pinned, ...entries });
    if (given === undefined || winner === undefined) continue;
    // A key with a tag wins. It is replaced only if the source has run the same image with the new version.
    if (winner !== given && source.images.some((each) => each.written === written))
      entries[winner] = String(offered[given]);
    else if (winner !== given) warnings.push(`${target.name} keeps its entry ${winner}, which wins over ${given}`);
    const repository = repositoryOf(resolveImage(written, { ...pinned, ...entries }));
    if (build === undefined && repository !== repositoryOf(reference)) {
      warnings.push(`${target.name} gets ${repository} in place of ${repositoryOf(reference)}`);
    }
  }
  return { entries, warnings: [...new Set(warnings)] };
}

/** An image has its build's arguments in it, such as the address of an API. */
function otherBuilds(source: Stack, target: Stack, keys: readonly string[]): Problem[] {
  const theirs = buildsOf(source).builds;
  const ours = buildsOf(target).builds;
  const shown = (value: unknown): string =>
    value === null ? "from the environment" : (JSON.stringify(value) ?? "not set");
  return ours.flatMap((build) => {
    const other = theirs.find(({ name }) => name === build.name && keys.map(repositoryOf).includes(name));
    const path = target.images.find(
      (each) => each.build !== undefined && repositoryOf(each.written) === build.name,
    )?.path;
    if (other === undefined) return [];
    return differences({ ...other, reference: "" }, { ...build, reference: "" }).map((key) =>
      target.located({
        path: `${String(path)}.build.${key === "platform" ? "platforms" : key}`,
        reason: `is ${shown(valueAtPath(build, key))}, and ${shown(valueAtPath(other, key))} in ${source.name}`,
      }),
    );
  });
}
