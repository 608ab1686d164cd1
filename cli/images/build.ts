import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { inContextOf } from "../shared/dockerignore";
import { UserError, warnAbout } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { checkedStack } from "../plan/stack-checks";
import { Builder, sourceLabel } from "../rehearsal/builder/builder";
import { provideBuilder } from "../rehearsal/builder/programs";
import { run } from "../rehearsal/toolchain/command";
import { type Build, buildsOf } from "../../stack-file/builds";
import {
  hasRegistry,
  imageKey,
  isRepository,
  localRepository,
  ownRegistry,
  repositoryOf,
} from "../../stack-file/image-names";
import { lineOf } from "../../stack-file/errors";
import { refusal, type Stack } from "../../stack-file/stack";
import { recordOf } from "../../stack-file/values";
import { changedBuilds } from "./changes";
import { nodeNeeds } from "./node-needs";
import { release } from "./release";
import { option } from "../shared/command-line";

interface Flags {
  /** true: the images stay in the builder's store. */
  isLocal: boolean;
  /** true: images stay as they are pinned, until their sources change. */
  onlyChanged: boolean;
  registry: string | undefined;
  builder: string | undefined;
}

/** Builds and pushes each image that has a `build`. The stack file changes only if all succeed. */
export async function build(stack: string, { isLocal, onlyChanged, registry, builder: chosen }: Flags): Promise<void> {
  const written = await checkedStack(projectRoot, stack);
  const { builds: all, errors } = buildsOf(written);
  if (errors.length > 0) throw refusal(written, errors);
  warnAbout(written.warnings.map(lineOf));
  if (all.length === 0) return console.log(`${stack} has nothing to build: no service or job has the key build.`);
  const builds = onlyChanged ? changedBuilds(written, all) : all;
  if (builds.length === 0) return;
  warnAbout(builds.flatMap((each) => projectInContext(written, each)));
  const repositories = isLocal ? builds.map(({ name }) => localRepository(name)) : repositoriesOf(builds, registry);
  warnAbout(builds.flatMap((each, index) => warningsOf(each, isLocal ? undefined : repositories[index])));
  const builder = new Builder(await provideBuilder(chosen), (line) => console.error(`  ${line}`));
  const entries: Record<string, string> = {};
  for (const [index, each] of builds.entries()) {
    const repository = repositories[index] ?? "";
    console.error(`Building ${each.name}`);
    const forHere = isLocal ? { ...each, platform: undefined } : each;
    const id = await builder.build(forHere, `${localRepository(each.name)}:latest`, await sourceOf(each, repository));
    // Registries delete images without a tag. This one never moves, so immutable tags accept it.
    const tagged = `${repository}:${id.slice(0, 12)}`;
    await builder.tag(id, tagged);
    const digest = isLocal ? `sha256:${id}` : await builder.push(tagged);
    const version = repository === each.name && hasRegistry(each.name) ? digest : `${repository}@${digest}`;
    // A key with the built image's tag would win.
    const withTags = written.images
      .filter((image) => image.build !== undefined && repositoryOf(image.written) === each.name)
      .flatMap((image) => imageKey(image.written, recordOf(written.sections.images)) ?? []);
    for (const key of [each.name, ...withTags]) entries[key] = version;
  }
  if (!isLocal) console.error(nodeNeeds(written, builds, repositories).join("\n"));
  release(written, entries);
}

/** @param repository that it is pushed to */
function warningsOf({ name, reference, args }: Build, repository: string | undefined): string[] {
  const former = repositoryOf(reference);
  const isMoved =
    ![undefined, former].includes(repository) && hasRegistry(former) && !former.startsWith(`${ownRegistry}/`);
  return [
    ...(isMoved ? [`${name} was in ${former}, and --registry or OMEGA_REGISTRY moves it to ${repository}`] : []),
    ...Object.keys(args)
      .filter((key) => args[key] === null && process.env[key] === undefined)
      .map((key) => `the variable ${key} isn't set, so ${name} is built with the Dockerfile's default for it`),
  ];
}

/** The rehearsal's folder has keys. The stack file gets each digest, and so would change the next image. */
function projectInContext({ directory, layers: [{ file }] }: Stack, build: Build): string[] {
  const included = [join(directory, ".rehearsal"), file].filter(inContextOf(build));
  if (included.length === 0) return [];
  const paths = included.map((path) => relative(build.context, path)).join(" and ");
  const ignoreFile = relative(directory, join(build.context, ".dockerignore"));
  return [`the build of ${build.name} can copy ${paths} into its image: exclude the project's files in ${ignoreFile}`];
}

/** By this label GitHub links a package to its repository. Only then may that repository's workflows push to it. */
async function sourceOf({ context, dockerfile }: Build, repository: string): Promise<string | undefined> {
  if (!repository.startsWith("ghcr.io/") || readFileSync(dockerfile, "utf8").includes(sourceLabel)) return undefined;
  const remote = await run("git", ["-C", context, "remote", "get-url", "origin"]).catch(() => "");
  // Without a login that the URL may have.
  const [, path] = /\bgithub\.com[:/]([\w.-]+\/[\w.-]+?)(?:\.git)?\/?\s*$/.exec(remote) ?? [];
  return path && `https://github.com/${path}`;
}

/** @throws UserError with each image that has no place */
function repositoriesOf(builds: readonly Build[], given: string | undefined): string[] {
  const registry = given?.replace(/\/+$/, "").toLowerCase() || undefined;
  if (registry !== undefined && !(isRepository(`${registry}/image`) && hasRegistry(`${registry}/image`))) {
    throw new UserError(`--registry: "${registry}" must be a host and a path, e.g. ghcr.io/acme or docker.io/acme`);
  }
  const errors: string[] = [];
  const repositories = builds.map(({ name, reference }) => {
    if (hasRegistry(name)) return name;
    if (registry !== undefined) return `${registry}/${name}`;
    if (hasRegistry(reference) && !reference.startsWith(`${ownRegistry}/`)) return repositoryOf(reference);
    errors.push(
      `${name}: has no registry: add ${option("registry", "ghcr.io/acme")}, or set its image to ghcr.io/acme/${name}`,
    );
    return "";
  });
  if (errors.length > 0) throw new UserError(["These images can't be pushed:", ...errors].join("\n  "));
  return repositories;
}
