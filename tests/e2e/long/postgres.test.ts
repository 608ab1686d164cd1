import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parse, stringify } from "yaml";
import { send } from "../../../examples/shop/run/http";
import { projectRoot } from "../../../cli/shared/paths";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import type { Image } from "../../../cli/rehearsal/cluster/nodes/image-archive";
import { importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { pythonWith } from "../../../cli/rehearsal/cluster/nodes/postgres-images";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { healthy } from "../../components/database/cloudnative-pg/alert-scenarios";
import { provideTools } from "../../harness/tools";
import { ProjectCopy, succeeded } from "../support";
import { backupKey, backups, startBucket } from "./bucket";

// The engine postgres with real pods, the real operator and its plug-in, and SeaweedFS as the bucket. In each group a test goes on from
// the one before it.

jest.setTimeout(1_800_000);

const image = "omega.local/notes:1";

const web = {
  ...{ name: "web", image, port: 8000, database: {}, replicas: 1 },
  command: ["python3", "-m", "gunicorn", "--bind=:8000", "--threads=4", "django.core.wsgi:get_wsgi_application()"],
};
const migrate = {
  name: "migrate",
  like: "web",
  runs: "before-update",
  command: ["python3", "-m", "django", "migrate"],
};

/** The settings that the manual shows for a restore, with this test's bucket. */
function restoreOfManual(): { backups: object; restore: object } {
  const page = readFileSync(join(projectRoot, "docs/operations/disaster-recovery.md"), "utf8");
  const [, block = ""] = /### After the loss of the cluster.*?```yaml\n(.*?)```/s.exec(page) ?? [];
  const { postgres } = parse(block)["omega:database"];
  return { ...postgres, backups: { ...postgres.backups, ...backups } };
}

const environment = { OMEGA_NODES: "real" };

async function djangoImage(): Promise<Image> {
  const python = await pythonWith((await provideTools(["django"])).django);
  return {
    ...{ name: image, user: "1000", workingFolder: "/app" },
    files: { ...python.files, "/app": join(__dirname, "django") },
    environment: { ...python.environment, DJANGO_SETTINGS_MODULE: "settings" },
  };
}

/** A project of its own for a group of tests. */
function projectWithBucket() {
  const project = new ProjectCopy();
  const paths = rehearsalPaths(project.rehearsal);
  const cluster = join(paths.controlPlanes, realCluster);
  beforeAll(() => {
    // They inherit from the sample's file with this name.
    for (const file of readdirSync(project.root)) if (file.startsWith("Pulumi.prod")) rmSync(join(project.root, file));
  });
  afterAll(() => project.remove());

  /** An empty cluster. The bucket keeps its files outside of it. */
  async function startCluster(images: Image[] = []): Promise<void> {
    const tools = await provideNodeTools();
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes: { count: 3, tools } });
    if (images.length > 0) importImages(cluster, images, tools);
    await startBucket(cluster, join(project.root, "bucket"));
  }

  async function writeSections(stack: string, sections: object, key = backupKey): Promise<void> {
    const hasKey = JSON.stringify(sections).includes("accessKeyId");
    const databaseBackupKey = hasKey ? { secure: "encrypted" } : undefined;
    const all = { networkPolicy: { enabled: true }, databaseBackupKey, ...sections };
    const config = Object.fromEntries(Object.entries(all).map(([name, value]) => [`omega:${name}`, value]));
    writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
    const argv = ["set", "--secret", "omega:databaseBackupKey", key];
    if (hasKey) await succeeded(project.omega("config", { stack, argv }));
  }

  return { project, cluster, startCluster, writeSections };
}

const operators = { certManager: false, cloudNativePg: false, barmanCloud: false };

