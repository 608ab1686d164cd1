/** Gives each service and job the reference that `images` has for its image. */

import { isDeepStrictEqual } from "node:util";
import { suggestion } from "../components/shared/suggestion";
import type { Problem } from "./errors";
import {
  hasNoVersion,
  hasRegistry,
  imageKey,
  localReference,
  repositoryOf,
  resolveImage,
  writtenImage,
} from "./image-names";
import { buildDefaults, longBuild } from "./short-forms";
import { isRecord, itemsOf, recordOf, type Settings, workloadsIn } from "./values";

/** Stands for the id of an image that isn't built. */
const noId = "0".repeat(64);

/** For an image whose repository the stack must create before it can be pushed. No pod gets it. */
const awaitedImage = `not/built@sha256:${noId}`;

export const isAwaited = (image: string): boolean => image === awaitedImage;

/** An image that a service or a job names itself. */
export interface NamedImage {
  /** Of the service or job, e.g. `services[0]`. */
  path: string;
  /** As it is written there. */
  written: string;
  /** false: it has the name of the service or job. */
  isNamed: boolean;
  /** With what `omega:images` says. */
  reference: string;
  /** In its long form and with its defaults, but unchecked. */
  build: unknown;
}

/** Without `platforms`, a service or job that names a node pool builds for that pool's processor. */
export function withPoolPlatforms(sections: Settings): Settings {
  const pools = itemsOf(recordOf(sections.cluster).nodePools).map(recordOf);
  const withPlatform = (workload: unknown): unknown => {
    const { build, nodePool } = recordOf(workload);
    const long = longBuild(build);
    const isArm = pools.some(({ name, architecture }) => name === nodePool && architecture === "arm64");
    return isArm && isRecord(long)
      ? { ...recordOf(workload), build: { platforms: ["linux/arm64"], ...long } }
      : workload;
  };
  const lists = ["services", "jobs"].filter((list) => Array.isArray(sections[list]));
  return { ...sections, ...Object.fromEntries(lists.map((list) => [list, itemsOf(sections[list]).map(withPlatform)])) };
}

export const namedImages = (sections: Settings): NamedImage[] =>
  workloadsIn(sections).flatMap(({ path, settings }) => {
    const written = writtenImage(settings);
    if (written === undefined) return [];
    const reference = resolveImage(written, recordOf(sections.images));
    const long = longBuild(settings.build);
    const build = isRecord(long) ? { ...buildDefaults, ...long } : long;
    return { path, written, isNamed: "image" in settings, reference, build };
  });

/** Whether a key of `images` would apply to one of these. */
export const usesKey = (images: readonly NamedImage[], key: string): boolean =>
  images.some(({ written }) => written === key || repositoryOf(written) === key);

const isUnbuilt = ({ build, reference }: NamedImage): boolean => build !== undefined && hasNoVersion(reference);

/** Entries of `images` with which a plan can go on before the first build. */
export const madeUpImages = (images: readonly NamedImage[]): Record<string, string> =>
  Object.fromEntries(images.filter(isUnbuilt).map(({ written }) => [written, localReference(written, noId)]));

export interface ResolvedImages {
  sections: Settings;
  errors: Problem[];
  /** Errors that `build` or `promote` mends. */
  unreleased: Problem[];
  warnings: Problem[];
}

/**
 * @param sections with `like` applied
 * @param named before that
 */
export function resolveImages(sections: Settings, named: readonly NamedImage[]): ResolvedImages {
  const { ecr } = sections;
  const built = named.filter(({ build }) => build !== undefined);
  const ofEcr = built.filter(({ written }) => isRecord(ecr) && !hasRegistry(written));
  const awaited = ofEcr.filter(isUnbuilt).map(({ written }) => [written, awaitedImage] as const);
  const images = { ...recordOf(sections.images), ...Object.fromEntries(awaited) };
  const withImage = (workload: unknown): unknown => {
    const image = writtenImage(recordOf(workload));
    return image === undefined ? workload : { ...recordOf(workload), image: resolveImage(image, images) };
  };
  const lists = ["services", "jobs"].filter((list) => Array.isArray(sections[list]));
  const firsts = new Map([...built].reverse().map((each) => [repositoryOf(each.written), each]));
  const firstOf = ({ written }: NamedImage) => firsts.get(repositoryOf(written));
  return {
    sections: {
      ...sections,
      ...(isRecord(ecr) ? { ecr: withRepositories(ecr, ofEcr) } : {}),
      ...Object.fromEntries(lists.map((list) => [list, itemsOf(sections[list]).map(withImage)])),
    },
    errors: [...unusedEntries(named, images), ...built.flatMap((each) => otherBuild(each, firstOf(each) ?? each))],
    unreleased: built.filter((each) => firstOf(each) === each).flatMap((each) => unreleased(each, images)),
    warnings: named
      .filter(({ written }) => ![undefined, written].includes(imageKey(written, images)))
      .map(({ path, written }) => ({
        path: `${path}.image`,
        reason: `images replaces its tag or digest: write only ${repositoryOf(written)}`,
      })),
  };
}

function withRepositories(ecr: Settings, built: readonly NamedImage[]): Settings {
  const { repositories = [] } = ecr;
  if (!Array.isArray(repositories)) return ecr;
  const names = new Set(
    built.map(({ written }) => repositoryOf(written)).filter((name) => !repositories.includes(name)),
  );
  return { ...ecr, repositories: [...repositories, ...names] };
}

/** With a mistyped name a release would change nothing. */
function unusedEntries(named: readonly NamedImage[], images: Settings): Problem[] {
  const names = [...new Set(named.map(({ written }) => repositoryOf(written)))];
  const used = new Set([...names, ...named.map(({ written }) => written)]);
  return Object.keys(images)
    .filter((key) => !used.has(key))
    .map((key) => {
      const meant = names.find((name) => name.endsWith(`/${key}`)) ?? suggestion(key, names);
      const known = names.length === 0 ? "remove it" : `remove it, or use one of ${names.join(", ")}`;
      const advice = meant === undefined ? known : `did you mean ${meant}?`;
      return { path: `images.${key}`, reason: `no service or job has this image: ${advice}` };
    });
}

function otherBuild({ path, written, build }: NamedImage, first: NamedImage): Problem[] {
  const reason = `${first.path} builds the image ${repositoryOf(written)} in another way: give this one another image`;
  return isDeepStrictEqual(first.build, build) ? [] : [{ path: `${path}.build`, reason }];
}

function unreleased({ path, written, isNamed }: NamedImage, images: Settings): Problem[] {
  const name = repositoryOf(written);
  const reference = resolveImage(written, images);
  if (hasNoVersion(reference)) {
    const reason = `the image ${name} isn't built yet: run omega-platform build, which adds it to images`;
    return [{ path: `${path}.build`, reason }];
  }
  const reason = `has no registry: write the whole reference, or set ${path}.image to the repository`;
  return isNamed || repositoryOf(reference) !== name ? [] : [{ path: `images.${name}`, reason }];
}
