import { SpanKind } from "@opentelemetry/api";
import { CircuitState } from "cockatiel";
import { metricText } from "../events/metrics";
import { breakerMetrics } from "./breaker";
import { CallTarget } from "./call-target";
import { type Attempt, escalate, unlessAborted } from "./escalation";
import { ServiceError } from "./errors";
import { withStatus } from "./outages";
import { type InnerScope, inSpan, noteWrite, traceparentOf } from "./scope";
import type { CallSettings } from "./settings";

export interface CallOptions extends Omit<RequestInit, "signal"> {
  /** One of the declared classes. Default: the first one that is declared for the called service. */
  bulkhead?: string;
  /** Tried after the service and its declared fallbacks have failed, e.g. an older answer. */
  fallbacks?: readonly (() => Promise<Response>)[];
}

/** Header by which the mesh finds a call's pool. */
export const bulkheadHeader = "x-omega-bulkhead";

/** Header in which the gateway and calling services name the user. */
export const userHeader = "x-omega-user";

/** `Headers` refuses other characters, and drops spaces at the ends, which would name another user. */
const headerValue = /^(?! )[ -~\x80-\xff]+(?<! )$/;

/** Header by which the edge and calling services ask for reads from the writer. */
export const consistencyHeader = "x-omega-consistency";

/** Header that marks the calls of an event's handler, which may write for a suspended tenant. The gateway removes a visitor's. */
export const forEventHeader = "x-omega-for-event";

/**
 * Milliseconds for which the library waits longer than the mesh, whose timer starts later. Only the mesh's timeout tells which
 * replica was slow, and keeps further calls from it.
 */
export const extraMilliseconds = 100;

const readingMethods = /^(GET|HEAD|OPTIONS)$/i;

/** Calls of other services, within the limits that the stack declares. */
export class ServiceCalls {
  /** By class and address. */
  private readonly targets = new Map<string, CallTarget>();
  /** Tries of fallbacks, by their labels. */
  private readonly tries = new Map<string, { succeeded: number; failed: number }>();

  constructor(
    private readonly service: string,
    private readonly calls: readonly CallSettings[],
    areAdaptive = false,
  ) {
    for (const call of calls) {
      for (const url of call.urls) this.targets.set(`${call.bulkhead} ${url}`, new CallTarget(call, url, areAdaptive));
      // Prometheus doesn't count the first value of a series.
      for (const url of [...call.urls.slice(1), undefined])
        this.tries.set(fallbackLabels(call, url), { succeeded: 0, failed: 0 });
    }
  }

  /** @throws AllFallbacksExhaustedError */
  async call(scope: InnerScope, name: string, path: string, options: CallOptions = {}): Promise<Response> {
    const { bulkhead: chosen, fallbacks = [], ...init } = options;
    const call = this.find(name, chosen);
    return inSpan(`${init.method ?? "GET"} ${name}`, SpanKind.CLIENT, scope, async (inner) => {
      const headers = new Headers(init.headers);
      for (const [header, value] of Object.entries(passedOn(inner, call))) headers.set(header, value);
      const attempts = [
        ...call.urls.map(
          (url) => (signal: AbortSignal) => this.fetch(scope, call, url, path, { ...init, headers, signal }),
        ),
        ...fallbacks,
      ].map((attempt, index) => (index === 0 ? attempt : this.counted(call, call.urls[index], attempt, scope.signal)));
      try {
        return await escalate(attempts, { ...call, extraMilliseconds, name, signal: scope.signal });
      } catch (error) {
        throw withStatus(error, scope);
      }
    });
  }

  /** Names of services with an open breaker. */
  get failing(): string[] {
    const isOpen = ({ urls, bulkhead: name }: CallSettings) =>
      this.targets.get(`${name} ${urls[0]}`)?.breaker.policy.state === CircuitState.Open;
    return [...new Set(this.calls.filter(isOpen).map((call) => call.service))];
  }

