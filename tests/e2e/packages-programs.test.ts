import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectRoot } from "../../plan/shared/paths";
import { install, pack } from "./packed";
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
