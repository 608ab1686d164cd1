import {
  AgenticService,
  Gateway,
  type GatewayArgs,
  gatewayCaller,
  gatewayPodLabels,
  IssuerKind,
  MeshNamespace,
} from "../../../components";
import { plainPort } from "../../../components/gateway/internet";
import { onLoopback, readByIstiod, replicaOnLoopback, servicePort, workloads } from "../../harness/mesh/adapt";
import { type Certificate, CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { emitted, emittedObjects } from "./emitted";
import type { Envoy } from "../../harness/mesh/envoy";
import { GatewayClient } from "./gateway-client";
import { Mesh, type MeshObject } from "../../harness/mesh/mesh";
import { identitySecrets, SecretServer } from "../../harness/mesh/secrets";
import type { Upstream } from "../../harness/mesh/upstream";

/** Port of the pods for TLS. */
export const tlsPort = 8443;
/** Of the gateways. */
export const gatewayNamespace = "gateway";

/** Of a gateway these proofs vary it; the rest is the component's default. */
type Definition = Omit<GatewayArgs, "namespace" | "issuer" | "sources" | "routesNamespace" | "gatewayName"> & {
  hosts: string[];
  sources?: string[];
};

/** One replica of a gateway, and who calls it. */
export interface GatewayReplica {
  /** Of loopback. */
  address: string;
  proxy: Envoy;
  client: GatewayClient;
}

/**
 * Gateways whose proxies get everything from istiod, their certificates too: those are Secrets of the cluster, as
 * cert-manager leaves them. Behind them are services of the namespace `shop`.
 */
export class GatewayFixture {
  readonly mesh = new Mesh({ authenticates: true });
  readonly upstreams: Record<string, Upstream> = {};
  private readonly secretServers: SecretServer[] = [];
  private authority: CertificateAuthority | undefined;

  /** @param namespace of the gateways */
  constructor(readonly namespace: string = gatewayNamespace) {}

  /** Starts istiod and the certificate authority, without any service. */
  async startMesh(servicesNamespace: string): Promise<void> {
    await this.mesh.start([servicesNamespace, this.namespace]);
    this.authority = new CertificateAuthority(this.mesh.folder("authority"));
  }

  /** @param proxied service that lets the gateway in alone, by mutual TLS; the others have no proxies. Default none. */
  async start(services: string[], proxied?: string): Promise<void> {
    const { mesh, namespace } = this;
    await this.startMesh("shop");
    for (const name of services) this.upstreams[name] = await mesh.upstream(name);
    mesh.apply([
      ...(await emitted(() => ["shop", namespace].forEach((name) => new MeshNamespace(name, { name })))),
      ...services.filter((name) => name !== proxied).map((name) => workloads(name, "HTTP", [this.upstream(name)])),
    ]);
    if (proxied !== undefined) await this.startProxied(proxied, this.upstream(proxied).port);
  }

  upstream(name: string): Upstream {
    const found = this.upstreams[name];
    if (found === undefined) throw new Error(`there is no ${name}`);
    return found;
  }

  /** A service that lets the gateway in alone, by mutual TLS. @param application port of loopback that it listens on */
  async startProxied(name: string, application: number): Promise<void> {
    const address = this.mesh.address();
    const inbound = { application, protocol: "HTTP" as const };
    const objects = await emitted(() => {
      const contract = { name, version: "1.0.0", capabilities: ["serve"], owns: [], publishes: [], consumes: [] };
      new AgenticService(name, {
        namespace: "shop",
        image: "registry.example/service:1",
        contract: { ...contract, dependencies: [] },
        callers: [gatewayCaller(this.namespace)],
      });
    });
    this.mesh.apply([
      ...onLoopback(objects, { [name]: { address, inbound } }),
      workloads(name, "HTTP", [{ address, port: servicePort, encrypted: true }]),
    ]);
    const secretsPort = await this.identity("shop", name);
    await this.mesh.proxy({ name, secretsPort }, `${address}:${servicePort}`);
  }

  /** Emits a gateway and starts its proxy. */
  async gateway(name: string, definition: Definition): Promise<GatewayReplica> {
    const configuration = this.apply(await this.emit(name, definition), definition.hosts);
    return this.replica(name, "0", definition.hosts, configuration);
  }

  /** A gateway of two replicas. */
  async pair(name: string, definition: Definition): Promise<GatewayReplica[]> {
    return this.pairOf(name, await this.emit(name, definition), definition.hosts);
  }

  /** The same from a gateway's planned objects. */
  pairOf(name: string, objects: MeshObject[], hosts: string[]): Promise<GatewayReplica[]> {
    const configuration = this.apply(objects, hosts);
    return Promise.all(["0", "1"].map((number) => this.replica(name, number, hosts, configuration)));
  }

  private emit(name: string, definition: Definition): Promise<MeshObject[]> {
    const { namespace } = this;
    return emittedObjects(() => {
      new Gateway(name, {
        sources: ["203.0.113.0/24"],
        ...definition,
        gatewayName: name,
        namespace,
        issuer: { kind: IssuerKind.Issuer, name: "gateway" },
        routesNamespace: "shop",
      });
    });
  }

  /** Applies what a gateway emits; answers its proxies' own settings. */
  private apply(objects: MeshObject[], hosts: string[]): unknown {
    const { namespace } = this;
    const { certificate, key } = this.issue(hosts.map((host) => `DNS:${host}`).join(","));
    this.mesh.apply([
      {
        apiVersion: "v1",
        kind: "Secret",
        metadata: { name: secretNameOf(objects), namespace },
        type: "kubernetes.io/tls",
        stringData: { "tls.crt": certificate, "tls.key": key },
      },
      ...readByIstiod(objects),
    ]);
    return proxyConfigurationOf(objects);
  }

  private async replica(
    name: string,
    number: string,
    [host = ""]: string[],
    configuration: unknown,
  ): Promise<GatewayReplica> {
    const { mesh, namespace } = this;
    const address = mesh.address();
    const labels = { ...gatewayPodLabels(name), replica: number };
    mesh.apply([replicaOnLoopback(`${name}-${number}`, namespace, labels, address, [tlsPort, plainPort])]);
    const proxy = await mesh.proxy(
      {
        ...{ name, namespace, kind: "router", labels },
        metadata: { PROXY_CONFIG: configuration },
        secretsPort: await this.identity(namespace, name),
      },
      `${address}:${tlsPort}`,
    );
    return { address, proxy, client: new GatewayClient(address, tlsPort, host, this.authorityCertificate) };
  }

  /** A certificate of the authority that the clients trust. */
  issue(names: string): Certificate {
    return this.startedAuthority.issue(names);
  }

  private get startedAuthority(): CertificateAuthority {
    if (this.authority === undefined) throw new Error("not started");
    return this.authority;
  }

  get authorityCertificate(): string {
    return this.authority?.certificate ?? "";
  }

  async stop(): Promise<void> {
    this.secretServers.forEach((server) => server.stop());
    await this.mesh.stop();
  }

  /** What istio-agent has for a workload; answers the port of its server. */
  async identity(workloadNamespace: string, account: string): Promise<number> {
    const server = new SecretServer(identitySecrets(this.startedAuthority, workloadNamespace, account));
    this.secretServers.push(server);
    return server.start();
  }
}

interface DeploymentObject extends MeshObject {
  spec: { template: { metadata: { annotations: Record<string, string> } } };
}

/** What the injector gives to the proxy. */
function proxyConfigurationOf(objects: MeshObject[]): unknown {
  const deployment = objects.find(({ kind }) => kind === "Deployment") as DeploymentObject | undefined;
  return JSON.parse(deployment?.spec.template.metadata.annotations["proxy.istio.io/config"] ?? "{}");
}

/** Of the certificate that the gateway shows. */
function secretNameOf(objects: MeshObject[]): string {
  const gateway = objects.find(({ kind }) => kind === "Gateway");
  const { listeners } = gateway?.spec as { listeners: { tls?: { certificateRefs: { name: string }[] } }[] };
  return listeners.flatMap(({ tls }) => tls?.certificateRefs ?? [])[0]?.name ?? "";
}
