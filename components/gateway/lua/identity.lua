-- After the token is verified: sets user, tenant and tier, and refuses tenants that may not call.

-- By the name that tokens have for them.
local tenants = {}
local tenants_by_host = {}
for entry in settings.tenants:gmatch("[^\n]+") do
  local id, external_id, tier, state, hosts = entry:match("^(%S+) (%S*) (%S+) (%S+)(.*)$")
  local tenant = { id = id, tier = tier, is_suspended = state == "off" }
  tenants[external_id ~= "" and external_id or id] = tenant
  for host in hosts:gmatch("%S+") do tenants_by_host[host] = tenant end
  if settings.tenant_domain then tenants_by_host[id .. "." .. settings.tenant_domain] = tenant end
end
local lists_tenants = next(tenants) ~= nil
local reads_tenant_lists = settings.reads_tenant_lists or lists_tenants or settings.requires_tenant

-- Servers trim a header's value, which would make two names one.
local function fits_header(text)
  return text ~= "" and not text:find("%c") and text:sub(1, 1) ~= " " and text:sub(-1) ~= " "
end

-- Whether a service could find a token in these credentials.
local function may_hold_token(credentials)
  return credentials:lower():find("bearer%s") or credentials:find("%.[^.]*%.")
end

-- Envoy compares audiences without their scheme and last slash.
local function bare(audience)
  return (audience:gsub("^https?://", ""):gsub("/$", ""))
end

local audiences = {}
for _, audience in ipairs(settings.audiences or {}) do audiences[bare(audience)] = true end

-- Istio checks no audience if another claim may stand in for aud.
local function check_audience(request, claims)
  for _, audience in ipairs(list_of(claims.aud or claim_at(claims, settings.audience_claim))) do
    if type(audience) == "string" and audiences[bare(audience)] then return end
  end
  refuse(request, "403", "The token is for none of gateway.authentication.audiences.")
end

local function copy_tenant(request, claim)
  local headers = request:headers()
  local named = names_in(claim)
  if not named or #named > 1 or (named[1] and not fits_header(named[1])) then
    refuse(request, "403", "The token's tenantClaim must name one tenant at most.")
  end
  headers:remove("x-omega-tenant")
  if named[1] then headers:add("x-omega-tenant", named[1]) end
end

-- Istio sets these headers too, but finds no claim whose name is a URL, and passes lists and objects in base64.
local function copy_claims(request, claims)
  local headers = request:headers()
  local tenant = claim_at(claims, settings.tenant_claim)
  if reads_tenant_lists or type(tenant) ~= "table" then copy_tenant(request, tenant) end
  local tier = text_of(claim_at(claims, settings.tier_claim))
  if tier and fits_header(tier) then headers:replace("x-omega-tier", tier) end
end

local function set_user(request, claims)
  local headers = request:headers()
  if claims.iss ~= settings.issuer or claims.sub == nil then
    -- A preview's sidecars take this header as proof of a user.
    headers:remove("x-omega-issuer")
  elseif fits_header(claims.sub) then
    headers:replace("x-omega-user", claims.sub)
  else
    refuse(request, "401", "The token's sub is empty, or has a control character or an outer space.", "invalid_token")
  end
end

local function set_tenant(request, host, claims)
  local headers = request:headers()
  local named = headers:get("x-omega-tenant")
  local of_token = named and tenants[named]
  local of_host = tenants_by_host[visitors_host(headers, host)]
  local tenant = of_host or of_token
  -- A preview may list further tenants.
  if named and not of_token and lists_tenants and not is_preview(host) then
    refuse(request, "403", "The token's tenant isn't one of the declared tenants.")
  elseif claims and not named and settings.requires_tenant then
    refuse(request, "403", "The token names no tenant, and gateway.authentication.requiresTenant is set.")
  elseif claims and of_host and of_host ~= of_token then
    refuse(request, "403", "The token isn't of this host's tenant.")
  elseif tenant and tenant.is_suspended then
    refuse(request, "403", "This tenant is suspended.")
  elseif of_token then
    headers:replace("x-omega-tenant", of_token.id)
    headers:replace("x-omega-tier", of_token.tier)
  end
end

local function identify_caller(request)
  local headers = request:headers()
  local host = host_of(headers:get(":authority"))
  if not host then refuse(request, "400", "Host must be a host name, with or without a port number.") end
  local claims = settings.issuer and verified_claims(request)
  if claims and claims.iss == settings.issuer then
    check_audience(request, claims)
    copy_claims(request, claims)
  end
  if claims then
    set_user(request, claims)
  elseif settings.forwards_token and may_hold_token(headers:get("authorization") or "") then
    -- Istio skips other schemes than Bearer, and all preflights.
    refuse(request, "401", "With forwardsToken, a token must be verified. Send it as Bearer.", "invalid_token")
  end
  set_tenant(request, host, claims)
  return claims
end
