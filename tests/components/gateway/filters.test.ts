import { PreviewRoutes } from "../../../components/gateway/preview-routes";
import { routeProblems } from "../../../components/gateway/route-problems";
import { type GatewayRoute, RouteKind } from "../../../components/gateway/routes";
import { serviceStreamPatches } from "../../../components/gateway/streams";
import { objectsOf, resourcesOf } from "../connected/planned";

const hosts = ["api.example.com"];
const routeWith = (...filters: object[]) =>
  ({ name: "api", path: "/api", backends: [{ service: "api" }], filters }) as GatewayRoute;
const rewrite = (path: object) => ({
  type: "URLRewrite",
  urlRewrite: { path: { type: "ReplacePrefixMatch", ...path } },
});
const toLive = rewrite({ replacePrefixMatch: "/live/" });
const redirect = (requestRedirect: object) => ({ type: "RequestRedirect", requestRedirect });
const header = (name: string, value: string) => ({
  type: "RequestHeaderModifier",
  requestHeaderModifier: { set: [{ name, value }] },
});

test.each<[object[], string]>([
  [[{ type: "RequestMirror" }], "[0].type"],
  [[{ type: "URLRewrite" }], "[0].urlRewrite"],
  [[{ ...toLive, requestRedirect: {} }], "[0].requestRedirect"],
  [[toLive, toLive], "[1].type"],
  [[toLive, redirect({})], ""],
  [[rewrite({})], "[0].urlRewrite.path.replacePrefixMatch"],
  [[rewrite({ replacePrefixMatch: "live" })], "[0].urlRewrite.path"],
  [[redirect({ statusCode: 200 })], "[0].requestRedirect.statusCode"],
  [[redirect({ hostname: "https://example.com" })], "[0].requestRedirect.hostname"],
  [[header("X-Omega-Tenant", "acme")], "[0].requestHeaderModifier.set[0]"],
  [[header("Host", "example.com")], "[0].requestHeaderModifier.set[0]"],
  [[header("x-share", "5%")], "[0].requestHeaderModifier.set[0].value"],
  [[header("x-share", "a\nb")], "[0].requestHeaderModifier.set[0].value"],
])("%j is refused at filters%s", (filters, path) => {
  expect(routeProblems([routeWith(...filters)], hosts)).toMatchObject([{ path: `routes[0].filters${path}` }]);
});

test("a service's proxy knows a stream by its rewritten path", () => {
  const patches = serviceStreamPatches([{ ...routeWith(toLive), kind: RouteKind.Stream }]);
  expect(patches.get("api")?.at(-1)?.patch.value.match).toEqual({ path_separated_prefix: "/live" });
});

test("in a preview, a rewritten request still needs its token", async () => {
  const gateway = { gatewayName: "gateway", namespace: "gateway", hosts };
  const routes = [routeWith(header("x-own", "1"), toLive)];
  const resources = await resourcesOf(() => void new PreviewRoutes("routes", { namespace: "pr-1", gateway, routes }));
  const set = [{ name: "x-own" }, { name: "x-omega-needs-token" }];
  expect(objectsOf(resources, "HTTPRoute")[0]?.spec).toMatchObject({
    rules: [{ filters: [{ type: "URLRewrite" }, { requestHeaderModifier: { set } }] }, { name: "api.access.token" }],
  });
  expect(objectsOf(resources, "AuthorizationPolicy")[0]).toHaveProperty("spec.rules.0", {
    from: [{ source: { namespaces: ["gateway"] } }],
    when: [
      { key: "request.headers[x-omega-issuer]", notValues: ["*"] },
      { key: "request.headers[x-omega-needs-token]", values: ["*"] },
    ],
  });
});

test.each([true, false])(
  "a preview with asksForTokens %s guards the route above a public version",
  async (asksForTokens) => {
    const gateway = { gatewayName: "gateway", namespace: "gateway", hosts };
    const routes = [routeWith(), { ...routeWith(), name: "next", path: "/api/next", version: "2", isPublic: true }];
    const args = { namespace: "pr-1", gateway, routes, asksForTokens };
    const resources = await resourcesOf(() => void new PreviewRoutes("routes", args));
    const marked = objectsOf(resources, "HTTPRoute").filter((each) => JSON.stringify(each).includes("needs-token"));
    expect(marked).toMatchObject([{ metadata: { name: "gateway-api" } }]);
    expect(JSON.stringify(objectsOf(resources, "EnvoyFilter")).includes('"status_code":401')).toBe(asksForTokens);
  },
);
