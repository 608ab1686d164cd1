-- Replaces the edge's host by the visitor's. If `settings.hosts` is set, it lists the hosts that are allowed.

function envoy_on_request(request)
  local headers = request:headers()
  local host = headers:get("x-forwarded-host")
  local is_allowed = host ~= nil and (settings.hosts == nil or settings.hosts[host])
  if is_allowed and headers:get(":authority") == settings.edge_host then headers:replace(":authority", host) end
  mark_done(request, "host")
end
