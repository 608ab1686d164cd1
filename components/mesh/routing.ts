import type * as pulumi from "@pulumi/pulumi";
import { type BreakerArgs, minorityOutlierDetection, outlierDetection } from "./breaker";
import {
  Bulkhead,
  bulkheadLimits,
  type BulkheadLimits,
  bulkheads,
  callLimits,
  type CallSize,
  connectionPool,
  gatewayConnectionPool,
  maxProxyConnections,
  Protocol,
  tcpConnectionPool,
} from "./bulkheads";
import { callPolicy, type CallPolicyArgs, timeBounds } from "./call-policy";
import {
  type HttpFault,
  type HttpMatch,
  type HttpRoute,
  LoadBalancing,
  type Subset,
  type TcpRoute,
  type TrafficPolicy,
} from "./istio";

/** A service that may call another one. */
export interface Caller {
  /** Name of the service, its ServiceAccount and its `app.kubernetes.io/name`. */
  service: string;
  /** Namespace of the service, if it isn't the callee's. */
  namespace?: pulumi.Input<string>;
  /** Its calls, one entry for each class. The first one is for requests that name no class. @default one entry with the callee's class */
  calls?: CallPolicyArgs[];
  /** Its own `containerConcurrency`. At least as many of its calls may wait. @default the queue of each class */
  containerConcurrency?: number;
  /** true: it is a gateway that may stream anonymous uploads, for which each replica then has a separate limit. @default false */
  streamsUploads?: boolean;
}

type Calls = Pick<Caller, "service" | "calls" | "containerConcurrency">;

/** Request header in which a caller names the class of a call. */
export const bulkheadHeader = "x-omega-bulkhead";

/** A fault for requests that name it. Others never meet it. */
export interface RequestFault {
  /** Value of the header `x-omega-chaos`, and name of the route. */
  name: string;
  fault: HttpFault;
}

/** Request header that names a fault. */
export const chaosHeader = "x-omega-chaos";

interface RoutingArgs {
  host: pulumi.Input<string>;
  callers: readonly Calls[];
  /** Class of requests from undeclared callers. */
  bulkhead: Bulkhead;
  faults: readonly RequestFault[];
}

const nameLabel = "app.kubernetes.io/name";

/**
 * Routes of a host in the mesh. Each caller's calls use the pool of their class, with the caller's own timeout and retries. The
 * last route is for undeclared callers, which your own policies may allow.
 */
export function httpRoutes({ host, callers, bulkhead, faults }: RoutingArgs): HttpRoute[] {
  const route = (name: string, args: CallPolicyArgs, match?: HttpMatch): HttpRoute => ({
    name,
    match: match && [match],
    route: [{ destination: { host, subset: subsetName(args) } }],
    ...timeBounds(callPolicy(args)),
  });
  const declared = callers.flatMap(({ service, calls = [] }) => {
    const sourceLabels = { [nameLabel]: service };
    const [usual, ...others] = calls;
    if (usual === undefined) return [];
    const named = others.map((call) =>
      route(`${service}-${call.bulkhead}`, call, {
        sourceLabels,
        headers: { [bulkheadHeader]: { exact: call.bulkhead } },
      }),
    );
    return [...named, route(`${service}-${usual.bulkhead}`, usual, { sourceLabels })];
  });
  // These come first, because the first match counts. Istio applies no timeout and no retries to them, so the sender must limit
  // them.
  const faulty = faults.map(({ name, fault }) => ({
    name: `chaos-${name}`,
    match: [{ headers: { [chaosHeader]: { exact: name } } }],
    route: [{ destination: { host, subset: bulkhead } }],
    fault,
  }));
  return [...faulty, ...declared, route("default", { bulkhead })];
}

/** Routes of a service by its port's protocol: with TCP a proxy can't distinguish calls. */
export function serviceRoutes(protocol: Protocol, args: RoutingArgs): { http: HttpRoute[] } | { tcp: TcpRoute[] } {
  // Without a port, each connection keeps its own.
  return protocol === Protocol.Tcp
    ? { tcp: [{ route: [{ destination: { host: args.host } }] }] }
    : { http: httpRoutes(args) };
}

