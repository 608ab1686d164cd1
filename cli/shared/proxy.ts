import type { Dispatcher } from "undici";

const loopbackHosts = ["127.0.0.1", "localhost", "[::1]"];
/** undici refuses these kinds of proxy. A direct connection may still work. */
const unsupportedProxy = /^socks(4a?|5h):/i;

/**
 * Keeps the connections between Pulumi's engine and Node away from a proxy. Unlike Go's gRPC, Node's would send them to `https_proxy`
 * or `http_proxy`.
 */
export function grpcProxyExceptions(): { no_grpc_proxy: string } {
  const ofUser = process.env.no_grpc_proxy || process.env.no_proxy;
  const hosts = new Set([...(ofUser ? ofUser.split(",") : []), ...loopbackHosts]);
  return { no_grpc_proxy: [...hosts].join(",") };
}

/** As for curl, the name in lower case wins. */
const variable = (name: string): string => process.env[name.toLowerCase()] || process.env[name] || "";

/** The proxy's address for a URL's scheme. Empty if there is none. */
function proxyOfScheme({ protocol }: URL): string {
  const address = variable(protocol === "https:" ? "HTTPS_PROXY" : "HTTP_PROXY");
  return address === "" || address.includes("://") ? address : `http://${address}`;
}

interface RequestOptions {
  method?: string;
  headers?: Record<string, string>;
  redirect: "manual";
  signal: AbortSignal;
}

/** `fetch` that follows HTTPS_PROXY, HTTP_PROXY and NO_PROXY on each version of Node. Loopback is always reached directly. */
export async function fetchWithProxy(url: URL, options: RequestOptions): Promise<Response> {
  const proxy = proxyOfScheme(url);
  if (proxy === "" || unsupportedProxy.test(proxy)) return fetch(url, options);
  if (!URL.canParse(proxy)) throw new Error("the proxy's variable must be a URL, e.g. HTTPS_PROXY=http://proxy:3128");
  const undici = await import("undici");
  const dispatcher: Dispatcher = loopbackHosts.includes(url.hostname)
    ? new undici.Agent()
    : new undici.EnvHttpProxyAgent({ httpProxy: proxy, httpsProxy: proxy, noProxy: variable("NO_PROXY") });
  // Node's own fetch fits only the dispatchers of the undici that it contains.
  return (await undici.fetch(url, { ...options, dispatcher })) as unknown as Response;
}
