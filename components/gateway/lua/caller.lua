-- Finds the caller in a filter of its own, so that the next filter sees the service of the route that the verified headers choose.

function envoy_on_request(request)
  identify_caller(request)
  choose_route(request)
  mark_done(request, "caller")
end
