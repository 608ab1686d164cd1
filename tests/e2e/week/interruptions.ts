import { succeeded } from "../support";
import type { OwnPulumi } from "./own-pulumi";
import type { Project } from "./project";
import type { Site } from "./visitors";

// docs/operations/updates.md, "After an update was killed". The provider that can be built takes over existing objects, which newer ones
// refuse. So these steps also check that the next update creates nothing that `recover` should have adopted.

const recover = "npx omega-platform recover --stack dev --yes";
const unchangedPreview = "pulumi preview --expect-no-changes";

/** The first update is killed while it waits for the database. */
export async function killFirstUpdate(project: Project, pulumi: OwnPulumi): Promise<void> {
  const database = () =>
    project
      .kubectl("get", "clusters.postgresql.cnpg.io", "-A", "-o", "jsonpath={.items[*].metadata.uid}")
      .catch(() => "");
  await pulumi.select("dev");
  const update = pulumi.startUpdate();
  await update.until(
    "the database",
    async (output) => output.includes("database-cluster") && (await database()) !== "",
  );
  await update.interrupt("SIGKILL");
  const before = await database();

  expect(await pulumi.type(recover)).toMatch(/creating Cluster database-cluster: adopt /);
  const policies = "--policy-pack node_modules/omega-platform/policies --policy-pack-config omega-policies.json";
  const printed = await pulumi.type(`pulumi up --yes ${policies}`);
  expect(printed).toContain("omega-policies@");
  expect(printed).not.toMatch(/database-cluster creat/);
  await pulumi.type(unchangedPreview);
  expect(await database()).toBe(before);
  expect(pulumi.delayedWatches()).toBeGreaterThan(0);
}

const textsOf = async (site: Site) => (await site.page()).notes.map(({ text }) => text);

/** A migration that runs until a note is added is interrupted. */
export async function interruptMigration(
  project: Project,
  pulumi: OwnPulumi,
  site: Site,
  signal: "SIGKILL" | "SIGINT",
): Promise<void> {
  const rows = await textsOf(site);
  const original = project.read("app/migrate.js");
  const waiting = `while (!(await database.query("select pg_sleep(1), exists(select from notes where text = '${signal}')")).rows[0].exists);`;
  project.write("app/migrate.js", original.replace("console.log", `${waiting}\nconsole.log`));
  await pulumi.select("dev");
  project.write("app/migrate.js", original);
  const pods = (phase: string) =>
    project.kubectl(
      "get",
      "pods",
      "--namespace=notes-dev",
      "--selector=app.kubernetes.io/name=migrate",
      `--field-selector=status.phase=${phase}`,
      "--output=jsonpath={.items[*].metadata.uid}",
    );
  const first = pulumi.startUpdate();
  await first.until("the migration", async () => (await pods("Running")) !== "");
  const running = await pods("Running");
  expect((await first.interrupt(signal)).output).not.toContain('"migrate" failed');

  if (signal === "SIGKILL")
    expect(await pulumi.type(recover)).toMatch(/creating Job migrate-run: adopt notes-dev\/migrate-/);
  const second = pulumi.startUpdate();
  await second.until("its wait", (output) => output.includes("of an earlier update still runs"));
  expect(await site.addNote(signal, "second-token")).toBe(201);
  expect(await succeeded(second.ended)).not.toMatch(/migrate-run (creat|replac|delet)/);
  expect(await pods("Succeeded")).toBe(running);
  await pulumi.type(unchangedPreview);
  expect(await textsOf(site)).toEqual([signal, ...rows]);
}

/** The update is killed once it has changed the Deployment. Afterwards `recover` has run. */
export async function killRollout(project: Project, pulumi: OwnPulumi, flags: string): Promise<void> {
  const image = () =>
    project.kubectl("-n", "notes-dev", "get", "deployment", "web", "-o", "jsonpath={..containers[0].image}");
  const before = await image();
  await pulumi.select("dev", flags);
  const update = pulumi.startUpdate();
  await update.until("the rollout", async (output) => output.includes("web-deployment") && (await image()) !== before);
  await update.interrupt("SIGKILL");
  expect(await pulumi.type(recover)).toContain("updating Deployment web-deployment: refresh");
}
