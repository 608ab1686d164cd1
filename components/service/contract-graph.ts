import type { ArgumentProblem } from "../shared/arguments";
import { append } from "../shared/grouping";
import type { PlainAt } from "../shared/results";
import { withEnums, type WithLiterals } from "../shared/literals";
import { Bulkhead, callLimits } from "../mesh/bulkheads";
import { callPolicy, type CallPolicyArgs, escalation } from "../mesh/call-policy";
import type { Caller } from "../mesh/routing";
import type { ServiceDependency } from "./contract";

/** A service in the graph of a region's contracts. */
export interface ServiceNode {
  name: string;
  /** Class of its requests. */
  bulkhead: Bulkhead;
  dependencies: ServiceDependency[];
}

type PlainCaller = PlainAt<Caller, "namespace">;

const known = new WeakMap<readonly ServiceNode[], Map<string, PlainCaller[]>>();

/** Services that may call this one, and how: each that depends on it, or uses it as a fallback. */
export function callersOf(name: string, nodes: WithLiterals<readonly ServiceNode[]>): PlainCaller[] {
  const services = withEnums<readonly ServiceNode[]>(nodes);
  // Computed once, because it is needed for each service.
  const callers = known.get(services) ?? allCallers(services);
  known.set(services, callers);
  return callers.get(name) ?? [];
}

function allCallers(services: readonly ServiceNode[]): Map<string, PlainCaller[]> {
  const callers = new Map<string, PlainCaller[]>();
  for (const { name: service, dependencies } of services) {
    for (const called of calledServices({ dependencies })) {
      const calls = onePerClass(dependencies.flatMap((dependency) => callsTo(called, dependency)));
      append(callers, called, { service, calls });
    }
  }
  return callers;
}

/** Names of the services that this one calls, also as fallbacks. */
export function calledServices({ dependencies }: Pick<ServiceNode, "dependencies">): string[] {
  return [...new Set(dependencies.flatMap(({ service, fallbacks = [] }) => [service, ...fallbacks]))];
}

function callsTo(name: string, dependency: ServiceDependency): CallPolicyArgs[] {
  const { service, fallbacks = [], ...call } = dependency;
  if (service === name) return [call];
  const position = fallbacks.indexOf(name);
  if (position === -1) return [];
  const [, ...times] = escalation(callPolicy(call).timeoutMilliseconds, fallbacks.length);
  return [{ ...call, timeoutMilliseconds: times[position] ?? 0 }];
}

/**
 * If a host is called both directly and as a fallback in one class, both calls share a route. It has the longer timeout and
 * the larger pool, and repeats only what both may repeat.
 */
function onePerClass(calls: CallPolicyArgs[]): CallPolicyArgs[] {
  const time = (call: CallPolicyArgs) => callPolicy(call).timeoutMilliseconds;
  const size = (call: CallPolicyArgs): number => callLimits(call).inFlight;
  const classes = [...new Set(calls.map(({ bulkhead }) => bulkhead))];
  return classes.flatMap((bulkhead) => {
    const [first, ...others] = calls.filter((call) => call.bulkhead === bulkhead);
    if (first === undefined || others.length === 0) return first ?? [];
    const longest = others.reduce((most, call) => (time(call) > time(most) ? call : most), first);
    const { maxConcurrentCalls } = others.reduce((most, call) => (size(call) > size(most) ? call : most), first);
    return {
      ...longest,
      maxConcurrentCalls,
      idempotent: [first, ...others].every((call) => callPolicy(call).idempotent),
    };
  });
}

/** Problems between contracts. Paths begin at the list of services, e.g. `[0].dependencies[1].service`. */
export function contractGraphProblems(services: readonly ServiceNode[]): ArgumentProblem[] {
  const byName = new Map(services.map((service) => [service.name, service]));
  const problems = services.flatMap((service, index) =>
    service.dependencies.flatMap((dependency, position) => {
      const path = `[${index}].dependencies[${position}]`;
      return [
        ...missing(dependency, byName, path),
        ...lowerClass(service, dependency, byName, path),
        ...circularFallbacks(dependency, byName, path),
      ];
    }),
  );
  return [...problems, ...cycles(services, byName)];
}

