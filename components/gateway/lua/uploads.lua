-- Keeps requests whose body is still to come from taking the places of a replica's other requests.

-- Returns whether the gateway can wait for the whole body. With `Expect` or `Upgrade`, the client waits for the service first.
local function is_bufferable(headers)
  local length = tonumber(headers:get("content-length") or "")
  if length == nil or length > tonumber(settings.max_buffered_bytes) then return false end
  return headers:get("expect") == nil and headers:get("upgrade") == nil
end

-- Returns whether the request ended with its headers. If it didn't, Envoy forwards the headers during this call.
-- No header tells this: Envoy has removed `Transfer-Encoding`, and HTTP/2 has none.
local function ended_with_headers(request)
  local next_chunk = request:bodyChunks()
  return next_chunk() == nil and request:trailers() == nil
end

function envoy_on_request(request)
  local headers = request:headers()
  if is_bufferable(headers) then
    -- Waits for the body's end. Until then the service gets nothing.
    request:body()
    return
  end
  if verified_claims(request) then return end
  -- The header must be there before ended_with_headers, which may forward the request.
  headers:replace(settings.upload_header, "true")
  if ended_with_headers(request) then headers:remove(settings.upload_header) end
end
