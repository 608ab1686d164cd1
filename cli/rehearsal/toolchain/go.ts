import { mkdir, mkdtemp, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { missingOnPath } from "./command";
import sharedModules from "./programs/shared-modules.json";
import type { Source, Work } from "./tool";

export interface GoProgram {
  /** Folder of the main package in its module. Default: the module's root. */
  package?: string;
  /** Go source of our own main package, which uses the module's packages and replaces its main one. */
  main?: string;
  /** Versions of other modules that `main` imports. Otherwise Go takes the newest ones. */
  modules?: Readonly<Record<string, string>>;
  /** Variable that the linker sets to `v<version>`, for programs that don't know their version otherwise. */
  versionVariable?: string;
  /** Version for modules that are required at v0.0.0, which only the module's own repository can resolve. */
  stagingVersion?: string;
  /** Copies the module's own `replace` lines. Lines that point into its repository need a version from here. */
  replacements?: Readonly<Record<string, string>>;
  /** For a module that needs a newer Go than the others, such as `go1.27.3`. The go command downloads it. */
  toolchain?: string;
  /** Build tags, separated by commas. */
  tags?: string;
  /** Changes of the module's files, to leave out what isn't needed: for each path, texts and what replaces them. */
  changes?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Makes the build independent of the user's settings. Empty values count as unset. */
const settings = {
  CGO_ENABLED: "0",
  GO111MODULE: "on",
  GOARCH: "",
  GOBIN: "",
  GOFLAGS: "-mod=mod",
  // The compiler collects garbage less often, until its memory reaches the limit.
  GOGC: "400",
  GOMEMLIMIT: "2GiB",
  GOOS: "",
  GOWORK: "off",
};

/**
 * The compiler needs a third less time without inlining, and less still without optimizing. The last pattern that matches a package
 * applies. All tools have the same flags, because Go's cache keeps a package once for each set of them.
 */
const compilerFlags = Object.entries({
  "-l": ["all"],
  // Large, and mostly generated code that the tools never call.
  "-l -N": [
    "k8s.io/api/...",
    "k8s.io/client-go/...",
    "github.com/aws/...",
    "github.com/envoyproxy/go-control-plane/...",
  ],
  // Where an update spends its time.
  "": ["std", "google.golang.org/protobuf/...", "github.com/pulumi/pulumi/pkg/v3/resource/..."],
}).flatMap(([flags, patterns]) => patterns.map((pattern) => `-gcflags=${pattern}=-dwarf=false ${flags}`.trim()));

/** Size of Go's module and build caches after building every tool of the first catalogue, at most. */
const cachesMegabytes = 9_000;

/** Builds a program from the module in the tool's version. */
export function goProgram(module: string, program: GoProgram = {}): Source {
  return {
    from: "registry",
    how: "built from its Go module",
    recipe: { module, program },
    cachesMegabytes,
    whyUnavailable: () => missingOnPath("go"),
    make: (work) => build(module, program, withToolchain(work, program.toolchain)),
  };
}

function withToolchain(work: Work, GOTOOLCHAIN: string | undefined): Work {
  if (GOTOOLCHAIN === undefined) return work;
  return {
    ...work,
    run: (file, parameters, environment, take) => work.run(file, parameters, { ...environment, GOTOOLCHAIN }, take),
  };
}

/**
 * Copies files and folders of a module, to the same paths.
 *
 * @param toolchain as for a program. An older Go refuses even the download
 */
export function goFiles(module: string, files: readonly string[], toolchain?: string): Source {
  return {
    from: "registry",
    how: "copied from its Go module",
    recipe: { module, files },
    whyUnavailable: () => missingOnPath("go"),
    make: (work) => copyFiles(module, files, work.output, withToolchain(work, toolchain)),
  };
}

/** The build uses a module of its own, because Go can't install a program by its path if its module has `replace` lines. */
async function build(module: string, program: GoProgram, work: Work): Promise<void> {
  const { versionVariable, stagingVersion, replacements, changes, modules = {} } = program;
  const hasReplaceLines = stagingVersion !== undefined || replacements !== undefined;
  // Go compiles a package again for each version of anything that it imports. With the same min versions, the tools share one
  // build of Kubernetes' client and of gRPC. A module with `replace` lines needs its own versions.
  const required = Object.entries({ ...(hasReplaceLines ? {} : sharedModules), [module]: work.version, ...modules });
  const goMod = ["module rehearsal", "go 1.26", ...required.map(([name, version]) => `require ${name} v${version}`)];
  if (hasReplaceLines) {
    const { Dir, GoMod } = await download(module, work);
    const upstream = await readFile(GoMod, "utf8");
    // Modules with checksums in go.sum need no request to Go's checksum database, which no longer has some of them.
    const checksums = await readFile(join(Dir, "go.sum"), "utf8").catch(() => "");
    await writeFile(join(work.scratch, "go.sum"), checksums);
    if (stagingVersion !== undefined) {
      goMod.push(...stagingModules(upstream).map((staging) => `replace ${staging} => ${staging} ${stagingVersion}`));
    }
    if (replacements !== undefined) goMod.push(...replaceLines(upstream, replacements));
  }
  if (changes !== undefined) {
    await changeModule(module, changes, work);
    goMod.push(`replace ${module} => ./${changedModule}`);
  }
  const tags = program.tags === undefined ? "" : ` -tags=${program.tags}`;
  const environment = { ...settings, GOFLAGS: `${settings.GOFLAGS}${tags}` };
  await writeFile(join(work.scratch, "go.mod"), `${goMod.join("\n")}\n`);
  if (program.main !== undefined) await writeFile(join(work.scratch, "main.go"), program.main);
  const mainPackage = program.main === undefined ? packagePath(module, program.package) : ".";
  // Downloads only what the program needs, and nothing for tests. This runs while another tool is being built.
  let downloaded = 0;
  await work.run("go", ["list", "-deps", "-f", "", mainPackage], environment, (line) => {
    if (line.startsWith("go: downloading ")) work.report(`${++downloaded} modules`);
    return false;
  });
  const linkerFlags = `-s -w${versionVariable === undefined ? "" : ` -X ${versionVariable}=v${work.version}`}`;
  const cacheKey = ["-trimpath", ...compilerFlags];
  const flags = ["-v", ...cacheKey, "-ldflags", linkerFlags, "-o", join(work.output, work.name)];
  // Puts temporary files of a killed build into our scratch folder, and not into the system's.
  const GOTMPDIR = await mkdtemp(join(work.scratch, "go-"));
  await work.inTurn(async () => {
    const stale = ["list", "-deps", ...cacheKey, "-f", "{{if .Stale}}{{.ImportPath}}{{end}}", mainPackage];
    const compiled = compiledPackages(await work.run("go", stale, environment));
    const take = (line: string): boolean => {
      const progress = compiled(line);
      if (progress !== undefined) work.report(progress);
      return progress !== undefined;
    };
    await work.run("go", ["build", ...flags, mainPackage], { ...environment, GOTMPDIR }, take);
  });
}

/**
 * Reads the output of `go build -v`, which names each package that it compiles.
 *
 * @param stale output of `go list` for packages that aren't in Go's cache: a line for each, empty for others
 * @returns the progress in a line; undefined if it names no package
 */
export function compiledPackages(stale: string): (line: string) => string | undefined {
  const waiting = new Set(stale.split("\n").filter((name) => name !== ""));
  const all = waiting.size;
  return (line) => (waiting.delete(line) ? `${all - waiting.size} of ${all} packages` : undefined);
}

function packagePath(module: string, folder: string | undefined): string {
  return folder === undefined ? module : `${module}/${folder}`;
}

/** Modules that a go.mod requires at exactly v0.0.0. */
export function stagingModules(goMod: string): string[] {
  return [...goMod.matchAll(/^(?:require)?[ \t]+(\S+) v0\.0\.0$/gm)].flatMap(([, module]) => module ?? []);
}

/** The `replace` lines of a go.mod. Those with a folder get a version instead. */
export function replaceLines(goMod: string, versions: Readonly<Record<string, string>>): string[] {
  return [...goMod.matchAll(/^(?:replace)?[ \t]+(\S+)(?: (\S+))? => (\S+)(?: (\S+))?$/gm)].flatMap(
    ([, module = "", version, target = "", targetVersion]) => {
      const own = target.startsWith(".") ? versions[module] : targetVersion;
      if (own === undefined) return [];
      const replaced = version === undefined ? module : `${module} ${version}`;
      return [`replace ${replaced} => ${target.startsWith(".") ? module : target} ${own}`];
    },
  );
}

/** Folder in the scratch folder. */
const changedModule = "changed-module";

async function changeModule(module: string, changes: NonNullable<GoProgram["changes"]>, work: Work): Promise<void> {
  const folder = join(work.scratch, changedModule);
  await copyFiles(module, ["."], folder, work);
  for (const [file, texts] of Object.entries(changes)) {
    let source = await readFile(join(folder, file), "utf8");
    for (const [text, replacement] of Object.entries(texts)) {
      if (!source.includes(text)) throw new Error(`${file} of ${module} doesn't contain: ${text}`);
      source = source.replaceAll(text, replacement);
    }
    await writeFile(join(folder, file), source);
  }
}

/** Written instead of copied, because Go's cache is read-only, and ours must be easy to delete. */
async function copyFiles(module: string, files: readonly string[], folder: string, work: Work): Promise<void> {
  const { Dir } = await download(module, work);
  for (const path of files) {
    const isFolder = (await stat(join(Dir, path))).isDirectory();
    const entries = isFolder ? await readdir(join(Dir, path), { recursive: true, withFileTypes: true }) : [];
    const found = isFolder
      ? entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
      : [join(Dir, path)];
    for (const file of found) {
      const target = join(folder, relative(Dir, file));
      await mkdir(dirname(target), { recursive: true });
      await writeFile(target, await readFile(file));
    }
  }
}

async function download(module: string, work: Work): Promise<{ Dir: string; GoMod: string }> {
  return JSON.parse(await work.run("go", ["mod", "download", "-json", `${module}@v${work.version}`], settings));
}
