-- Asks the router for the route's access. With further headers it chooses one of the route's access rules, in place of the rule that serves.

-- A redirect has no service. Unless the gateway's own stack has a route of its name, it is of whoever has the path.
local function owner_of(route, namespace, host, path)
  if namespace == settings.routes_namespace or settings.guests[namespace] or own_routes[route] then return namespace end
  local grant = nearest_grant(settings.grants, host, path)
  return grant and grant.namespace
end

-- The rules that `requests.ts` puts before all routes. They lead to no service.
local path_refusals = { ["ambiguous-path"] = true, ["ambiguous-path.outside-raw"] = true }

-- Returns whether Istio has made up a rule's name, which ends with the rule's position.
local function is_unnamed(rule)
  return rule:find("%.%d+$") ~= nil
end

local lookup_headers = { "x-omega-access", "x-omega-access-anonymous", "x-omega-access-owner", "x-omega-access-route" }

-- Returns the name of the rule that matches. `access-rules.ts` and `early-rules.ts` describe the headers.
-- It works once in a filter: see choose_route.
local function look_up(request, query)
  local headers = request:headers()
  local hosts = "," .. query.host .. "," .. visitors_host(headers, query.host) .. ","
  local words = query.claims and " " .. claim_words(query.claims) or ""
  headers:replace("x-omega-access", hosts .. lenient(query.path) .. words)
  if not headers:get("x-omega-user") then headers:replace("x-omega-access-anonymous", "true") end
  headers:replace("x-omega-access-owner", query.guest or "-")
  headers:replace("x-omega-access-route", query.route)
  choose_route(request)
  local rule = request:streamInfo():routeName()
  for _, name in ipairs(lookup_headers) do headers:remove(name) end
  return rule
end
