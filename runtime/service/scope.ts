import { AsyncLocalStorage } from "node:async_hooks";
import { randomFillSync } from "node:crypto";
import { setMaxListeners } from "node:events";
import {
  type Context,
  context,
  INVALID_TRACEID,
  ProxyTracerProvider,
  ROOT_CONTEXT,
  type Span,
  type SpanContext,
  SpanKind,
  SpanStatusCode,
  trace,
  TraceFlags,
} from "@opentelemetry/api";
import type { EventEnvelope, SqlConnection } from "../events";
import type { Sources } from "./cache-lifetime";
import type { LoadSources } from "./cache-sources";
import { messageOf } from "./errors";

/** Context of some work: of a request, of an event, or of the service itself. */
export interface Scope {
  tenant?: string;
  tier?: string;
  /** The claim `sub` of the token that the gateway verified, unless the service has `userOf`. Undefined without a token. */
  user?: string;
  /** Class of the work. */
  bulkhead: string;
  /** The same for everything that follows from one request. */
  correlationId: string;
  /** Aborts when the caller no longer waits. */
  signal: AbortSignal;
}

/** What all scopes of one request share. */
export interface RequestState extends Sources {
  /** Infinity for a stream. */
  timeoutMilliseconds: number;
  /** Whether it has sent a commit, an event or a call that writes. Sending the request again could then do that twice. */
  mayHaveWritten: boolean;
}

/** A scope with data that only the library uses. */
export interface InnerScope extends Scope {
  /** The user that calls pass on. Never one from `userOf` or from an event, which nobody may have verified. */
  verifiedUser?: string;
  /** True: `user` is the gateway's, and the service has no `userOf`. Events and flags then don't get the user. */
  withholdsUser?: boolean;
  span?: Span;
  request?: RequestState | undefined;
  /** Name of an experiment, by which the mesh recognises its requests. */
  chaos?: string;
  /** `strong` if reads must see all writes, also in the services that it calls. */
  consistency?: "strong" | undefined;
  /** The event that is being handled. */
  cause?: EventEnvelope;
  /** Whether it is the work of an event's handler, in this service or in one that calls it. */
  isForEvent?: boolean;
  /** Connection of the open transaction. */
  connection?: SqlConnection;
  /** The last statements of that transaction. */
  committing?: (() => Promise<void>)[];
  /** Work that starts after that transaction. */
  committed?: (() => Promise<void>)[];
  /** Of the cached value that this work loads. */
  loadSources?: LoadSources;
  /** Rows that this work is changing. */
  lockedRows?: readonly string[];
}

/** For work without a caller that waits. */
export const neverAborted = new AbortController().signal;
// All of that work can wait for it at the same time.
setMaxListeners(0, neverAborted);

/** May make its scope only when somebody reads it. */
interface ScopeOwner {
  readonly scope: InnerScope;
}

const owners = new AsyncLocalStorage<ScopeOwner>();

export const currentScope = (): InnerScope | undefined => owners.getStore()?.scope;

/** Call it before something is sent that can't be taken back. */
export function noteWrite({ request }: Pick<InnerScope, "request">): void {
  if (request !== undefined) request.mayHaveWritten = true;
}

export const withScopeOf = <Result>(owner: ScopeOwner, work: () => Result): Result => owners.run(owner, work);

export const withScope = <Result>(scope: InnerScope, work: () => Result): Result => withScopeOf({ scope }, work);

/** Runs the work of a transaction, and then its last statements. */
export async function withTransactionScope<Result>(scope: InnerScope, work: () => Promise<Result>): Promise<Result> {
  const committing: NonNullable<InnerScope["committing"]> = [];
  const result = await withScope({ ...scope, committing }, work);
  for (const statement of committing) await statement();
  return result;
}

const tracerName = "omega-platform/runtime";

/** Whether an OpenTelemetry SDK is registered. The provider of another copy of the API counts as one. */
function hasTracingSdk(): boolean {
  const provider = trace.getTracerProvider();
  return !(provider instanceof ProxyTracerProvider) || provider.getDelegateTracer(tracerName) !== undefined;
}

const probe = ROOT_CONTEXT.setValue(Symbol("probe"), true);
const isProbeActive = (): boolean => context.active() === probe;

/** A context manager without an SDK records nothing, but gives code the trace's id. */
export const areSpansSeen = (): boolean => hasTracingSdk() || context.with(probe, isProbeActive);

const pattern = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

/** Header, and metadata of events, with which a trace continues elsewhere (W3C Trace Context). */
export function traceparentOf(span: Span | undefined): string | undefined {
  if (span === undefined) return undefined;
  const { traceId, spanId, traceFlags } = span.spanContext();
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, "0")}`;
}

/**
 * Starts a span below the scope's, or below the one in the traceparent. Without an OpenTelemetry SDK no spans are recorded, but the
 * trace continues.
 */
export function startSpan(name: string, kind: SpanKind, scope: InnerScope, traceparent?: string): Span {
  const parent = scope.span === undefined ? remoteParent(traceparent) : trace.setSpan(ROOT_CONTEXT, scope.span);
  // A tracer that was kept would stay with an SDK that has since been replaced.
  const tracer = trace.getTracer(tracerName);
  const started = tracer.startSpan(name, { kind, attributes: { "omega.correlation_id": scope.correlationId } }, parent);
  return started.spanContext().traceId === INVALID_TRACEID ? trace.wrapSpanContext(newTrace()) : started;
}

function remoteParent(traceparent: string | undefined): Context {
  const found = traceparent === undefined ? null : pattern.exec(traceparent);
  if (found === null) return ROOT_CONTEXT;
  const [, traceId = "", spanId = "", flags = ""] = found;
  return trace.setSpanContext(ROOT_CONTEXT, { traceId, spanId, traceFlags: parseInt(flags, 16), isRemote: true });
}

/** Runs work with the scope, whose span is the active one for OpenTelemetry too. */
export const withSpan = <Result>(scope: InnerScope, span: Span, work: () => Result): Result =>
  context.with(trace.setSpan(context.active(), span), () => withScope(scope, work));

export const failSpan = (span: Span, error: unknown): Span =>
  span.setStatus({ code: SpanStatusCode.ERROR, message: messageOf(error) });

/** Runs work in a new span. */
export async function inSpan<Result>(
  name: string,
  kind: SpanKind,
  scope: InnerScope,
  work: (scope: InnerScope) => Promise<Result>,
  traceparent?: string,
): Promise<Result> {
  const span = startSpan(name, kind, scope, traceparent);
  const inner = { ...scope, span };
  try {
    return await withSpan(inner, span, () => work(inner));
  } catch (error) {
    failSpan(span, error);
    throw error;
  } finally {
    span.end();
  }
}

/** Random bytes for many traces, because each call for some costs as much as a small request. */
const entropy = Buffer.alloc(24 * 256);
let used = entropy.length;

function newTrace(): SpanContext {
  if (used === entropy.length) {
    randomFillSync(entropy);
    used = 0;
  }
  const hex = entropy.toString("hex", used, (used += 24));
  return { traceId: hex.slice(0, 32), spanId: hex.slice(32), traceFlags: TraceFlags.NONE };
}
