/** Ways around a route's protection by another path, policy or connection. istiod, Envoy and Express are real. */

import { updateOf } from "../../components/builder/next-update";
import { type Question, useBed } from "./bed";
import { createForeignPolicy } from "./model/deployment";
import {
  asWritten,
  newestDefaults,
  objectsOf,
  plan,
  previewName,
  previews,
  previewStack,
  service,
  stack,
  teamStack,
  token,
} from "./stacks";

const bed = useBed();
const admins = { claims: [{ name: "roles", values: ["admin"] }] };
const home = { path: "/", isPublic: true };
const asAdmin = { token: token({ roles: ["admin"] }) };
const asUser = { token: token() };
const previewHost = `${previewName}.${previews.domain}`;

const rewriteTo = (replacePrefixMatch: string) => [
  { type: "URLRewrite", urlRewrite: { path: { type: "ReplacePrefixMatch", replacePrefixMatch } } },
];

/** Returns the path that a service got, or the status if none got the request. */
async function send(path: string, question?: Question): Promise<string | number> {
  const { status, seen } = await bed.ask(path, question);
  return seen?.url ?? status;
}

describe.each([
  { defaultsVersion: "0.5.0", lacksToken: 403 },
  { defaultsVersion: newestDefaults, lacksToken: 401 },
])("a gateway with rewrites and the defaults of $defaultsVersion", ({ defaultsVersion, lacksToken }) => {
  beforeAll(async () => {
    const api = service("api", [
      { path: "/api", isPublic: true, filters: rewriteTo("/") },
      { path: "/admin", authorization: admins },
      { path: "/admin/keys", authorization: { scopes: ["keys"] } },
      { path: "/account" },
    ]);
    const web = service("web", [home, { path: "/reports", authorization: admins, filters: rewriteTo("/Inner+1") }]);
    await bed.deploy(await plan({ dev: stack({ defaultsVersion, services: [api, web] }) }));
  });

  test.each<[string, string, string | number, Question]>([
    ["/api/books", "no token", "/books", {}],
    ["/api/administrator", "no token", "/administrator", {}],
    ["/api/admin/users", "no token", lacksToken, {}],
    ["/api/ADMIN", "no token", lacksToken, {}],
    ["/api/admin/users", "a token without the role", 403, asUser],
    ["/api/admin/users", "the role", "/admin/users", asAdmin],
    ["/api/admin/keys", "the role of the route above", 403, asAdmin],
    ["/api/account", "no token", lacksToken, {}],
    ["/api/account", "a token", "/account", asUser],
    ["/Inner+1/a", "a token without the role", 403, asUser],
    ["/reports/a", "the role", "/Inner+1/a", asAdmin],
  ])("%s with %s gives %s", async (path, _, result, question) => {
    expect(await send(path, question)).toBe(result);
  });

  test.each(["gateway", "mesh"] as const)("an ALLOW policy for the %s opens no route", async (scope) => {
    const policy = createForeignPolicy(scope);
    bed.apply([policy]);
    await bed.settle();
    const results = [await send("/admin"), await send("/account"), await send("/account", asUser), await send("/")];
    bed.remove([policy]);
    expect(results).toEqual([lacksToken, lacksToken, "/account", "/"]);
  });
});

describe("a role below one of rawPaths", () => {
  const routes = [{ path: "/projects" }, { path: "/projects/admin", authorization: admins }];
  let objects: Awaited<ReturnType<typeof plan>>["objects"];

  beforeAll(async () => {
    const gateway = { rawPaths: ["/projects", "/files"], previews };
    const teams = [{ name: "a", routes: [{ path: "/projects" }] }];
    const region = stack({ gateway, teams, services: [service("web", [home])] });
    const previewRoutes = [home, { path: "/files/admin", authorization: admins }];
    const preview = { ...previewStack, services: [service("web", previewRoutes)] };
    const planned = await plan({ dev: region, "dev-a": teamStack([service("projects", routes)]), preview });
    objects = planned.objects;
    await bed.deploy(planned, { sidecars: true });
  });

  describe.each([
    ["a team", "/projects", undefined],
    ["a preview", "/files", previewHost],
  ])("of %s", (_, root, host) => {
    test.each(["/admin;x/users", "/;x/admin", "/admin%3Bx", "/admin%2Fusers", "/%2Fadmin", "/;a%2Fadmin"])(
      "%s without the role gets 403",
      async (path) => {
        expect(await send(root + path, { ...asUser, host })).toBe(403);
      },
    );

    test("a parameter with an encoded slash before further segments gets 400", async () => {
      expect(await send(`${root}/;a%2Fb/admin`, { ...asUser, host })).toBe(400);
    });

    test.each(["/a%2Fb/files", "/a;b=1/c", "/a;back=%2Fhome"])("%s arrives unchanged", async (path) => {
      expect(await send(root + path, { ...asUser, host })).toBe(root + path);
    });
  });

  test("rules that have lost their names give 500 at the team and the preview", async () => {
    const unnamedRoutes = objects
      .filter(({ kind }) => kind === "HTTPRoute")
      .map((route) => {
        const spec = route.spec as { rules: object[] };
        return { ...route, spec: { ...spec, rules: spec.rules.map((rule) => ({ ...rule, name: undefined })) } };
      });
    bed.apply(unnamedRoutes);
    await bed.settle();
    expect(await send("/projects/admin", asUser)).toBe(500);
    expect(await send("/files/admin", { ...asUser, host: previewHost })).toBe(500);
  });
});

describe("a release that protects a path of its service", () => {
  const site = (...routes: object[]) => asWritten(stack({ services: [service("web", [home, ...routes])] }));

  test("a connection that was open before gets 401 from the moment of the early rules", async () => {
    const last = await updateOf(site());
    const next = await updateOf(site({ path: "/admin", authorization: admins }), last);
    await bed.deploy({ resources: [], objects: objectsOf(last.resources) });
    expect(await send("/admin")).toBe("/admin");
    const connections = await countConnections();

    bed.apply(objectsOf(next.resources).filter(({ metadata }) => metadata.name.includes(".early-")));
    await bed.settle({ keepsConnections: true });
    expect([await send("/admin"), await send("/admin", asAdmin)]).toEqual([401, "/admin"]);
    expect(await countConnections()).toBe(connections);
  });
});

async function countConnections(): Promise<number> {
  const counts = await bed.proxy.stats("^listener\\..*_8443\\.downstream_cx_total$");
  const [count] = Object.values(counts);
  expect(count).toBeGreaterThan(0);
  return count!;
}
