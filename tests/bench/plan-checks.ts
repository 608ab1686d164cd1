/** What the policies add to a `pulumi preview`: inside the program, and as a pack. It needs Linux, and is left out elsewhere. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createPlainProject, useTemplate } from "../e2e/plain-project";
import { LocalClusters } from "../harness/clusters";
import { median } from "./plan-peer";

const serviceCount = 20;
const rounds = 3;

const ways = [
  { way: "unchecked", flags: [], variables: { OMEGA_SKIP_POLICIES: "true" } },
  { way: "in the program", flags: [], variables: {} },
  { way: "--policy-pack", flags: ["--policy-pack", "pack"], variables: {} },
];

export async function compareChecks(): Promise<{ way: string; seconds: number; runs: number[] }[]> {
  if (process.platform !== "linux") return [];
  const clusters = new LocalClusters();
  const project = join(clusters.paths.root, "shop");
  try {
    const { command, environment } = await createPlainProject(project, clusters.paths);
    await clusters.startClusters(["local"]);
    await useTemplate(project);
    await cpuSeconds(command, ["stack", "init", "dev"], project, environment);
    const services = Array.from({ length: serviceCount }, (_, index) => ({ name: `web-${index}`, image: "web:1.0.0" }));
    appendFileSync(join(project, "Pulumi.dev.yaml"), `config: ${JSON.stringify({ "omega:services": services })}\n`);
    const measured = ways.map((way) => ({ ...way, runs: [] as number[] }));
    for (let round = 0; round < rounds; round++) {
      for (const { flags, variables, runs } of measured) {
        runs.push(await cpuSeconds(command, ["preview", ...flags], project, { ...environment, ...variables }));
      }
    }
    return measured.map(({ way, runs }) => ({ way, seconds: median(runs), runs }));
  } finally {
    await clusters.remove();
  }
}

/** Of all processes that the command starts. The engine kills its plug-ins, so their times are read while they run. */
async function cpuSeconds(command: string, argv: string[], cwd: string, env: NodeJS.ProcessEnv): Promise<number> {
  const child = spawn(command, argv, { cwd, env, detached: true, stdio: "ignore" });
  const ticks = new Map<string, number>();
  const timer = setInterval(() => {
    for (const pid of readdirSync("/proc").filter(Number)) {
      const used = ticksInSession(pid, String(child.pid));
      if (used !== undefined) ticks.set(pid, used);
    }
  }, 100);
  await once(child, "exit").finally(() => clearInterval(timer));
  if (child.exitCode !== 0) throw new Error(`pulumi ${argv.join(" ")} failed`);
  return [...ticks.values()].reduce((sum, used) => sum + used, 0) / 100;
}

/** Undefined for a process of another session, or one that has ended. proc(5) has the fields. */
function ticksInSession(pid: string, session: string): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return fields[3] === session ? Number(fields[11]) + Number(fields[12]) : undefined;
  } catch {
    return undefined;
  }
}
