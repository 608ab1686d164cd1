/**
 * Jobs with `runs: once` on the real engine, API server and Job controller. Pods and CloudNativePG are simulated, so no rows are
 * restored here.
 */

import { succeeded } from "../support";
import { EditedProject } from "./edited-project";
import { withoutNewPods } from "./no-pods";
import { external } from "../../components/builder/external-database";

jest.setTimeout(900_000);

const image = "registry.example.com/app:1.0.0";
const backups = { bucket: "backups", folder: "prod-2" };
const restore = { folder: "prod" };
const skipWarning = /This change skips these jobs.*\n.*\n.*"seed" counts as done/;
/** Pulumi's own way to write the state, and `--refresh`. */
const withRefresh = { environment: { PULUMI_OPTION_REFRESH: "true", PULUMI_SKIP_CHECKPOINTS: "false" } };

interface Job {
  metadata: { uid: string };
  status: { succeeded?: number; conditions?: { type: string }[] };
}

class SeededProject extends EditedProject {
  writeStack(database: object, jobNames: string[], version = "1.0.0"): this {
    const web = { name: "web", image: image.replace("1.0.0", version), database: {}, rolloutSeconds: 30 };
    const jobs = jobNames.map((name) => ({ name, like: "web", command: [name], runs: "once" }));
    const sections = { database, services: [web], jobs, allowDataRenames: true };
    return this.write({ namespace: "shop", defaultsVersion: "0.7.0", services: [] }, "current", sections);
  }

  async deleteJobs(name: string): Promise<void> {
    const selector = `--selector=app.kubernetes.io/name=${name}`;
    await this.kubectl("-n", "shop", "delete", "jobs", selector, "--cascade=foreground");
  }

  /** Returns the only Job of this name, which must be complete, with the number of pods that it has run. */
  async readRun(name: string): Promise<{ uid: string; pods: number }> {
    const selector = `--selector=app.kubernetes.io/name=${name}`;
    const jobs = await this.json<{ items: Job[] }>("-n", "shop", "get", "jobs", selector);
    const pods = await this.json<{ items: unknown[] }>("-n", "shop", "get", "pods", selector);
    expect(jobs.items).toHaveLength(1);
    const { metadata, status } = jobs.items[0]!;
    expect(status.conditions).toContainEqual(expect.objectContaining({ type: "Complete" }));
    expect(status.succeeded ?? 0).toBe(pods.items.length);
    return { uid: metadata.uid, pods: pods.items.length };
  }
}

describe("a once job on CloudNativePG", () => {
  const project = new SeededProject("stack file");
  const original = { engine: "postgres", postgres: { backups: { ...backups, folder: "prod" } } };
  const restored = { engine: "postgres", postgres: { backups, restore } };
  afterAll(() => project.remove());

  test("runs in the first update", async () => {
    await succeeded(project.writeStack(original, ["seed"]).update());
    expect(await project.readRun("seed")).toMatchObject({ pods: 1 });
  });

  test("starts no pod in a restore, also if its first update fails before the jobs", async () => {
    await project.kubectl("delete", "clusters.postgresql.cnpg.io", "--all", "--all-namespaces");
    await project.deleteJobs("seed");
    await succeeded(project.omega("refresh"));
    project.writeStack(restored, ["seed"], "2.0.0");
    expect(await withoutNewPods(project, () => project.update())).toMatchObject({ code: 1 });
    expect(await project.kubectl("get", "clusters.postgresql.cnpg.io", "--all-namespaces")).toContain("database");
    expect(await project.kubectl("-n", "shop", "get", "jobs", "-o", "name")).toBe("");

    expect(await succeeded(project.update())).toMatch(skipWarning);
    expect(await project.readRun("seed")).toMatchObject({ pods: 0 });
  });

  test("runs if it is added while restore is still set", async () => {
    const output = await succeeded(project.writeStack(restored, ["seed", "backfill"], "2.0.0").update());
    expect(output).not.toContain("This change skips");
    expect(await project.readRun("backfill")).toMatchObject({ pods: 1 });
    expect(await project.readRun("seed")).toMatchObject({ pods: 0 });
  });

  test("keeps its Job when restore is removed", async () => {
    const runBefore = await project.readRun("seed");
    const database = { engine: "postgres", postgres: { backups } };
    await succeeded(project.writeStack(database, ["seed", "backfill"], "3.0.0").update());
    expect(await project.readRun("seed")).toEqual(runBefore);
    expect(await succeeded(project.update())).toContain("nothing changes");
  });

  test("runs again in `up --refresh` if only its Job was deleted", async () => {
    const runBefore = await project.readRun("backfill");
    await project.deleteJobs("backfill");
    await succeeded(project.update(withRefresh));
    const runAfter = await project.readRun("backfill");
    expect(runAfter.pods).toBe(1);
    expect(runAfter.uid).not.toBe(runBefore.uid);
  });

  test("runs in `up --refresh` after namespace and database are lost, if the database starts empty", async () => {
    await project.kubectl("delete", "clusters.postgresql.cnpg.io", "--all", "--all-namespaces");
    await project.kubectl("delete", "namespace", "shop");
    await succeeded(project.update(withRefresh));
    expect(await project.readRun("seed")).toMatchObject({ pods: 1 });
  });
});

describe("a once job on a database outside the cluster", () => {
  const project = new SeededProject("stack file");
  afterAll(() => project.remove());

  test("starts no pod in `up --refresh` after its namespace is lost", async () => {
    await succeeded(project.writeStack({ engine: "external", external }, ["seed"]).update());
    expect(await project.readRun("seed")).toMatchObject({ pods: 1 });
    await project.kubectl("delete", "namespace", "shop");

    const output = await succeeded(project.update(withRefresh));
    expect(await project.readRun("seed")).toMatchObject({ pods: 0 });
    expect(output).toMatch(skipWarning);
  });
});
