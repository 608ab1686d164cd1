import * as omega from "../../../components";
import { refusalOf } from "./refusal";

// `plan` and JavaScript programs check no types.

const image = "registry.example.com/web:1.0.0";
const id = "0123456789abcdef0123456789abcdef";

/** A program with the required arguments of each class, but for one, e.g. `Edge.zone.id`. */
function programWithout(omitted: string): void {
  const [ofClass, ...keys] = omitted.split(/\W+/);
  const create = (kind: keyof typeof omega, args: object) => {
    if (kind === ofClass) {
      const holder = keys.slice(0, -1).reduce((inner, key) => Reflect.get(inner, key), args);
      Reflect.deleteProperty(holder, keys.at(-1)!);
    }
    return Reflect.construct(Reflect.get(omega, kind) as never, [kind.toLowerCase(), args]) as object;
  };
  const mesh = new omega.Mesh("books", { defaultsVersion: "0.7.0" });
  const database = create("Database", { mesh, engine: "postgres", keyspaces: [{ name: "app" }] });
  create("EventStream", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
  const service = create("Service", { mesh, image, uses: [database] });
  create("Job", { mesh, image, runs: "before-update" });
  create("ExistingWorkload", { mesh, namespace: "legacy", matchLabels: { app: "billing" }, uses: [database] });
  const gateway = create("ApiGateway", {
    mesh,
    hosts: ["www.books.example"],
    acme: { email: "admin@books.example", cloudflareToken: "token" },
    routes: [{ path: "/", service, isPublic: true }],
  });
  const location = { latitude: 53, longitude: -8 };
  create("Edge", { gateway, accountId: id, zone: { id, name: "books.example" }, location });
  create("Team", { mesh, routes: [{ path: "/orders", isPublic: true }], clients: [{ service: "order" }] });
}

test("the whole program passes", async () => {
  expect(await refusalOf(() => programWithout(""))).toBe("");
});

test.each([
  "Database.keyspaces",
  "Database.keyspaces[0].name",
  "EventStream.topics",
  "EventStream.topics[0].name",
  "EventStream.topics[0].events",
  "Service.image",
  "Job.image",
  "ApiGateway.hosts",
  "ApiGateway.routes",
  "ApiGateway.routes[0].path",
  "Edge.accountId",
  "Edge.zone",
  "Edge.zone.id",
  "Edge.zone.name",
  "Team.routes[0].path",
  "Team.clients[0].service",
])("a program without %s is told to add it", async (omitted) => {
  const path = omitted.replace(/^\w+\./, "");
  expect(await refusalOf(() => programWithout(omitted))).toContain(
    `invalid arguments: ${path}: is missing: add it, e.g.`,
  );
});

test("all mistakes of a component come at once", async () => {
  const create = () => new omega.ApiGateway("gateway", { mesh: new omega.Mesh("books"), hosts: "a.example" } as never);
  expect(await refusalOf(create)).toContain('hosts: must be a list, e.g. ["www.books.example"]; routes: is missing');
});
