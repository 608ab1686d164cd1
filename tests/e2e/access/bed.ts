import { once } from "node:events";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { Readable } from "node:stream";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { plainPort } from "../../../components/gateway/internet";
import { startWorker } from "../../../examples/shop/run/worker";
import { type MeshObject, onLoopback, replicaOnLoopback, servicePort, workloads } from "../../harness/mesh/adapt";
import type { Envoy, EnvoyOptions } from "../../harness/mesh/envoy";
import { GatewayFixture, gatewayNamespace, tlsPort } from "../data-plane/gateway-fixture";
import { limiterAmong, limiterWorkloads, startLimiter, startStore } from "../data-plane/limiter";
import { type Application, applicationServer, type Seen } from "./application";
import { type Answer, Client, type Listener } from "./client";
import { appliedAmong, gatewayAmong, namespacesAmong, type ProxyConfig, sidecarsAmong } from "./planned-objects";
import { relayServer } from "./relay";
import { settle } from "./settle";
import { type Planned, www } from "./stacks";

export interface DeployOptions {
  /** Whether each service has its planned sidecar, with mutual TLS. Default no. */
  sidecars?: boolean;
  /** Whether the planned rate limiter runs. It needs the tools `ratelimit` and `redis-server`. Default no. */
  limiter?: boolean;
  /** Changes the gateway's own settings. */
  proxyConfig?: (planned: ProxyConfig) => ProxyConfig;
  /** By service. Default: one that answers everything. */
  applications?: Record<string, Application>;
}

export interface Question {
  /** The header. Default `www`. */
  host?: string;
  /** Of the TLS handshake. Default: the host without its port. */
  servername?: string;
  method?: string;
  token?: string;
  /** A list is sent as several headers. */
  headers?: Record<string, string | string[]>;
  body?: string;
  /** Whether it goes to the gateway although there is an edge. */
  direct?: boolean;
}

/** Runs a plan on loopback: its gateway in istiod and Envoy, its Worker in workerd, and Express for each service. */
export class Bed {
  readonly fixture = new GatewayFixture();
  readonly mesh = this.fixture.mesh;
  /** All that the services got since the last `deploy`. */
  readonly log: Seen[] = [];
  /** By host: ports of loopback with TLS that the Worker reaches besides its region. */
  readonly others: Record<string, number> = {};
  /** For the Worker. */
  isRegionDown = false;
  /** For `*.books.example` and 127.0.0.1. */
  certificate!: Certificate;
  /** The gateway's. */
  proxy!: Envoy;
  private client!: Client;
  private gateway!: Listener;
  private edge: Listener | undefined;
  private proxies: Envoy[] = [];
  private applied: MeshObject[] = [];
  private readonly endings: (() => unknown)[] = [];

  async start(): Promise<void> {
    await this.fixture.startMesh("shop");
    this.certificate = this.fixture.issue("DNS:*.books.example,IP:127.0.0.1");
    this.client = new Client(this.authority, this.certificate);
  }

  /** Has issued all certificates here. */
  get authority(): string {
    return this.fixture.authorityCertificate;
  }

  /** Where visitors connect: the edge if the plan has one, otherwise the gateway. */
  get entrance(): Listener {
    return this.edge ?? this.gateway;
  }

  /** Replaces all that runs by this plan. */
  async deploy(
    { objects, resources }: Pick<Planned, "objects" | "resources">,
    options: DeployOptions = {},
  ): Promise<void> {
    await this.endPrograms();
    this.remove(this.applied.filter(({ kind }) => kind !== "ServiceAccount" && kind !== "Service"));
    this.applied = [];
    this.log.length = 0;
    const namespaces = namespacesAmong(objects);
    this.mesh.apply(objects.filter(({ kind, metadata }) => kind === "Namespace" && namespaces.includes(metadata.name)));
    this.apply(appliedAmong(objects, options.sidecars === true));
    await this.startServices(objects, options);
    if (options.limiter) await this.startLimiter(objects);
    await this.startGateway(objects, options);
    await this.settle();
    if (resources.some(({ type }) => type.endsWith(":WorkerVersion"))) await this.startEdge(resources);
  }

  /** Creates or changes objects, which stay until the next `deploy`. See `settle`. */
  apply(objects: MeshObject[]): void {
    if (objects.length > 0) this.mesh.apply(objects);
    this.applied.push(...objects);
  }

  remove(items: MeshObject[]): void {
    const list = { apiVersion: "v1", kind: "List", items };
    if (items.length > 0) this.mesh.kubectl("delete --wait=false --ignore-not-found -f -", list);
  }

  /** Waits until requests meet all that was applied or removed. */
  async settle({ keepsConnections = false } = {}): Promise<void> {
    await settle(this.mesh, this.proxies);
    // An open connection keeps the filters that it began with.
    if (!keepsConnections) this.client.closeConnections();
  }

