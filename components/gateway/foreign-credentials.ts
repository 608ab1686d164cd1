/**
 * Istio refuses every bearer token that isn't the issuer's, on all routes. These patches hide such a token while access is decided,
 * so its request counts as one without a token: it reaches only public routes, whose services get the header back.
 */

import { beforeRouter, connectionManagerPatch } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import type { TokenAuthentication } from "./authentication";
import { addHeaders, connectionManager, hasStatus, refusalHeaders } from "./requests";

/** No caller can send it, because it has the platform's prefix. */
const hiddenHeader = "x-omega-credentials";

/** `Tokens.isForeign` is the same rule at the edge. Envoy's Lua has decoders neither for base64 nor for JSON. */
const hidingScript = (issuer: string): string => String.raw`local issuer = ${JSON.stringify(issuer)}
local alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
local digits = {}
for index = 1, #alphabet do digits[alphabet:byte(index)] = index - 1 end

local function decoded(text)
  local parts = {}
  for start = 1, #text, 4 do
    local group = 0
    for index = start, start + 3 do group = group * 64 + (digits[text:byte(index)] or 0) end
    parts[#parts + 1] = string.char(math.floor(group / 65536), math.floor(group / 256) % 256, group % 256)
  end
  return table.concat(parts)
end

local function names_issuer(credentials)
  for payload in credentials:gmatch("%.([^.]+)%f[.]") do
    for written in decoded(payload):gmatch('"iss"%s*:%s*"([^"]*)"') do
      -- With other escapes than that of a slash, Istio compares the names.
      local name = written:gsub("\\/", "/")
      if name == issuer or name:find("\\") then return true end
    end
  end
  return false
end

function envoy_on_request(request)
  local headers = request:headers()
  local credentials = headers:get("authorization")
  if credentials and credentials:find("Bearer ", 1, true) and not names_issuer(credentials) then
    headers:replace("${hiddenHeader}", credentials)
    headers:remove("authorization")
  end
end`;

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
export function foreignCredentialPatches(authentication: TokenAuthentication | undefined): EnvoyPatch[] {
  // Services that get tokens may rely on the gateway having verified them.
  if (authentication === undefined || authentication.forwardsToken === true) return [];
  const hiding = {
    name: "envoy.filters.http.lua.foreign_credentials",
    typed_config: {
      "@type": `${httpType}.lua.v3.Lua`,
      default_source_code: { inline_string: hidingScript(authentication.issuer) },
    },
  };
  return [
    {
      applyTo: "HTTP_FILTER",
      match: { context: "GATEWAY", listener: { filterChain: { filter: { name: connectionManager } } } },
      patch: { operation: "INSERT_FIRST", value: hiding },
    },
    beforeRouter("GATEWAY", restoring),
    connectionManagerPatch("GATEWAY", { local_reply_config: { mappers: [asInvalidToken] } }),
  ];
}
