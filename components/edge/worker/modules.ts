import { decodeJwt } from "jose";
import { evaluate } from "../../flags/evaluate";
import type { FlagSet } from "../../flags/flag";
import { type Bindings, type Invocation, moduleName, replicaBinding, type ModuleSettings } from "./bindings";
import { directivesOf, namesIn } from "./freshness";
import type { EdgeModule, ModuleContext, ModuleDatabase } from "./module-types";
import { problem } from "./problems";
import type { Caller } from "./tenants";
import { bearerOf } from "./tokens";

/** One request for a module. */
export interface ModuleCall {
  module: ModuleSettings;
  /** As the visitor sent it. */
  request: Request;
  /** What the module gets in place of the request's own. */
  sent: { url: string; headers: Headers; body: ReadableStream<Uint8Array> | ArrayBuffer | null };
  /** Whether others may get the answer too. */
  isShared: boolean;
  bodyBytes: number;
  caller: Caller;
  /** Whether the edge checks tokens. */
  checksTokens: boolean;
  /** The region whose replica it reads. */
  region: string | undefined;
  flags(): Promise<FlagSet | null>;
  bindings: Bindings;
  invocation: Invocation;
}

/** The module's answer, or the edge's own if it fails or is late. Time counts until the headers, as for regions. */
export async function askModule(call: ModuleCall): Promise<Response> {
  const { module, bodyBytes } = call;
  const abort = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<undefined>(
    (resolve) => (timer = setTimeout(() => resolve(undefined), module.timeoutMilliseconds)),
  );
  const answering = answerOf(call, abort);
  try {
    const response = await Promise.race([answering, late]);
    if (response !== undefined) return response;
    abort.abort(new DOMException(`No answer in ${module.timeoutMilliseconds} ms.`, "TimeoutError"));
    // Lets a late answer close what it has opened.
    call.invocation.waitUntil(answering.then(({ body }) => body?.cancel()).catch(() => undefined));
    logFailure(module, abort.signal.reason);
    return problem(504, "module-timeout", "The route's module didn't answer in time.");
  } catch (error) {
    if (abort.signal.aborted) return problem(413, "body-too-large", `At most ${bodyBytes} bytes.`);
    logFailure(module, error);
    return problem(500, "module-failed", "The route's module failed.");
  } finally {
    clearTimeout(timer);
  }
}

async function answerOf(call: ModuleCall, abort: AbortController): Promise<Response> {
  // Loaded at its first request, so a module that throws at its top level doesn't stop the Worker from starting.
  const specifier = `./${moduleName(call.module.index)}`;
  const loaded: { default: EdgeModule } = await import(specifier);
  const response: unknown = await loaded.default.fetch(requestOf(call, abort), contextOf(call));
  if (!(response instanceof Response)) throw new TypeError(`fetch must return a Response, not ${typeof response}`);
  // The edge changes the headers, and those of a fetched response are read-only.
  return new Response(response.body, response);
}

/** A region gets them for its logs. A module could answer by them, and all visitors would get that answer. */
const addressHeaders = ["cf-connecting-ip", "x-forwarded-for", "x-real-ip"];

function requestOf({ request, sent, isShared, bodyBytes }: ModuleCall, abort: AbortController): Request {
  const { url, headers } = sent;
  if (isShared) for (const name of addressHeaders) headers.delete(name);
  // A declared length was checked before.
  const isDeclared = request.headers.has("content-length");
  const body = sent.body instanceof ReadableStream && !isDeclared ? limited(sent.body, bodyBytes, abort) : sent.body;
  const cf = isShared || !("cf" in request) ? undefined : request.cf;
  // The cache still wants a shared answer when its first visitor has left.
  const signal = isShared ? abort.signal : AbortSignal.any([abort.signal, request.signal]);
  const init = { method: request.method, headers, body, signal, cf };
  return new Request(url, init);
}

function limited(body: ReadableStream<Uint8Array>, most: number, abort: AbortController): ReadableStream<Uint8Array> {
  let bytes = 0;
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      bytes += chunk.byteLength;
      if (bytes <= most) return controller.enqueue(chunk);
      abort.abort(new RangeError(`The request's body has more than ${most} bytes.`));
      controller.error(abort.signal.reason);
    },
  });
  return body.pipeThrough(counter);
}

function contextOf(call: ModuleCall): ModuleContext {
  const { module, caller, request, invocation } = call;
  const token = call.checksTokens && caller.hasToken ? bearerOf(request) : undefined;
  // It was verified before the route was chosen.
  const claims = token === undefined ? undefined : decodeJwt(token);
  const tenant = caller.isForeign ? undefined : caller.tenant;
  return {
    // Copies, because the next requests use the originals.
    tenant: tenant && { id: tenant.id, tier: tenant.tier, dataRegion: tenant.dataRegion },
    configuration: { ...module.configuration },
    claims,
    get database() {
      return databaseOf(call);
    },
    async flag(key) {
      const set = await call.flags().catch(() => null);
      const context = { tenant: tenant?.id, tier: tenant?.tier, user: claims?.sub };
      return set === null ? undefined : structuredClone(evaluate(set, key, context)?.value);
    },
    waitUntil: (work) => invocation.waitUntil(work.catch((error: unknown) => logFailure(module, error))),
  };
}

function databaseOf({ bindings, region }: ModuleCall): ModuleDatabase {
  const database = (region === undefined ? undefined : bindings[replicaBinding(region)]) ?? bindings.DATABASE;
  if (database === undefined) throw new Error("There is no database: add edge.database to the stack file.");
  return database;
}

function logFailure({ file }: ModuleSettings, error: unknown): void {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  console.error(JSON.stringify({ module: file, error: text }));
}

/** Keeps browsers and proxies from giving one caller's answer to another, whatever the module has said. */
export function forOneCaller(answer: Response, { hasToken, isForeign }: Caller): Response {
  const { headers } = answer;
  if (!namesIn(headers.get("vary")).includes("authorization")) headers.append("vary", "authorization");
  if (!hasToken && !isForeign) return answer;
  for (const name of ["cdn-cache-control", "cloudflare-cdn-cache-control"]) headers.delete(name);
  const kept = [...directivesOf(headers.get("cache-control"))]
    .filter(([name]) => !["public", "private", "s-maxage"].includes(name))
    .map(([name, value]) => (value === "" || name === "no-cache" ? name : `${name}=${value}`));
  headers.set("cache-control", ["private", ...kept].join(", "));
  return answer;
}
