import { beforeRouter, type ListenerContext } from "../../../components/mesh/envoy-filters";
import { publishedDefinitions } from "../../../scripts/definitions/published";
import istioProxy from "../../harness/mesh/istio-proxy-extensions.json";
import type { MeshObject } from "../../harness/mesh/mesh";
import { GatewayFixture } from "./gateway-fixture";

jest.setTimeout(240_000);

const fixture = new GatewayFixture();
const gateway = {
  hosts: ["shop.example.com"],
  routes: [{ name: "all", path: "/", isPublic: true, backends: [{ service: "web" }] }],
};
const rejection = "uses extensions that Istio's proxy lacks: envoy.filters.http.api_key_auth";

/** Returns an EnvoyFilter that adds stock Envoy's `api_key_auth` to one workload, under a name that doesn't reveal it. */
function createApiKeyFilter(workload: string, namespace: string, context: ListenerContext): MeshObject {
  const typed_config = {
    "@type": "type.googleapis.com/udpa.type.v1.TypedStruct",
    type_url: "type.googleapis.com/envoy.extensions.filters.http.api_key_auth.v3.ApiKeyAuth",
    value: { key_sources: [{ header: "x-api-key" }] },
  };
  return {
    apiVersion: "networking.istio.io/v1alpha3",
    kind: "EnvoyFilter",
    metadata: { name: `${workload}-keys`, namespace },
    spec: {
      workloadSelector: { labels: { "app.kubernetes.io/name": workload } },
      configPatches: [beforeRouter(context, { name: "keys", typed_config })],
    },
  };
}

describe("the list of the extensions of Istio's proxy", () => {
  test("is that of the release that the platform installs", () => {
    expect(publishedDefinitions.istio.version.split(".", 2).join(".")).toBe(istioProxy.release);
  });
});

describe("the mesh's harness", () => {
  beforeAll(() => fixture.start(["web"]));
  // The rejected proxies still run, and are rejected again.
  afterAll(() => fixture.stop().catch(() => undefined));

  test("rejects a gateway that starts with api_key_auth", async () => {
    fixture.mesh.apply([createApiKeyFilter("first", fixture.namespace, "GATEWAY")]);
    await expect(fixture.gateway("first", gateway)).rejects.toThrow(`first ${rejection}`);
  });

  test("rejects a sidecar that starts with api_key_auth", async () => {
    fixture.mesh.apply([createApiKeyFilter("orders", "shop", "SIDECAR_INBOUND")]);
    await expect(fixture.startProxied("orders", fixture.upstream("web").port)).rejects.toThrow(`orders ${rejection}`);
  });

  test("rejects a gateway that got api_key_auth later, when it stops", async () => {
    const { proxy, client } = await fixture.gateway("second", gateway);
    fixture.mesh.apply([createApiKeyFilter("second", fixture.namespace, "GATEWAY")]);
    await proxy.until(async () => (await client.send()).status === 401);
    await expect(proxy.stop()).rejects.toThrow(`second ${rejection}`);
    expect(proxy.pid).toBeUndefined();
  });
});
