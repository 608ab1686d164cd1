import { exposedOf, fallThroughRules } from "../../../components/gateway/fall-through";
import type { GatewayRoute, RouteAccess } from "../../../components/gateway/routes";

const route = (path: string, more: Partial<GatewayRoute> = {}): GatewayRoute => ({
  name: "web",
  path,
  backends: [{ service: "web" }],
  ...more,
});
const open = { path: "/a/b", isPublic: true };
const ofVersion = route("/a/b", { isPublic: true, version: "2" });
const atOneHost = { ...open, hosts: ["eu.example.com"] };

test.each<[string, GatewayRoute[], RouteAccess[], string[] | undefined]>([
  ["a public grant", [route("/"), route("/a"), route("/ab"), route("/a/b/c")], [open], ["/", "/a"]],
  ["a public grant at one host", [route("/a/b/c")], [atOneHost], ["/a/b/c"]],
  ["a public grant below a public route", [route("/", { isPublic: true })], [open], undefined],
  ["a protected grant", [route("/")], [{ path: "/a" }], undefined],
  ["a public route for one version", [route("/"), ofVersion], [], ["/"]],
  ["public routes for all versions", [route("/"), ofVersion, route("/a/b", open)], [], undefined],
])("the routes that are guarded against %s", (_, routes, grants, paths) => {
  const exposed = exposedOf(routes, [{ namespace: "team", routes: grants }]);
  expect(exposed?.routes.map(({ path }) => path)).toEqual(paths);
});

test("a team's protected path needs a token below another team's public one, also at a host with a port", () => {
  const guests = [
    { namespace: "upper", routes: [{ path: "/a" }] },
    { namespace: "lower", routes: [atOneHost] },
  ];
  const exposed = exposedOf([], guests);
  expect(exposed && fallThroughRules(exposed, ["*.example.com"], "shop")).toEqual([
    {
      from: [{ source: { notRequestPrincipals: ["*"] } }],
      to: [{ operation: { hosts: ["*.example.com", "eu.example.com", "eu.example.com:*"], paths: ["/a", "/a/*"] } }],
      when: [{ key: "request.headers[x-omega-route]", values: ["*.upper.svc.cluster.local"] }],
    },
  ]);
});
