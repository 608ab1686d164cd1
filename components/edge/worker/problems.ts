const names = new WeakMap<Response, string>();

/** An error response of the edge itself, in the format of RFC 9457. */
export function problem(status: number, name: string, detail: string, headers: Record<string, string> = {}): Response {
  const body = JSON.stringify({ type: `urn:omega:edge:${name}`, title: name.replaceAll("-", " "), status, detail });
  const response = new Response(body, {
    status,
    headers: { "Content-Type": "application/problem+json", "Cache-Control": "no-store", ...headers },
  });
  names.set(response, name);
  return response;
}

/** Name of the problem. Undefined for responses that aren't the edge's own. */
export const problemOf = (response: Response): string | undefined => names.get(response);

/** Logs an error that nothing expected. */
export function failure(error: unknown): Response {
  console.error(JSON.stringify({ error: error instanceof Error ? (error.stack ?? error.message) : String(error) }));
  return problem(500, "edge-failed", "The edge failed.");
}
