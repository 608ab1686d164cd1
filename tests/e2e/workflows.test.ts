import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { parse } from "yaml";
import { filesIn } from "../../cli/init/files";
import { withFittedWorkflows } from "../../cli/init/workflows";
import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { allWorkflows, workflowPath } from "../workflows/of-repository";
import { productionWorkflows, templates, workflowFiles } from "../workflows/of-templates";
import { run, succeeded } from "./support";

// actionlint is real. No runner of GitHub takes part.

jest.setTimeout(600_000);

const scratch = mkdtempSync(join(tmpdir(), "omega-workflows-"));
afterAll(() => rmSync(scratch, { recursive: true }));

async function lint(...files: string[]) {
  const { actionlint } = await provideTools(["actionlint"]);
  // Without the linters of other languages that a machine may have.
  return run(actionlint, ["-no-color", "-shellcheck=", "-pyflakes=", ...files]);
}

test("actionlint finds nothing in the workflows, and does find a planted fault", async () => {
  // As in a fork that has copied the examples, because some call others.
  const fork = join(scratch, "fork");
  cpSync(join(projectRoot, ".github"), join(fork, ".github"), { recursive: true });
  await succeeded(run("git", ["init", "--quiet", fork]));
  const copyOf = (path: string): string => join(fork, ".github/workflows", basename(path));
  for (const path of allWorkflows) cpSync(path, copyOf(path));
  expect(await lint(...allWorkflows.map(copyOf))).toEqual({ code: 0, output: "" });
  const broken = join(scratch, "broken.yml");
  const text = readFileSync(workflowPath("preview.yml"), "utf8");
  writeFileSync(broken, text.replace("matrix.stack }}", "matrix.stak }}").replace("runs-on:", "run-on:"));
  const { code, output } = await lint(broken);
  expect(output).toMatch(/"stak" is not defined/);
  expect(output).toMatch(/"run-on"/);
  expect(code).toBe(1);
});

test.each(templates)("actionlint finds nothing in those of the template %s", async (template) => {
  // In a repository of its own, so that the inputs of its action are checked too.
  const project = join(scratch, template);
  cpSync(join(projectRoot, "templates", template, ".github"), join(project, ".github"), { recursive: true });
  await succeeded(run("git", ["init", "--quiet", project]));
  const files = workflowFiles.map((file) => join(project, ".github", file));
  if (template === "region") {
    for (const path of productionWorkflows) {
      const moved = join(project, ".github/workflows", basename(path));
      cpSync(join(projectRoot, path), moved);
      files.push(moved);
    }
  }
  expect(await lint(...files)).toEqual({ code: 0, output: "" });
});

test.each(templates)(
  "actionlint finds nothing in those of %s, fitted to a subfolder and a branch",
  async (template) => {
    const root = join(scratch, `fitted-${template}`);
    await succeeded(run("git", ["init", "--quiet", root]));
    const repository = { root, folder: "my ops", branch: "1.10", hasWorkflows: true };
    const fitted = withFittedWorkflows(filesIn(join(projectRoot, "templates", template)), repository, "shop");
    const files: string[] = [];
    for (const [path, text] of fitted) {
      const file = join(root, repository.folder, path.replace(/^production/, "../.github/workflows"));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
      if (/workflows.*\.yml$/.test(file.slice(root.length))) files.push(file);
    }
    expect(await lint(...files)).toEqual({ code: 0, output: "" });
  },
);

test("the teams' workflow finds the stacks that a push or a pull request changes", async () => {
  const { jobs } = parse(readFileSync(workflowPath("team.yml"), "utf8")) as {
    jobs: { changed: { steps: { id?: string; run?: string }[] } };
  };
  const script = jobs.changed.steps.find(({ id }) => id === "stacks")?.run ?? "";
  const [origin, clone, result] = ["origin", "clone", "result"].map((name) => join(scratch, name)) as [
    string,
    string,
    string,
  ];
  const git = async (cwd: string, ...argv: string[]) =>
    (
      await succeeded(run("git", ["-c", "user.name=test", "-c", "user.email=test@example.com", ...argv], { cwd }))
    ).trim();
  const commit = async (files: Record<string, string | undefined>): Promise<string> => {
    for (const [stack, text] of Object.entries(files)) {
      const file = join(origin, `Pulumi.${stack}.yaml`);
      if (text === undefined) rmSync(file);
      else writeFileSync(file, `config:\n  ${text}\n`);
    }
    await git(origin, "add", "--all");
    await git(origin, "commit", "--quiet", "--message=change");
    return git(origin, "rev-parse", "HEAD");
  };
  const changedSince = async (before: string): Promise<string> => {
    rmSync(clone, { recursive: true, force: true });
    await git(scratch, "clone", "--quiet", "--depth=2", `file://${origin}`, clone);
    writeFileSync(result, "");
    const env = { ...process.env, BEFORE: before, GITHUB_OUTPUT: result };
    await succeeded(run("bash", ["-e", "-c", script], { cwd: clone, env }));
    return readFileSync(result, "utf8").trim();
  };

  await git(scratch, "init", "--quiet", origin);
  const joins = "omega:platform: prod";
  const first = await commit({ prod: "omega:scope: region", "prod-a": joins, "prod-b": joins, "prod-c": joins });
  await commit({ "prod-a": `${joins} # changed` });
  await commit({ "prod-b": `${joins} # changed`, "prod-c": undefined, prod: "omega:scope: single" });
  expect(await changedSince(first)).toBe('stacks=["prod-a","prod-b"]');
  expect(await changedSince("HEAD^")).toBe('stacks=["prod-b"]');
  await commit({ prod: "omega:scope: region" });
  expect(await changedSince("HEAD^")).toBe("stacks=[]");
});
