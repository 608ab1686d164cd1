// Routes that require scopes or claims, in real istiod and Envoy, with Express behind.

import fc from "fast-check";
import { ApiGateway, Mesh, Service } from "../../../components";
import { emittedObjects } from "../data-plane/emitted";
import { useBed } from "./bed";
import { authentication, plan, previews, previewStack, service, stack, teamStack, token, www } from "./stacks";

const bed = useBed();
const admins = { claims: [{ name: "realm_access.roles", values: ["owner", "admin"] }] };
const withRoles = (...roles: string[]) => ({ realm_access: { roles } });
const urlClaim = "https://books.example/roles";
const site = "https://site.example";
const required = {
  "/scopes": { scopes: ["orders:write", "orders:read"] },
  "/both": { claims: ["b", "a"].map((role) => ({ name: "roles", values: [role] })) },
  "/url": { claims: [{ name: urlClaim, values: ["Käufer (a|b).*"] }] },
  "/single": { claims: [{ name: "role", values: ["a"], valueType: "String" }] },
  "/list": { claims: [{ name: "role", values: ["a"], valueType: "StringArray" }] },
  "/scalars": {
    claims: [
      { name: "level", values: ["3"] },
      { name: "email_verified", values: ["true"] },
    ],
  },
};

const word = fc.constantFrom("a", "A", "ab", "a b", "a!", "a=a", "a-", "é");
const words = fc.uniqueArray(word, { minLength: 1, maxLength: 4 });
const claimNames = ["a", "a-", "ab", "A", "@scope"];
const requiredClaim = fc.record({ name: fc.constantFrom(...claimNames), values: words });
const claimLists = fc.uniqueArray(requiredClaim, { minLength: 1, maxLength: 3, selector: ({ name }) => name });
const generated = fc.sample(claimLists, { numRuns: 12, seed: 1 });

const web = service("web", [
  { path: "/", isPublic: true },
  { path: "/admin", authorization: admins, cors: { origins: [site] } },
  ...Object.entries(required).map(([path, authorization]) => ({ path, authorization })),
  ...generated.map((claims, index) => ({ path: `/generated/${index}`, authorization: { claims } })),
]);
const redirect = { type: "RequestRedirect", requestRedirect: { hostname: "elsewhere.example" } };
const moved = { path: "/team/moved", authorization: admins, filters: [redirect] };
const stacks = {
  dev: stack({ gateway: { previews }, services: [web], teams: [{ name: "a", routes: [{ path: "/team" }] }] }),
  "dev-a": teamStack([service("of-a", [{ path: "/team" }, { path: "/team/admin", authorization: admins }, moved])]),
  preview: {
    ...previewStack,
    services: [service("web", [{ path: "/" }, { path: "/new/admin", authorization: admins }])],
  },
};

const statusOf = async (path: string, claims: object, host = www) =>
  (await bed.ask(path, { host, token: token(claims) })).status;

