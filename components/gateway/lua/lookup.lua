-- Sets the headers with which the router chooses one of the route's access rules, in place of the rule that serves.

function envoy_on_request(request)
  local headers = request:headers()
  if not headers:get("x-omega-access-owner") then return end
  local _, namespace = chosen_route(headers)
  local host = host_of(headers:get(":authority"))
  local hosts = "," .. host .. "," .. visitors_host(headers, host) .. ","
  if settings.guests[namespace] then headers:replace("x-omega-access-owner", namespace) end
  local claims = verified_claims(request)
  local words = claims and " " .. claim_words(claims) or ""
  headers:replace("x-omega-access", hosts .. lenient(path_of(headers)) .. words)
end
