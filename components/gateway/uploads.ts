import { beforeRouter } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { uploadHeader } from "../mesh/uploads";
import { luaFilter } from "./lua";
import { type GatewayRoute, isStream, routePatches } from "./routes";

/** Largest body that the gateway waits for. A streamed body may take as much memory, and above it Envoy would respond with 413. */
const maxBufferedBytes = 32_768;

/**
 * Returns the patches that keep slow clients of a streaming gateway from filling a replica. The gateway waits for small bodies. It marks
 * all other bodies of clients without a token, for which sidecars have a separate limit: see `createUploadPoolPatches`.
 */
export function createUploadPatches(routes: GatewayRoute[]): EnvoyPatch[] {
  const settings = { max_buffered_bytes: String(maxBufferedBytes), upload_header: uploadHeader };
  const { name, typed_config } = luaFilter("uploads", settings);
  // The route has decided on access, so the new header must not make Envoy choose again.
  const filter = { name, typed_config: { ...typed_config, clear_route_cache: false } };
  const disabled = { "@type": "type.googleapis.com/envoy.extensions.filters.http.lua.v3.LuaPerRoute", disabled: true };
  // Streams have their own limit, and `maxBodyBytes` buffers the whole body.
  const exemptRoutes = routes.filter((route) => isStream(route) || route.maxBodyBytes !== undefined);
  return [
    beforeRouter("GATEWAY", filter),
    ...exemptRoutes.flatMap((route) => routePatches(route, { typed_per_filter_config: { [name]: disabled } })),
  ];
}
