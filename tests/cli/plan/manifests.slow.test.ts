import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { ServiceJob } from "../../../components";
import { writeManifests } from "../../../cli/plan/manifest-folder";
import { type Manifests, manifestsOf } from "../../../cli/plan/manifests";
import { planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { platform } from "../../../stacks";
import { quietly } from "../../stacks/planned";

const folder = mkdtempSync(join(tmpdir(), "omega-manifests-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function written(program: () => void): Promise<Manifests> {
  const file = { config: {}, secrets: [] };
  const { resources } = await planProgram(async () => program(), "test", file, true, undefined, false);
  return manifestsOf(resources);
}

test("each object has a file, whose name depends on no other", async () => {
  const configMap = (name: string, data: Record<string, string>) =>
    new kubernetes.core.v1.ConfigMap(name, {
      metadata: { name, namespace: "shop", annotations: { "pulumi.com/skipAwait": "true" } },
      data,
    });
  const { files } = await written(() => {
    configMap("settings", { debug: "on", port: "0o17", time: "12:30:45" });
    new kubernetes.core.v1.Namespace("shop", { metadata: { name: "shop" } });
  });
  expect([...files.keys()]).toEqual(["1_shop.namespace.yaml", "2_shop_settings.configmap.yaml"]);
  const text = files.get("2_shop_settings.configmap.yaml") ?? "";
  // Go's parser takes it for a number, unlike YAML 1.1.
  expect(text).toContain('port: "0o17"');
  expect(parse(text, { version: "1.1" })).toEqual({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "settings", namespace: "shop" },
    data: { debug: "on", port: "0o17", time: "12:30:45" },
  });
});

test("what is secret or unknown has no file, and a reason", async () => {
  const { files, leftOut } = await written(() => {
    const metadata = { namespace: "shop" };
    new kubernetes.core.v1.Secret("psp", { metadata: { ...metadata, name: "psp" }, stringData: { key: "clear" } });
    const data = { key: pulumi.secret("hidden") };
    new kubernetes.core.v1.ConfigMap("key", { metadata: { ...metadata, name: "key" }, data });
    const role = new aws.iam.Role("role", { assumeRolePolicy: "{}" });
    const annotations = { role: role.arn };
    new kubernetes.core.v1.ServiceAccount("cart", { metadata: { ...metadata, name: "cart", annotations } });
  });
  expect([...files]).toEqual([]);
  expect(leftOut).toEqual([
    "ConfigMap shop/key: has secret values",
    "Secret shop/psp: has secret values",
    "ServiceAccount shop/cart: metadata.annotations.role is known only after an update",
  ]);
});

test("a Helm release becomes an Application of Argo CD", async () => {
  const { files } = await written(() => {
    const release = (name: string, args: Partial<kubernetes.helm.v3.ReleaseArgs>) =>
      new kubernetes.helm.v3.Release(name, { name, chart: name, version: "1.2.3", namespace: "tools", ...args });
    release("keda", { repositoryOpts: { repo: "https://charts.example.com" }, values: { replicas: 2 } });
    release("certs", { chart: "oci://registry.example.com/charts/certs" });
  });
  const sources = [...files].map(([name, text]) => {
    const { spec } = parse(text) as { spec: { source: object } };
    return [name, spec.source];
  });
  expect(sources).toEqual([
    [
      "argo-cd/certs.yaml",
      {
        ...{ repoURL: "registry.example.com/charts", chart: "certs", targetRevision: "1.2.3" },
        helm: { releaseName: "certs" },
      },
    ],
    [
      "argo-cd/keda.yaml",
      {
        ...{ repoURL: "https://charts.example.com", chart: "keda", targetRevision: "1.2.3" },
        helm: { releaseName: "keda", valuesObject: { replicas: 2 } },
      },
    ],
  ]);
});

const filesNamed = (...names: string[]): Manifests => ({
  files: new Map(names.map((name) => [name, "a: 1\n"])),
  ...{ leftOut: [], jobs: [], large: [] },
});

test("files of an earlier run are replaced, and others never", () => {
  const path = join(folder, "deploy");
  writeManifests(path, filesNamed("1_a.yaml", "argo-cd/b.yaml"));
  writeManifests(path, filesNamed("1_c.yaml"));
  expect(readdirSync(path).sort()).toEqual(["1_c.yaml", "argo-cd"]);
  expect(readdirSync(join(path, "argo-cd"))).toEqual([]);

  writeFileSync(join(path, "notes.md"), "mine");
  const again = () => writeManifests(path, filesNamed("1_d.yaml"));
  expect(again).toThrow(/contains notes.md, which this command didn't write. Name a new folder/);
  expect(existsSync(join(path, "1_d.yaml"))).toBe(false);
  expect(readFileSync(join(path, "notes.md"), "utf8")).toBe("mine");
  expect(() => writeManifests(join(path, "notes.md"), filesNamed())).toThrow(/is no folder/);
});

test("a folder may have .gitkeep and kustomization.yaml, and keeps them", () => {
  const path = join(folder, "kustomized");
  writeManifests(path, filesNamed("1_a.yaml"));
  for (const name of [".gitkeep", "kustomization.yaml"]) writeFileSync(join(path, name), "mine");
  writeManifests(path, filesNamed("1_b.yaml"));
  expect(readdirSync(path).sort()).toEqual([".gitkeep", "1_b.yaml", "kustomization.yaml"]);
});

test("its own files stay its own with CRLF and a byte-order mark", () => {
  const path = join(folder, "windows");
  writeManifests(path, filesNamed("1_a.yaml", "1_b.yaml"));
  for (const name of readdirSync(path)) {
    writeFileSync(join(path, name), `\uFEFF${readFileSync(join(path, name), "utf8").replaceAll("\n", "\r\n")}`);
  }
  writeManifests(path, filesNamed("1_a.yaml"));
  expect(readdirSync(path)).toEqual(["1_a.yaml"]);
});

const syncOptionsOf = ({ files }: Manifests) =>
  Object.fromEntries(
    [...files].map(([name, text]) => [name, parse(text).metadata.annotations?.["argocd.argoproj.io/sync-options"]]),
  );

test("Argo CD deletes nothing that is protected, nor its namespace or its definition", async () => {
  const manifests = await written(() => {
    for (const name of ["data", "web", "keys"]) new kubernetes.core.v1.Namespace(name, { metadata: { name } });
    const annotations = { "argocd.argoproj.io/sync-options": "Validate=false,Prune=confirm" };
    const topic = {
      apiVersion: "example.com/v1",
      kind: "Topic",
      metadata: { name: "a", namespace: "data", annotations },
    };
    new kubernetes.apiextensions.CustomResource("topic", topic, { protect: true });
    new kubernetes.apiextensions.v1.CustomResourceDefinition("topics", {
      metadata: { name: "topics.example.com" },
      spec: { group: "example.com", names: { kind: "Topic", plural: "topics" }, scope: "Namespaced", versions: [] },
    });
    new kubernetes.core.v1.ConfigMap("page", { metadata: { name: "page", namespace: "web" } });
    // It has no file, but would go with its namespace.
    new kubernetes.core.v1.Secret("key", { metadata: { name: "key", namespace: "keys" } }, { protect: true });
  });
  expect(syncOptionsOf(manifests)).toEqual({
    "1_data.namespace.yaml": "Prune=false,Delete=false",
    "1_keys.namespace.yaml": "Prune=false,Delete=false",
    "1_topics.example.com.customresourcedefinition.apiextensions.k8s.io.yaml": "Prune=false,Delete=false",
    "1_web.namespace.yaml": undefined,
    "2_data_a.topic.example.com.yaml": "Validate=false,Prune=confirm,Delete=false",
    "2_web_page.configmap.yaml": undefined,
  });
});

test("nor a retained namespace, whose data may be another stack's", async () => {
  const manifests = await written(() => {
    new kubernetes.core.v1.Namespace("team", { metadata: { name: "team" } }, { retainOnDelete: true });
  });
  expect(syncOptionsOf(manifests)).toEqual({ "1_team.namespace.yaml": "Prune=false,Delete=false" });
});

test("a large object is applied by the server", async () => {
  const manifests = await written(() => {
    new kubernetes.core.v1.ConfigMap("big", { metadata: { name: "big" }, data: { text: "x".repeat(300_000) } });
  });
  expect(syncOptionsOf(manifests)).toEqual({ "2_big.configmap.yaml": "ServerSideApply=true" });
  expect(writeManifests(join(folder, "large"), manifests)).toEqual([
    "Too large for a client-side apply. Use kubectl apply --server-side:\n  ConfigMap big",
  ]);
});

test("two clusters' objects of one name don't overwrite each other", async () => {
  const program = () => {
    for (const name of ["east", "west"]) {
      const provider = new kubernetes.Provider(name, { context: name });
      new kubernetes.core.v1.ConfigMap(name, { metadata: { name: "region" }, data: { name } }, { provider });
    }
  };
  await expect(written(program)).rejects.toThrow("the stack has two different ConfigMap region");
});

test("after a new image, a job that runs once keeps its pods, and a Job of the user's own is named", async () => {
  const path = join(folder, "jobs");
  const write = async (image: string) => {
    const manifests = await written(() => {
      new ServiceJob("seed", { namespace: "shop", jobName: "seed", image, runsOnce: true, inMesh: false });
      new ServiceJob("migrate", { namespace: "shop", jobName: "migrate", image, inMesh: false });
      const template = { spec: { restartPolicy: "Never", containers: [{ name: "own", image }] } };
      new kubernetes.batch.v1.Job("own", { metadata: { name: "own", namespace: "shop" }, spec: { template } });
    });
    return writeManifests(path, manifests);
  };
  expect(await write("api:1")).toEqual([expect.stringContaining("Keep the folder")]);
  expect(await write("api:2")).toEqual([
    expect.stringMatching(/^Left as they were.*\n  Job shop\/seed-\w+$/),
    expect.stringMatching(/^Changed.*\n  Job shop\/own$/),
  ]);
  const images = readdirSync(path)
    .filter((name) => name.endsWith(".job.batch.yaml"))
    .map((name) => parse(readFileSync(join(path, name), "utf8")).spec.template.spec.containers[0]);
  expect(images.map(({ name, image }) => `${name} ${image}`).sort()).toEqual([
    "migrate api:2",
    "own api:2",
    "seed api:1",
  ]);
});

describe("writeManifests", () => {
  test("replaces the spec of a once job that becomes idle, and keeps it idle afterwards", async () => {
    const path = join(folder, "idle-job");
    const writeJob = async (isIdle: boolean | undefined): Promise<unknown> => {
      const manifests = await written(() => {
        new ServiceJob("seed", { namespace: "shop", image: "api:1", runsOnce: true, isIdle, inMesh: false });
      });
      writeManifests(path, manifests);
      const [file = ""] = readdirSync(path).filter((name) => name.endsWith(".job.batch.yaml"));
      return parse(readFileSync(join(path, file), "utf8")).spec.completions;
    };
    expect(await writeJob(undefined)).toBeUndefined();
    expect(await writeJob(true)).toBe(0);
    expect(await writeJob(undefined)).toBe(0);
  });
});

describe("of a stack", () => {
  const image = "registry.example.com/web:1.0.0";
  async function ofStack(sections: object): Promise<Manifests> {
    const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
    const file = { config, secrets: [] };
    const plan = await quietly(() => planProgram(() => platform(projectRoot), "shop", file, true, undefined, false));
    return manifestsOf(plan.resources);
  }

  const buckets = { default: { bucket: "backups", region: "auto" } };
  test.each([
    [
      { engine: "postgres", postgres: { backups: { bucket: "backups", accessKeyId: "id" } } },
      { databaseBackupKey: "hidden" },
      ["database-backup", "database-prepare", "database-ready", "database-setup"],
    ],
    [
      { engine: "vitess", vitess: { zones: { default: ["a", "b", "c"] }, backups: { buckets } } },
      {},
      ["database-migration", "database-rollout", "database-volumes"],
    ],
  ])("only Secrets lack a file with the database %j", async (database, more, ofDatabase) => {
    const runs = ["after-update", "before-update", "once"];
    const { leftOut, jobs } = await ofStack({
      ...{ database, ...more, cache: {}, secrets: { web: { TOKEN: "hidden" } } },
      services: [{ name: "web", image, database: {}, cache: {}, configuration: { A: "a" } }],
      jobs: runs.map((each) => ({ name: each, like: "web", runs: each })),
      patches: [{ kind: "ConfigMap", name: "before-update", patch: { data: { A: "b" } } }],
    });
    expect(leftOut.filter((line) => !line.startsWith("Secret "))).toEqual([]);
    expect(jobs.map(({ title }) => /\/(.*)-\w+$/.exec(title)?.[1]).sort()).toEqual([...runs, ...ofDatabase].sort());
  });

  test("a Rollout has no owner, whose uid only the cluster knows, and Argo CD leaves it its pods", async () => {
    const { files } = await ofStack({
      ...{ scope: "single", environment: "dev", regions: [{ name: "east" }] },
      observability: { backend: { host: "telemetry.example.com" } },
      services: [{ name: "web", image, release: {} }],
    });
    const { metadata } = parse(files.get("2_shop_web.rollout.argoproj.io.yaml") ?? "");
    expect(metadata).not.toHaveProperty("ownerReferences");
    expect(metadata.annotations["argocd.argoproj.io/sync-options"]).toBe("Prune=false,Delete=false");
  });
});

test("an owner stays if its uid is known", async () => {
  const known = { apiVersion: "v1", kind: "ConfigMap", name: "old", uid: "0b1f" };
  const { files } = await written(() => {
    const { metadata } = new kubernetes.core.v1.ConfigMap("new", { metadata: { name: "new" } });
    const ownerReferences = [known, { ...known, name: "new", uid: metadata.uid }];
    new kubernetes.core.v1.ConfigMap("owned", { metadata: { name: "owned", ownerReferences } });
  });
  expect(parse(files.get("2_owned.configmap.yaml") ?? "").metadata.ownerReferences).toEqual([known]);
});
