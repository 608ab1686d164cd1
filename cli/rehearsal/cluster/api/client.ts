import { Agent, request, type RequestOptions } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";

export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: { name: string; annotations?: Record<string, string>; labels?: Record<string, string> };
  [field: string]: unknown;
}

/** The API server refused a request. */
export class ApiError extends Error {
  constructor(
    readonly code: number,
    readonly reason: string,
    message: string,
    /** Paths of the invalid fields. */
    readonly fields: string[] = [],
  ) {
    super(message);
  }
}

export interface ApiRequest {
  method?: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  query?: Record<string, string>;
  body?: unknown;
  contentType?: string;
  accept?: string;
  /** Whether it may be sent again if its answer was lost. Default: all methods except POST. */
  isIdempotent?: boolean;
}

/** How long to retry while the API server can't be reached or isn't ready. A restart takes some seconds. */
const patienceMilliseconds = 15_000;
/** The API server ends each request itself after 60 s (--request-timeout), and reports that. */
const answerMilliseconds = 65_000;
/** How long to retry after that. On a busy machine a definition with many versions may need several requests. */
const busyMilliseconds = 2 * answerMilliseconds;
/**
 * The API server closes a connection that is idle for 90 s, and a load balancer before it may do so sooner. A create that is sent at that
 * moment fails, and can't be sent again. So the client closes first, as early as Node's own agent.
 */
const idleMilliseconds = 5_000;

/** An API server, without a client library, which takes longer to load than most uses of this. */
export class KubernetesApi {
  private readonly server: URL;
  private readonly options: RequestOptions;

  /** @param credentials the server's certificate authority, and the client's header or certificate */
  constructor(server: string, credentials: RequestOptions) {
    this.server = new URL(server);
    const { ca, cert, key, rejectUnauthorized = true, servername } = credentials;
    // Without open connections, handshakes would take most of an update's time.
    const pool = { keepAlive: true, maxSockets: 16, timeout: idleMilliseconds };
    const agent = new Agent({ ca, cert, key, rejectUnauthorized, servername, ...pool });
    this.options = { ...credentials, agent, timeout: answerMilliseconds };
  }

  async request<Result = Record<string, unknown>>(path: string, options: ApiRequest = {}): Promise<Result> {
    const begun = Date.now();
    let isUnanswered = false;
    for (let wait = 200; ; wait = Math.min(wait * 2, 2000)) {
      try {
        const result: Result = JSON.parse(await this.send(path, options));
        return result;
      } catch (error) {
        isUnanswered ||= mayBeDone(error, options);
        const patience = isTimeout(error) ? busyMilliseconds : patienceMilliseconds;
        if (Date.now() > begun + patience || !mayRepeat(error, options)) {
          throw isUnanswered && !(error instanceof ApiError) ? unanswered(error) : error;
        }
      }
      await sleep(wait);
    }
  }

  /** Returns undefined if there is nothing at this path. */
  async find<Result>(path: string, accept?: string): Promise<Result | undefined> {
    try {
      return await this.request<Result>(path, accept === undefined ? {} : { accept });
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    }
  }

  async createIfMissing(collection: string, object: KubernetesObject): Promise<"created" | "exists"> {
    try {
      await this.request(collection, { method: "POST", body: object, isIdempotent: true });
      return "created";
    } catch (error) {
      if (error instanceof ApiError && error.code === 409) return "exists";
      throw error;
    }
  }

  /** Server-side apply. */
  applyAt<Result = Record<string, unknown>>(
    path: string,
    body: object,
    query: Record<string, string>,
  ): Promise<Result> {
    return this.request(path, { method: "PATCH", contentType: "application/apply-patch+yaml", query, body });
  }

