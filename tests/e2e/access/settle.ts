import { randomUUID } from "node:crypto";
import type { Envoy } from "../../harness/mesh/envoy";
import type { Mesh, MeshObject } from "../../harness/mesh/mesh";

/**
 * Waits until the proxies work with all that the cluster has. istiod sends routes last, so a mark in the routes that is applied
 * now arrives after everything else.
 *
 * @throws if a proxy has rejected its configuration
 */
export async function settle(mesh: Mesh, proxies: Envoy[]): Promise<void> {
  const mark = `x-mark-${randomUUID()}`;
  mesh.apply([markedRoutes(mark)]);
  for (const proxy of proxies) await proxy.until(() => hasSettled(proxy, mark));
}

async function hasSettled(proxy: Envoy, mark: string): Promise<boolean> {
  const rejections = await aboveZero(proxy, "update_rejected$");
  if (rejections.length > 0) throw new Error(`Envoy rejected its configuration: ${rejections.join(", ")}`);
  const { body } = await proxy.admin("/config_dump");
  if (!body.includes(mark)) return false;
  const warming = await aboveZero(proxy, "(total_listeners_warming|warming_clusters)$");
  return warming.length === 0;
}

async function aboveZero(proxy: Envoy, filter: string): Promise<string[]> {
  const statistics = await proxy.stats(filter);
  return Object.keys(statistics).filter((name) => statistics[name] !== 0);
}

/** Removes a header that no answer has. */
function markedRoutes(header: string): MeshObject {
  const patch = { operation: "MERGE", value: { response_headers_to_remove: [header] } };
  return {
    apiVersion: "networking.istio.io/v1alpha3",
    kind: "EnvoyFilter",
    metadata: { name: "mark", namespace: "istio-system" },
    spec: { configPatches: [{ applyTo: "ROUTE_CONFIGURATION", patch }] },
  };
}
