import * as pulumi from "@pulumi/pulumi";
import type { PlannedResource } from "../../../cli/plan/plan";
import { Database, EventStream, Job, Mesh, Service } from "../../../components";
import type { Inputs } from "../service/made";
import { findingsOf, objectsOf, resourcesOf } from "./planned";
import { updateOf } from "../builder/next-update";

const image = "registry.example.com/web:1.0.0";
const named = (resources: PlannedResource[], name: string) => resources.find((each) => each.name === name)!;
const propsOf = (resources: PlannedResource[], name: string): Inputs => named(resources, name).props;

function withJobs(given: pulumi.Input<string> = image, configuration: Record<string, pulumi.Input<string>> = {}) {
  const mesh = new Mesh("books");
  const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "books" }] });
  const search = new Service("search", { mesh, image: "registry.example.com/search:1.0.0" });
  const app = { mesh, image: given, uses: [database] };
  new Service("web", { ...app, configuration });
  new Job("migrate", { ...app, uses: [database, search], args: ["migrate"], runs: "before-update" });
  new Job("clean", { ...app, args: ["clean"], runs: "after-update" });
  new Job("report", { ...app, args: ["report"], runs: "0 3 * * *" });
}

describe("a service with a migration, a job after its update and a scheduled job", () => {
  let resources: PlannedResource[];
  beforeAll(async () => {
    resources = await resourcesOf(withJobs, {}, "dev");
  });

  test("the migration waits for the service that it calls, and the other service waits for the migration", async () => {
    const update = await updateOf(withJobs);
    expect(update.awaitedBy("migrate-run")).toContain("search-deployment");
    expect(update.awaitedBy("web-deployment")).toContain("migrate-run");
    expect(update.awaitedBy("search-deployment")).not.toContain("migrate-run");
  });

  test("the database and the callee admit the jobs, and the pack has no finding", () => {
    const ofDatabase = objectsOf(resources, "NetworkPolicy").filter(
      ({ metadata }) => metadata.namespace === "books-database",
    );
    for (const job of ["migrate", "clean", "report"]) expect(JSON.stringify(ofDatabase)).toContain(`"${job}"`);
    expect(objectsOf(resources, "AuthorizationPolicy").map(({ metadata }) => metadata.name)).toContain(
      "search-from-migrate",
    );
    expect(findingsOf(resources)).toEqual([]);
  });

  test("a schedule gives a CronJob with the database's variables", () => {
    const { schedule, jobTemplate } = propsOf(resources, "report-schedule").spec;
    expect(schedule).toBe("0 3 * * *");
    expect(JSON.stringify(jobTemplate)).toContain("DATABASE_URL");
  });
});

test("a job after the update waits for pods of another revision, which follows an Output image and ignores a secret", async () => {
  const revisionWith = async (tag: string, key: string): Promise<string> => {
    const program = () => withJobs(pulumi.output(`registry.example.com/web:${tag}`), { KEY: pulumi.secret(key) });
    const resources = await resourcesOf(program, {}, "dev");
    const revision = propsOf(resources, "web-deployment").spec.template.metadata.labels["omega-platform/revision"];
    expect(JSON.stringify(propsOf(resources, "clean-run").spec.template.spec.affinity)).toContain(revision);
    return revision;
  };
  const first = await revisionWith("1.0.0", "one");
  expect(await revisionWith("1.0.0", "two")).toBe(first);
  expect(await revisionWith("1.0.1", "one")).not.toBe(first);
});

test("a wrong schedule, a subscription and a service's name are reported together", async () => {
  const planning = updateOf(() => {
    const mesh = new Mesh("books");
    const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
    new Service("web", { mesh, image, uses: [events.with({ publishes: ["order.*"] })] });
    new Job("web", { mesh, image, runs: "once" });
    new Job("mail", { mesh, image, runs: "nightly", uses: [events.with({ consumes: ["order.created"] })] });
  });
  await expect(planning).rejects.toThrow(
    /Job "web": name: "web" is also the name of Service "web".*\n.*Job "mail": runs: .*\n.*Job "mail": uses\[0\].consumes: needs pods that stay/,
  );
});