  /** Server-side apply would take three times as long for definitions, and refuses unknown fields. */
  async createOrReplace(collection: string, object: KubernetesObject, attempts = 5): Promise<void> {
    if ((await this.createIfMissing(collection, object)) === "created") return;
    const path = `${collection}/${object.metadata.name}`;
    const existing = await this.find<{ metadata: { resourceVersion: string } }>(path);
    const metadata = { ...object.metadata, resourceVersion: existing?.metadata.resourceVersion };
    try {
      await this.request(path, { method: "PUT", body: { ...object, metadata } });
    } catch (error) {
      // A controller has written its status in between.
      if (!(error instanceof ApiError && error.code === 409) || attempts === 1) throw error;
      await this.createOrReplace(collection, object, attempts - 1);
    }
  }

  async delete(path: string): Promise<void> {
    await this.request(path, { method: "DELETE" });
  }

  async isReady(): Promise<boolean> {
    return this.send("/readyz", { accept: "*/*" }).then(
      () => true,
      () => false,
    );
  }

  private send(path: string, options: ApiRequest): Promise<string> {
    const { method = "GET", query = {}, body, contentType = "application/json", accept = "application/json" } = options;
    const url = new URL(`${this.server.pathname.replace(/\/$/, "")}${path}`, this.server);
    url.search = new URLSearchParams(query).toString();
    const content = body === undefined ? "" : JSON.stringify(body);
    const headers = {
      ...this.options.headers,
      accept,
      "content-type": contentType,
      // Node sends no length with a DELETE, so the server would take its body for the next request.
      "content-length": Buffer.byteLength(content),
    };
    return new Promise((resolve, reject) => {
      const sent = request(url, { ...this.options, method, headers }, (response) => {
        const chunks: Buffer[] = [];
        response.on("data", (chunk: Buffer) => chunks.push(chunk));
        response.on("error", reject);
        response.on("end", () => {
          const text = Buffer.concat(chunks).toString();
          const status = response.statusCode ?? 0;
          if (status >= 200 && status < 300) resolve(text);
          else reject(refusal(`${method} ${path}`, status, text));
        });
      });
      sent.on("timeout", () => sent.destroy(new Error(`${method} ${path}: no answer in ${answerMilliseconds} ms`)));
      sent.on("error", reject);
      sent.end(content);
    });
  }
}

interface Status {
  message?: string;
  reason?: string;
  details?: { causes?: { field?: string }[] };
}

function refusal(what: string, code: number, text: string): ApiError {
  let status: Status;
  try {
    status = JSON.parse(text);
  } catch {
    status = { message: text.trim() };
  }
  const fields = status.details?.causes?.map(({ field = "" }) => field);
  return new ApiError(code, status.reason ?? "", status.message || `${what}: status ${code}`, fields);
}

const isTimeout = (error: unknown): boolean => error instanceof ApiError && error.code === 504;

function mayRepeat(error: unknown, { method = "GET", isIdempotent = method !== "POST" }: ApiRequest): boolean {
  // The server is busy, or isn't ready to store objects of a newly installed kind.
  if (error instanceof ApiError) return error.code === 429 || (isTimeout(error) && isIdempotent);
  const code = codeOf(error);
  // A create may already have been done, unless the connection was refused.
  return code === "ECONNREFUSED" || (isIdempotent && (code === "ECONNRESET" || code === "EPIPE"));
}

/** If the connection was refused, nothing was sent. */
function mayBeDone(error: unknown, { method = "GET", query = {} }: ApiRequest): boolean {
  const writes = method !== "GET" && query.dryRun === undefined;
  return writes && !(error instanceof ApiError) && codeOf(error) !== "ECONNREFUSED";
}

/** The search for unfinished creates looks for this text. */
function unanswered(cause: unknown): Error {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return new Error(`the API server was gone before it answered: ${reason}`, { cause });
}

function codeOf(error: unknown): unknown {
  // In jest the error belongs to another realm, so `instanceof Error` doesn't work.
  return typeof error === "object" && error !== null && "code" in error ? error.code : undefined;
}
