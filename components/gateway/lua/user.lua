-- In a service's sidecar: removes the user, unless the caller's certificate is of a trusted namespace.

-- Returns the headers that a server may read as the user. PHP and others take each sign in a name for a dash.
local function list_user_headers(headers)
  local names = {}
  for name in pairs(headers) do
    if name:find("^x[^a-z0-9]omega[^a-z0-9]user$") then table.insert(names, name) end
  end
  return names
end

function envoy_on_request(request)
  local tls = request:streamInfo():downstreamSslConnection()
  local identity = tls and tls:uriSanPeerCertificate()[1] or ""
  if settings.trusted[identity:match("^spiffe://[^/]+/ns/([^/]+)/")] then return end
  for _, name in ipairs(list_user_headers(request:headers())) do request:headers():remove(name) end
end
