import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandLineOf, ProjectCopy, succeeded } from "./support";

jest.setTimeout(600_000);

const stack = "podinfo";
const stackFile = `config:
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
`;

const foreign = (kind: string, spec: object, apiVersion = "v1") => ({
  ...{ apiVersion, kind, spec },
  metadata: { name: "billing", namespace: "billing", labels: { app: "billing" } },
});
const containers = [{ name: "billing", image: "registry.example.com/billing:1", ports: [{ containerPort: 80 }] }];
/** An application that was there before. */
const application = {
  apiVersion: "v1",
  kind: "List",
  items: [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: "billing" } },
    foreign("Service", { selector: { app: "billing" }, ports: [{ port: 80 }] }),
    foreign(
      "Deployment",
      {
        replicas: 3,
        selector: { matchLabels: { app: "billing" } },
        template: { metadata: { labels: { app: "billing" } }, spec: { containers } },
      },
      "apps/v1",
    ),
  ],
};

interface List {
  items: { kind: string; metadata: { name: string; uid: string; generation?: number }; spec: object }[];
}

describe("three lines, on a cluster without zones that has another application", () => {
  const project = new ProjectCopy();
  afterAll(() => project.remove());

  const billing = async () =>
    (await project.json<List>("-n", "billing", "get", "deployment,service,pod")).items
      .map(({ kind, metadata: { name, uid, generation }, spec }) => ({ kind, name, uid, generation, spec }))
      .sort((one, other) => (one.uid < other.uid ? -1 : 1));
  const names = async (kinds: string) => (await project.kubectl("get", kinds, "-o", "name")).trim().split("\n").sort();
  const clusterWide = "namespaces,priorityclasses,clusterroles,crds";

  let others: Awaited<ReturnType<typeof billing>> = [];
  let before: string[] = [];

  beforeAll(async () => {
    writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stackFile);
    // It starts the cluster.
    // The later commands have no passphrase of the user's, and still open the stack.
    await succeeded(project.omega("env", { stack, environment: { PULUMI_CONFIG_PASSPHRASE: "of other stacks" } }));
    await project.kubectl("label", "nodes", "--all", "topology.kubernetes.io/zone-", "topology.kubernetes.io/region-");
    const file = join(project.root, "billing.json");
    writeFileSync(file, JSON.stringify(application));
    await project.kubectl("apply", "-f", file);
    await project.kubectl("-n", "billing", "rollout", "status", "deployment/billing", "--timeout=120s");
    [others, before] = [await billing(), await names(clusterWide)];
  });

  test("an update whose output nobody reads ends with 0", async () => {
    const child = spawn(process.execPath, commandLineOf("up", stack), {
      cwd: project.root,
      env: project.environment(),
    });
    child.stdout.destroy();
    child.stderr.destroy();
    expect(await once(child, "exit")).toEqual([0, null]);
  });

  test("the service comes up", async () => {
    await succeeded(project.omega("up", { stack }));
    await project.kubectl("-n", stack, "rollout", "status", "deployment/podinfo", "--timeout=120s");
    const { items } = await project.json<List>("-n", stack, "get", "pods");
    expect(items).toHaveLength(2);
  });

  test("nothing else has changed", async () => {
    expect(await billing()).toEqual(others);
    expect(await names(clusterWide)).toEqual([...before, `namespace/${stack}`].sort());
  });

  test("it goes again, and leaves the cluster as it was", async () => {
    await succeeded(project.omega("down", { stack }));
    expect(await names(clusterWide)).toEqual(before);
    expect(await billing()).toEqual(others);
  });
});
