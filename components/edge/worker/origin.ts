import { consistencyHeader } from "../../gateway/headers";
import type { EdgeRegion, EdgeRoute, EdgeSettings } from "./bindings";
import type { Breaker } from "./breaker";
import { moduleOf } from "./requests";
import { watchUpload } from "./upload";

/** The request that regions get. */
export interface RegionalRequest {
  method: string;
  /** Path and query. */
  target: string;
  headers: Headers;
  /** Requests that fail together. A region's other routes go on while this one's service is down there. */
  circuit: string;
  /** A stream can be read only once, so only one region gets it. */
  body: ReadableStream<Uint8Array> | ArrayBuffer | null;
  /** @default false */
  isWrite?: boolean;
  /** Whether the queue or an expired copy stands in if no region answers. @default false */
  hasFallback?: boolean;
  /** The writer's region, if the request needs the latest rows. Only this region is asked for them. */
  writer?: string;
}

export interface RegionalAnswer {
  /** Undefined if no region answered. */
  answered?: { response: Response; region: string };
  /** Regions that failed, or were slower than a later one. */
  failed: string[];
}

/** Why a region gave no good answer. */
enum Miss {
  /** A proxy or the service said 502, 503 or 504. */
  Refused = "refused",
  /** No answer in time, no connection, or Cloudflare's status for an unreachable or invalid origin. */
  Silent = "silent",
  /** The visitor didn't send the whole body, which says nothing about the region. */
  Abandoned = "abandoned",
}

function missOf(status: number): Miss | undefined {
  if (status >= 502 && status <= 504) return Miss.Refused;
  return status >= 520 && status <= 530 ? Miss.Silent : undefined;
}

/**
 * A backstop. The gateway ends an upload that is too slow, and Cloudflare one that a region doesn't read:
 * https://developers.cloudflare.com/fundamentals/reference/connection-limits/
 */
const mostUploadMilliseconds = 3_600_000;

/** A route's own wait replaces the edge's timeouts. */
export function timeoutsOf({ timeouts }: EdgeSettings, route: EdgeRoute | undefined): EdgeSettings["timeouts"] {
  const wait = route?.waitMilliseconds;
  return wait === undefined ? timeouts : { regionMilliseconds: wait, deadlineMilliseconds: wait };
}

/** Milliseconds until a route's answer must begin, whether a region or a module gives it. */
export const deadlineOf = (settings: EdgeSettings, route: EdgeRoute | undefined): number =>
  moduleOf(settings, route)?.timeoutMilliseconds ?? timeoutsOf(settings, route).deadlineMilliseconds;

/**
 * Sends a request to the first region, and to the next one too when a region fails or is slow: the first one after t, the second
 * after 2 × t, and so on. The first good answer counts. So a service may use the whole deadline, and a region that hangs costs
 * only t. Time counts from the end of the request's body to the answer's headers, since both bodies may stream for long.
 *
 * A write goes on only after a failure, so it never runs in two regions because one is slow. The writer's region has half of the
 * deadline to itself, since the others' rows may be older.
 *
 * @param repeats whether a second region may get a request that the first one may have handled
 */
