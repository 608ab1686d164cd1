import { once } from "node:events";
import { connect as connectTcp, createServer as createTcpServer, type Server, type Socket } from "node:net";
import { connect as connectTls, createServer as createTlsServer } from "node:tls";
import { CounterStore, ExternalStore, type StoreConnection, type StoreEndpoint } from "../../../components";
import { proxyAnnotations } from "../../../components/service/pod";
import { adapt, withoutIdentities, workloads } from "../../harness/mesh/adapt";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { emitted } from "./emitted";
import type { Envoy } from "../../harness/mesh/envoy";
import { Mesh, type MeshObject } from "../../harness/mesh/mesh";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { startCallers } from "./services";

jest.setTimeout(240_000);

/** Stands for brokers and a database outside the cluster: proxies see no more of them than connections. */
const mesh = new Mesh();
const servers: Server[] = [];
const clients: Socket[] = [];
const brokers = ["b-1.events.example.com", "b-2.events.example.com"];
const database = "writer.database.example.com";
let port: { brokers: number; database: number };
let proxies: { order: Envoy; cart: Envoy };
let addresses: { order: string; cart: string };
let databaseServer: Server;
let databasePort: number;

afterAll(async () => {
  clients.forEach((client) => client.destroy());
  servers.forEach((server) => server.close());
  await mesh.stop();
});

async function listen(server: Server): Promise<number> {
  servers.push(server);
  const own = await freePort();
  await new Promise<void>((resolve) => server.listen(own, "127.0.0.1", resolve));
  return own;
}

interface ServiceEntryObject extends MeshObject {
  spec: { ports: { name: string }[]; endpoints?: object[] };
}

/** The emitted ServiceEntry of a store with a port of loopback for what DNS would answer. */
function at(object: MeshObject, own: number): MeshObject {
  if (object.kind !== "ServiceEntry") return object;
  return adapt(object as ServiceEntryObject, ({ spec }) => {
    spec.endpoints = [{ address: "127.0.0.1", ports: Object.fromEntries(spec.ports.map(({ name }) => [name, own])) }];
  });
}

async function externalStore(name: string, endpoint: StoreEndpoint, own: number): Promise<MeshObject[]> {
  const objects = await emitted(() => {
    new ExternalStore(name, { namespace: "shop", endpoint });
  });
  return objects.map((object) => at(object, own));
}

/** What istio-agent reports to istiod for a service's pod. */
function metadataOfPods(): Record<string, unknown> {
  const { proxyMetadata } = JSON.parse(proxyAnnotations["proxy.istio.io/config"]);
  const entries = Object.entries(proxyMetadata).map(([name, value]) => [name.replace("ISTIO_META_", ""), value]);
  return Object.fromEntries(entries);
}

beforeAll(async () => {
  await mesh.start();
  const authority = new CertificateAuthority(mesh.folder("authority"));
  const brokerPorts = await Promise.all(
    brokers.map((host) => {
      const { certificate: cert, key } = authority.issue(`DNS:${host}`);
      return listen(createTlsServer({ cert, key }, (socket) => socket.on("error", () => undefined).write(host)));
    }),
  );
  databaseServer = createTcpServer((socket) => socket.on("error", () => undefined).write("ready"));
  databasePort = await listen(databaseServer);
  port = { brokers: await freePort(), database: await freePort() };

  const empty = { environment: {}, secrets: [] };
  const brokerEndpoints = brokers.map((host) => ({ host, port: port.brokers, startsWithTls: true }));
  const events: StoreConnection = { name: "events", endpoints: brokerEndpoints, connectionsPerReplica: 20, ...empty };
  const databaseEndpoint = { host: database, port: port.database };
  const writer: StoreConnection = {
    ...{ name: "database", endpoints: [databaseEndpoint], connectionsPerReplica: 3, ...empty },
  };
  // One after the other: a program under mocks has the engine's settings to itself.
  for (const [index, endpoint] of brokerEndpoints.entries()) {
    mesh.apply(await externalStore(`events-${index}`, endpoint, brokerPorts[index] as number));
  }
  mesh.apply(await externalStore("database-0", databaseEndpoint, databasePort));
  addresses = { order: mesh.address(), cart: mesh.address() };
  const start = async (name: "order" | "cart", store: StoreConnection, listener: number) => {
    const proxy = await startCallers(
      mesh,
      [{ name, stores: [store] }],
      { [name]: { address: addresses[name] } },
      [],
      { metadata: metadataOfPods() },
      listener,
    );
    return proxy[name]?.proxy as Envoy;
  };
  proxies = { order: await start("order", events, port.brokers), cart: await start("cart", writer, port.database) };
});

