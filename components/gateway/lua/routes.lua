-- How the lookup and the decision read a request's route and path.

-- The name of the chosen route, and the namespace of its service. A redirect has no service.
-- Only a gateway with guests needs the header.
local function chosen_route(request)
  local route = request:headers():get("x-omega-route")
  if not route then return request:streamInfo():routeName():match("^[^.]*"), settings.routes_namespace end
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

-- The path as the most lenient server reads it, which decodes twice and ignores case.
local function lenient(path)
  if not path:find("[^a-z0-9._~/-]") then return path end
  for _ = 1, 2 do path = path:gsub("%%(%x%x)", byte_of) end
  path = path:gsub("[\194-\244][\128-\191]+", ascii_of)
  -- No route's path has other characters.
  path = path:lower():gsub("[^a-z0-9._~/-]", "!")
  return path
end