  /** As a visitor: through the edge, if the plan has one. */
  ask(path: string, question: Question = {}): Promise<Answer> {
    const { host = www, method = "GET", token, body, direct } = question;
    const servername = question.servername ?? host.toLowerCase().replace(/\.?(:.*)?$/, "");
    const credentials = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const headers = { host, ...credentials, ...question.headers };
    const listener = direct ? this.gateway : this.entrance;
    return this.client.send(listener, { path, method, servername, headers }, body);
  }

  /** Runs a server until the next `deploy`, and answers its port. */
  async listen(server: Server): Promise<number> {
    await once(server.listen(0, "127.0.0.1"), "listening");
    this.endings.push(() => server.close().closeAllConnections());
    return (server.address() as AddressInfo).port;
  }

  /** Starts a Worker with empty caches, which gets all further requests. */
  async startEdge(resources: Planned["resources"]): Promise<void> {
    const relayPort = await this.listen(relayServer(this.client, (host) => this.behindEdge(host)));
    const worker = await startWorker(resources, undefined, undefined, {
      outboundService: { external: { address: `127.0.0.1:${relayPort}`, http: {} } },
      handleRuntimeStdio: (...streams: Readable[]) => streams.forEach((stream) => stream.resume()),
      httpsCert: this.certificate.certificate,
      httpsKey: this.certificate.key,
    });
    this.endings.push(() => worker.dispose());
    const { port } = await worker.ready;
    this.edge = { host: "127.0.0.1", port: Number(port) };
  }

  async stop(): Promise<void> {
    await this.endPrograms().finally(() => this.fixture.stop());
  }

  private behindEdge(host: string): Listener | undefined {
    const port = this.others[host];
    if (port !== undefined) return { host: "127.0.0.1", port };
    return this.isRegionDown ? undefined : this.gateway;
  }

  private async startServices(objects: MeshObject[], { sidecars, applications }: DeployOptions): Promise<void> {
    const withoutSidecar: MeshObject[] = [];
    for (const sidecar of sidecarsAmong(objects)) {
      const { name, namespace } = sidecar.metadata;
      const port = await this.listen(applicationServer(name, namespace, applications?.[name] ?? [], this.log));
      if (sidecars) await this.startSidecar(sidecar, port);
      else withoutSidecar.push(workloads(name, "HTTP", [{ port }], namespace));
    }
    this.apply(withoutSidecar);
  }

  private async startSidecar(sidecar: MeshObject, application: number): Promise<void> {
    const { name, namespace } = sidecar.metadata;
    const address = this.mesh.address();
    this.apply([
      ...onLoopback([sidecar], { [name]: { address, inbound: { application, protocol: "HTTP" } } }),
      workloads(name, "HTTP", [{ address, port: servicePort, encrypted: true }], namespace),
    ]);
    await this.startProxy({ name, namespace }, { host: address, port: servicePort });
  }

  private async startLimiter(objects: MeshObject[]): Promise<void> {
    const planned = limiterAmong(objects);
    const storePort = await freePort();
    const store = await startStore(this.mesh, planned, storePort);
    this.endings.push(() => store.stop());
    const { replica, port } = await startLimiter(this.mesh, planned, storePort);
    this.endings.push(() => replica.stop());
    this.apply([limiterWorkloads(gatewayNamespace, [port])]);
  }

  private async startGateway(objects: MeshObject[], options: DeployOptions): Promise<void> {
    const { name, labels, proxyConfig, secretNames } = gatewayAmong(objects);
    this.gateway = { host: this.mesh.address(), port: tlsPort };
    this.apply([
      replicaOnLoopback(name, gatewayNamespace, labels, this.gateway.host, [tlsPort, plainPort]),
      ...secretNames.map((secretName) => certificateSecret(secretName, this.certificate)),
    ]);
    const metadata = { PROXY_CONFIG: options.proxyConfig?.(proxyConfig) ?? proxyConfig };
    this.proxy = await this.startProxy(
      { name, namespace: gatewayNamespace, kind: "router", labels, metadata },
      this.gateway,
    );
  }

  private async startProxy(options: EnvoyOptions & { namespace: string }, { host, port }: Listener): Promise<Envoy> {
    const secretsPort = await this.fixture.identity(options.namespace, options.name);
    const proxy = await this.mesh.proxy({ ...options, secretsPort }, `${host}:${port}`);
    this.proxies.push(proxy);
    this.endings.push(() => proxy.stop());
    return proxy;
  }

  private async endPrograms(): Promise<void> {
    for (const end of this.endings.splice(0).reverse()) await end();
    this.proxies = [];
    this.edge = undefined;
  }
}

function certificateSecret(name: string, { certificate, key }: Certificate): MeshObject {
  return {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name, namespace: gatewayNamespace },
    type: "kubernetes.io/tls",
    stringData: { "tls.crt": certificate, "tls.key": key },
  };
}

/** A bed that runs during the tests of this file. */
export function useBed(): Bed {
  const bed = new Bed();
  jest.setTimeout(600_000);
  beforeAll(() => bed.start());
  afterAll(() => bed.stop());
  return bed;
}
