import fc from "fast-check";
import { plannedFile } from "../planned";
import { servicesBeforeJobs } from "./before-jobs";

const image = (name: string) => `ghcr.io/acme/${name}:1.0.0`;
const service = (name: string, calls: string[] = [], further: object = {}) => ({
  ...{ name, image: image(name), dependencies: calls.map((called) => ({ service: called })) },
  ...further,
});
const migrate = { name: "migrate", like: "api", args: ["migrate"], runs: "before-update" };

function firstOf(services: object[], jobs: object[] = [migrate], further: object = {}): string[] {
  return servicesBeforeJobs({ environment: "dev", regions: [{ name: "here" }], services, jobs, ...further });
}

test("a job finds the database that it migrates, and what that needs", () => {
  const stores = [service("db", ["disk"]), service("disk"), service("mail")];
  expect(firstOf([service("api", ["db"]), ...stores])).toEqual(["db", "disk"]);
  expect(firstOf([service("api", ["db"]), ...stores], [{ ...migrate, runs: "once" }])).toEqual([]);
});

test("other parts of the application wait for the job, unless it says that it calls them", () => {
  const shop = [
    service("api", ["db", "catalog", "checkout", "worker", "mail"]),
    service("catalog", ["db"]),
    service("checkout", ["catalog"]),
    service("worker", [], { image: image("api") }),
    ...[service("mail"), service("db")],
  ];
  expect(firstOf(shop)).toEqual(["db", "mail"]);
  const dependencies = [{ service: "checkout" }];
  expect(firstOf(shop, [{ ...migrate, dependencies }])).toEqual(["catalog", "checkout", "db"]);
});

const password = { name: "shop", key: "password" };
const external = {
  dialect: "postgresql",
  writerHost: "db.example.com",
  username: "shop",
  password,
  connectionBudget: 500,
};
const database = { engine: "external", keyspaces: [{ name: "shop" }], external: { product: "other", ...external } };

test.each([
  ["keyspace", { database: { keyspace: "shop" } }, { database }],
  ["host outside", { externalHosts: [{ host: "db.example.com", protocol: "tcp", port: 5432 }] }, {}],
])("so does a service with the same %s", (_what, store, further) => {
  const services = [service("api", ["catalog"], store), service("catalog", [], store)];
  expect(firstOf(services, [migrate], further)).toEqual([]);
});

test("without a mesh the variables say what a job calls", () => {
  const configuration = { DATABASE_URL: "jdbc:postgresql://db/shop", QUEUE: "queue", MODE: "fast" };
  const services = [service("api", [], { configuration }), service("db"), service("queue"), service("web")];
  expect(firstOf(services)).toEqual(["db", "queue"]);
});

test.each([
  ["a database's name", { DB_HOST: "db.example.com", DB_NAME: "order" }],
  ["an account", { DATABASE_URL: "postgres://order@db.example.com/order" }],
  ["a host elsewhere", { DB_HOST: "order.db.example.com" }],
])("%s isn't a call", (_what, configuration) => {
  const job = { name: "migrate", image: image("migrations"), runs: "before-update", configuration };
  expect(firstOf([service("order", [], { configuration })], [job])).toEqual([]);
});

test("a job that calls a service doesn't bring it before another job's migration", () => {
  const announce = { name: "announce", image: image("announce"), runs: "before-update" };
  const jobs = [migrate, { ...announce, dependencies: [{ service: "api" }, { service: "mail" }] }];
  expect(firstOf([service("api"), service("mail")], jobs)).toEqual(["mail"]);
});

test("what a job prepares never comes before it, and what comes first has all that it calls", () => {
  const names = ["a", "b", "c", "d", "e", "f"];
  // Each calls only later ones, because a cycle is refused.
  const graph = fc.tuple(...names.map((_, index) => fc.subarray(names.slice(index + 1))));
  fc.assert(
    fc.property(graph, fc.constantFrom(...names), (calls, like) => {
      const services = names.map((name, index) => service(name, calls[index]));
      const callsOf = (name: string): string[] => calls[names.indexOf(name)] ?? [];
      const first = firstOf(services, [{ ...migrate, like }]);
      expect(first).not.toContain(like);
      for (const name of first) {
        expect(first).toEqual(expect.arrayContaining(callsOf(name)));
        expect(callsOf(like).filter((called) => callsOf(name).includes(called))).toEqual([]);
      }
      // A database calls nobody, so nothing keeps it waiting.
      expect(first).toEqual(expect.arrayContaining(callsOf(like).filter((called) => callsOf(called).length === 0)));
    }),
  );
});

test("the database is created before the job, which has rights there, and the others after it", async () => {
  const services = [
    service("api", ["db"], { port: 8080 }),
    service("db", [], { protocol: "tcp" }),
    service("web", ["api"]),
  ];
  const { resources } = await plannedFile("shop", {
    config: { "omega:services": services, "omega:jobs": [migrate] },
    secrets: [],
  });
  const names = resources.map(({ name }) => name);
  const order = ["db-service", "db-deployment", "migrate-run", "api-service", "api-deployment"];
  expect(names.filter((name) => order.includes(name))).toEqual(order);
  expect(names.indexOf("db-from-migrate")).toBeGreaterThan(-1);
  expect(names.indexOf("db-from-migrate")).toBeLessThan(names.indexOf("migrate-run"));
});
