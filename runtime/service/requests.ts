import { AsyncResource } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { SpanKind } from "@opentelemetry/api";
import { BulkheadRejectedError, TaskCancelledError } from "cockatiel";
import type { Log } from "../events";
import { Slots } from "../events/slots";
import { withSources } from "./cache-lifetime";
import { bulkheadHeader, consistencyHeader, forEventHeader, userHeader } from "./calls";
import { AllFallbacksExhaustedError, CallerGoneError, messageOf, ServiceError } from "./errors";
import { isOutage, isUnavailableError } from "./outages";
import { failSpan, areSpansSeen, type InnerScope, type RequestState, startSpan, withScopeOf, withSpan } from "./scope";
import type { ServiceSettings } from "./settings";

/** A request listener of Node, or the application of a framework. */
export type Listener = (request: IncomingMessage, response: ServerResponse) => unknown;

export interface RequestOptions {
  settings: Pick<ServiceSettings, "name" | "bulkhead" | "accepts" | "streamPaths"> &
    Partial<Pick<ServiceSettings, "cache">>;
  /** Finds the user of a request, in place of the gateway's header. */
  userOf: ((request: IncomingMessage) => string | undefined) | undefined;
  log: Log;
}

const tooManyRequests = "Too many requests of this class.";
/** How often the library looks whether a listener only waits for the request's body. */
const uploadCheckMilliseconds = 250;
const correlation = /^[\w.-]{1,128}$/;

/**
 * Gives each request a scope, a place among those of its class, and a time limit. After that it gets 504, whether or not the
 * listener ever returns. A request on a stream's route gets only the scope: the proxies limit those.
 */
export function boundedListener(listener: Listener, options: RequestOptions): RequestListener {
  const classes = new Map(
    Object.entries(options.settings.accepts).map(([name, limits]) => [
      name,
      { ...limits, slots: new Slots(limits.inFlight) },
    ]),
  );
  const isStream = streamMatcher(options.settings.streamPaths);
  return (request, response) => {
    const exchange = new Exchange(request, response, options);
    const limits = isStream(request) ? streamClass : classes.get(exchange.caller.bulkhead);
    exchange.admit(listener, limits ?? unknownClass);
  };
}

