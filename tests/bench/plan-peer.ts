/** `plan --manifests` beside cdk8s-plus, for the same objects: whole commands, in turns. */

import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { projectRoot } from "../../cli/shared/paths";

/** Installed for each run, because nothing else needs their 30 MB. */
const peer = ["cdk8s@2.70.106", "cdk8s-plus-34@2.0.54", "constructs@10.8.1"];
const counts = [1, 60, 600];
const rounds = 3;

export interface Comparison {
  services: number;
  files: number;
  /** Medians, in milliseconds of CPU. */
  plan: number;
  cdk8s: number;
  ratio: number;
}

export const median = (values: readonly number[]): number =>
  [...values].sort((one, other) => one - other)[Math.floor(values.length / 2)] ?? NaN;

export function compareWithPeer(): Comparison[] {
  const folder = mkdtempSync(join(tmpdir(), "omega-bench-"));
  try {
    const [own, other] = [projectIn(join(folder, "own")), peerIn(join(folder, "peer"))];
    return counts.map((services) => compare(own, other, services));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function compare(own: string, other: string, services: number): Comparison {
  const written = Array.from({ length: services }, (_, index) => ({
    name: `s${index}`,
    image: `registry.example.com/s${index}:1.0.0`,
    port: 8080,
  }));
  writeFileSync(join(own, "Pulumi.bench.yaml"), stringify({ config: { "omega:services": written } }));
  const plan = () => measure(own, [join(projectRoot, "bin/omega-platform.js"), "plan", "--manifests", "out"]);
  const synthesize = () => measure(other, ["cdk8s-plus.js", String(services), "out"]);
  // The first plan compiles the command and the program.
  if (services === counts[0]) plan();
  const runs = Array.from({ length: rounds }, () => [plan(), synthesize()] as const);
  const [files = 0, ...others] = new Set(runs.flat().map((run) => run.files));
  if (others.length > 0) throw new Error(`the two wrote ${[files, ...others].join(" and ")} files`);
  const [ours, theirs] = [median(runs.map(([run]) => run.cpu)), median(runs.map(([, run]) => run.cpu))];
  return { services, files, plan: ours, cdk8s: theirs, ratio: Math.round((10 * ours) / theirs) / 10 };
}

function measure(cwd: string, argv: string[]): { cpu: number; files: number } {
  rmSync(join(cwd, "out"), { recursive: true, force: true });
  const meter =
    'process.on("exit", () => require("fs").writeFileSync("cpu.json", JSON.stringify(process.cpuUsage())));';
  writeFileSync(join(cwd, "meter.js"), meter);
  execFileSync(process.execPath, ["--require", "./meter.js", ...argv], { cwd, stdio: ["ignore", "ignore", "inherit"] });
  const { user, system } = JSON.parse(readFileSync(join(cwd, "cpu.json"), "utf8")) as NodeJS.CpuUsage;
  return { cpu: Math.round((user + system) / 1000), files: readdirSync(join(cwd, "out")).length };
}

function projectIn(folder: string): string {
  mkdirSync(folder);
  symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));
  writeFileSync(join(folder, "Pulumi.yaml"), "name: bench\nruntime: nodejs\n");
  const stacks = JSON.stringify(join(projectRoot, "stacks"));
  writeFileSync(join(folder, "index.ts"), `import { platform } from ${stacks};\nexport = () => platform(__dirname);\n`);
  return folder;
}

function peerIn(folder: string): string {
  mkdirSync(folder);
  writeFileSync(join(folder, "package.json"), "{}");
  execFileSync("npm", ["install", "--silent", "--ignore-scripts", ...peer], { cwd: folder, stdio: "inherit" });
  copyFileSync(join(__dirname, "cdk8s-plus.js"), join(folder, "cdk8s-plus.js"));
  return folder;
}