type ByName = ReadonlyMap<string, ServiceNode>;

function missing({ service, fallbacks = [] }: ServiceDependency, byName: ByName, path: string): ArgumentProblem[] {
  const at = new Map([[`${path}.service`, service]]);
  fallbacks.forEach((fallback, index) => at.set(`${path}.fallbacks[${index}]`, fallback));
  return [...at].flatMap(([where, name]) =>
    byName.has(name) ? [] : [{ path: where, reason: `"${name}" must be one of the services` }],
  );
}

/** A critical service that needs one of a lower class is only as available as that one. As a fallback a lower class is fine. */
function lowerClass(
  { name, bulkhead }: ServiceNode,
  { service }: ServiceDependency,
  byName: ByName,
  path: string,
): ArgumentProblem[] {
  const called = byName.get(service)?.bulkhead;
  if (bulkhead !== Bulkhead.Critical || called === undefined || called === Bulkhead.Critical) return [];
  const reason = `"${service}" is ${called}, so critical "${name}" can't wait for it: make it critical, or use events`;
  return [{ path: `${path}.service`, reason }];
}

function circularFallbacks(dependency: ServiceDependency, byName: ByName, path: string): ArgumentProblem[] {
  const { service, fallbacks = [] } = dependency;
  return fallbacks.flatMap((fallback, index) =>
    reachable(fallback, byName).has(service)
      ? [{ path: `${path}.fallbacks[${index}]`, reason: `"${fallback}" depends on its primary "${service}"` }]
      : [],
  );
}

/** All services that this one calls, directly or not, also as fallbacks. It is in its own list only if it is in a cycle. */
export function reachable(name: string, byName: ByName): Set<string> {
  const found = new Set<string>();
  const open = [name];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    for (const service of calledServices(byName.get(next) ?? { dependencies: [] })) {
      if (!found.has(service)) open.push(service);
      found.add(service);
    }
  }
  return found;
}

/**
 * Services in a cycle, and those that depend on one: what remains after removing, again and again, services without dependencies.
 */
function entangled(byName: ByName): Set<string> {
  const callers = new Map<string, string[]>();
  const waitsFor = new Map<string, number>();
  for (const [name, { dependencies }] of byName) {
    const called = calledServices({ dependencies }).filter((each) => byName.has(each));
    waitsFor.set(name, called.length);
    for (const each of called) append(callers, each, name);
  }
  const left = new Set(byName.keys());
  const free = [...left].filter((name) => waitsFor.get(name) === 0);
  for (let next = free.pop(); next !== undefined; next = free.pop()) {
    left.delete(next);
    for (const caller of callers.get(next) ?? []) {
      const others = (waitsFor.get(caller) ?? 0) - 1;
      waitsFor.set(caller, others);
      if (others === 0) free.push(caller);
    }
  }
  return left;
}

/** Reports each cycle once, at its first service in the list. */
function cycles(services: readonly ServiceNode[], byName: ByName): ArgumentProblem[] {
  const reported = new Set<string>();
  const suspects = entangled(byName);
  return services.flatMap(({ name }, index) => {
    if (!suspects.has(name)) return [];
    const reached = reachable(name, byName);
    if (!reached.has(name) || reported.has(name)) return [];
    const members = services.filter((other) => reached.has(other.name) && reachable(other.name, byName).has(name));
    members.forEach((member) => reported.add(member.name));
    // A service that depends on itself is reported with its contract.
    if (members.length === 1) return [];
    const names = members.map((member) => member.name).join(", ");
    return [{ path: `[${index}].dependencies`, reason: `wait for each other in a cycle: ${names}` }];
  });
}
