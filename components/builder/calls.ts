import { gatewayCaller } from "../gateway/gateway";
import { allBackends, type GatewayRoute } from "../gateway/routes";
import { filledBreaker } from "../mesh/breaker";
import { Protocol } from "../mesh/bulkheads";
import type { Caller } from "../mesh/routing";
import { calledServices, callersOf } from "../service/contract-graph";
import { noPort } from "../service/ports";
import { isAddress } from "../service/startup-wait";
import { append } from "../shared/grouping";
import type { StoreConnection } from "../shared/store-connection";
import type { Callee, RegionModel, Workload } from "./model";

type Callable = Pick<
  RegionModel,
  "namespace" | "workloads" | "foreign" | "existingWorkloads" | "routes" | "gateway" | "gatewayNamespace" | "defaults"
>;

/** Both ends of a region's calls and routes. */
export class Calls {
  private readonly callees: Map<string, Callee>;
  private readonly concurrencies: Map<string, number | undefined>;
  private readonly routesByBackend = new Map<string, GatewayRoute[]>();
  /** Services that get requests from a route, also as the pool of a tier. */
  private readonly routed: Set<string>;

  constructor(private readonly model: Callable) {
    const { workloads, foreign, routes, existingWorkloads = [] } = model;
    const existing = existingWorkloads.map((workload) => ({ ...workload, breaker: filledBreaker({}) }));
    const callees = [...(foreign?.callees ?? []), ...existing, ...workloads];
    this.callees = new Map(callees.map((callee) => [callee.name, callee]));
    const served = workloads.filter(
      ({ job, port, protocol }) => job === undefined && port !== noPort && protocol !== Protocol.Tcp,
    );
    this.concurrencies = new Map(
      served.map(({ name, containerConcurrency }) => [
        name,
        containerConcurrency ?? model.defaults.containerConcurrency,
      ]),
    );
    for (const route of routes) {
      for (const { service } of route.backends) append(this.routesByBackend, service, route);
    }
    this.routed = new Set(routes.flatMap((route) => allBackends(route).map(({ service }) => service)));
  }

  calleeOf(name: string): Callee | undefined {
    return this.callees.get(name);
  }

  /** Requests that one replica works on at once. Undefined if its classes decide, or if it gets no requests. */
  concurrencyOf({ name }: Pick<Workload, "name">): number | undefined {
    return this.concurrencies.get(name);
  }

  /** The services and jobs that call it, with their settings. */
  callersOf({ name, namespace, foreignCallers = [] }: Workload): Caller[] {
    const own = callersOf(name, this.model.workloads).map((caller) => {
      const home = this.namespaceOf(caller.service);
      const sized = { ...caller, containerConcurrency: this.concurrencies.get(caller.service) };
      return home === namespace ? sized : { ...sized, namespace: home };
    });
    return [...own, ...foreignCallers];
  }

  /** Its callers, and the gateway if a route leads to it. */
  admittedBy(service: Workload): Caller[] {
    const { gateway, gatewayNamespace, defaults } = this.model;
    const callers = this.callersOf(service);
    if (gatewayNamespace === undefined || !this.routed.has(service.name)) return callers;
    // The gateway of a team or a preview belongs to another stack, which may have newer defaults.
    const streamsUploads = gateway === undefined || defaults.streamsBodies;
    return [...callers, { ...gatewayCaller(gatewayNamespace), streamsUploads }];
  }

  /** Routes that lead to the service, or to the one whose pool it is. */
  routesTo({ name, poolOf = name }: Pick<Workload, "name" | "poolOf">): GatewayRoute[] {
    return [...new Set([name, poolOf])].flatMap((backend) => this.routesByBackend.get(backend) ?? []);
  }

  /** By name, the namespaces of the services that it calls in other ones. Undefined if it calls none there. */
  namespacesCalledBy(workload: Workload): Record<string, string> | undefined {
    const elsewhere = calledServices(workload)
      .map((name) => [name, this.namespaceOf(name)] as const)
      .filter(([, namespace]) => namespace !== workload.namespace);
    return elsewhere.length === 0 ? undefined : Object.fromEntries(elsewhere);
  }

  /** Whether an existing workload calls it. */
  hasExistingCallers({ name }: Pick<Workload, "name">): boolean {
    return (this.model.existingWorkloads ?? []).some(({ calls }) => calls.includes(name));
  }

  /** The stores and addresses that its pods wait for. A store that it doesn't use is left out, because a job may have copied the name. */
  awaitedBy({ name: own, settings }: Workload, stores: readonly StoreConnection[]): string[] | undefined {
    return settings.dependsOn?.flatMap((name) => {
      if (isAddress(name) || stores.some((store) => store.name === name)) return name;
      const service = this.model.workloads.find((each) => each.name === name && name !== own && each.port !== noPort);
      return service === undefined ? [] : `${name}.${service.namespace}.svc.cluster.local:${service.port}`;
    });
  }

  private namespaceOf(service: string): string {
    return this.callees.get(service)?.namespace ?? this.model.namespace;
  }
}
