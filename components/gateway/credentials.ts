/**
 * Envoy finds a token anywhere in Authorization, so these patches refuse a header that has more than the token.
 *
 * Istio refuses every bearer token that isn't the issuer's, on all routes. These patches hide such a token while access is decided,
 * so its request counts as one without a token: it reaches only public routes, whose services get the header back.
 * `Tokens.isForeign` is the same rule at the edge.
 */

import { beforeRouter, connectionManagerPatch } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import type { TokenAuthentication } from "./authentication";
import { firstFilter } from "./first-filter";
import { luaFilter } from "./lua";
import { addHeaders, hasStatus, refusalHeaders } from "./requests";

/** The Lua script sets it. No caller can send it, because it has the platform's prefix. */
const hiddenHeader = "x-omega-credentials";

const httpType = "type.googleapis.com/envoy.extensions.filters.http";

const restored = addHeaders({ authorization: `%REQ(${hiddenHeader})%` }, "ADD_IF_ABSENT");
const restoring = {
  name: "envoy.filters.http.header_mutation.foreign_credentials",
  typed_config: {
    "@type": `${httpType}.header_mutation.v3.HeaderMutation`,
    mutations: { request_mutations: [...restored.map((append) => ({ append })), { remove: hiddenHeader }] },
  },
};

const wasHidden = { header_filter: { header: { name: hiddenHeader, present_match: true } } };
/** A protected route answers as to any other invalid token. */
const asInvalidToken = {
  filter: { and_filter: { filters: [hasStatus(403), wasHidden] } },
  status_code: 401,
  body: { inline_string: "The token isn't from gateway.authentication.issuer, and no route with isPublic matches." },
  headers_to_add: [
    ...refusalHeaders,
    ...addHeaders({ "www-authenticate": 'Bearer error="invalid_token"' }, "ADD_IF_ABSENT"),
  ],
};

/** Apply them before `requestPatches`, whose filters then run earlier. */
export function credentialPatches(authentication: TokenAuthentication | undefined): EnvoyPatch[] {
  if (authentication === undefined) return [];
  const { issuer, forwardsToken = false } = authentication;
  const reading = firstFilter(luaFilter("credentials", { issuer, forwards_token: forwardsToken }));
  // Services that get tokens may rely on the gateway having verified them.
  if (forwardsToken) return [reading];
  return [
    reading,
    beforeRouter("GATEWAY", restoring),
    connectionManagerPatch("GATEWAY", { local_reply_config: { mappers: [asInvalidToken] } }),
  ];
}
