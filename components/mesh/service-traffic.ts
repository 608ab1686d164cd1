import * as pulumi from "@pulumi/pulumi";
import { type AdaptiveArgs, adaptivePatches } from "./adaptive";
import type { StoreConnection } from "../shared/store-connection";
import { storeHost } from "../shared/store-connection";
import { type DeepInput, derived, text, unwrapped } from "../shared/inputs";
import { formerName } from "../shared/aliases";
import type { WithLiterals } from "../shared/literals";
import { disposable, disposableByDefault } from "../shared/protection";
import type { BreakerArgs } from "./breaker";
import { type Bulkhead, connectionPool, idleTimeouts, inboundLimits, type Protocol } from "./bulkheads";
import { AuthorizationPolicy, DestinationRule, EnvoyFilter, Sidecar, VirtualService } from "./istio";
import { admitPlaintext } from "./plaintext";
import {
  bulkheadSubsets,
  type Caller,
  reachingBulkheads,
  type RequestFault,
  serviceRoutes,
  serviceTrafficPolicy,
} from "./routing";
import { TcpBoundary } from "./tcp-boundary";
import { createUploadPoolPatches } from "./uploads";

export interface ServiceTrafficArgs {
  /** Name of a namespace that has joined the mesh. */
  namespace: pulumi.Input<string>;
  /** Name of the Service, its pods' `app.kubernetes.io/name` and their ServiceAccount. */
  service: string;
  /** TCP port of the Service. 0: it has none, and nobody can call it. */
  port: number;
  /** TCP ports of its pods that its callers may reach. @default the Service's */
  podPorts?: DeepInput<number[]>;
  protocol: pulumi.Input<Protocol>;
  /** Class of the requests that it serves. */
  bulkhead: pulumi.Input<Bulkhead>;
  /** Requests that one replica works on at once. @default the sum over the classes that call it */
  containerConcurrency?: pulumi.Input<number>;
  /** Services that may call it. No others can. @default none */
  callers?: Caller[];
  /** Whether callers without a sidecar may reach its ports too. Only NetworkPolicies then decide which ones. @default false */
  allowsPlaintext?: boolean;
  /** Names of the services that it calls. Its proxies know no others. @default none */
  dependencies?: DeepInput<string[]>;
  /** Namespaces of services that are in another one, by name. @default none */
  dependencyNamespaces?: DeepInput<Record<string, string>>;
  /** Those among them whose VirtualService is in this namespace all the same. @default none */
  routedHere?: DeepInput<string[]>;
  /** Egress: external hosts that it calls, each an `ExternalHost` of its namespace. @default none */
  externalHosts?: pulumi.Input<pulumi.Input<string>[]>;
  /** Databases, caches and brokers that it connects to. @default none */
  stores?: StoreConnection[];
  breaker?: DeepInput<BreakerArgs>;
  adaptive?: AdaptiveArgs;
  /** Faults for requests that name one in a header. @default none */
  faults?: DeepInput<RequestFault[]>;
}

/**
 * Rules for one service in the mesh: who may call it, with pools by class, timeouts and retries for each caller, when an endpoint
 * is skipped, what it may call itself, and how many requests one of its replicas accepts.
 *
 * @see `Service`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { Bulkhead, Protocol, ServiceTraffic } from "omega-platform";
 *
 * new ServiceTraffic("catalog-traffic", {
 *   namespace: "shop",
 *   service: "catalog",
 *   port: 8080,
 *   protocol: Protocol.Http1,
 *   bulkhead: Bulkhead.Standard,
 *   callers: [{ service: "cart", calls: [{ bulkhead: Bulkhead.Standard }] }],
 * });
 */
export class ServiceTraffic extends pulumi.ComponentResource {
  /** Fully qualified name in the cluster's DNS. */
  readonly host: pulumi.Output<string>;
  /** What its pods may call. */
  readonly sidecar: Sidecar;
  /** Pools and breaker of its callers. Undefined without a port. */
  readonly destinationRule: DestinationRule | undefined;
  /** Timeouts and retries of its callers. Undefined without a port. */
  readonly virtualService: VirtualService | undefined;

