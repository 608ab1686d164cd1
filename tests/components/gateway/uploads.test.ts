import { type GatewayRoute, RouteKind } from "../../../components";
import { limitPatches } from "../../../components/gateway/limits";
import { createUploadPatches } from "../../../components/gateway/uploads";

const backends = [{ service: "web" }];
const filterName = "envoy.filters.http.lua.uploads";

describe("limitPatches", () => {
  test.each([
    [true, true, {}],
    [false, false, {}],
    [false, true, { maxBodyBytes: 2048 }],
  ])("has the uploads' filter: %s, with streamsBodies %s and the limits %j", (hasFilter, streamsBodies, limits) => {
    const names = limitPatches(limits, [], streamsBodies).map(({ patch }) => patch.value.name);
    expect(names.includes(filterName)).toBe(hasFilter);
  });
});

describe("createUploadPatches", () => {
  test("disables the filter for streams and routes with maxBodyBytes, also in their tiers' rules", () => {
    const tierBackends = [{ tier: "pro", backends: [{ service: "web-pro" }] }];
    const routes: GatewayRoute[] = [
      { name: "plain", path: "/", backends, tierBackends },
      { name: "live", path: "/live", backends, tierBackends, kind: RouteKind.Stream },
      { name: "form", path: "/form", backends, maxBodyBytes: 2048 },
    ];
    const disabling = createUploadPatches(routes).filter(
      ({ patch }) => patch.value.typed_per_filter_config?.[filterName].disabled === true,
    );
    const ruleNames = disabling.map(({ match }) => match?.routeConfiguration.vhost.route.name);
    expect(ruleNames).toEqual(["live", "live.pro", "form"]);
  });

  test("keeps the route that decided on access", () => {
    const [filterPatch] = createUploadPatches([]);
    expect(filterPatch?.patch.value.typed_config.clear_route_cache).toBe(false);
  });
});
