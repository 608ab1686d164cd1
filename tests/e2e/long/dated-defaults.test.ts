import type { Sketch } from "../../components/builder/front-ends";
import { EditedProject } from "../edits/edited-project";
import { succeeded } from "../support";

// Real: Pulumi's CLI and engine, and the API server. Pods and operators are simulated.

jest.setTimeout(1_200_000);

const events = { topics: [{ name: "orders", events: ["order.*"] }] };
const database: NonNullable<Sketch["database"]> = { engine: "vitess", keyspaces: [{ name: "shop", tables: [] }] };
const services = [{ name: "web", keyspace: "shop", publishes: ["order.*"] }];
const released: Sketch = { namespace: "shop", events, database, services };
const raised: Sketch = { ...released, defaultsVersion: "0.6.0" };

const project = new EditedProject("stack file");

const listed = (kinds: string, field: string): Promise<string> =>
  project.kubectl("get", kinds, "--all-namespaces", "-o", `jsonpath={.items[*].${field}}`);
const stores = (): Promise<string> => listed("kafkas,kafkatopics,kafkausers,vitessclusters", "metadata.uid");
const etcdAffinity = (): Promise<string> => listed("vitessclusters", "spec.globalLockserver.etcd.affinity");
const passwords = (): Promise<string> => listed("secrets", "data.password");

beforeAll(() => succeeded(project.apply(released, "0.4.0")));
afterAll(() => project.remove());

test("a released stack that raises its version keeps its stores, users, passwords and backups", async () => {
  const before = [await stores(), await etcdAffinity(), await passwords()];
  expect(before).not.toContain("");

  const output = await succeeded(project.apply(raised));

  expect([await stores(), await etcdAffinity(), await passwords()]).toEqual(before);
  expect(await listed("cronjobs", "metadata.name")).not.toContain("prune-backups");
  for (const key of ["usersWithBrokers", "etcdAcrossZones", "deleteExpired"]) {
    expect(output).toContain(`${key}: stays false`);
  }
  expect(project.state().join()).toContain("cluster-identity");
});

test("switches that the stack has set stay on after their keys are removed", async () => {
  const switched = { ...database, etcdAcrossZones: true, deleteExpired: true };
  await succeeded(project.apply({ ...raised, database: switched }));

  await succeeded(project.apply(raised));

  expect(await etcdAffinity()).toContain("requiredDuringScheduling");
  expect(await listed("cronjobs", "metadata.name")).toContain("prune-backups");
});
