-- How the lookup and the decision read a request's route and path.

-- The name of the chosen route, and the namespace of its service. A redirect has no service.
-- Only a gateway with guests needs the header.
local function chosen_route(request)
  if not settings.has_route_header then return request:streamInfo():routeName():match("^[^.]*"), settings.routes_namespace end
  local route = request:headers():get("x-omega-route")
  return route:match("^[^.]*"), route:match("|[^|.]+%.([^|.]+)%.svc%.")
end

local function path_of(headers)
  return headers:get(":path"):match("^[^?]*")
end

local function byte_of(hex)
  return string.char(tonumber(hex, 16))
end

-- In UTF-8, the letters whose other case is an ASCII letter: dotted I, dotless i, long s, and the Kelvin sign.
local ascii_of = { ["\196\176"] = "i", ["\196\177"] = "i", ["\197\191"] = "s", ["\226\132\170"] = "k" }

-- Returns the path as the most lenient server reads it, which decodes twice, drops parameters, merges slashes and ignores case.
local function lenient(path)
  if not path:find("[^a-z0-9._~/-]") and not path:find("//", 1, true) then return path end
  for _ = 1, 2 do path = path:gsub("%%(%x%x)", byte_of) end
  path = path:gsub("\\", "/")
  path = path:gsub(";[^/]*", "")
  path = path:gsub("//+", "/")
  path = path:gsub("[\194-\244][\128-\191]+", ascii_of)
  -- No route's path has other characters.
  path = path:lower():gsub("[^a-z0-9._~/-]", "!")
  return path
end

-- Returns whether a server could take the path for one outside of its lenient reading. Envoy's settings and the first routes
-- reject most such paths too, but Istio may have skipped their patches.
local function is_ambiguous(path)
  local leaves_folder = (lenient(path) .. "/"):find("/%.%.?/")
  local has_control_character = path:find("%%[01]%x")
  -- Some servers end a parameter at an encoded slash, and others don't. So they differ on the segments after it.
  local has_unclear_parameter = path:find(";[^/]*%%2[fF][^/]*/.")
  return leaves_folder or has_control_character or has_unclear_parameter
end
