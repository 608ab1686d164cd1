import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ProjectCopy, succeeded } from "../e2e/support";
import { builderWithBaseImage } from "../harness/images";

/** `make bench-change`: from a changed line to the new answer in a rehearsal, for a web service, a worker and a migration. */

const rounds = Number(process.argv[2] ?? 3);
const stack = "notes";
const stackFile = `config:
  omega:services:
    - { name: web, build: ./app, resources: { cpu: 100m, memory: 128Mi }, health: { path: / } }
    - { name: worker, like: web, command: [node, -e, "setInterval(() => {}, 1000); process.on('SIGTERM', process.exit)"], port: none, replicas: 1 }
  omega:jobs:
    - { name: migrate, like: web, command: [node, -e, "0"], runs: before-update }
`;
const dockerfile = 'FROM node:24-slim\nWORKDIR /app\nCOPY server.js .\nCMD ["node", "server.js"]\n';
const server = (answer: string) => `process.on("SIGTERM", () => process.exit());
require("node:http").createServer((_, response) => response.end("${answer}")).listen(8080);
`;

/** Of this process's children that have ended: the command, the builder, the engine and its plug-ins. */
function cpuSeconds(): number {
  const [user, system] = readFileSync("/proc/self/stat", "utf8").split(") ")[1]?.split(" ").slice(13, 15) ?? [];
  return (Number(user) + Number(system)) / 100;
}

async function main(): Promise<void> {
  const project = new ProjectCopy();
  try {
    const variables = await builderWithBaseImage(project.root, "node:24-slim");
    const environment = { ...variables, OMEGA_NODES: "real", PULUMI_SKIP_CHECKPOINTS: "" };
    const up = () => succeeded(project.omega("up", { stack, environment }));
    const write = (file: string, text: string) => writeFileSync(join(project.root, file), text);
    mkdirSync(join(project.root, "app"));
    write(`Pulumi.${stack}.yaml`, stackFile);
    write("app/Dockerfile", dockerfile);
    write("app/server.js", server("first"));
    const [address = ""] = /http:\/\/127\.0\.0\.1:\d+/.exec(await up()) ?? [];
    const ask = () =>
      fetch(address, { headers: { connection: "close" } }).then(
        (response) => response.text(),
        () => "failed",
      );
    console.log(`${cpus().length} cores, load ${loadavg()[0]?.toFixed(1)}`);
    for (let round = 1; round <= rounds; round++) {
      const [started, cpu] = [Date.now(), cpuSeconds()];
      const seconds = () => `${((Date.now() - started) / 1000).toFixed(1)} s`;
      write("app/server.js", server(`change ${round}`));
      let [first, failed, isRunning] = ["", 0, true];
      const running = up().finally(() => (isRunning = false));
      while (isRunning) {
        const answer = await ask();
        if (answer === "failed") failed++;
        if (answer === `change ${round}`) first ||= seconds();
        await Promise.race([sleep(200), running]);
      }
      const [phases] = /^Time: .*/m.exec(await running) ?? [];
      const used = `${(cpuSeconds() - cpu).toFixed(1)} CPU s`;
      console.log(
        `new answer ${first || "never"}, command ${seconds()} (${used}), ${failed} failed requests. ${phases}`,
      );
    }
  } finally {
    await project.remove();
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
