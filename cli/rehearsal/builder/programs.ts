/** Finds Docker, Podman or buildah. */

import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { UserError } from "../../shared/errors";
import { writePrivateFile } from "../../shared/files";
import { screen } from "../shared/screen";
import { provideTools } from "../toolchain";
import { cachedFolder, cacheFolder } from "../toolchain/cache";
import { catalog } from "../toolchain/catalog";
import { findOnPath, run } from "../toolchain/command";

const kinds = ["docker", "podman", "buildah"] as const;
export type BuilderKind = (typeof kinds)[number];

/** `RUN` uses the nodes' runc. The one of conda-forge starts itself again without the variable that finds its libraries. */
const ownTools = ["buildah", "netavark", "node-packages"] as const;

export interface BuilderProgram {
  kind: BuilderKind;
  /** Beginning of each command line. */
  command: string[];
  environment: Record<string, string>;
  /** Further options of these commands. */
  options: { build: string[]; push: string[] };
}

/** The builder of `--builder`, or the first one that works. Undefined if the machine has none. */
export async function installedBuilder(given: string | undefined): Promise<BuilderProgram | undefined> {
  const chosen = chosenKind(given);
  const options = { build: [], push: [] };
  for (const kind of chosen === undefined ? kinds : [chosen]) {
    const path = findOnPath(kind);
    if (path === undefined || (chosen === undefined && !(await hasEngine(kind, path)))) continue;
    if (kind === "docker" && (await isPodman(path)))
      return { kind: "podman", command: [path], environment: {}, options };
    // An attestation has the time of its build, so an unchanged image would get another id.
    const environment: Record<string, string> = kind === "docker" ? { BUILDX_NO_DEFAULT_ATTESTATIONS: "1" } : {};
    return { kind, command: [path], environment, options };
  }
  const isCached = ownTools.every((name) => existsSync(cachedFolder(name, catalog[name])));
  return isCached && mayUseOwn(chosen) ? ownBuildah() : undefined;
}

/**
 * The same. Where the machine has none, root on Linux gets the toolchain's buildah.
 *
 * @throws UserError if there is no builder
 */
export async function provideBuilder(chosen: string | undefined): Promise<BuilderProgram> {
  const installed = await installedBuilder(chosen);
  if (installed !== undefined) return installed;
  if (mayUseOwn(chosen)) return ownBuildah();
  if (chosen !== undefined) throw new UserError(`--builder: ${chosen} is not on PATH: install it, or choose another`);
  const stopped = kinds.find((kind) => findOnPath(kind) !== undefined);
  throw new UserError(
    stopped === undefined
      ? "building an image needs Docker, Podman or buildah: install one of them"
      : notAnswering(stopped),
  );
}

/** Docker or Podman, for containers. @throws UserError if none answers */
export async function runningEngine(chosen: string | undefined): Promise<string> {
  const wanted = (["docker", "podman"] as const).filter((kind) => !chosen || kind === chosen);
  if (wanted.length === 0) throw new UserError(`KIND_EXPERIMENTAL_PROVIDER: "${chosen}" must be docker or podman`);
  const installed = wanted.filter((kind) => findOnPath(kind) !== undefined);
  for (const kind of installed) if (await hasEngine(kind, kind)) return (await isPodman(kind)) ? "podman" : kind;
  const [stopped] = installed;
  throw new UserError(stopped ? notAnswering(stopped) : `kind needs ${wanted.join(" or ")} on PATH: install it`);
}

const notAnswering = (kind: BuilderKind): string =>
  `the engine of ${kind} doesn't answer: start it. \`${kind} version\` shows the reason`;

function chosenKind(chosen: string | undefined): BuilderKind | undefined {
  const kind = kinds.find((each) => each === chosen);
  if (kind === chosen) return kind;
  throw new UserError(`--builder: "${chosen}" must be one of ${kinds.join(", ")}`);
}

/** Podman may be installed under Docker's name. */
const isPodman = (path: string): Promise<boolean> =>
  run(path, ["--version"], { timeoutMilliseconds: 20_000 }).then(
    (version) => /podman/i.test(version),
    () => false,
  );

/** Docker's client is often installed without its engine. */
const hasEngine = async (kind: BuilderKind, path: string): Promise<boolean> =>
  kind === "buildah" ||
  run(path, ["version"], { timeoutMilliseconds: 20_000 }).then(
    () => true,
    () => false,
  );

const mayUseOwn = (chosen = "buildah"): boolean =>
  chosen === "buildah" && process.platform === "linux" && process.getuid?.() === 0;

/** It needs no files in /etc/containers, and keeps its images in the toolchain's folder. */
async function ownBuildah(): Promise<BuilderProgram> {
  const log = (line: string): void => void (line.endsWith("cached") || screen.log(line));
  const tools = await provideTools(ownTools, { log, during: screen.during });
  const { buildah, netavark } = tools;
  const folder = join(dirname(buildah), "..");
  const [settings, registries] = [join(folder, "containers.conf"), join(folder, "registries.conf")];
  writePrivateFile(settings, `[engine]\nhelper_binaries_dir = [${JSON.stringify(dirname(netavark))}]\n`);
  // As for Docker, `FROM node` means Docker Hub and nothing else.
  writePrivateFile(registries, 'unqualified-search-registries = ["docker.io"]\n');
  const store = process.env.OMEGA_BUILDAH_DIR || join(cacheFolder(), "buildah-store");
  const policy = ["--signature-policy", join(folder, "etc/containers/policy.json")];
  return {
    kind: "buildah",
    // Mounts of an interrupted build end with their namespace.
    command: ["unshare", "--mount", buildah, "--root", join(store, "images"), "--runroot", join(store, "run")],
    environment: {
      LD_LIBRARY_PATH: join(folder, "lib"),
      CONTAINERS_CONF: settings,
      CONTAINERS_REGISTRIES_CONF: process.env.CONTAINERS_REGISTRIES_CONF ?? registries,
    },
    options: {
      build: [
        ...policy,
        "--runtime",
        join(tools["node-packages"], "usr/sbin/runc"),
        "--network",
        "host",
        ...ownLimits(),
      ],
      push: policy,
    },
  };
}

/** buildah asks for higher ones, which root in a container may not set. */
function ownLimits(): string[] {
  const limits = readFileSync("/proc/self/limits", "utf8");
  return Object.entries({ nofile: "open files", nproc: "processes" }).flatMap(([name, title]) => {
    const [, hard] = new RegExp(`^Max ${title} +\\S+ +(\\d+)`, "m").exec(limits) ?? [];
    return hard === undefined ? [] : ["--ulimit", `${name}=${hard}:${hard}`];
  });
}
