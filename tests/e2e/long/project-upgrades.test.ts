// Real: Pulumi's CLI and engine, and the API server. Pods and operators are simulated.

import { cpSync } from "node:fs";
import { join } from "node:path";
import type { Sketch } from "../../components/builder/front-ends";
import { EditedProject } from "../edits/edited-project";
import { succeeded } from "../support";

jest.setTimeout(1_200_000);

let project: EditedProject;
afterEach(() => project.remove());

async function listed(kind: string, field: string): Promise<string[]> {
  const values = await project.kubectl("get", kind, "--all-namespaces", "-o", `jsonpath={.items[*].${field}}`);
  if (values === "") throw new Error(`No ${kind} have ${field}.`);
  return values.split(" ");
}

/** The identities of objects, which a replacement changes, and the passwords. */
async function dataOf(kinds: string[]): Promise<string[]> {
  const identities = await Promise.all(["namespaces", ...kinds].map((kind) => listed(kind, "metadata.uid")));
  return [...identities.flat(), ...(await listed("secrets", "data.password"))];
}

const releases = ["0.5.0", "0.6.0"] as const;

test.each(releases)("the template of %s keeps PostgreSQL through new defaults and back", async (release) => {
  project = new EditedProject("stack file");
  const template = join(project.root, project.sourcesOf(release), "templates/service");
  for (const name of ["Pulumi.yaml", "Pulumi.dev.yaml", "omega-policies.json", "app"]) {
    cpSync(join(template, name), join(project.root, name), { recursive: true });
  }
  project.edit("Pulumi.yaml", /\$\{\w+\}/g, "books");
  const kinds = ["clusters.postgresql.cnpg.io"];
  await succeeded(project.use(release).update());
  const before = await dataOf(kinds);

  await succeeded(project.use("current").omega("up"));
  expect(await dataOf(kinds)).toEqual(expect.arrayContaining(before));

  const goBack = project.edit("Pulumi.dev.yaml", /^config:$/m, 'config:\n  omega:defaultsVersion: "0.7.0"');
  expect(await succeeded(project.omega("up"))).toContain("sets defaultsVersion to 0.7.0");
  expect(await dataOf(kinds)).toEqual(expect.arrayContaining(before));
  expect(await succeeded(project.update())).toContain("nothing changes");

  goBack();
  expect(await succeeded(project.omega("up"))).toContain(`sets defaultsVersion to ${release}`);
  expect(await dataOf(kinds)).toEqual(expect.arrayContaining(before));
  expect(await succeeded(project.update())).toContain("nothing changes");
});

test.each(releases)("a program of %s keeps all stores and a volume through new defaults and back", async (release) => {
  project = new EditedProject("program");
  const released: Sketch = {
    // 0.5.0 has no such argument.
    defaultsVersion: release === "0.5.0" ? undefined : release,
    namespace: "shop",
    database: { engine: "vitess", keyspaces: [{ name: "shop", tables: [] }] },
    events: { topics: [{ name: "orders", events: ["order.*"], partitions: 5 }] },
    cache: {},
    services: [
      { name: "files", volume: "/data", consumes: ["order.created"] },
      { name: "web", keyspace: "shop", cache: true, publishes: ["order.*"], calls: ["files"], paths: ["/"] },
    ],
  };
  const kinds = ["vitessclusters", "kafkas", "kafkatopics", "kafkausers", "dragonflies", "persistentvolumeclaims"];
  await succeeded(project.apply(released, release));
  const before = await dataOf(kinds);
  const partitions = await listed("kafkatopics", "spec.partitions");

  for (const sketch of [released, { ...released, defaultsVersion: "0.7.0" }, released]) {
    await succeeded(project.apply(sketch));
    expect(await dataOf(kinds)).toEqual(expect.arrayContaining(before));
    expect(await listed("kafkatopics", "spec.partitions")).toEqual(partitions);
  }
  expect(await succeeded(project.update())).toContain("nothing changes");
});