  constructor(name: string, args: WithLiterals<ServiceTrafficArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: ServiceTrafficArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ServiceTraffic", name, {}, disposableByDefault(options));
    const { service, namespace, protocol, bulkhead, callers = [], dependencies = [], dependencyNamespaces = {} } = args;
    const child = { parent: this };
    const selector = { "app.kubernetes.io/name": service };
    const metadata = (suffix?: string) => ({
      name: suffix === undefined ? service : `${service}-${suffix}`,
      namespace,
      labels: selector,
    });
    const host = pulumi.interpolate`${service}.${namespace}.svc.cluster.local`;
    const reaching = derived(bulkhead, (own) => reachingBulkheads(callers, own));
    const called = derived([dependencies, dependencyNamespaces, args.routedHere ?? []], ([names, homes, routedHere]) =>
      names.flatMap((each) => {
        // A proxy takes a host's routes only from the namespaces that are listed with it.
        const sources = [homes[each] ?? ".", ...(routedHere.includes(each) ? ["."] : [])];
        return sources.map(
          (source) => pulumi.interpolate`${source}/${each}.${homes[each] ?? namespace}.svc.cluster.local`,
        );
      }),
    );
    const endpoints = (args.stores ?? []).flatMap((store) => store.endpoints);

    const limits = derived({ reaching, concurrency: args.containerConcurrency }, (known) =>
      inboundLimits(known.reaching, known.concurrency),
    );
    const podPorts = args.podPorts ?? [args.port];
    const ports = derived(podPorts, (numbers) => numbers.map(String));
    for (const caller of callers) {
      new AuthorizationPolicy(
        `${name}-from-${caller.service}`,
        {
          metadata: metadata(`from-${caller.service}`),
          spec: {
            selector: { matchLabels: selector },
            action: "ALLOW",
            rules: [
              {
                from: [{ source: { principals: [principal(caller, namespace)] } }],
                to: [{ operation: { ports } }],
              },
            ],
          },
        },
        { ...child, ...disposable },
      );
    }

    if (args.allowsPlaintext === true) {
      admitPlaintext(name, { service, namespace, ports }, { ...child, ...disposable });
    }

    if (args.port !== 0) {
      this.destinationRule = new DestinationRule(
        `${name}-destination-rule`,
        {
          // The policy pack compares a team's maxima with that Sidecar's limit, and not with the gateway's pool.
          metadata: { ...metadata(), annotations: { "omega-policies/limited-by-sidecar": service } },
          spec: {
            host,
            trafficPolicy: derived([protocol, bulkhead, args.breaker ?? {}], (values) =>
              serviceTrafficPolicy(...values),
            ),
            subsets: derived({ protocol, bulkhead }, (known) =>
              bulkheadSubsets(known.protocol, callers, known.bulkhead),
            ),
          },
        },
        // In older stacks it is a child of the service's component. Without the alias an update would remove the breaker for a
        // moment.
        { parent: this, ...disposable, aliases: options?.parent === undefined ? [] : [{ parent: options.parent }] },
      );

      this.virtualService = new VirtualService(
        `${name}-virtual-service`,
        {
          metadata: metadata(),
          spec: derived({ protocol, bulkhead, faults: args.faults ?? [] }, (known) => ({
            hosts: [host],
            gateways: ["mesh"],
            ...serviceRoutes(known.protocol, { ...known, host, callers }),
          })),
        },
        { ...child, ...disposable },
      );
    }

    this.sidecar = new Sidecar(
      `${name}-sidecar`,
      {
        metadata: metadata(),
        spec: {
          workloadSelector: { labels: selector },
          egress: [
            {
              hosts: unwrapped(called, (services) =>
                unwrapped(args.externalHosts ?? [], (externals) => [
                  ...services,
                  ...externals.map((external) => text`./${external}`),
                  ...endpoints.map(storeHost),
                  // Proxies send their traces and metrics there.
                  ...platformNamespaces.map((platform) => `${platform}/*`),
                ]),
              ),
            },
          ],
          outboundTrafficPolicy: { mode: "REGISTRY_ONLY" },
          inboundConnectionPool: derived({ protocol, limits }, (known) =>
            connectionPool(known.protocol, known.limits, idleTimeouts.application),
          ),
        },
      },
      { ...child, ...disposable },
    );

    for (const store of args.stores ?? []) {
      store.endpoints.forEach(({ host: storeHostName }, index) => {
        const ruleName = `${service}-${store.name}-${index}`;
        new TcpBoundary(
          `${name}-${store.name}-${index}`,
          {
            ruleName,
            namespace,
            host: storeHostName,
            clients: selector,
            connectionsPerProxy: store.connectionsPerProxy ?? store.connectionsPerReplica,
            breaker: args.breaker,
          },
          { ...child, aliases: formerName("ServiceTraffic$TcpBoundary", `${name}-${store.name}-${index}`, ruleName) },
        );
      });
    }

    const patches = adaptivePatches(args.adaptive ?? {});
    if (patches.length > 0) {
      new EnvoyFilter(
        `${name}-adaptive`,
        {
          metadata: metadata("adaptive"),
          spec: { workloadSelector: { labels: selector }, configPatches: patches, priority: 10 },
        },
        { ...child, ...disposable },
      );
    }

    if (callers.some((caller) => caller.streamsUploads === true)) {
      const configPatches = derived({ limits, protocol, podPorts }, createUploadPoolPatches);
      new EnvoyFilter(
        `${name}-uploads`,
        {
          // With a dot, which no service's name has.
          metadata: { ...metadata(), name: `${service}.uploads` },
          // Applied after a gateway's patches for streams, so that their larger pool counts and the uploads' route comes first.
          spec: { workloadSelector: { labels: selector }, configPatches, priority: 20 },
        },
        { ...child, ...disposable },
      );
    }

    this.host = host;
    this.registerOutputs({ host });
  }
}

const platformNamespaces = ["istio-system", "monitoring"];

/** Identity of a workload in its certificate, independent of its address. */
function principal({ service, namespace: own }: Caller, namespace: pulumi.Input<string>): pulumi.Output<string> {
  return pulumi.interpolate`cluster.local/ns/${own ?? namespace}/sa/${service}`;
}
