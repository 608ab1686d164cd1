import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { projectRoot } from "../../../cli/shared/paths";
import { Project } from "../week/project";

// The template's stack file becomes a program, with real pods and the real operator of PostgreSQL. Each test goes on from the one
// before it.

jest.setTimeout(1_800_000);

const namespace = "notes-dev";
const up = "npx omega-platform rehearse up --no-build";

(obstacleOfMachine() === undefined ? describe : describe.skip)("the template's stack file with rows", () => {
  const project = new Project();
  const inDatabase = ["--namespace", `${namespace}-database`, "exec", "database-1", "--container", "postgres", "--"];
  const sql = (statement: string) => project.kubectl(...inDatabase, "psql", "app", "-Atc", statement);
  const uids = "--output=jsonpath={.items[*].metadata.uid}";
  const volumes = () => project.kubectl("get", "pvc", "--all-namespaces", uids);
  const pods = () => project.kubectl("--namespace", namespace, "get", "pods", uids);
  let image: string;
  let defaultsVersion: string;

  function writeProgram(choices: object = {}): void {
    const lines = [
      'import { declareProgram } from "./program";',
      `const mesh = declareProgram(${JSON.stringify({ namespace, image, defaultsVersion, ...choices })});`,
      "export const namespace = mesh.namespaceName;",
    ];
    project.write("index.ts", lines.join("\n"));
  }

  beforeAll(async () => {
    await project.prepare();
    await project.type(`node "$omega/bin/omega-platform.js" init service`);
    await project.install();
    await project.type("npx omega-platform build --no-push");
    await project.type(up);
    await sql("INSERT INTO notes (text) VALUES ('kept')");
    image = project.released("dev");
    defaultsVersion = parse(project.read("Pulumi.yaml")).config["omega:defaultsVersion"].value;

    const program = readFileSync(join(projectRoot, "tests/components/connected/former-stack-file.ts"), "utf8");
    project.write("program.ts", program.replace("../../../components", "omega-platform"));
    project.write("Pulumi.dev.yaml", "");
    project.write("Pulumi.yaml", project.read("Pulumi.yaml").replace(/^config:[^]*/m, ""));
  });
  afterAll(() => project.remove());

  test("becomes a program with the same rows, volumes and pods", async () => {
    const before = [await volumes(), await pods()];
    writeProgram();
    await project.type(up);
    expect((await sql("SELECT text FROM notes")).trim()).toBe("kept");
    expect([await volumes(), await pods()]).toEqual(before);
  });

  test("a mesh that is never connected fails the update, which deletes nothing", async () => {
    const before = await pods();
    writeProgram({ connect: "manual" });
    const { code, output } = await project.attempt(up);
    expect(code).not.toBe(0);
    expect(output).toContain('Mesh "notes" was never connected');
    expect(await pods()).toBe(before);
  });

  test("a failing migration of the program stops its update", async () => {
    writeProgram({ migration: "missing.js" });
    const { code, output } = await project.attempt(up);
    expect(code).not.toBe(0);
    expect(output).toContain('The job "migrate" failed');
  });
});
