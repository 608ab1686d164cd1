/** Writes the programs of the package into `dist`, each as one file, so that an installation compiles nothing of its own. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { bundlePrograms, enginesWithPrograms, packedPrograms } from "../components/database/program-bundle";
import { bundleWorker, packedWorker } from "../components/edge/worker/bundle";
import { dependencies } from "../package.json";
import { packageRoot } from "../cli/shared/paths";
import { compileStandIns } from "../cli/rehearsal/providers/install";

const { metafile } = buildSync({
  entryPoints: [join(packageRoot, "cli/main.ts")],
  outfile: join(packageRoot, "dist/cli.js"),
  ...{ bundle: true, platform: "node", target: "node20", metafile: true },
  // With their names, and in lines that a stack trace can show.
  ...{ minifyWhitespace: true, lineLimit: 200 },
  // A program and the command line must share Pulumi's SDKs.
  external: ["@pulumi/*", ...Object.keys(dependencies)],
});
writeFileSync(packedWorker, bundleWorker());
for (const engine of enginesWithPrograms) writeFileSync(packedPrograms(engine), bundlePrograms(engine));
// The manual names this path in the package.
cpSync(join(packageRoot, "cli/assess/prices.json"), join(packageRoot, "assess/prices.json"));

const sources = [metafile, compileStandIns()].flatMap(({ inputs }) => Object.keys(inputs));
writeFileSync(join(packageRoot, "dist/THIRD-PARTY-NOTICES"), notices([...sources, bundleWorker()].join("\n")));

/** The licenses of all packages that a text names by their paths. */
function notices(text: string): string {
  const packages = new Set(text.match(/\S*node_modules\/(?:@[^/\s]+\/)?[^/\s]+/g));
  const texts = [...packages].sort().map((folder) => {
    const read = (file: string): string => readFileSync(join(folder, file), "utf8");
    const { name, version, license } = JSON.parse(read("package.json")) as Record<string, string>;
    const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
    return [`${name} ${version} (${license})`, ...files.map(read)].join("\n\n");
  });
  return ["The programs in this folder contain these packages.", ...texts].join(`\n\n${"-".repeat(80)}\n`);
}
