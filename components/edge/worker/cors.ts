import type { EdgeCors } from "./bindings";

/** As at the gateway: a star stands for any text, but not for the origin `null` of sandboxed pages. */
function isAllowed(origin: string, pattern: string): boolean {
  const [start = "", end] = pattern.split("*");
  if (end === undefined) return origin === pattern;
  return origin !== "null" && origin.startsWith(start) && origin.endsWith(end);
}

/** As at the gateway, an empty header counts as none. */
const isPreflight = ({ method, headers }: Request): boolean =>
  method === "OPTIONS" && (headers.get("access-control-request-method") ?? "") !== "";

function preflightAnswer({ allowMethods, allowHeaders = [], maxAge }: EdgeCors): Response {
  const headers = {
    "access-control-allow-methods": allowMethods.join(","),
    "access-control-allow-headers": allowHeaders.join(","),
    "access-control-max-age": String(maxAge),
  };
  return new Response(null, { headers });
}

/**
 * Gives an answer of the edge itself the headers that the gateway would add. A preflight succeeds instead of being refused, because
 * the browser would otherwise never send the request that learns the reason, or is queued.
 */
export function withCors(own: Response, request: Request, rules: readonly EdgeCors[] | undefined): Response {
  if (rules === undefined) return own;
  own.headers.append("vary", "origin");
  const origin = request.headers.get("origin");
  if (origin === null || origin === "") return own;
  const rule = rules.find(({ allowOrigins }) => allowOrigins.some((pattern) => isAllowed(origin, pattern)));
  if (rule === undefined) return own;
  const answer = isPreflight(request) ? preflightAnswer(rule) : own;
  const { allowCredentials = false, exposeHeaders = [] } = rule;
  answer.headers.set("access-control-allow-origin", origin);
  if (allowCredentials) answer.headers.set("access-control-allow-credentials", "true");
  if (exposeHeaders.length > 0) answer.headers.set("access-control-expose-headers", exposeHeaders.join(","));
  return answer;
}
