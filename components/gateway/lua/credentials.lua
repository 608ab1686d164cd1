-- Before the token is verified: leaves Envoy only an Authorization header that every parser reads alike.
-- Envoy's Lua has decoders neither for base64 nor for JSON.

local alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
local digits = {}
for index = 1, #alphabet do digits[alphabet:byte(index)] = index - 1 end

local function decoded(text)
  local parts = {}
  for start = 1, #text, 4 do
    local group = 0
    for index = start, start + 3 do group = group * 64 + (digits[text:byte(index)] or 0) end
    parts[#parts + 1] = string.char(math.floor(group / 65536), math.floor(group / 256) % 256, group % 256)
  end
  return table.concat(parts)
end

local function names_issuer(credentials)
  for payload in credentials:gmatch("%.([^.]+)%f[.]") do
    for written in decoded(payload):gmatch('"iss"%s*:%s*"([^"]*)"') do
      -- With other escapes than that of a slash, Istio compares the names.
      local name = written:gsub("\\/", "/")
      if name == settings.issuer or name:find("\\") then return true end
    end
  end
  return false
end

local function check_credentials(request)
  local headers = request:headers()
  local credentials = headers:get("authorization")
  if not credentials then return end
  local scheme, token = credentials:match("^(%a+) +([%w_=-]+%.[%w_=-]+%.[%w_-]+=*)$")
  local is_one_token = scheme ~= nil and scheme:lower() == "bearer"
  -- Envoy would take what follows this word, anywhere in the header.
  if not is_one_token and not credentials:find("Bearer ", 1, true) then return end
  if not settings.forwards_token and not names_issuer(credentials) then
    headers:replace("x-omega-credentials", credentials)
    headers:remove("authorization")
  elseif is_one_token then
    headers:replace("authorization", "Bearer " .. token)
  else
    refuse(request, "401", "Authorization must be Bearer and exactly one JWT.", "invalid_token")
  end
end

function envoy_on_request(request)
  check_credentials(request)
  mark_done(request, "credentials")
end
