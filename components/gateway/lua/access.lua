-- Records for the AuthorizationPolicies what the chosen route asks of the request.

local function access_of(request, route, namespace, claims)
  local headers = request:headers()
  local host = host_of(headers:get(":authority"))
  local path = path_of(headers)
  local owner = owner_of(route, namespace, host, path)
  local is_guest = settings.guests[owner]
  if is_guest then headers:replace("x-omega-access-owner", owner) end
  local rule = look_up(request, host, path, claims)
  local rules_route, access = rule:match("^([^.]+)%.access%.(%l+)")
  if not strictness[access] then access = nil end
  -- The sidecars of a preview without access rules ask for the token.
  if is_preview(host) then return access or "public" end
  -- This route leads to no service. Its 400 names the key that allows the path.
  if rule == "ambiguous-path.outside-raw" and not is_guest then return "public" end

  local has_own_rule = access ~= nil and rules_route == route
  if is_guest or not has_own_rule then
    access = stricter(granted_access(namespace, host, path), access)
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
  local route, namespace = chosen_route(request)
  -- The script has identify_caller unless the filter `caller` has run.
  local claims = (identify_caller or verified_claims)(request)
  if not headers:get("x-omega-access-owner") then return end
  local access = access_of(request, route, namespace, claims)
  -- Without a user the policies refuse the request, and ask for a token.
  if access == "forbidden" and headers:get("x-omega-user") then
    local reason = "The token lacks a scope or claim of the route's authorization, or the path isn't spelled as the route's."
    refuse(request, "403", reason, "insufficient_scope")
  end
  request:streamInfo():dynamicMetadata():set("envoy.filters.http.lua.access", "route", access)
end
