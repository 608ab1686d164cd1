import type { IncomingHttpHeaders } from "node:http";
import { onLoopback, readByIstiod, servicePort, workloads } from "../../harness/mesh/adapt";
import type { Envoy } from "../../harness/mesh/envoy";
import type { MeshObject } from "../../harness/mesh/mesh";
import type { Behaviour, Upstream } from "../../harness/mesh/upstream";
import { GatewayFixture, type GatewayReplica } from "../data-plane/gateway-fixture";

/** As in program.ts. */
export const host = "www.books.example";
const namespace = "books";
/** Prefix of a gateway's statistics about the service `web`. */
export const webCluster = `cluster.outbound|${servicePort}||web.${namespace}.svc.cluster.local;`;

export interface Replica {
  address: string;
  application: Upstream;
  sidecar: Envoy;
}

/** A request's headers say how long its answer takes, and which status it has. */
export const asAsked = (headers: IncomingHttpHeaders): Behaviour => ({
  kind: "answer",
  afterMilliseconds: Number(headers["x-milliseconds"] ?? 0),
  status: Number(headers["x-status"] ?? 200),
});

/** A program's objects in real istiod and Envoy: two gateways, and a sidecar with mutual TLS for each replica. */
export class Site {
  readonly fixture: GatewayFixture;
  readonly replicas: Record<"web" | "neighbour", Replica[]> = { web: [], neighbour: [] };
  gateways: GatewayReplica[] = [];

  constructor(private readonly objects: MeshObject[]) {
    this.fixture = new GatewayFixture(this.find("Gateway", "gateway").metadata.namespace);
  }

  async start(): Promise<void> {
    const { fixture, objects } = this;
    const within = (name: string): MeshObject[] => objects.filter(({ metadata }) => metadata.namespace === name);
    await fixture.startMesh(namespace);
    // `scale` applies these kinds with addresses of loopback.
    fixture.mesh.apply(readByIstiod(within(namespace)).filter(({ kind }) => !["Service", "Sidecar"].includes(kind)));
    await this.scale("web", 2);
    await this.scale("neighbour", 1);
    this.gateways = await fixture.pairOf("gateway", within(fixture.namespace), [host]);
  }

  /** Adds replicas until the service has so many. */
  async scale(name: keyof Site["replicas"], count: number): Promise<void> {
    const replicas = this.replicas[name];
    while (replicas.length < count) replicas.push(await this.startReplica(name, `${name}-${replicas.length}`));
    const endpoints = replicas.map(({ address }) => ({ address, port: servicePort, encrypted: true }));
    this.fixture.mesh.apply([workloads(name, this.getProtocol(name), endpoints, namespace)]);
  }

  private async startReplica(name: string, replica: string): Promise<Replica> {
    const { mesh } = this.fixture;
    const address = mesh.address();
    const protocol = this.getProtocol(name);
    const application = await mesh.upstream(replica, protocol === "HTTP" ? "http1" : "http2");
    application.behaviour = asAsked;
    const labels = { replica };
    const planned = this.find("Sidecar", name);
    const spec = { ...(planned.spec as object), workloadSelector: { labels } };
    const own = { ...planned, metadata: { name: replica, namespace }, spec };
    mesh.apply(onLoopback([own], { [replica]: { address, inbound: { application: application.port, protocol } } }));
    const secretsPort = await this.fixture.identity(namespace, name);
    const sidecar = await mesh.proxy({ name, namespace, labels, secretsPort }, `${address}:${servicePort}`);
    return { address, application, sidecar };
  }

  private getProtocol(name: string): "HTTP" | "HTTP2" {
    const { ports } = this.find("Service", name).spec as { ports: { appProtocol: string }[] };
    return ports[0]?.appProtocol === "http" ? "HTTP" : "HTTP2";
  }

  private find(kind: string, name: string): MeshObject {
    const found = this.objects.find((each) => each.kind === kind && each.metadata.name === name);
    if (found === undefined) throw new Error(`The plan has no ${kind} ${name}.`);
    return found;
  }
}
