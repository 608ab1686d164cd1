import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { provideTools } from "../../harness/tools";

export interface SampleRequest {
  host?: string;
  method?: string;
  path?: string;
  port?: number;
  /** Names, spelt as the sender does. */
  headers?: string[];
  /** Zone of the Worker that sends it. */
  worker?: string;
  /** Of the response. */
  status?: number;
}

/**
 * Which of the expressions match a request, by Cloudflare's rule engine. Firewalker's own wrapper isn't used: it needs a compiler,
 * and puts header names into lower case, which Cloudflare doesn't. An expression with a field that isn't here is an error.
 * https://developers.cloudflare.com/ruleset-engine/rules-language/fields/reference/
 */
export async function matches(expressions: readonly string[], request: SampleRequest): Promise<boolean[]> {
  const { wirefilter } = await provideTools(["wirefilter"]);
  const fields = {
    "http.host": request.host ?? "api.shop.example",
    "http.request.method": request.method ?? "GET",
    "http.request.uri.path": request.path ?? "/products",
    "http.request.headers.names": ["Host", "User-Agent", ...(request.headers ?? [])],
    "http.response.code": request.status ?? 200,
    "cf.edge.server_port": request.port ?? 443,
    "cf.worker.upstream_zone": request.worker ?? "",
  };
  const parameters = [join(__dirname, "wirefilter.py"), join(wirefilter, "libwirefilter_ffi.so")];
  const input = JSON.stringify({ fields, expressions });
  return JSON.parse(execFileSync("python3", parameters, { input, encoding: "utf8", stdio: "pipe" })) as boolean[];
}