function onNodes(): void {
  const { project, cluster, startCluster, writeSections } = projectWithBucket();
  const writeStack = (stack: string, postgres: object, further: object = {}) =>
    writeSections(stack, {
      database: { engine: "postgres", gibibytes: 1, postgres },
      ...{ services: [web], jobs: [migrate], ...further },
    });

  const inDatabase = (...argv: string[]) => project.kubectl("-n", "prod-database", ...argv);
  const inInstance = (pod: string, ...argv: string[]) => inDatabase("exec", pod, "-c", "postgres", "--", ...argv);
  const sql = async (pod: string, statement: string) => (await inInstance(pod, "psql", "-Atc", statement)).trim();
  const status = (field: string) =>
    inDatabase("get", "clusters.postgresql.cnpg.io/database", "-o", `jsonpath={.status.${field}}`);
  const primary = () => status("currentPrimary");

  /** By Python in the service's pod, which also works in a mesh. */
  async function fetchInPod(namespace: string, url: string, body = ""): Promise<string> {
    const script =
      "import sys, urllib.request as u; print(u.urlopen(sys.argv[1], sys.argv[2].encode() or None, 20).read().decode())";
    const exec = ["-n", namespace, "exec", "deployment/web", "--container", "web", "--"];
    return project.kubectl(...exec, "python3", "-c", script, url, body);
  }
  const notesUrl = "http://127.0.0.1:8000/notes";
  const notesIn = async (namespace: string, query = ""): Promise<string[]> =>
    JSON.parse(await fetchInPod(namespace, `${notesUrl}${query}`));

  let port = 0;
  /** Texts whose commit Django has confirmed. */
  const committed: string[] = [];
  async function write(text: string): Promise<boolean> {
    const call = { method: "POST", path: "/notes", body: text, signal: AbortSignal.timeout(20_000) };
    const isCommitted = (await send(port, call).catch(() => undefined))?.status === 201;
    if (isCommitted) committed.push(text);
    return isCommitted;
  }
  function lostOf(notes: string[], expected = committed): string[] {
    const found = new Set(notes);
    return expected.filter((text) => !found.has(text));
  }

  test("its migration runs, and it writes with nothing but DATABASE_URL", async () => {
    await startCluster([await djangoImage()]);
    await writeStack("prod", { backups });
    const output = await succeeded(project.omega("up", { stack: "prod", environment }));
    port = Number(/web: http:\/\/127\.0\.0\.1:(\d+)/.exec(output)?.[1]);
    for (const text of ["Zebra", "Éclair", "apple"]) expect(await write(text)).toBe(true);
    expect(await notesIn("prod")).toEqual(["apple", "Éclair", "Zebra"]);
    expect(await notesIn("prod", `?containing=${encodeURIComponent("éCLAIR")}`)).toEqual(["Éclair"]);
    expect(await status("readyInstances")).toBe("3");
  });

  test("the primary exports what the alerts read", async () => {
    const script = "import urllib.request as u; print(u.urlopen('http://127.0.0.1:9187/metrics').read().decode())";
    const metrics = await inDatabase(
      "exec",
      await primary(),
      "-c",
      "plugin-barman-cloud",
      "--",
      "python3",
      "-c",
      script,
    );
    const names = Object.keys(healthy).map((series) => series.slice(0, series.indexOf("{")));
    expect(names.filter((name) => !new RegExp(`^${name}[{ ]`, "m").test(metrics))).toEqual([]);
    expect(metrics).toContain('cnpg_pg_settings_setting{name="max_connections"} 100');
  });

  test("no committed row is lost when the primary is killed under load while one replica lags", async () => {
    const old = await primary();
    // Of two equal replicas the operator would take the first.
    const [lagging = "", current = ""] = ["database-1", "database-2", "database-3"].filter((pod) => pod !== old);
    const signal = (pod: string, name: string, pids: string) => inInstance(pod, "sh", "-c", `kill -${name} ${pids}`);
    const receiver = await sql(lagging, "SELECT pid FROM pg_stat_wal_receiver");
    await signal(lagging, "STOP", receiver);
    // More than its socket holds, so that the following rows never reach it.
    await sql(old, "SELECT pg_logical_emit_message(true, 'filler', repeat('x', 20000000))");

    let isWriting = true;
    const writers = [1, 2, 3, 4].map(async (writer) => {
      for (let count = 0; isWriting; count++) if (!(await write(`row ${writer} ${count}`))) await sleep(200);
    });
    const moreCommits = (count: number) => {
      const wanted = committed.length + count;
      return waitFor(`${count} more commits`, async () => committed.length >= wanted, 600);
    };
    try {
      await moreCommits(200);
      const count = (pod: string) => inInstance(pod, "psql", "-d", "app", "-Atc", "SELECT count(*) FROM notes_note");
      expect(Number(await count(lagging))).toBe(3);
      const node = await inDatabase("get", "pod", old, "-o", "jsonpath={.spec.nodeName}");
      const postmaster = await sql(old, "SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)");
      // Its container ends with it, and so may this command.
      await signal(old, "KILL", postmaster).catch(() => undefined);
      await inDatabase("delete", "pod", old, "--force", "--grace-period=0");
      // Its volume is on this node, so the instance can't come back. Before the kill this would cause an orderly switchover.
      await project.kubectl("cordon", node);
      // The operator promotes nobody while a replica still receives.
      await signal(lagging, "CONT", receiver);
      await waitFor("another primary", async () => (await sleep(1000), (await primary()) !== old), 600);
      expect(await primary()).toBe(current);
      await moreCommits(200);
      await project.kubectl("uncordon", node);
    } finally {
      isWriting = false;
      await Promise.all(writers);
    }
    expect(lostOf(await notesIn("prod"))).toEqual([]);
    await inDatabase(
      "wait",
      "clusters.postgresql.cnpg.io/database",
      "--for=jsonpath={.status.readyInstances}=3",
      "--timeout=10m",
    );
  });

  let beforeMistake = "";

  test("after the loss of the whole cluster, the manual's steps restore every archived row, here into a mesh", async () => {
    const pod = await primary();
    beforeMistake = await sql(pod, `SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
    expect(await write("a mistake")).toBe(true);
    // Instead of waiting five minutes.
    const segment = await sql(pod, "SELECT pg_walfile_name(pg_switch_wal() - 1)");
    const isArchived = async () => (
      await sleep(1000),
      (await sql(pod, "SELECT last_archived_wal FROM pg_stat_archiver")) >= segment
    );
    await waitFor("the last WAL segment in the bucket", isArchived, 300);
    await succeeded(project.omega("stop"));
    rmSync(cluster, { recursive: true });

    await startCluster([await djangoImage()]);
    const services = [{ ...web, externalHosts: [{ host: "api.example.com" }] }];
    await writeStack("prod", { ...restoreOfManual(), highAvailability: false }, { services });
    await succeeded(project.omega("refresh", { stack: "prod", environment }));
    await succeeded(project.omega("up", { stack: "prod", environment }));
    expect(
      await project.kubectl("-n", "prod", "get", "pods", "-l", "app.kubernetes.io/name=web", "-o", "yaml"),
    ).toContain("istio-proxy");
    expect(lostOf(await notesIn("prod"))).toEqual([]);
    await fetchInPod("prod", notesUrl, "after the restore");
    expect(await notesIn("prod")).toContain("after the restore");
  });

  test("another stack under the same operator gets the rows of a point in time, with passwords of its own", async () => {
    const { restore } = restoreOfManual();
    await writeStack("rescue", { backups, restore: { ...restore, targetTime: beforeMistake } }, { operators });
    await succeeded(project.update({ stack: "rescue", environment }));
    expect(lostOf(await notesIn("rescue"))).toEqual(["a mistake"]);
  });
}

function changes(): void {
  const { project, startCluster, writeSections } = projectWithBucket();
  const sectionsWith = (postgres: object, further: object = {}) => {
    const keyspaces = [{ name: "app", extensions: ["vector", "cube", "earthdistance"] }];
    return { database: { engine: "postgres", gibibytes: 1, keyspaces, postgres, ...further } };
  };
  async function update(postgres: object, further: object = {}, key = backupKey) {
    await writeSections("dev", sectionsWith(postgres, further), key);
    return project.update({ environment });
  }
  const get = (object: string, path: string, stack = "dev") =>
    project.kubectl("-n", `${stack}-database`, "get", object, "-o", `jsonpath={${path}}`);
  const ofCluster = (path: string, stack = "dev") => get("clusters.postgresql.cnpg.io/database", path, stack);
  const sql = async (statement: string, stack = "dev") => {
    const pod = ["-n", `${stack}-database`, "exec", "database-1", "-c", "postgres"];
    return (await project.kubectl(...pod, "--", "psql", "-d", "app", "-qAtc", statement)).trim();
  };

  test("the owner of a keyspace uses extensions that only a superuser can create", async () => {
    await startCluster();
    await succeeded(update({}));
    await sql("SET ROLE owner_app; CREATE TABLE items (place vector(2)); INSERT INTO items VALUES ('[3,4]')");
    expect(await sql("SET ROLE owner_app; SELECT place <-> '[0,0]', earth() FROM items")).toBe("5|6378168");
  });

  test("a disk that can't grow fails the update, and the Cluster keeps its size", async () => {
    const { code, output } = await update({}, { gibibytes: 2 });
    expect([code, output]).toEqual([1, expect.stringMatching(/the volume database-1 can't grow to 2Gi.*resize/)]);
    expect(await ofCluster(".spec.storage.size")).toBe("1Gi");
  });

  test("backups that are added with a wrong key fail the update, and the next one takes a backup", async () => {
    const { code, output } = await update({ backups }, {}, "wrong");
    expect([code, output]).toEqual([1, expect.stringContaining("Check the bucket, the key")]);
    // Also without its extensions, which stay.
    await succeeded(update({ backups }, { keyspaces: [{ name: "app" }] }));
    expect(await get("backups.postgresql.cnpg.io", ".items[*].status.phase")).toContain("completed");
    expect(await sql("SELECT count(*) FROM pg_extension WHERE extname IN ('vector', 'earthdistance')")).toBe("2");
  });

  test("commits wait for a replica only once there are two, and one instance needs none again", async () => {
    const state = "SELECT current_setting('synchronous_standby_names') <> '', count(*) FROM pg_stat_replication";
    const states = new Set<string>();
    const growth = succeeded(update({ backups, highAvailability: true }));
    for (let isOver = false; !isOver;) {
      isOver = await Promise.race([growth.then(() => true), sleep(1000, false)]);
      states.add(await sql(state));
    }
    expect([...states].filter((each) => each.startsWith("t"))).toEqual(["t|2"]);
    expect(await ofCluster(".status.readyInstances")).toBe("3");

    await succeeded(update({ backups }));
    expect(await sql(state)).toBe("f|0");
    expect(await ofCluster(".status.instances")).toBe("1");
  });

  test("a restore gets the rows, and the preview of its first update accepts the removal of restore", async () => {
    await writeSections("rescue", { ...sectionsWith({ backups, restore: { folder: "dev" } }), operators });
    await succeeded(project.update({ stack: "rescue", environment }));
    await writeSections("rescue", { ...sectionsWith({ backups }), operators });
    const output = await succeeded(project.omega("up", { stack: "rescue", environment }));
    expect(output).not.toContain("may refuse this preview");
    expect(await ofCluster(".spec.bootstrap.recovery", "rescue")).toBe("");
    expect(await sql("SELECT place FROM items", "rescue")).toBe("[3,4]");
  });
}

const obstacle = obstacleOfMachine();
if (obstacle === undefined) {
  describe("Django on CloudNativePG", onNodes);
  describe("changes of a running database", changes);
} else test.skip(`CloudNativePG: ${obstacle}`, () => undefined);
