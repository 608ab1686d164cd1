import fc from "fast-check";
import { type GatewayRoute, RouteKind } from "../../../components";
import { proxyConfiguration } from "../../../components/gateway/proxy";
import { routeProblems } from "../../../components/gateway/route-problems";
import { httpRouteRules } from "../../../components/gateway/routes";
import { serviceStreamPatches, streamPatches } from "../../../components/gateway/streams";

const hosts = ["shop.example.com"];
const backends = [{ service: "web" }];
const live: GatewayRoute = { name: "live", path: "/live", backends, kind: RouteKind.Stream };

const routes = fc.array(fc.record({ isStream: fc.boolean(), hasTier: fc.boolean() }), { maxLength: 5 }).map((some) =>
  some.map(({ isStream, hasTier }, index): GatewayRoute => ({
    ...{ name: `route${index}`, path: `/${index}`, backends },
    ...(isStream ? { kind: RouteKind.Stream } : {}),
    ...(hasTier ? { tierBackends: [{ tier: "enterprise", backends: [{ service: "web-enterprise" }] }] } : {}),
  })),
);

const seconds = (duration: string) => Number(/^(\d+)s$/.exec(duration)?.[1]);

test("beside a stream all requests have a limit in total, and only streams one of their own", () => {
  fc.assert(
    fc.property(routes, fc.boolean(), (some, hasGuests) => {
      const patches = streamPatches(some, {}, hasGuests);
      const { connectionSettings } = proxyConfiguration({ routes: some, limits: {}, trustedProxies: 1 });
      const streams = some.filter(({ kind }) => kind !== undefined);
      expect(connectionSettings.httpRequestTimeout).toBe(streams.length > 0 ? "0s" : "60s");
      if (streams.length === 0) return expect(patches).toEqual([]);
      const limit = patches.find(({ applyTo }) => applyTo === "NETWORK_FILTER")?.patch.value.typed_config;
      const slowest = Math.max(
        hasGuests ? 600_000 : 0,
        ...some.map(({ timeoutMilliseconds = 10_000 }) => timeoutMilliseconds),
      );
      expect(seconds(limit.common_http_protocol_options.max_stream_duration)).toBeGreaterThanOrEqual(slowest / 1000);
      const changed = patches.filter(({ applyTo }) => applyTo === "HTTP_ROUTE");
      const rules = streams.flatMap((route) => httpRouteRules(route).map(({ name }) => name));
      expect(new Set(changed.map(({ match }) => match?.routeConfiguration.vhost.route.name))).toEqual(new Set(rules));
    }),
  );
});

test("each service has places for its own streams, once for each path and port", () => {
  const patches = serviceStreamPatches([
    { ...live, tierBackends: [{ tier: "enterprise", backends: [{ service: "web-enterprise" }] }] },
    { ...live, name: "live-next", version: "2" },
    { ...live, name: "socket", path: "/", backends: [{ service: "web", port: 9000 }] },
    { name: "short", path: "/carts", backends: [{ service: "cart" }] },
  ]);
  const paths = [...patches].map(([service, [, ...some]]) => [
    service,
    some.map(({ patch }) => [patch.value.match, patch.value.route.cluster]),
  ]);
  const lives = [{ path_separated_prefix: "/live" }, "inbound|8080||"];
  expect(Object.fromEntries(paths)).toEqual({
    web: [lives, [{ prefix: "/" }, "inbound|9000||"]],
    "web-enterprise": [lives],
  });
});

test.each<[Partial<GatewayRoute>, string[]]>([
  [{}, []],
  [{ idleSeconds: 60 }, []],
  [{ idleSeconds: 3601 }, ["idleSeconds"]],
  [{ timeoutMilliseconds: 1000, maxBodyBytes: 2048 }, ["timeoutMilliseconds", "maxBodyBytes"]],
  [{ hedgeMilliseconds: 1000 }, ["hedgeMilliseconds"]],
  [{ kind: RouteKind.Request, hedgeMilliseconds: 1000 }, []],
  [{ kind: RouteKind.Request, hedgeMilliseconds: 10_000 }, ["hedgeMilliseconds"]],
  [{ kind: RouteKind.Request, idleSeconds: 60 }, ["idleSeconds"]],
])("a stream with %j has problems at %j", (change, keys) => {
  const found = routeProblems([{ ...live, ...change }], hosts).map(({ path }) => path);
  expect(found).toEqual(keys.map((key) => `routes[0].${key}`));
});
