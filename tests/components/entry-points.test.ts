import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { RunError } from "@pulumi/pulumi";
import { ofSomeStacks, onDemand } from "../../components/shared/peers";
import { projectRoot } from "../../cli/shared/paths";

interface Manifest {
  exports: Record<string, string | { types: string; default: string }>;
  dependencies: Record<string, string>;
  peerDependencies: Record<string, string>;
  peerDependenciesMeta: Record<string, { optional?: boolean }>;
}
const read = (file: string) => readFileSync(join(projectRoot, file), "utf8");
const manifest = JSON.parse(read("package.json")) as Manifest;
const ofRuntime = JSON.parse(read("runtime/package.json")) as Manifest;

/** Source of an entry point, e.g. `components/edge/index.ts`. */
function sourceOf(entry: string): string {
  const target = manifest.exports[entry];
  if (target === undefined || typeof target === "string") throw new Error(`${entry} is no entry point`);
  return target.default.replace("./dist/", "").replace(/\.js$/, ".ts");
}

const statement = /^(?:import|export)\s+(type\s)?(?:[^;"']*?\sfrom\s)?["']([^"']+)["'];/gm;

/** Packages that a module needs when it is loaded, itself or by what it imports. */
function packagesOf(file: string, seen = new Set<string>()): Set<string> {
  const found = new Set<string>();
  if (seen.has(file)) return found;
  seen.add(file);
  for (const [, isType, module = ""] of read(file).matchAll(statement)) {
    if (isType !== undefined || module.startsWith("node:")) continue;
    if (!module.startsWith(".")) {
      found.add(module.split("/", module.startsWith("@") ? 2 : 1).join("/"));
      continue;
    }
    const path = join(dirname(file), module);
    const target = existsSync(join(projectRoot, `${path}.ts`)) ? `${path}.ts` : join(path, "index.ts");
    for (const name of packagesOf(target, seen)) found.add(name);
  }
  return found;
}
const peersOf = (entry: string) =>
  [...packagesOf(sourceOf(entry))].filter((name) => name.startsWith("@pulumi/")).sort();

/** `@pulumi/policy` is for the policy pack alone. */
const allSdks = Object.keys(manifest.peerDependencies).filter((name) => /^@pulumi\/(?!policy$)/.test(name));

test.each([
  ["./edge", ["@pulumi/cloudflare", "@pulumi/pulumi"]],
  ["./service", ["@pulumi/kubernetes", "@pulumi/pulumi"]],
  ["./events", ["@pulumi/aws", "@pulumi/kubernetes", "@pulumi/pulumi", "@pulumi/random"]],
  ["./worker", []],
  ["./runtime", []],
  ["./runtime/events", []],
  [".", allSdks],
  ["./stack", allSdks],
])("%s needs no other peers than docs/reference/parts.md says", (entry, peers) => {
  expect(peersOf(entry)).toEqual(peers);
  // What it says is missing at the start. The others are loaded when a component needs them.
  const [, named = ""] = /needPeers\("[^"]+", \[([^\]]*)\]\)/.exec(read(sourceOf(entry))) ?? [];
  expect([...named.matchAll(/"([^"]+)"/g)].map(([, name]) => name)).toEqual(
    peers.filter((name) => !ofSomeStacks.some((sdk) => sdk === name)),
  );
});

test("a missing SDK is an error that Pulumi prints as a message, not as a crash", () => {
  const use = () => Reflect.get(onDemand("@pulumi/missing"), "Provider");
  expect(use).toThrow(RunError);
  expect(use).toThrow("this stack needs @pulumi/missing: npm install @pulumi/missing");
});

/** Without the plain files: the manifest, and a bundle that holds its own dependencies. */
const entries = Object.keys(manifest.exports).filter((entry) => typeof manifest.exports[entry] !== "string");

test.each(entries)("what %s loads is installed with the package", (entry) => {
  // Services that import the runtime from here list its packages themselves.
  const { dependencies, peerDependencies } = entry.startsWith("./runtime") ? ofRuntime : manifest;
  const known = [...Object.keys(dependencies), ...Object.keys(peerDependencies)];
  expect(known).toEqual(expect.arrayContaining([...packagesOf(sourceOf(entry))]));
});

test("the runtime's own package has the same entry points", () => {
  for (const [entry, target] of Object.entries(ofRuntime.exports).filter(([entry]) => entry !== "./package.json")) {
    const here = JSON.stringify(target).replaceAll("./dist/", "./dist/runtime/");
    expect(JSON.stringify(manifest.exports[entry.replace(".", "./runtime")])).toBe(here);
  }
});

test("a stack installs no library of services, and a service none of stacks", () => {
  // `assess` checks its input with the first two.
  const shared = ["ajv", "ajv-formats"];
  expect(Object.keys(manifest.dependencies).filter((name) => name in ofRuntime.dependencies)).toEqual(shared);
  expect(Object.keys(ofRuntime.dependencies).filter((name) => name.startsWith("@pulumi/"))).toEqual([]);
  for (const peer of Object.keys(manifest.peerDependencies))
    expect(manifest.peerDependenciesMeta[peer]?.optional).toBe(true);
});

test("every entry point is compiled", () => {
  const { files } = JSON.parse(read("scripts/tsconfig.build.json")) as { files: string[] };
  const ofCommandLine = ["stacks/events/schema-files.ts", "stacks/structure.ts"];
  expect([...entries.map(sourceOf), ...ofCommandLine].sort()).toEqual(
    files.map((file) => join("scripts", file)).sort(),
  );
});
