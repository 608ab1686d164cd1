-- What all scripts do with a request.

local function refuse(request, status, reason, oauth_error)
  request:respond({
    [":status"] = status,
    ["content-type"] = "text/plain",
    ["www-authenticate"] = oauth_error and ('Bearer error="' .. oauth_error .. '"'),
  }, reason)
end

-- In lower case and without the port. It is nil if the authority is malformed.
local function host_of(authority)
  local host = authority:match("^[%w._-]+$") or authority:match("^([%w._-]+):%d*$")
  return host and host:lower()
end

local function is_host_of(host, pattern)
  if pattern:sub(1, 1) ~= "*" then return host == pattern end
  local suffix = pattern:sub(2)
  return host:sub(-#suffix) == suffix
end

-- An edge sends all requests to one host, and names the visitor's in a header.
local function visitors_host(headers, host)
  if host ~= settings.edge_host then return host end
  return host_of(headers:get("x-forwarded-host") or "") or host
end

local function is_preview(host)
  return settings.preview_hosts ~= nil and is_host_of(host, settings.preview_hosts)
end

-- A changed header makes Envoy forget the route. A script's first call of metadata() makes it choose again.
local function choose_route(request)
  request:metadata()
end

-- The claims of the token that Istio has verified, or nil.
local function verified_claims(request)
  local verified = request:streamInfo():dynamicMetadata():get("envoy.filters.http.jwt_authn")
  return verified and verified.payload
end

-- Records that a script has run to its end. No caller can set Envoy's metadata.
local function mark_done(request, script)
  request:streamInfo():dynamicMetadata():set("omega.scripts", script, true)
end

-- Returns the first of these scripts that hasn't called mark_done, or nil.
local function find_unfinished_script(request, scripts)
  local finished_scripts = request:streamInfo():dynamicMetadata():get("omega.scripts") or {}
  for _, script in ipairs(scripts) do
    if not finished_scripts[script] then return script end
  end
end
