import type { EdgeRequest } from "./requests";

/** What the log line and the header Server-Timing say about a request. */
export interface Telemetry {
  startedAt: number;
  /** W3C trace context, level 1. Undefined until a region gets the request or a line is logged. */
  traceparent?: string;
  /** Where the answer came from. Undefined for requests that were refused before. */
  cache?: "memory" | "centre" | "stale" | "miss" | "pass" | "assets" | "flags";
  /** Why the edge refused the request. */
  problem?: string;
  region?: string;
  /** File of the module that was called. */
  module?: string;
  failedRegions?: readonly string[];
  tenant?: string;
}

const traceparent = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}$/;

function hex(bytes: number): string {
  let text = "";
  for (const byte of crypto.getRandomValues(new Uint8Array(bytes))) text += byte.toString(16).padStart(2, "0");
  return text;
}

/**
 * Continues the trace with a span of the edge, or starts a new one if the header is invalid. One in a hundred is sampled if the
 * caller didn't decide.
 */
export function traceOf(headers: Headers): string {
  const given = headers.get("traceparent");
  if (given !== null && traceparent.test(given)) return `${given.slice(0, 36)}${hex(8)}${given.slice(52)}`;
  return `00-${hex(16)}-${hex(8)}-${Math.random() < 0.01 ? "01" : "00"}`;
}

export function serverTiming({ cache, region, startedAt }: Telemetry): string {
  const parts = [`edge;dur=${Date.now() - startedAt}`];
  if (cache !== undefined) parts.push(`cache;desc=${cache}`);
  if (region !== undefined) parts.push(`region;desc=${region}`);
  return parts.join(", ");
}

/** Logs all requests that reached a region or failed, and of the others a sample of each kind. */
export class RequestLog {
  private readonly counts = new Map<string, number>();

  /** @param sampling one in this number is logged */
  constructor(private readonly sampling: number) {}

  /**
   * Writes one line of JSON, without query and headers, which may contain secrets.
   *
   * @param read undefined for an invalid request
   */
  write(telemetry: Telemetry, request: Request, read: EdgeRequest | undefined, status: number): void {
    if (!this.isDue(telemetry, status)) return;
    telemetry.traceparent ??= traceOf(request.headers);
    const { startedAt, ...rest } = telemetry;
    const { host, path } = read ?? {};
    const milliseconds = Date.now() - startedAt;
    console.log(JSON.stringify({ ...rest, method: request.method, host, path, status, milliseconds }));
  }

  /** The first one of each kind is due too, so that rare kinds are logged. */
  private isDue({ cache, problem }: Telemetry, status: number): boolean {
    const asksRegions = cache === "stale" || cache === "miss" || cache === "pass";
    if (status >= 500 || (asksRegions && problem === undefined)) return true;
    const kind = problem ?? cache ?? "";
    const count = this.counts.get(kind) ?? 0;
    this.counts.set(kind, count + 1);
    return count % this.sampling === 0;
  }
}
