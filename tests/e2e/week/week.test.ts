import { join } from "node:path";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { storedResources } from "../../../cli/plan/stored-state";
import { succeeded } from "../support";
import { interruptMigration, killFirstUpdate, killRollout } from "./interruptions";
import { OwnPulumi } from "./own-pulumi";
import { fileOfPage } from "./page";
import { eventually, Project } from "./project";
import { Site, Visitors } from "./visitors";

// docs/guides/getting-started.md on real pods, in a project from `init`. Each day goes on from the one before it. Requests run from the
// first release to the end, and none may fail. Its updates are plain `pulumi up` with Pulumi's own Kubernetes provider, and some
// of them are killed.

jest.setTimeout(1_800_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a team's week", week);
else test.skip(`a team's week: ${obstacle}`, () => undefined);

function week(): void {
  const project = new Project();
  const pulumi = new OwnPulumi(project);
  const attempt = pulumi.translated;
  const type = (line: string) => succeeded(attempt(line));
  const visitors = new Visitors();
  let dev: Site;
  let staging: Site;

  beforeAll(() => project.prepare());
  afterAll(async () => {
    visitors.leave();
    pulumi.stop();
    await project.remove();
  });

  let hasFailed = false;
  /** After a failed step the others would only wait for their timeouts. */
  const step = (name: string, run: () => Promise<void>) =>
    test(name, async () => {
      if (hasFailed) throw new Error("An earlier step has failed.");
      hasFailed = true;
      await run();
      await project.settled();
      hasFailed = false;
      const { requests, failures } = await visitors.report();
      expect(failures).toEqual([]);
      expect(requests).toBeGreaterThan(0);
    });

  /** When the pods of the last release have ended. */
  async function greetingOf(site: Site): Promise<string> {
    await project.settled();
    return (await site.page()).greeting;
  }

  /** Names of the workloads that lose a pod in an update, in the whole cluster. */
  async function restartedBy(update: () => Promise<unknown>): Promise<string[]> {
    const before = await project.lastingPods();
    await update();
    await project.settled();
    const after = await project.lastingPods();
    return [...new Set([...before].flatMap(([uid, name]) => (after.has(uid) ? [] : [name])))].sort();
  }

  step("Monday: the first release from source, with web, worker, migration and PostgreSQL", async () => {
    await type(`node "$omega/bin/omega-platform.js" init service`);
    await project.install();
    project.write("Pulumi.dev.yaml", fileOfPage("Pulumi.dev.yaml"));
    expect(await type("npx omega-platform plan")).toContain(", 0 policy violations");
    await type("echo first-token | npx omega-platform rehearse config set --secret --path omega:secrets.web.API_TOKEN");
    await killFirstUpdate(project, pulumi);

    dev = await Site.of(project, "notes-dev", "notes.example.com");
    await dev.opened();
    visitors.visit(dev);
    expect(await dev.addNote("buy oat milk", "first-token")).toBe(201);
    await eventually("the worker", async () => (await dev.page()).notes[0]?.words === 3);
  });

  step("a changed line", async () => {
    await type("perl -pi -e s/Hello/Hi/ app/web.js");
    await type("npx omega-platform rehearse up");
    expect(await greetingOf(dev)).toBe("Hi");
  });

  step("Tuesday: a rotated secret restarts its users, and no others", async () => {
    await type(
      "echo second-token | npx omega-platform rehearse config set --secret --path omega:secrets.web.API_TOKEN",
    );
    expect(await restartedBy(() => type("npx omega-platform rehearse up"))).toEqual([
      "notes-dev/web",
      "notes-dev/worker",
    ]);
    expect(await dev.addNote("refused", "first-token")).toBe(401);
    expect(await dev.addNote("call the bank on Friday", "second-token")).toBe(201);
    await eventually("the worker", async () => (await dev.page()).notes[0]?.words === 5);
  });

  step("status, logs and run", async () => {
    expect(await type("npx omega-platform rehearse status")).toMatch(/^web .*\b[2-9]\/\d+.*^worker .*\b1\/1/ms);
    expect(await type("npx omega-platform rehearse logs worker")).toContain("note 2 has 5 words");
    expect(await type("npx omega-platform rehearse run web -- node migrate.js")).toContain("migrated");
  });

  step("Wednesday: a release is a commit", async () => {
    await type("git init --initial-branch=main");
    await type("npx omega-platform build --no-push");
    await type(`git add . && git commit -m "First release"`);
    await type("npx omega-platform rehearse up --no-build");
    expect(await project.imagesOf("notes-dev")).toEqual([project.released("dev")]);
  });

  step("staging has that release, with data and secrets of its own", async () => {
    project.write("Pulumi.staging.yaml", fileOfPage("Pulumi.staging.yaml"));
    await type(
      "echo staging-token | npx omega-platform rehearse config set --stack staging --secret --path omega:secrets.web.API_TOKEN",
    );
    await type("npx omega-platform promote --from dev --stack staging");
    await type("npx omega-platform rehearse up --stack staging --no-build");
    await type(`git add . && git commit -m "Add staging"`);

    staging = dev.beside("staging.preview.example.com");
    await staging.opened();
    visitors.visit(staging);
    expect(await staging.page()).toEqual({ greeting: "Hi", notes: [] });
    expect(await staging.addNote("refused", "second-token")).toBe(401);
    expect(await staging.addNote("in staging", "staging-token")).toBe(201);
  });

  step("Thursday: a release crashes, and the old pods keep serving", async () => {
    await type(`echo 'throw new Error("broken")' >> app/web.js`);
    await type("npx omega-platform build --stack dev --no-push");
    // Two minutes are long for a test. The revert undoes this too.
    const impatient = "  omega:serviceOverrides: { web: { rolloutSeconds: 30 }, worker: { rolloutSeconds: 120 } }\n";
    project.write("Pulumi.dev.yaml", project.read("Pulumi.dev.yaml") + impatient);
    await type(`git commit -am "A bad release"`);
    await killRollout(project, pulumi, "--no-build");
    const update = await attempt("npx omega-platform rehearse up --stack dev --no-build");
    expect(update.code).not.toBe(0);
    expect(update.output).toMatch(/The Deployment "web" didn't become ready in time.*Error: broken.*Read its log: /s);
    const waited = await attempt("npx omega-platform rehearse status --stack dev --wait");
    expect(waited).toEqual({ code: 1, output: expect.stringContaining("Failed: web") });
    await eventually("a status that names the crash", async () => {
      const { output } = await attempt("npx omega-platform rehearse status --stack dev");
      return output.includes("web ended with exit code 1");
    });
    expect(await greetingOf(dev)).toBe("Hi");
  });

  step("its rollback", async () => {
    await type("git revert --no-edit HEAD");
    await type("npx omega-platform rehearse up --stack dev --no-build");
    expect(await project.imagesOf("notes-dev")).toEqual([project.released("staging")]);
    expect((await dev.page()).notes.map(({ text }) => text)).toEqual(["call the bank on Friday", "buy oat milk"]);
    await pulumi.type("pulumi preview --expect-no-changes");
    await pulumi.type("npx omega-platform status --stack dev --wait --timeout 3m");
  });

  step("a promotion gives staging the digest that dev runs", async () => {
    await type("perl -pi -e s/Hi/Welcome/ app/web.js");
    await type("npx omega-platform build --stack dev --no-push");
    await type("npx omega-platform rehearse up --stack dev --no-build");
    expect([await greetingOf(dev), await greetingOf(staging)]).toEqual(["Welcome", "Hi"]);
    await type("npx omega-platform promote --from dev --stack staging");
    await type("npx omega-platform rehearse up --stack staging --no-build");
    expect(await greetingOf(staging)).toBe("Welcome");
    expect(await project.imagesOf("notes-dev-staging")).toEqual([project.released("dev")]);
  });

  const previews = () => ["pr-1", "pr-2"].map((stack) => dev.beside(`${stack}.preview.example.com`)) as [Site, Site];

  step("Friday: two pull requests side by side, through the gateway of dev", async () => {
    const [first, second] = previews();
    await type("perl -pi -e s/Welcome/Hola/ app/web.js");
    await type("npx omega-platform rehearse up --stack pr-1");
    await type("perl -pi -e s/Hola/Salut/ app/web.js");
    await type("npx omega-platform rehearse up --stack pr-2");
    for (const site of [first, second]) await site.opened();
    expect(await first.addNote("refused", "second-token")).toBe(401);
    await type(
      `npx omega-platform rehearse run web --stack pr-1 -- node -e "import('./database.js').then(async ({ database }) => { await database.query('insert into notes (text) values (1)'); await database.end() })"`,
    );
    expect(await first.page()).toMatchObject({ greeting: "Hola", notes: [{ text: "1" }] });
    expect(await second.page()).toEqual({ greeting: "Salut", notes: [] });
    expect(await dev.page()).toMatchObject({ greeting: "Welcome", notes: { length: 2 } });
  });

  step("removed, they leave no trace", async () => {
    const [first, second] = previews();
    const ofPreviews = () => project.objectsThatMention(/\bpr-[12]\b/);
    expect(await ofPreviews()).toContainEqual(expect.stringMatching(/^PersistentVolume /));
    await type("npx omega-platform rehearse down --stack pr-1");
    expect([(await first.ask()).status, await greetingOf(second)]).toEqual([404, "Salut"]);
    await type("npx omega-platform rehearse down --stack pr-2");
    // Kubernetes deletes a volume after its claim.
    await eventually("the end of their objects", async () => (await ofPreviews()).length === 0).catch(() => undefined);
    expect(await ofPreviews()).toEqual([]);
    const paths = rehearsalPaths(join(project.root, ".rehearsal"));
    for (const stack of ["pr-1", "pr-2"]) expect(storedResources(paths, stack)).toEqual([]);
    expect(await type("npx omega-platform rehearse preview --stack dev --no-build")).toMatch(
      /nothing changes|unchanged/,
    );
  });

  step("a migration outlives a killed update, and runs once", () =>
    interruptMigration(project, pulumi, dev, "SIGKILL"),
  );

  step("a migration outlives Ctrl-C, and runs once", () => interruptMigration(project, pulumi, dev, "SIGINT"));

  step("a crashing worker fails the update with its own error", async () => {
    await type(`sed -i '1i throw new Error("no queue");' app/worker.js`);
    const original = project.read("Pulumi.dev.yaml");
    project.write("Pulumi.dev.yaml", `${original}  omega:serviceOverrides: { worker: { rolloutSeconds: 60 } }\n`);
    const update = await attempt("npx omega-platform rehearse up --stack dev");
    expect(update.code).not.toBe(0);
    expect(update.output).toMatch(/The Deployment "worker" didn't become ready in time.*Error: no queue/s);
    project.write("Pulumi.dev.yaml", original);
    await type("npx omega-platform rehearse up --stack dev --no-build");
  });

  test("a new database password restarts its clients", async () => {
    // Old pods can't connect until they are replaced.
    visitors.leave();
    const { notes } = await dev.page();
    const rotation = () => pulumi.type("pulumi up --yes --replace '**:RandomPassword::database-login-web'");
    expect(await restartedBy(rotation)).toContain("notes-dev/web");
    expect((await dev.page()).notes).toEqual(notes);
    await pulumi.type("pulumi preview --expect-no-changes");
  });
}
