import { routeProblems } from "../../../components/gateway/route-problems";
import type { GatewayRoute } from "../../../components/gateway/routes";

const route: GatewayRoute = { name: "admin", path: "/admin", backends: [{ service: "web" }] };
const authorization = { scopes: ["read", "write"] };
const problemsOf = (...routes: GatewayRoute[]) =>
  routeProblems(routes, ["www.example.com"]).map(({ path, reason }) => `${path} ${reason}`);
const roles = (...values: string[]) => ({ name: "roles", values });

test.each<[Partial<GatewayRoute>, string]>([
  [{ authorization: {} }, "authorization requires nothing"],
  [{ authorization, isPublic: true }, "authorization needs a token"],
  [{ authorization: { scopes: ["read write"] } }, 'scopes[0] "read write" must be one scope'],
  [{ authorization: { claims: [roles()] } }, "claims[0].values must have at least one"],
  [{ authorization: { claims: [roles("a"), roles("b", "c")] } }, "claims[1].values must be a single value"],
  [{ authorization: { claims: [roles("a".repeat(5000))] } }, "require fewer values"],
])("mistake %# of an authorization is named", (change, problem) => {
  expect(problemsOf({ ...route, ...change })).toEqual([expect.stringContaining(problem)]);
});

test.each([
  null,
  { scopes: ["a"], claim: [roles("a")] },
  { claims: { roles: ["a"] } },
  { claims: [{ name: "roles", value: "a" }] },
  { claims: [{ name: "level", values: [3] }] },
])("%j from a program without types is refused", (given) => {
  expect(problemsOf({ ...route, authorization: given as never })).toEqual([
    expect.stringContaining("must have this form"),
  ]);
});

test("versions of a path require the same, in any order", () => {
  const next = { ...route, name: "next", version: "2", authorization };
  expect(problemsOf(route, next)).toEqual([expect.stringContaining("routes[1].authorization must be as in routes[0]")]);
  expect(problemsOf({ ...route, authorization: { scopes: ["write", "read"] } }, next)).toEqual([]);
});