describe("stack files", () => {
  beforeAll(async () => bed.deploy(await plan(stacks)));

  test.each([
    ["the region", www, "/admin/users"],
    ["a team", www, "/team/admin/users"],
    ["a preview", "pr-1.preview.example.com", "/new/admin/users"],
  ])("a route of %s lets in only its role", async (_owner, host, path) => {
    const allowed = await bed.ask(path, { host, token: token(withRoles("reader", "admin")) });
    expect(Object.keys(allowed.seen!.headers)).not.toContain("x-omega-access");
    const headers = { "x-omega-access": " realm_access%2eroles=admin!" };
    expect(await bed.ask(path, { host, headers, token: token(withRoles("administrator")) })).toMatchObject({
      status: 403,
      headers: { "www-authenticate": 'Bearer error="insufficient_scope"' },
    });
    expect(await bed.ask(path, { host })).toMatchObject({ status: 401 });
    expect(await statusOf(path.replace("admin", "Admin"), {}, host)).toBe(403);
    expect(await statusOf(`${path}%20realm_access.roles=admin`, {}, host)).toBe(403);
    expect(await statusOf(path.replace("admin", "other"), {}, host)).toBe(200);
  });

  test.each([
    ["/scopes", { scope: "orders:read openid orders:write" }, 200],
    ["/scopes", { scp: "orders:write orders:read" }, 200],
    ["/scopes", { scp: ["orders:write", "orders:read"] }, 200],
    ["/scopes", { scope: "orders:read orders:writer" }, 403],
    ["/scopes", { "@scope": ["orders:read", "orders:write"], name: " @scope=orders:read @scope=orders:write" }, 403],
    ["/both", { roles: ["b", "c", "a"] }, 200],
    ["/both", { roles: ["a", "a"] }, 403],
    ["/url", { [urlClaim]: ["Käufer (a|b).*"] }, 200],
    ["/url", { [urlClaim]: ["Käufer a"] }, 403],
    ["/single", { role: "a" }, 200],
    ["/single", { role: ["a"] }, 403],
    ["/list", { role: ["a"], nothing: null, mixed: [null, {}, [1], 0.5] }, 200],
    ["/list", { role: "a" }, 403],
    ["/scalars", { level: 3, email_verified: true }, 200],
    ["/scalars", { level: 3, email_verified: false }, 403],
    ["/", { tenant: { id: "acme" } }, 403],
    ["/", { sub: "alice " }, 401],
  ])("%s answers a token with %j with %i", async (path, claims, status) => {
    expect(await statusOf(path, claims)).toBe(status);
  });

  test("a token passes exactly if each required claim has one of its values", async () => {
    const claimsOfToken = fc.record(Object.fromEntries(claimNames.map((name) => [name, fc.oneof(word, words)])));
    const property = fc.asyncProperty(fc.nat(generated.length - 1), claimsOfToken, async (index, claims) => {
      const has = (name: string, value: string) => [claims[name]].flat().includes(value);
      const fits = generated[index]!.every(({ name, values }) => values.some((value) => has(name, value)));
      expect(await statusOf(`/generated/${index}`, claims)).toBe(fits ? 200 : 403);
    });
    await fc.assert(property, { numRuns: 300, seed: 1 });
  });

  test("a team's redirect requires its role too", async () => {
    expect(await statusOf("/team/moved", withRoles("admin"))).toBe(302);
    expect(await statusOf("/team/moved", {})).toBe(403);
  });

  test("a role under another key is refused, without the advice to remove it", async () => {
    const dev = stack({ services: [service("web", [{ path: "/admin", roles: ["admin"] }])] });
    await expect(plan({ dev })).rejects.toThrow("is not known here: give a service's route authorization");
  });

  test("a script of another site can read the refusal", async () => {
    const answer = await bed.ask("/admin", { token: token(), headers: { origin: site } });
    expect(answer).toMatchObject({ status: 403, headers: { "access-control-allow-origin": site } });
  });

  test.each(["dev-a", "preview"] as const)("%s is refused at a gateway that would ignore it", async (name) => {
    const { outputs } = await plan(stacks);
    const older = JSON.parse(JSON.stringify(outputs.dev, (key, value) => (key === "checksClaims" ? undefined : value)));
    const planned = plan({ dev: stacks.dev, [name]: stacks[name] }, { dev: older });
    await expect(planned).rejects.toThrow(/routes\[1\]\.authorization.*needs a newer gateway/);
  });
});

test("a program's gateway requires a role, and knows its tenants", async () => {
  const objects = await emittedObjects(() => {
    const mesh = new Mesh("shop", { defaultsVersion: "0.6.0", namespace: "shop" });
    const backend = new Service("web", { mesh, image: "registry.example.com/web:1.0.0" });
    new ApiGateway("gateway", {
      mesh,
      namespace: "gateway",
      hosts: [www],
      certificateSecretName: "tls",
      authentication: { ...authentication, requiresTenant: true },
      tenants: [
        { id: "acme", externalId: "org|9yB", tier: "pro" },
        { id: "hooli", tier: "pro", suspended: true },
      ],
      routes: [{ path: "/admin", service: backend, authorization: admins }],
    });
  });
  await bed.deploy({ objects, resources: [] });
  const { seen } = await bed.ask("/admin", { token: token({ ...withRoles("owner"), tenant: "org|9yB" }) });
  expect(seen?.headers).toMatchObject({ "x-omega-user": "user-1", "x-omega-tenant": "acme", "x-omega-tier": "pro" });
  expect(await statusOf("/admin", withRoles("owner"))).toBe(403);
  expect(await statusOf("/admin", { tenant: "org|9yB" })).toBe(403);
  expect(await statusOf("/admin", { ...withRoles("owner"), tenant: "hooli" })).toBe(403);
});