/** What the broker of this name says, through the service's proxy. */
async function greeting(servername: string): Promise<string> {
  const options = { host: addresses.order, port: port.brokers, servername, rejectUnauthorized: false };
  const client = connectTls(options);
  clients.push(client);
  const [answer] = (await once(client, "data")) as [Buffer];
  client.destroy();
  return answer.toString();
}

/** A connection to the database: open once the database has greeted. */
const open = () => openTo({ host: addresses.cart, port: port.database });

async function openTo(address: { host: string; port: number }): Promise<Socket | "refused"> {
  const client = connectTcp(address);
  clients.push(client);
  client.on("error", () => undefined);
  const answer = await Promise.race([once(client, "data"), once(client, "close").then(() => undefined)]);
  return answer === undefined ? "refused" : client;
}

test("hosts at one port are told apart by the name in the TLS greeting", async () => {
  expect(await Promise.all(brokers.map(greeting))).toEqual(brokers);
});

test("a host of the same kind that is none of the stores is not reached", async () => {
  await expect(greeting("b-3.events.example.com")).rejects.toThrow();
});

test("a service reaches no other service's stores", async () => {
  const client = connectTcp({ host: addresses.order, port: port.database });
  await expect(once(client, "connect")).rejects.toThrow("ECONNREFUSED");
});

test.each([
  ["order", brokers],
  ["cart", [database]],
] as const)("the proxy of %s keeps an idle connection to a store for a day, not Envoy's hour", async (name, hosts) => {
  const { body } = await proxies[name].admin("/config_dump?resource=dynamic_listeners");
  const timeouts = new Map<string, unknown>();
  JSON.parse(body, (key, value) => {
    const isTcpProxy = key === "typed_config" && value["@type"].endsWith(".TcpProxy");
    if (isTcpProxy) timeouts.set(value.cluster.split("|").at(-1), value.idle_timeout);
    return value;
  });
  expect(hosts.map((host) => timeouts.get(host))).toEqual(hosts.map(() => "86400s"));
});

test("one connection more than the service declared is refused at once, and let in when one has ended", async () => {
  const held = [await open(), await open(), await open()];
  expect(held).not.toContain("refused");
  expect(await open()).toBe("refused");
  // The alert ConnectionsRefused and its runbook read these.
  const statistic = (name: string) =>
    proxies.cart.stat(`cluster.outbound|${port.database}||${database};.upstream_${name}`);
  expect(await Promise.all(["cx_overflow", "cx_http1_total", "rq_active"].map(statistic))).toEqual([1, 0, 3]);
  (held[0] as Socket).destroy();
  await proxies.cart.until(async () => (await open()) !== "refused");
});

test("the counters' store takes the connections of many limiters through its own proxy", async () => {
  const name = "counter-store";
  const address = mesh.address();
  const labels = { "app.kubernetes.io/name": name };
  const server = createTcpServer((socket) => socket.on("error", () => undefined).write("ready"));
  const listener = { port: { number: 6379, name: "inbound", protocol: "TCP" }, bind: address, captureMode: "NONE" };
  mesh.apply([
    ...withoutIdentities.applied(await emitted(() => void new CounterStore(name, { namespace: "shop" }))),
    workloads(name, "TCP", [{ address, port: 6379 }], "shop", 6379),
    {
      ...{ apiVersion: "networking.istio.io/v1", kind: "Sidecar", metadata: { name, namespace: "shop" } },
      spec: {
        workloadSelector: { labels },
        ingress: [{ ...listener, defaultEndpoint: `127.0.0.1:${await listen(server)}` }],
      },
    },
  ]);
  await mesh.proxy({ name }, `${address}:6379`);
  // Three replicas, each with as many as the limiter's `REDIS_POOL_SIZE`.
  const connections = Array.from({ length: 3 * 10 }, () => openTo({ host: address, port: 6379 }));
  expect(await Promise.all(connections)).not.toContain("refused");
});

test("a store that was away for long is reached as soon as it is back", async () => {
  clients.splice(0).forEach((client) => client.destroy());
  databaseServer.close();
  const cluster = `cluster.outbound|${port.database}||${database};`;
  const overflow = `${cluster}.outlier_detection.ejections_overflow`;
  await proxies.cart.until(async () => {
    await open();
    return (await proxies.cart.stat(overflow)) > 0;
  });
  await new Promise<void>((resolve) => databaseServer.listen(databasePort, "127.0.0.1", resolve));
  expect(await open()).not.toBe("refused");
});
