import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { writeManifests } from "../../plan/manifest-folder";
import { type Manifests, manifestsOf } from "../../plan/manifests";
import { planProgram } from "../../plan/plan";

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
  // As Kubernetes reads it.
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

test("files of an earlier run are replaced, and others never", () => {
  const path = join(folder, "deploy");
  writeManifests(path, new Map(["1_a.yaml", "argo-cd/b.yaml"].map((name) => [name, "a: 1\n"])));
  writeManifests(path, new Map([["1_c.yaml", "c: 1\n"]]));
  expect(readdirSync(path).sort()).toEqual(["1_c.yaml", "argo-cd"]);
  expect(readdirSync(join(path, "argo-cd"))).toEqual([]);

  writeFileSync(join(path, "notes.md"), "mine");
  const again = () => writeManifests(path, new Map([["1_d.yaml", "d: 1\n"]]));
  expect(again).toThrow(/contains notes.md, which this command didn't write. Name a new folder/);
  expect(existsSync(join(path, "1_d.yaml"))).toBe(false);
  expect(readFileSync(join(path, "notes.md"), "utf8")).toBe("mine");
  expect(() => writeManifests(join(path, "notes.md"), new Map())).toThrow(/is no folder/);
});