  /** In Prometheus' format. */
  get metrics(): string {
    if (this.tries.size === 0) return "";
    const samples = [...this.tries].flatMap(([labels, counts]) =>
      Object.entries(counts).map(([result, count]) => [`${labels},result="${result}"`, count] as const),
    );
    return (
      breakerMetrics([...this.targets.values()]) + metricText("omega_fallbacks_total", "Tries of fallbacks.", samples)
    );
  }

  /** Names of all declared services. */
  get names(): string[] {
    return [...new Set(this.calls.map((call) => call.service))];
  }

  private find(name: string, chosen: string | undefined): CallSettings {
    const call = this.calls.find((each) => each.service === name && (chosen ?? each.bulkhead) === each.bulkhead);
    if (call !== undefined) return call;
    const known = this.calls.map((each) => `${each.service} (${each.bulkhead})`).join(", ") || "none";
    const wanted = chosen === undefined ? name : `${name} (${chosen})`;
    throw new Error(`${this.service} has no dependency ${wanted} in its stack; it has ${known}.`);
  }

  /** A try that times out has failed, also if it answers later. One that the caller didn't wait for doesn't count. */
  private counted(
    call: CallSettings,
    url: string | undefined,
    attempt: Attempt<Response>,
    caller: AbortSignal,
  ): Attempt<Response> {
    return async (signal) => {
      const counts = this.tries.get(fallbackLabels(call, url));
      let result: "succeeded" | "failed" = "failed";
      try {
        const response = await unlessAborted(signal, attempt(signal));
        result = "succeeded";
        return response;
      } finally {
        if (counts !== undefined && !caller.aborted) counts[result] += 1;
      }
    };
  }

  private async fetch(
    { request }: InnerScope,
    call: CallSettings,
    url: string,
    path: string,
    init: RequestInit & { signal: AbortSignal },
  ): Promise<Response> {
    const { method = "GET", signal } = init;
    const target = this.targets.get(`${call.bulkhead} ${url}`);
    const address = new URL(path, url);
    const send = async (): Promise<Response> => {
      if (!readingMethods.test(method)) noteWrite({ request });
      const response = await fetch(address, init);
      if (response.status >= 500) throw new ServiceError(502, `${new URL(url).host} answered ${response.status}`);
      // The time limit includes the whole body.
      const body = await response.arrayBuffer();
      const { status, statusText, headers } = response;
      return new Response(body.byteLength === 0 ? null : body, { status, statusText, headers });
    };
    if (target === undefined) return send();
    const timeoutMilliseconds = Math.min(call.timeoutMilliseconds, request?.timeoutMilliseconds ?? Infinity);
    return target.execute({ path: method + address.pathname, signal, timeoutMilliseconds, send });
  }
}

/** @param url undefined for the fallbacks in the service's code */
const fallbackLabels = ({ service, bulkhead: name }: CallSettings, url: string | undefined): string =>
  `dependency="${service}",bulkhead="${name}",fallback="${url === undefined ? "code" : new URL(url).host}"`;

/** Headers by which the called service and its mesh proxy know the user, the tenant and the request. */
function passedOn(
  { verifiedUser = "", tenant, tier, correlationId, chaos, consistency, isForEvent, span }: InnerScope,
  call: CallSettings,
): Record<string, string> {
  if (call.isExternal) return {};
  const traceparent = traceparentOf(span);
  return {
    [bulkheadHeader]: call.bulkhead,
    "x-correlation-id": correlationId,
    ...(traceparent === undefined ? {} : { traceparent }),
    ...(headerValue.test(verifiedUser) ? { [userHeader]: verifiedUser } : {}),
    ...(tenant === undefined ? {} : { "x-omega-tenant": tenant }),
    ...(tier === undefined ? {} : { "x-omega-tier": tier }),
    ...(chaos === undefined ? {} : { "x-omega-chaos": chaos }),
    ...(consistency === undefined ? {} : { [consistencyHeader]: consistency }),
    ...(isForEvent === true ? { [forEventHeader]: "true" } : {}),
  };
}
