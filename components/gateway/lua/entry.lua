-- Runs before the token is verified: removes the headers that no visitor may set, and sets up the retries of reads.

local proxy_headers = {}
for _, name in ipairs(settings.proxy_headers) do proxy_headers[name] = true end

-- Returns whether a visitor may send this header. Names have only letters, digits and dashes, because servers map other
-- characters to dashes: PHP reads `x.omega.user` as `x-omega-user`.
local function is_allowed(name)
  if not name:find("^:?[a-z0-9-]+$") or proxy_headers[name] then return false end
  return name:sub(1, #settings.platform_prefix) ~= settings.platform_prefix
end

local function remove_forbidden_headers(headers)
  -- Envoy allows no change while it iterates.
  local forbidden_names = {}
  for name in pairs(headers) do
    if not is_allowed(name) then table.insert(forbidden_names, name) end
  end
  for _, name in ipairs(forbidden_names) do headers:remove(name) end
end

-- Copies the edge's headers to names without the platform's prefix, so that they outlast the removal.
local function save_edge_headers(headers)
  for name, saved_name in pairs(settings.edge_headers) do
    -- This also makes Envoy forget the route, which it chose with the visitor's own headers.
    headers:remove(saved_name)
    local value = settings.trusts_edge and headers:get(name)
    if value and value ~= "" then headers:add(saved_name, value) end
  end
end

-- Also retries a read after a broken connection or a 502 to 504, which may come from the proxy of a replica that is gone or from
-- a full replica. A write may have been carried out by then, so only its route's conditions apply. Envoy removes these headers.
local function set_read_retries(request)
  local headers = request:headers()
  local method = headers:get(":method")
  if method ~= "GET" and method ~= "HEAD" then return end
  headers:replace("x-envoy-retry-on", "reset,gateway-error")
  local retries = request:metadata():get("read_retries")
  if retries then headers:replace("x-envoy-max-retries", retries) end
  local hedge_milliseconds = request:metadata():get("hedge_milliseconds")
  if hedge_milliseconds then
    headers:replace("x-envoy-upstream-rq-per-try-timeout-ms", hedge_milliseconds)
    headers:replace("x-envoy-hedge-on-per-try-timeout", "true")
  end
end

-- Redirects `/cart;jsessionid=1A` to `/cart`, for which access is decided again. Java servers write a new session into the links
-- of their first page, and by then the browser has its cookie. A route's redirect would name the edge's host, not the visitor's.
local function redirect_session_path(request)
  local path, query = request:headers():get(":path"):match("^([^?;]*);jsessionid=[^?;/]*(.*)$")
  if path and (query == "" or query:sub(1, 1) == "?") then
    request:respond({ [":status"] = "307", location = path .. query })
  end
end

function envoy_on_request(request)
  save_edge_headers(request:headers())
  remove_forbidden_headers(request:headers())
  set_read_retries(request)
  redirect_session_path(request)
  mark_done(request, "entry")
end
