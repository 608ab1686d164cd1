-- Asks the router for the route's access. With two more headers it chooses one of the route's access rules, in place of the rule that serves.

-- A redirect has no service. Unless the gateway's own stack has a route of its name, it is of whoever has the path.
local function owner_of(route, namespace, host, path)
  if namespace == settings.routes_namespace or settings.guests[namespace] or own_routes[route] then return namespace end
  local grant = nearest_grant(settings.grants, host, path)
  return grant and grant.namespace
end

-- Returns the name of the rule.
local function look_up(request, host, path, claims)
  local headers = request:headers()
  local hosts = "," .. host .. "," .. visitors_host(headers, host) .. ","
  local words = claims and " " .. claim_words(claims) or ""
  headers:replace("x-omega-access", hosts .. lenient(path) .. words)
  choose_route(request)
  local rule = request:streamInfo():routeName()
  headers:remove("x-omega-access-owner")
  headers:remove("x-omega-access")
  return rule
end
