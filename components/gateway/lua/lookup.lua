-- Sets the headers with which the router chooses one of the route's access rules, in place of the rule that serves.

-- A redirect has no service. Unless the gateway's own stack has a route of its name, it is of whoever has the path.
local function owner_of(headers, host)
  local route, namespace = chosen_route(headers)
  if namespace == settings.routes_namespace or settings.guests[namespace] or own_routes[route] then return namespace end
  local grant = nearest_grant(settings.grants, host, path_of(headers))
  return grant and grant.namespace
end

function envoy_on_request(request)
  local headers = request:headers()
  if not headers:get("x-omega-access-owner") then return end
  local host = host_of(headers:get(":authority"))
  local hosts = "," .. host .. "," .. visitors_host(headers, host) .. ","
  local owner = owner_of(headers, host)
  if settings.guests[owner] then headers:replace("x-omega-access-owner", owner) end
  local claims = verified_claims(request)
  local words = claims and " " .. claim_words(claims) or ""
  headers:replace("x-omega-access", hosts .. lenient(path_of(headers)) .. words)
end