/** Like the gateway, it takes the longest path that matches in whole segments. */
function streamMatcher(streamPaths: ServiceSettings["streamPaths"]): (request: IncomingMessage) => boolean {
  if (streamPaths === undefined) return () => false;
  const routes = Object.entries(streamPaths)
    .map(([path, isStream]) => ({ prefix: path.endsWith("/") ? path : `${path}/`, isStream }))
    .sort((one, other) => other.prefix.length - one.prefix.length);
  return ({ url = "" }) => {
    const path = `${url.split("?", 1)[0]}/`;
    return routes.find(({ prefix }) => path.startsWith(prefix))?.isStream === true;
  };
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers["transfer-encoding"] !== undefined || Number(headers["content-length"]) > 0;

type RequestClass = ServiceSettings["accepts"][string] & { slots: Slots };

const unknownClass: RequestClass = {
  inFlight: Infinity,
  queued: 0,
  timeoutMilliseconds: 0,
  slots: new Slots(Infinity),
};

const streamClass: RequestClass = { ...unknownClass, timeoutMilliseconds: Infinity };

/**
 * One request until its answer begins. The rest, such as a stream, takes no place and may last for hours. It uses callbacks, and
 * makes its scope and signal only on demand: promises, random ids and an AbortController would cost more than a small request itself.
 */
class Exchange {
  readonly caller: Caller;
  readonly state: RequestState = { timeoutMilliseconds: Infinity, mayHaveWritten: false };
  private madeScope: InnerScope | undefined;
  private isServed = false;
  private controller: AbortController | undefined;
  private abortion: Error | undefined;
  private timer: NodeJS.Timeout | undefined;
  private uploadTimer: NodeJS.Timeout | undefined;
  private hasLeftPlace = false;
  /** Gives up the timers and the place. Undefined once that is done. */
  private leave: (() => void) | undefined;

  constructor(
    private readonly request: IncomingMessage,
    private readonly response: ServerResponse,
    private readonly options: RequestOptions,
  ) {
    this.caller = callerOf(request, options);
  }

  get scope(): InnerScope {
    const { request, options, caller } = this;
    const scope = (this.madeScope ??= scopeOf(caller, this));
    if (this.isServed) {
      scope.span ??= startSpan(
        `${request.method} ${options.settings.name}`,
        SpanKind.SERVER,
        scope,
        caller.traceparent,
      );
    }
    return scope;
  }

  get signal(): AbortSignal {
    this.controller ??= new AbortController();
    if (this.abortion !== undefined) this.controller.abort(this.abortion);
    return this.controller.signal;
  }

  admit(listener: Listener, { slots, queued, timeoutMilliseconds }: RequestClass): void {
    const { response, options } = this;
    this.state.timeoutMilliseconds = timeoutMilliseconds;
    const hasSlot = slots.take();
    if (!hasSlot && slots.waiting >= queued) {
      return refuse(response, new ServiceError(503, tooManyRequests), this.scope, options.log);
    }
    // Otherwise it would run in the context of the request before it.
    const later = hasSlot ? undefined : AsyncResource.bind(() => this.serve(listener));
    this.leave = () => {
      clearTimeout(this.timer);
      clearInterval(this.uploadTimer);
      if (this.hasLeftPlace) return;
      if (later === undefined || !slots.cancel(later)) slots.release();
    };
    if (later === undefined) this.serve(listener);
    else slots.wait(later);
    if (response.writableEnded) return;
    response.on("close", () => {
      if (!response.writableFinished) this.abort(new CallerGoneError());
    });
    if (response.headersSent || timeoutMilliseconds === Infinity) return;
    // The time limit includes the time in the queue.
    this.timer = setTimeout(
      () => this.abort(new ServiceError(504, `${options.settings.name} took longer than ${timeoutMilliseconds} ms.`)),
      timeoutMilliseconds,
    );
    if (!hasBody(this.request)) return;
    const interval = Math.min(uploadCheckMilliseconds, timeoutMilliseconds / 4);
    this.uploadTimer = setInterval(() => this.checkUpload(slots), interval);
  }

  /** A listener that waits for a slow visitor uses neither its time nor a place. The server's `requestTimeout` ends that wait. */
  private checkUpload(slots: Slots): void {
    const { complete, readableLength } = this.request;
    if (complete) return clearInterval(this.uploadTimer);
    if (!this.isServed || readableLength > 0) return;
    this.timer?.refresh();
    if (!this.hasLeftPlace) slots.release();
    this.hasLeftPlace = true;
  }

  private serve(listener: Listener): void {
    if (this.leave === undefined) return;
    const { request, response } = this;
    this.isServed = true;
    const span = areSpansSeen() ? this.scope.span : undefined;
    const { writeHead } = response;
    response.writeHead = ((...given: Parameters<typeof writeHead>) => {
      const countsAge = this.options.settings.cache?.CACHE_COUNTS_AGE === true;
      writeHead.apply(response, withSources(response, given, this.state, countsAge));
      this.end();
      return response;
    }) as typeof writeHead;
    try {
      const work = (): unknown => listener(request, response);
      const served = span === undefined ? withScopeOf(this, work) : withSpan(this.scope, span, work);
      if (served !== undefined) Promise.resolve(served).catch((error: unknown) => this.fail(error));
    } catch (error) {
      this.fail(error);
    }
  }

  private abort(reason: Error): void {
    this.abortion ??= reason;
    if (this.leave !== undefined) this.fail(reason);
    this.controller?.abort(reason);
  }

  private fail(error: unknown): void {
    const { response, scope } = this;
    if (this.leave !== undefined) {
      if (scope.span !== undefined) failSpan(scope.span, error);
      this.end();
    } else if (!response.headersSent || response.writableEnded) return;
    // If the answer has begun, the caller must not wait for the rest.
    refuse(response, error, scope, this.options.log);
  }

  private end(): void {
    const { leave } = this;
    if (leave === undefined) return;
    this.leave = undefined;
    leave();
    this.madeScope?.span?.end();
  }
}

/** Its value is a function, so that a logged context doesn't show the request with its token. */
const source = Symbol("source of the signal");
/** One for all scopes: a getter of its own would give each a shape of its own, which is slow. */
const signalOnDemand: PropertyDescriptor = {
  enumerable: true,
  get(this: { [source]: () => AbortSignal }) {
    return this[source]();
  },
};

/** What a request says of itself. It is read at once, because a listener may change the headers. */
type Caller = Pick<
  InnerScope,
  "tenant" | "tier" | "chaos" | "consistency" | "isForEvent" | "user" | "verifiedUser" | "withholdsUser" | "bulkhead"
> &
  Record<"correlationId" | "traceparent", string | undefined>;

function callerOf(request: IncomingMessage, { settings, userOf }: RequestOptions): Caller {
  const { headers } = request;
  const wanted = textOf(headers[bulkheadHeader]);
  const verifiedUser = textOf(headers[userHeader]);
  return {
    tenant: textOf(headers["x-omega-tenant"]),
    tier: textOf(headers["x-omega-tier"]),
    chaos: textOf(headers["x-omega-chaos"]),
    consistency: headers[consistencyHeader] === "strong" ? "strong" : undefined,
    isForEvent: headers[forEventHeader] === "true",
    user: userOf === undefined ? verifiedUser : userOf(request),
    verifiedUser,
    withholdsUser: userOf === undefined,
    bulkhead: wanted !== undefined && Object.hasOwn(settings.accepts, wanted) ? wanted : settings.bulkhead,
    correlationId: textOf(headers["x-correlation-id"]),
    traceparent: textOf(headers.traceparent),
  };
}

function scopeOf(caller: Caller, exchange: Exchange): InnerScope {
  const { tenant, tier, chaos, consistency, user, verifiedUser, bulkhead, correlationId = "", traceparent } = caller;
  const scope = {
    tenant,
    tier,
    chaos,
    consistency,
    user,
    verifiedUser,
    withholdsUser: caller.withholdsUser,
    isForEvent: caller.isForEvent,
    bulkhead,
    correlationId: correlation.test(correlationId) ? correlationId : (traceparent?.split("-")[1] ?? randomUUID()),
    span: undefined,
    request: exchange.state,
    [source]: () => exchange.signal,
  };
  return Object.defineProperty(scope, "signal", signalOnDemand) as typeof scope & Pick<InnerScope, "signal">;
}

/** Node joins repeated headers with a comma. So two tenants become an unknown one. */
const textOf = (header: string | string[] | undefined): string | undefined =>
  Array.isArray(header) ? header.join(", ") : header === "" ? undefined : header;

function refuse(response: ServerResponse, error: unknown, { correlationId, request }: InnerScope, log: Log): void {
  if (error instanceof CallerGoneError) return;
  const mayHaveWritten = request?.mayHaveWritten === true;
  const known = errorToSend(error, mayHaveWritten);
  if (known.status >= 500) {
    const reason = error instanceof Error && !(error instanceof ServiceError) ? error.stack : messageOf(error);
    log({ level: "error", message: "request failed", status: known.status, correlationId, error: reason });
  }
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const body = JSON.stringify({ error: known.message, correlationId });
  response.writeHead(known.status, {
    "content-type": "application/json",
    "content-length": Buffer.byteLength(body),
    ...(known.status === 503 && !mayHaveWritten ? { "retry-after": "1" } : {}),
  });
  response.end(body);
  // A listener that still runs would otherwise throw where nobody catches it.
  for (const late of ["setHeader", "removeHeader", "writeHead", "write", "end"] as const) {
    Object.assign(response, { [late]: () => response });
  }
}

interface SentError {
  status: number;
  message: string;
}

const failure: SentError = { status: 500, message: "The service has failed." };
const outage: SentError = { status: 503, message: "Something that the service needs is down." };

/** After 503 the edge and clients send the request again. So after a write only the service's own code can choose it. */
function errorToSend(error: unknown, mayHaveWritten: boolean): SentError {
  const known = forCaller(error);
  const isChosen = error instanceof ServiceError && !isUnavailableError(error);
  return known.status === 503 && mayHaveWritten && !isChosen ? failure : known;
}

/** Only errors for the caller are sent. Others could reveal something about the service, such as its hosts. */
function forCaller(error: unknown): SentError {
  if (error instanceof AllFallbacksExhaustedError) return outage;
  if (error instanceof ServiceError) return error;
  if (error instanceof BulkheadRejectedError) return { status: 503, message: tooManyRequests };
  if (error instanceof TaskCancelledError) return { status: 504, message: "The request waited too long." };
  return isOutage(error) ? outage : failure;
}
