import { versionHeader } from "../../gateway/headers";
import type { MessageQueue } from "./bindings";
import { problem } from "./problems";

/** A write that no region accepted. Messages are JSON, so its body is in base64. */
export interface QueuedWrite {
  method: string;
  host: string;
  target: string;
  headers: [string, string][];
  body: string;
  /** Regions that may get it, in their order. */
  regions: readonly string[];
  /** Time of the request, in milliseconds since 1970. */
  receivedAt: number;
}

/** A write that had no effect, as far as the edge knows. */
export interface DeadLetter extends QueuedWrite {
  /** Status with which a region refused it. Undefined if its tries ran out. */
  refusedWith?: number;
}

/**
 * A message has at most 128,000 bytes, and base64 makes four bytes of three.
 * https://developers.cloudflare.com/queues/platform/limits/
 */
export const mostQueuedBytes = 65_536;

/** Headers that a replay needs. The token is one of them: the region checks it again. */
const queuedHeaders = [
  "authorization",
  "content-type",
  "content-encoding",
  "idempotency-key",
  "if-match",
  "if-none-match",
  "if-unmodified-since",
  "traceparent",
  "accept-language",
  versionHeader,
];

export async function queueWrite(
  queue: MessageQueue,
  write: Omit<QueuedWrite, "headers" | "body" | "receivedAt"> & { headers: Headers; body: ArrayBuffer },
): Promise<Response> {
  const { method, host, target, headers, regions } = write;
  const message: QueuedWrite = {
    method,
    host,
    target,
    regions,
    headers: [...headers].filter(([name]) => queuedHeaders.includes(name) || name.startsWith("x-omega-")),
    body: encodeBase64(write.body),
    receivedAt: Date.now(),
  };
  try {
    await queue.send(message, { delaySeconds: retryDelaySeconds(1) });
  } catch (error) {
    console.error(JSON.stringify({ error: String(error) }));
    return problem(503, "queue-unavailable", "Neither a region nor the queue took the write.", { "Retry-After": "10" });
  }
  const status = { status: "queued", idempotencyKey: headers.get("idempotency-key") };
  return Response.json(status, { status: 202, headers: { "Cache-Control": "no-store" } });
}

/** 10 s, 20 s, 40 s and so on, at most an hour. @param attempts from 1 */
export const retryDelaySeconds = (attempts: number): number => Math.min(3600, 5 * 2 ** attempts);

/** How a replay ended. */
export enum Outcome {
  Done = "done",
  /** Another try would get the same answer. */
  Refused = "refused",
  /** Another try may succeed. */
  Failed = "failed",
}

/**
 * 409 may be a conflict with an earlier try, and 404 a row that an earlier write in the queue creates. 401 and 403 may come from a
 * region that lacks the issuer's keys or a route.
 */
const passingRefusals = [401, 403, 404, 408, 409, 425, 429];

/**
 * Of the redirects only 303 says that the write was done. A 302 may lead to a login page.
 *
 * @param status undefined if no region answered
 */
export function outcomeOf(status: number | undefined): Outcome {
  if (status === undefined || status >= 500 || passingRefusals.includes(status)) return Outcome.Failed;
  return status < 300 || status === 303 ? Outcome.Done : Outcome.Refused;
}

function encodeBase64(buffer: ArrayBuffer): string {
  let text = "";
  for (const byte of new Uint8Array(buffer)) text += String.fromCharCode(byte);
  return btoa(text);
}

/** A plain loop, because `Uint8Array.from` with a callback takes 4 ms of CPU time for each large write. */
export function decodeBase64(text: string): ArrayBuffer {
  const decoded = atob(text);
  const bytes = new Uint8Array(decoded.length);
  for (let at = 0; at < decoded.length; at++) bytes[at] = decoded.charCodeAt(at);
  return bytes.buffer;
}
