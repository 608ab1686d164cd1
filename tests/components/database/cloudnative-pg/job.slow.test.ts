import { takeStep } from "../../../../components/database/cloudnative-pg/programs/steps";
import type { System } from "../../../../components/database/programs/system";
import { fakeSystem } from "../programs/fake-system";
import { expectSafeUnderFaults } from "../programs/faults";
import { record, type Recording } from "../programs/recording";
import recorded from "./objects.json";

// objects.json has parts of what CloudNativePG 1.30 made of one instance, in the long test. Here no time passes.

/* eslint-disable @typescript-eslint/no-explicit-any -- tests change any field */

/** An API server with these objects. `meanwhile` is the operator, and gets the seconds that the Job has waited. */
function apiWith(change: (objects: any) => unknown, meanwhile: (objects: any, seconds: number) => unknown = () => 0) {
  const objects = { ...structuredClone(recorded), backups: [], databases: [], seconds: 0, scaled: [] } as any;
  change(objects);
  async function request(method: string, path: string, body: any) {
    const [, kind = ""] = /namespaces\/\w+\/(\w+)/.exec(path) ?? [];
    const { cluster, backups, refusal } = objects;
    if (kind === "failoverquorums") return { status: 200, body: { metadata: { name: "database" } } };
    if (method === "POST") {
      backups.push({ metadata: { name: `${body.metadata.generateName}${backups.length}` } });
      return { status: 201, body: backups.at(-1) };
    }
    if (kind !== "clusters") {
      if (method === "GET") return { status: 200, body: { items: objects[kind] } };
      expect(path).toContain("dryRun=All");
      if (refusal !== undefined) return { status: 403, body: { message: refusal } };
      return { status: 200, body: objects[kind][0] };
    }
    if (cluster === undefined) return { status: 404, body: { message: "not found" } };
    if (body?.[0].op === "replace") {
      objects.scaled.push((cluster.spec.instances = body[0].value));
      cluster.metadata.managedFields.push({ manager: "omega-platform" });
    } else if (method === "PATCH") cluster.metadata.managedFields.splice(Number(body[1].path.split("/").at(-1)), 1);
    return { status: 200, body: cluster };
  }
  const send: System["send"] = async ({ method, url, body }) => {
    const answer = await request(method, url, body && JSON.parse(body));
    return { status: answer.status, text: JSON.stringify(answer.body) };
  };
  function onPause(seconds: number): void {
    objects.seconds = seconds;
    meanwhile(objects, seconds);
  }
  const recordings: Recording[] = [];
  function run(step: string, settings = {}): Promise<void> {
    const env = {
      NAMESPACE: "dev",
      CLUSTER: "database",
      TOKEN_FILE: "/token",
      STEP: step,
      SETTINGS: JSON.stringify(settings),
    };
    return record(takeStep, fakeSystem({ env, send }, 0, onPause), (recording) => recordings.push(recording));
  }
  return { objects, run, recordings };
}

const setCondition = ({ status }: any, type: string, fields: object) =>
  Object.assign(
    status.conditions.find((each: any) => each.type === type),
    fields,
  );

describe("ready", () => {
  test("accepts a Cluster that is as its spec says", async () => {
    await expect(apiWith(() => 0).run("ready")).resolves.toBeUndefined();
  });

  test.each<[string, (spec: any) => unknown]>([
    ["it has 1 instances instead of 3", (spec) => (spec.instances = 3)],
    ["instead of example.com/postgresql:18", (spec) => (spec.imageName = "example.com/postgresql:18")],
    ["database-1 has its old size", (spec) => (spec.resources.requests.memory = "4Gi")],
    ["database-1 has its old priority", (spec) => (spec.priorityClassName = "omega-critical")],
    ["the volume database-1 has 1Gi instead of 2Gi", (spec) => (spec.storage.size = "2Gi")],
    ["commits don't wait for a replica", (spec) => (spec.postgresql.synchronous = { failoverQuorum: true })],
  ])("fails within minutes although the Cluster is healthy: %s", async (reason, change) => {
    const { run, objects } = apiWith(({ cluster }) => change(cluster.spec));
    await expect(run("ready")).rejects.toThrow(reason);
    expect(objects.seconds).toBe(180);
  });

  test("waits for a volume that is growing, unless only new ones get the size", async () => {
    const larger = ({ cluster, persistentvolumeclaims: [claim] }: any) =>
      (cluster.spec.storage.size = claim.spec.resources.requests.storage = "1024Gi");
    const { run, objects } = apiWith(larger, ({ persistentvolumeclaims: [claim] }, seconds) => {
      if (seconds === 400) claim.status.capacity.storage = "1Ti";
    });
    await run("ready");
    expect(objects.seconds).toBeGreaterThan(400);
    await apiWith((all) => (larger(all), (all.cluster.spec.storage.resizeInUseVolumes = false))).run("ready");
  });

  test("waits as long as the operator's job runs, and fails when that has failed", async () => {
    const job = {
      metadata: { name: "upgrade", labels: { "cnpg.io/jobRole": "major-upgrade" } },
      status: { phase: "Running" },
    };
    const { run, objects } = apiWith(
      ({ cluster, pods }) => (pods.push(job), (cluster.status.phase = "Upgrading Postgres major version")),
      (_, seconds) => seconds === 1900 && (job.status.phase = "Failed"),
    );
    await expect(run("ready")).rejects.toThrow("its job has failed. See kubectl -n dev logs upgrade");
    expect(objects.seconds).toBe(2500);
  });
});