export async function askRegions(
  request: RegionalRequest,
  regions: readonly EdgeRegion[],
  { regionMilliseconds, deadlineMilliseconds }: EdgeSettings["timeouts"],
  breaker: Breaker,
  repeats: boolean,
): Promise<RegionalAnswer> {
  const end = Date.now() + deadlineMilliseconds;
  const isOnce = !repeats || request.body instanceof ReadableStream;
  const { isWrite = false, writer } = request;
  const [path = ""] = request.target.split("?", 1);
  const misses = new Map<string, Miss>();
  const result: RegionalAnswer = { failed: [] };
  /** Regions that haven't answered yet, in the order in which they got the request. */
  const pending = new Map<string, Attempt>();
  let attempts = 0;

  const fail = (region: string, miss: Miss): void => {
    pending.delete(region);
    if (miss !== Miss.Abandoned) misses.set(region, miss);
  };
  const conclude = (region: string, response: Response | Miss): void => {
    // Another region answered first.
    if (!pending.has(region)) return;
    if (typeof response === "string") return fail(region, response);
    breaker.succeeded(circuitOf(region, request));
    result.answered = { response, region };
    for (const [other, { abort }] of pending) if (other !== region) abort.abort();
    // Earlier ones had more time. Later ones had less, which says nothing about them.
    const order = [...pending.keys()];
    for (const earlier of order.slice(0, order.indexOf(region))) fail(earlier, Miss.Silent);
    pending.clear();
  };

  for (const { name, origin } of healthyFirst(regions, request, path, breaker)) {
    attempts += 1;
    const abort = new AbortController();
    const sent = name === writer ? withStrongConsistency(request) : request;
    const ended = ask(origin, sent, end - Date.now(), abort).then((response) => conclude(name, response));
    pending.set(name, { abort, ended });
    if (isWrite) await ended;
    else
      await firstEnd(pending, Math.max(attempts * regionMilliseconds, name === writer ? deadlineMilliseconds / 2 : 0));
    if (result.answered !== undefined || isOnce) break;
    // Its timer may have fired just before the clock shows the deadline.
    if (abort.signal.aborted || Date.now() >= end) break;
  }
  while (pending.size > 0) await firstEnd(pending, deadlineMilliseconds);
  result.failed = [...misses.keys()];
  // Such a read has failed in all regions, which shows none of them to be worse than another.
  const isBrokenPage =
    result.answered === undefined && !isWrite && !isOnce && [...misses.values()].includes(Miss.Refused);
  if (isBrokenPage) return result;
  for (const [region, miss] of misses) {
    breaker.failed(circuitOf(region, request), { path, isSilent: miss === Miss.Silent }, Date.now());
  }
  return result;
}

/** A region that can't write still reads, and slow reads must not move writes. */
const circuitOf = (region: string, { circuit, isWrite }: RegionalRequest): string =>
  `${region} ${circuit}${isWrite === true ? " writes" : ""}`;

/**
 * Regions with an open circuit come last, so the breaker never refuses a request. Only a fallback is preferred to a silent region.
 * The breaker is asked at each region's turn, so that its one test is really sent.
 */
function* healthyFirst(
  regions: readonly EdgeRegion[],
  request: RegionalRequest,
  path: string,
  breaker: Breaker,
): Generator<EdgeRegion> {
  const refusing: EdgeRegion[] = [];
  const silent: EdgeRegion[] = [];
  for (const region of regions) {
    const circuit = circuitOf(region.name, request);
    if (breaker.admits(circuit, path, Date.now())) yield region;
    else if (breaker.isSilent(circuit)) silent.push(region);
    else refusing.push(region);
  }
  yield* refusing;
  if (request.hasFallback !== true) yield* silent;
}

function withStrongConsistency(request: RegionalRequest): RegionalRequest {
  const headers = new Headers(request.headers);
  headers.set(consistencyHeader, "strong");
  return { ...request, headers };
}

interface Attempt {
  abort: AbortController;
  ended: Promise<void>;
}

/** Waits until a region has answered or failed, or the time is over. */
async function firstEnd(pending: ReadonlyMap<string, Attempt>, milliseconds: number): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const over = new Promise<void>((resolve) => (timer = setTimeout(resolve, milliseconds)));
  await Promise.race([over, ...[...pending.values()].map(({ ended }) => ended)]);
  clearTimeout(timer);
}

/** The region's answer if it is a good one. */
async function ask(
  origin: string,
  { method, target, headers, body }: RegionalRequest,
  milliseconds: number,
  abort: AbortController,
): Promise<Response | Miss> {
  const { signal } = abort;
  const upload = body instanceof ReadableStream ? watchUpload(body, headers) : undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    const answer = fetch(origin + target, { method, headers, body: upload?.body ?? body, redirect: "manual", signal });
    if (upload !== undefined) {
      const tooSlow = new Promise<false>(
        (resolve) => (timer = setTimeout(() => resolve(false), mostUploadMilliseconds)),
      );
      const first = await Promise.race([answer, upload.isComplete, tooSlow]);
      clearTimeout(timer);
      if (first === false) {
        abort.abort();
        return Miss.Abandoned;
      }
    }
    timer = setTimeout(() => abort.abort(), milliseconds);
    const response = await answer;
    const miss = missOf(response.status);
    if (miss !== undefined) await response.body?.cancel();
    return miss ?? response;
  } catch {
    return Miss.Silent;
  } finally {
    clearTimeout(timer);
  }
}
