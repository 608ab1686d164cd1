-- Reads the claims of a verified token.

-- It is nil for a list, an object, a fraction, or a number so large that it may have been rounded.
local function text_of(value)
  if type(value) == "string" or type(value) == "boolean" then return tostring(value) end
  if type(value) == "number" and value % 1 == 0 and math.abs(value) < 2 ^ 53 then return string.format("%.0f", value) end
end

local function list_of(value)
  return type(value) == "table" and value or { value }
end

-- The claim with this whole name, such as a URL. Otherwise each dot leads into an object.
local function claim_at(claims, name)
  if claims[name] ~= nil then return claims[name] end
  local value = claims
  for step in name:gmatch("[^.]+") do
    if type(value) ~= "table" then return nil end
    value = value[step]
  end
  return value
end

-- A text, the texts of a list, or the keys of an object of objects, as in Keycloak's organizations.
-- It is nil for another object, whose keys would be the same for all tenants, and for a value that has no text.
local function names_in(claim)
  local names = {}
  for key, value in pairs(list_of(claim)) do
    if type(key) == "string" and type(value) ~= "table" then return nil end
    local name = type(key) == "string" and key or text_of(value)
    if not name then return nil end
    if name ~= "" then table.insert(names, name) end
  end
  return names
end

local function escaped_byte(character)
  return string.format("%%%02x", character:byte())
end

local function escaped(text)
  return (text:gsub("[^%w_:/-]", escaped_byte))
end

local function add_words(words, name, claim)
  local list_mark = type(claim) == "table" and "!" or ""
  for key, value in pairs(list_of(claim)) do
    if type(key) == "string" then
      add_words(words, name .. "." .. key, value)
    elseif text_of(value) then
      table.insert(words, escaped(name) .. "=" .. escaped(text_of(value)) .. list_mark)
    end
  end
end

local function add_scopes(words, claim)
  for _, scopes in ipairs(list_of(claim)) do
    for scope in (text_of(scopes) or ""):gmatch("[^ ]+") do table.insert(words, "@scope=" .. escaped(scope)) end
  end
end

-- Sorted words for the patterns of authorization.ts: `@scope=read`, `sub=alice`, and for a value in a list `roles=admin!`.
local function claim_words(claims)
  local words = {}
  for name, claim in pairs(claims) do add_words(words, name, claim) end
  add_scopes(words, claims.scope)
  add_scopes(words, claims.scp)
  table.sort(words)
  return table.concat(words, " ")
end
