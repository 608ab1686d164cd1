-- Reads which access rule the router chose, and records for the AuthorizationPolicies what the request needs.

local function access_of(headers, rule)
  local route, namespace = chosen_route(headers)
  local rules_route, access = rule:match("^([^.]+)%.access%.(%l+)")
  if not strictness[access] then access = nil end
  local host = host_of(headers:get(":authority"))
  -- The sidecars of a preview without access rules ask for the token.
  if is_preview(host) then return access or "public" end
  -- This route leads to no service. Its 400 names the key that allows the path.
  if rule == "ambiguous-path.outside-raw" and not namespace then return "public" end

  local has_own_rule = access ~= nil and rules_route == route
  local is_guest = headers:get("x-omega-access-owner") ~= "-"
  if is_guest or not has_own_rule then
    access = stricter(granted_access(namespace, host, path_of(headers)), access)
  end
  -- An HTTPRoute changes only after its services' rollout. A route that is no longer public closes before that.
  local declared = namespace == settings.routes_namespace and own_routes[route]
  if declared and declared.access ~= "public" then
    access = stricter(access, has_own_rule and "token" or declared.access)
  end
  return access
end

function envoy_on_request(request)
  local headers = request:headers()
  if not headers:get("x-omega-access") then return end
  choose_route(request)
  local rule = request:streamInfo():routeName()
  local access = access_of(headers, rule)
  headers:remove("x-omega-access-owner")
  headers:remove("x-omega-access")
  -- Without a user the policies refuse the request, and ask for a token.
  if access == "forbidden" and headers:get("x-omega-user") then
    local reason = "The token lacks a scope or claim of the route's authorization, or the path isn't spelled as the route's."
    refuse(request, "403", reason, "insufficient_scope")
  end
  request:streamInfo():dynamicMetadata():set("envoy.filters.http.lua.access", "route", access)
end
