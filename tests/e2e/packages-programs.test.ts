import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { install, installed, pack } from "./packed";
import { run, succeeded } from "./support";

const folder = mkdtempSync(join(tmpdir(), "omega-programs-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("programs that pass Outputs of other resources to components compile with the packed package", async () => {
  const project = join(folder, "project");
  cpSync(join(__dirname, "programs"), project, { recursive: true });
  const files = readdirSync(project);
  expect(files).toEqual(["data.ts", "kafka.ts", "service.ts"]);
  const dependencies = { "@pulumi/aws": "*", "@pulumi/kubernetes": "*", "@pulumi/pulumi": "*" };
  const compilerOptions = { strict: true, module: "nodenext", target: "ES2022", skipLibCheck: true, noEmit: true };
  writeFileSync(join(project, "package.json"), JSON.stringify({ dependencies }));
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  await install(await pack(folder), project);
  await succeeded(run(process.execPath, [join(projectRoot, "node_modules/typescript-7/bin/tsc")], { cwd: project }));
}, 600_000);

test("a module for the edge compiles with the packed package's types, and a plan builds or refuses it", async () => {
  const project = await installed("examples/edge-only", await pack(folder), join(folder, "edge"));
  const edit = (file: string, old: string, text: string) =>
    writeFileSync(join(project, file), readFileSync(join(project, file), "utf8").replace(old, text));
  cpSync(join(__dirname, "edge/modules/caller.ts"), join(project, "caller.ts"));
  edit("index.ts", "    routes:", '    modules: [{ path: "/me", file: "caller.ts", isPublic: true }],\n    routes:');
  edit("tsconfig.json", '"index.ts"', '"caller.ts"');
  await succeeded(run(process.execPath, [join(projectRoot, "node_modules/typescript-7/bin/tsc")], { cwd: project }));
  const command = join(project, "node_modules/omega-platform/bin/omega-platform.js");
  const plan = () => run(process.execPath, [command, "plan", "--stack", "dev"], { cwd: project });
  expect(await succeeded(plan())).toContain("0 policy violations");
  edit("caller.ts", "export default {", "export default {{");
  const { code, output } = await plan();
  expect([code, output]).toEqual([1, expect.stringMatching(/modules\[0\]\.file: caller\.ts:\d+:\d+: /)]);
}, 600_000);
