/** Makes Istio's refusals those that browsers and clients expect. */

import { connectionManagerPatch, type ListenerContext } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { firstFilter } from "./first-filter";
import { addHeaders, refusalHeaders } from "./requests";
import type { RouteAccess } from "./routes";

/**
 * Istio's CORS filter comes after the checks of tokens, so their refusals lack its headers: https://github.com/istio/istio/issues/29425.
 * An earlier filter with the same name reads the same settings of each route. It also answers preflights, which have no token.
 *
 * @param hasGuests whether other stacks have routes, whose settings it doesn't know
 */
export function corsPatches(routes: readonly RouteAccess[], hasGuests: boolean): EnvoyPatch[] {
  if (!hasGuests && routes.every(({ cors }) => cors === undefined)) return [];
  const typed_config = { "@type": "type.googleapis.com/envoy.extensions.filters.http.cors.v3.Cors" };
  return [firstFilter({ name: "envoy.filters.http.cors", typed_config })];
}

/** Ends the name of the gateway's DENY policy. */
export const denialSuffix = "denied";

/** @param policy name of a DENY policy */
export const isDeniedBy = (policy: string): string => `response.code_details.contains('-policy[${policy}]')`;

/** Returns the CEL for a request that has a route, and that the gateway's policies reject. Paths without a route keep their 403. */
export function isNotAllowed(gatewayName: string): string {
  const isUnmatched = "response.code_details == 'rbac_access_denied_matched_policy[none]'";
  const isDenied = isDeniedBy(`${gatewayName}-${denialSuffix}`);
  return `(${isUnmatched} || ${isDenied}) && xds.route_name != ''`;
}

/**
 * RFC 6750, 3.1. Apply it after `credentialPatches`, whose refusal says more.
 *
 * @param lacksToken which refusals become 401, in CEL
 */
export function missingTokenPatch(context: ListenerContext, lacksToken: string): EnvoyPatch {
  const extension_filter = {
    name: "envoy.access_loggers.extension_filters.cel",
    typed_config: {
      "@type": "type.googleapis.com/envoy.extensions.access_loggers.filters.cel.v3.ExpressionFilter",
      expression: lacksToken,
    },
  };
  const mapper = {
    filter: { extension_filter },
    status_code: 401,
    body: { inline_string: "This route needs a token with the claim sub. Send it as Authorization: Bearer." },
    headers_to_add: [...refusalHeaders, ...addHeaders({ "www-authenticate": "Bearer" }, "ADD_IF_ABSENT")],
  };
  return connectionManagerPatch(context, { local_reply_config: { mappers: [mapper] } });
}