describe("prepare", () => {
  test("leaves a new Cluster, and one with quorum commit, alone", async () => {
    await apiWith((all) => delete all.cluster).run("prepare", { instances: 3, size: "1Gi" });
    const { run, objects } = apiWith(({ cluster }) => (cluster.spec.postgresql.synchronous = { number: 1 }));
    await run("prepare", { instances: 3, size: "2Gi" });
    expect([objects.scaled, objects.seconds]).toEqual([[], 0]);
  });

  test("refuses a size that a volume can't get", async () => {
    const { run } = apiWith((all) => (all.refusal = "must support resize"));
    await expect(run("prepare", { instances: 1, size: "2Gi" })).rejects.toThrow(
      "can't grow to 2Gi: must support resize. Set database.gibibytes back to 1",
    );
  });

  test("goes back to one instance if no node takes a replica, and owns no field afterwards", async () => {
    const conditions = [{ type: "PodScheduled", status: "False", message: "0/1 nodes are available" }];
    const { run, objects } = apiWith(({ pods }) => pods.push({ metadata: { name: "join" }, status: { conditions } }));
    await expect(run("prepare", { instances: 3, size: "1Gi" })).rejects.toThrow("no node takes join: 0/1 nodes");
    expect(objects.scaled).toEqual([3, 1]);
    expect(objects.cluster.metadata.managedFields).toEqual(recorded.cluster.metadata.managedFields);
  });
});

describe("backup", () => {
  const ending = (phases: string[]) => (all: any) =>
    all.backups.forEach((each: any, index: number) => (each.status = { phase: phases[index], error: "exit status 4" }));

  test("repeats a failed Backup, but not for ever", async () => {
    const { run, objects } = apiWith(() => 0, ending(["failed", "completed"]));
    await run("backup");
    expect(objects.backups).toHaveLength(2);
    await expect(apiWith(() => 0, ending(["failed", "failed", "failed"])).run("backup")).rejects.toThrow(
      "the Backup database-update-2 has failed: exit status 4. Check the bucket",
    );
  });

  test("writes nothing into a folder that refuses the WAL", async () => {
    const { run, objects } = apiWith(({ cluster }) =>
      setCondition(cluster, "ContinuousArchiving", { status: "False" }),
    );
    await expect(run("backup")).rejects.toThrow("the WAL doesn't reach the bucket");
    expect(objects.backups).toEqual([]);
  });

  test("waits for the sidecar when backups are added", async () => {
    const { run, objects } = apiWith(({ cluster, pods }) => {
      cluster.spec.plugins = [{ name: "barman-cloud.cloudnative-pg.io" }];
      pods[0].spec.initContainers = [];
    });
    await expect(run("backup")).rejects.toThrow("database-1 has no backup sidecar");
    expect(objects.backups).toEqual([]);
  });
});

test("extensions fails with the operator's reason, also if an older list was applied", async () => {
  const extensions = [{ name: "postgis", applied: false, message: "is not available" }];
  const database = { metadata: { name: "app", generation: 2 }, status: { applied: true, observedGeneration: 1 } };
  const { run } = apiWith(
    ({ databases }) => databases.push(database),
    () => Object.assign(database.status, { applied: false, extensions }),
  );
  await expect(run("extensions", ["app"])).rejects.toThrow("postgis: is not available");
});

describe("if any request fails", () => {
  /** In each pause the operator does all that was asked of it. */
  function operate(objects: any): void {
    objects.pods = Array.from({ length: objects.cluster.spec.instances }, () => recorded.pods[0]);
    for (const backup of objects.backups) backup.status = recorded.completedBackup.status;
    objects.databases = [recorded.appliedDatabase];
  }

  test.each([
    ["prepare", { instances: 3, size: "2Gi" }],
    ["ready", {}],
    ["backup", {}],
    ["extensions", [recorded.appliedDatabase.metadata.name]],
  ])("%s retries or fails", async (step, settings) => {
    const { run, recordings } = apiWith((objects) => (objects.pods = []), operate);
    await run(step, settings);
    await expectSafeUnderFaults(step, takeStep, recordings);
  });
});
