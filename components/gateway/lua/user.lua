-- In a service's sidecar: removes the user, unless the caller's certificate is of a trusted namespace.

-- Many servers read an underscore as a dash.
local spellings = { "x-omega-user", "x_omega_user", "x-omega_user", "x_omega-user" }

function envoy_on_request(request)
  local tls = request:streamInfo():downstreamSslConnection()
  local identity = tls and tls:uriSanPeerCertificate()[1] or ""
  if settings.trusted[identity:match("^spiffe://[^/]+/ns/([^/]+)/")] then return end
  for _, name in ipairs(spellings) do request:headers():remove(name) end
end
