-- Records for the AuthorizationPolicies what the chosen route asks of the request.

-- Rejects the request unless all earlier filters have run. Envoy goes on after a script has failed, and Istio skips a patch
-- that it can't parse.
local function require_earlier_filters(request)
  local missing_filter = find_unfinished_script(request, settings.earlier_scripts)
  if settings.has_route_header and not request:headers():get("x-omega-route") then missing_filter = "set_route" end
  if missing_filter then
    refuse(request, "500", "The gateway's filter " .. missing_filter .. " is missing or has failed. See the logs of istiod and the gateway.")
  end
end

local function access_of(request, route, namespace, claims)
  local headers = request:headers()
  local host = host_of(headers:get(":authority"))
  local path = path_of(headers)
  local owner = owner_of(route, namespace, host, path)
  local is_guest = settings.guests[owner]
  local serving_rule = request:streamInfo():routeName()
  local rule = look_up(request, { host = host, path = path, claims = claims, route = route, guest = is_guest and owner })
  if path_refusals[rule] or is_ambiguous(path) then refuse(request, "400", settings.path_refusal) end
  -- Grants know nothing of a guest's roles, so its access rules must be readable.
  local has_lost_name = rule ~= serving_rule and is_unnamed(rule)
  if has_lost_name and (is_guest or is_preview(host)) then
    refuse(request, "500", "The rules of this HTTPRoute have no names. The cluster needs newer definitions of the Gateway API.")
  end

  local rules_route, access = rule:match("^([^.]+)%.access%.(%l+)")
  if not strictness[access] then access = nil end
  -- The sidecars of a preview without access rules ask for the token.
  if is_preview(host) then return access or "public" end
  local has_own_rule = access ~= nil and rules_route == route
  if has_own_rule and not is_guest then return access end

  access = stricter(granted_access(namespace, host, path), access)
  local declared = namespace == settings.routes_namespace and own_routes[route]
  return declared and stricter(access, declared.access) or access
end

function envoy_on_request(request)
  require_earlier_filters(request)
  local route, namespace = chosen_route(request)
  -- The script has identify_caller unless the filter `caller` has run.
  local claims = (identify_caller or verified_claims)(request)
  local access = access_of(request, route, namespace, claims)
  local has_user = request:headers():get("x-omega-user") ~= nil
  -- Somebody else's RequestAuthentication may have verified a token of another issuer, which names no user.
  if access == "token" and not has_user then access = "forbidden" end
  -- Without a user the policies refuse the request, and ask for a token.
  if access == "forbidden" and has_user then
    local reason = "The token lacks a scope or claim of the route's authorization, or the path isn't spelled as the route's."
    refuse(request, "403", reason, "insufficient_scope")
  end
  request:streamInfo():dynamicMetadata():set("envoy.filters.http.lua.access", "route", access)
end
