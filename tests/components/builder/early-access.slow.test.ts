import * as omega from "../../../components";
import { authentication } from "../../e2e/access/stacks";
import { checkOf, type FrontEnd, frontEnds, type Update, updateOf } from "./next-update";

type Route = Omit<NonNullable<ConstructorParameters<typeof omega.ApiGateway>[1]["routes"]>[number], "service"> & {
  service?: "web" | "office";
};

const home: Route = { path: "/", isPublic: true };
const admins = { claims: [{ name: "roles", values: ["admin"] }] };
const owners = { claims: [{ name: "roles", values: ["owner"] }] };
const admin = (access: Partial<Route> = {}): Route => ({ path: "/admin", ...access });
const rewriteTo = (replacePrefixMatch: string): Route["filters"] => [
  { type: "URLRewrite", urlRewrite: { path: { type: "ReplacePrefixMatch", replacePrefixMatch } } },
];

function createSource(frontEnd: FrontEnd, routes: Route[], defaultsVersion = "0.7.1") {
  const names = ["web", "office"];
  const image = "registry.example.com/app:1.0.0";
  const gateway = { hosts: ["www.books.example"], sources: ["internet"], authentication };
  if (frontEnd === "stack file") {
    const routesOf = (name: string) =>
      routes.filter(({ service = "web" }) => service === name).map(({ service, ...route }) => route);
    const services = names.map((name) => ({ name, image, routes: routesOf(name) }));
    return JSON.parse(JSON.stringify({ defaultsVersion, gateway, services }));
  }
  return () => {
    const mesh = new omega.Mesh("books", { defaultsVersion });
    const services = Object.fromEntries(names.map((name) => [name, new omega.Service(name, { mesh, image })]));
    const withServices = routes.map((route) => ({ ...route, service: services[route.service ?? "web"]! }));
    new omega.ApiGateway("gateway", { mesh, ...gateway, routes: withServices });
  };
}

const listEarlyRoutes = ({ resources }: Update) => resources.filter(({ name }) => name.includes(".early-"));

describe.each(frontEnds)("an edit of access in a %s", (frontEnd) => {
  const update = (routes: Route[], last?: Update) => updateOf(createSource(frontEnd, routes), last);

  test.each<[string, Route[], Route[]]>([
    ["a new protected route", [home], [home, admin()]],
    ["a token for a public route", [admin({ isPublic: true })], [admin()]],
    ["a role for a protected route", [admin()], [admin({ authorization: admins })]],
    ["another role", [admin({ authorization: admins })], [admin({ authorization: owners })]],
    [
      "the removal of a public route below a protected one",
      [{ path: "/" }, admin({ isPublic: true })],
      [{ path: "/" }],
    ],
  ])("%s is in force before the services roll out, until the next update", async (_, before, after) => {
    const edit = await update(after, await update(before));
    const earlyNames = listEarlyRoutes(edit).map(({ name }) => name);
    expect(earlyNames).toHaveLength(1);
    expect(edit.awaitedBy("web-deployment")).toEqual(expect.arrayContaining(earlyNames));
    expect(edit.warnings).toContain("the HTTPRoutes that protect the new code");
    expect(listEarlyRoutes(await update(after, edit))).toEqual([]);
  });

  test.each<[string, Route[], Route[]]>([
    ["a new public route", [home, admin()], [home, admin(), { path: "/admin/login", isPublic: true }]],
    ["a protected route to another service", [home], [home, admin({ service: "office" })]],
    ["a protected route below a protected one", [{ path: "/" }], [{ path: "/" }, admin()]],
    ["the removal of a role", [home, admin({ authorization: admins })], [home, admin()]],
    ["the removal of one of two protected routes", [home, admin(), { path: "/account" }], [home, admin()]],
  ])("%s takes one update", async (_, before, after) => {
    const edit = await update(after, await update(before));
    expect(listEarlyRoutes(edit)).toEqual([]);
    expect(edit.warnings).not.toContain("two updates");
  });
});

describe.each(frontEnds)("a rewrite in a %s", (frontEnd) => {
  const api = (access: Partial<Route>): Route => ({ path: "/api", filters: rewriteTo("/"), ...access });
  const toAdminUsers = { isPublic: true, filters: rewriteTo("/admin/users") };
  const check = (routes: Route[], version?: string) => checkOf(createSource(frontEnd, routes, version));

  test.each<[string, Route[], string]>([
    ["a public route onto a protected one", [{ path: "/" }, api({ isPublic: true })], "token of the route /,"],
    ["a role's route onto a public one", [home, api({ authorization: admins })], "authorization of the route /api,"],
    ["a public route below a protected one", [admin(), api(toAdminUsers)], "token of the route /admin,"],
    [
      "a token's route below a role",
      [{ path: "/", authorization: admins }, api({ filters: rewriteTo("/docs") })],
      "authorization of the route /,",
    ],
  ])("of %s is rejected from 0.7.1, and gets a warning before", async (_, routes, reason) => {
    await expect(check(routes)).rejects.toThrow(`bypasses the ${reason}`);
    expect((await check(routes, "0.7.0")).warnings).toContain(`bypasses the ${reason}`);
  });

  test.each<[string, Route[]]>([
    ["above a protected route", [api({ isPublic: true }), admin()]],
    ["to another service", [{ path: "/" }, api({ isPublic: true, service: "office" })]],
    ["to a path that is declared public", [admin(), { path: "/admin/users", isPublic: true }, api(toAdminUsers)]],
    ["to a path below a token for /", [{ path: "/" }, api({ isPublic: true, filters: rewriteTo("/docs") })]],
    ["between two public routes", [home, api({ isPublic: true })]],
  ])("%s passes without a warning", async (_, routes) => {
    expect((await check(routes)).warnings).not.toContain("bypasses");
  });
});
