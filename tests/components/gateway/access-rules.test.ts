import fc from "fast-check";
import { accessRules } from "../../../components/gateway/access-rules";
import { luaLiteral } from "../../../components/gateway/lua";
import { type GatewayRoute, routedHostsAmong } from "../../../components/gateway/routes";
import { gatewayTenantProblems, tenantList } from "../../../components/gateway/tenants";

const web: GatewayRoute = { name: "web", path: "/", isPublic: true, backends: [{ service: "web" }] };

function answer(rules: ReturnType<typeof accessRules>, lookup: string) {
  const fits = (pattern: string) => new RegExp(`^(?:${pattern})$`).test(lookup);
  return rules.find(({ matches }) => matches.some(({ headers }) => fits(headers!.at(-1)!.value)))?.name;
}

test("a public route asks for a token exactly where a protected one below it covers the request, in any case", () => {
  const segments = fc.array(fc.constantFrom("a", "A", "ab", "a.b", "axb"), { minLength: 1, maxLength: 3 });
  const pathOf = (parts: string[]) => `/${parts.join("/")}`;
  const covered = { "www.x.example": ["www.x.example"], "*.x.example": ["www.x.example", "a.www.x.example"] };
  const named = fc.constantFrom(undefined, "www.x.example", "*.x.example");
  const asked = fc.constantFrom("www.x.example", "a.www.x.example", "x.example", "www.x.example.org");
  fc.assert(
    fc.property(segments, named, segments, asked, (declared, pattern, sent, host) => {
      const rules = accessRules(web, {
        routes: [web],
        grants: [{ path: pathOf(declared), hosts: pattern && [pattern] }],
      });
      const coversPath = declared.every((segment, index) => segment.toLowerCase() === sent[index]?.toLowerCase());
      const coversHost = pattern === undefined || covered[pattern].includes(host);
      const lookup = `,origin.example,${host},${pathOf(sent).toLowerCase()}`;
      expect(answer(rules, lookup)).toBe(coversPath && coversHost ? "web.access.token" : "web.access.public");
    }),
    { numRuns: 1000 },
  );
});

test("two thousand protected routes below a public one fit the Gateway API's limits", () => {
  const below = Array.from({ length: 2000 }, (_, index) => ({ path: `/services/number-${index}` }));
  const rules = accessRules(web, { routes: [web], grants: below });
  const patterns = rules[0]!.matches.map(({ headers }) => headers!.at(-1)!.value);
  expect(patterns.length).toBeLessThanOrEqual(64);
  expect(Math.max(...patterns.map(({ length }) => length))).toBeLessThanOrEqual(4096);
  expect(below.filter(({ path }) => answer(rules, `,a,a,${path}`) !== "web.access.token")).toEqual([]);
});

test("a route without hosts also answers at a host below the wildcard, unless its path is taken there", () => {
  const routes = [{ path: "/", hosts: ["www.x.example"] }, { path: "/" }, { path: "/admin" }];
  const hostsOf = routedHostsAmong(routes);
  expect(routes.map((route) => hostsOf(route, ["*.x.example"]))).toEqual([
    ["www.x.example"],
    ["*.x.example"],
    ["*.x.example", "www.x.example"],
  ]);
});

test("any text stays one text in Lua, with the same bytes", () => {
  fc.assert(
    fc.property(fc.oneof(fc.string(), fc.string({ unit: "binary" })), (text) => {
      const literal = luaLiteral(text);
      expect(literal).toMatch(/^"([ !#-[\]-~]|\\\d{3})*"$/);
      const bytes = literal.slice(1, -1).replace(/\\(\d{3})/g, (_, code) => String.fromCharCode(Number(code)));
      expect(Buffer.from(bytes, "latin1").toString()).toBe(text);
    }),
  );
});

test("ten thousand tenants take less than a third of what a Kubernetes object can hold", () => {
  const tenants = Array.from({ length: 10_000 }, (_, index) => ({
    id: `customer-number-${index}`,
    tier: "enterprise",
  }));
  expect(luaLiteral(tenantList(tenants)).length).toBeLessThan(500_000);
});

test("all mistakes of a gateway's tenants are named", () => {
  const tenants = [
    { id: "a|b", tier: "pro plus", customDomains: ["a b"] },
    { id: "acme", tier: "pro", externalId: "org 1" },
    { id: "acme", tier: "pro" },
  ];
  const paths = gatewayTenantProblems(tenants).map(({ path }) => path);
  expect(paths).toEqual([
    "tenants[0].id",
    "tenants[0].tier",
    "tenants[0].customDomains[0]",
    "tenants[2].id",
    "tenants[1].externalId",
  ]);
});