/** Classes of the calls to a host, in the table's order. */
export function reachingBulkheads(callers: readonly Calls[], bulkhead: Bulkhead): Bulkhead[] {
  const reaching = new Set([bulkhead, ...callers.flatMap(({ calls = [] }) => calls.map((call) => call.bulkhead))]);
  return bulkheads.filter((each) => reaching.has(each));
}

const subsetName = ({ bulkhead, maxConcurrentCalls }: CallSize): string =>
  maxConcurrentCalls === undefined ? bulkhead : `${bulkhead}-${maxConcurrentCalls}`;

/**
 * A subset for each class and size of calls, with the same endpoints. Each has a pool of its own, so classes can't block each
 * other. Callers that share a subset get the longest of their queues.
 */
export function bulkheadSubsets(
  protocol: Protocol,
  callers: readonly Calls[],
  bulkhead: Bulkhead,
  idleTimeout?: string,
): Subset[] {
  if (protocol === Protocol.Tcp) return [];
  const pools = new Map<string, BulkheadLimits>(
    reachingBulkheads(callers, bulkhead).map((each) => [each, bulkheadLimits(each)]),
  );
  for (const { calls = [], containerConcurrency } of callers) {
    for (const call of calls) {
      const name = subsetName(call);
      const limits = callLimits(call, containerConcurrency);
      if (limits.queued > (pools.get(name)?.queued ?? 0)) pools.set(name, limits);
    }
  }
  return [...pools].map(([name, limits]) => ({
    name,
    labels: {},
    trafficPolicy: {
      connectionPool: connectionPool(protocol, limits, idleTimeout),
      retryBudget: retryBudget(limits.inFlight),
    },
  }));
}

/**
 * All endpoints get calls, wherever they are. By default Istio prefers the caller's zone. Then each caller depends on the few
 * endpoints there, and those in zones without callers are idle.
 */
const anyZone = { enabled: false };

/**
 * How calls are spread over a service's endpoints. "Least request" avoids slow endpoints before the breaker does. New replicas
 * start with a small share. At most a fifth of the calls are retries, so that they can't multiply an overload. With few calls, as
 * many as can be in flight may be retried: they all fail at once when an endpoint can't be reached.
 */
export function trafficPolicy(
  protocol: Protocol,
  bulkhead: Bulkhead,
  breaker: BreakerArgs,
  idleTimeout?: string,
): TrafficPolicy {
  if (protocol === Protocol.Tcp) return tcpTrafficPolicy(maxProxyConnections, breaker);
  const limits = bulkheadLimits(bulkhead);
  return {
    connectionPool: connectionPool(protocol, limits, idleTimeout),
    outlierDetection: outlierDetection(breaker),
    loadBalancer: {
      simple: LoadBalancing.LeastRequest,
      warmup: { duration: "30s", minimumPercent: 10 },
      localityLbSetting: anyZone,
    },
    retryBudget: retryBudget(limits.inFlight),
  };
}

const retryBudget = (minRetryConcurrency: number): TrafficPolicy["retryBudget"] => ({
  percent: 20,
  minRetryConcurrency,
});

/** Retries that a gateway may always have in flight: the files of one page, which can all meet a replica that has just ended. */
const burstRetries = 100;

/** Policy of a service. Only gateways use its pool, because the routes of other callers name a subset. */
export function serviceTrafficPolicy(protocol: Protocol, bulkhead: Bulkhead, breaker: BreakerArgs): TrafficPolicy {
  const policy = trafficPolicy(protocol, bulkhead, breaker);
  if (protocol === Protocol.Tcp) return policy;
  return {
    ...policy,
    connectionPool: gatewayConnectionPool(protocol),
    outlierDetection: minorityOutlierDetection(breaker),
    retryBudget: retryBudget(burstRetries),
  };
}

/**
 * How connections are spread over the endpoints of a database, a cache or a queue. Most have a single endpoint, which must not be
 * ejected, or it would stay unreachable for minutes after its recovery.
 */
export function tcpTrafficPolicy(
  connectionsPerProxy: number,
  breaker: BreakerArgs,
  connectionSeconds?: number,
): TrafficPolicy {
  return {
    connectionPool: tcpConnectionPool(connectionsPerProxy, connectionSeconds),
    outlierDetection: { ...outlierDetection(breaker), maxEjectionPercent: 50 },
    loadBalancer: { simple: LoadBalancing.LeastRequest, localityLbSetting: anyZone },
  };
}
