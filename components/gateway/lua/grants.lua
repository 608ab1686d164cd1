-- What the gateway's stack grants to each namespace. Grants limit a team's routes, and stand in for missing access rules.

local strictness = { public = 1, token = 2, forbidden = 3, undeclared = 4 }

local function stricter(one, other)
  if other == nil or strictness[one] >= strictness[other] then return one end
  return other
end

local grants_by_namespace = {}
local own_routes = {}
for _, grant in ipairs(settings.grants) do
  grants_by_namespace[grant.namespace] = grants_by_namespace[grant.namespace] or {}
  table.insert(grants_by_namespace[grant.namespace], grant)
  if grant.route then own_routes[grant.route] = grant end
end

local function is_within(path, parent)
  return parent == "/" or path == parent or path:sub(1, #parent + 1) == parent .. "/"
end

-- Grants are in the router's order.
local function nearest_grant(grants, host, path)
  for _, grant in ipairs(grants) do
    if is_host_of(host, grant.host) and is_within(path, grant.path) then return grant end
  end
end

-- The access of the nearest grant, or that of a stricter one below it which a lenient server would take.
local function granted_access(namespace, host, path)
  local grants = grants_by_namespace[namespace] or settings.grants
  local nearest = nearest_grant(grants, host, path)
  if not nearest then return "undeclared" end
  local access = nearest.access
  local lenient_path = lenient(path)
  for _, grant in ipairs(grants) do
    local is_below = grant.path ~= nearest.path and #grant.path >= #nearest.path
    if is_below and is_host_of(host, grant.host) and is_within(lenient_path, grant.path:lower()) then
      access = stricter(access, grant.access)
    end
  end
  return access
end
