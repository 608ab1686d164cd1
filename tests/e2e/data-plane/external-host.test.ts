import { once } from "node:events";
import { createServer, request } from "node:https";
import { connect, createServer as createTcpServer, type Server } from "node:net";
import type { TLSSocket } from "node:tls";
import { Bulkhead, ExternalHost, ExternalProtocol, Protocol } from "../../../components";
import { adapt, servicePort, workloads } from "../../harness/mesh/adapt";
import { type Certificate, CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { emitted } from "./emitted";
import type { Envoy } from "../../harness/mesh/envoy";
import { type Answer, answerTo, send } from "../../../examples/shop/run/http";
import { Mesh, type MeshObject } from "../../harness/mesh/mesh";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { SecretServer } from "../../harness/mesh/secrets";
import { startCallers } from "./services";

jest.setTimeout(240_000);

const mesh = new Mesh();
const host = "api.example.com";
const servers: Server[] = [];
let secrets: SecretServer;
let ports: { http: number; genuine: number; impostor: number };
let address: string;
let payment: Envoy;

afterAll(async () => {
  servers.forEach((server) => server.close());
  secrets.stop();
  await mesh.stop();
});

/** A host outside the mesh: it answers with the name that the caller's TLS asked for. */
async function outside({ certificate, key }: Certificate): Promise<number> {
  const port = await freePort();
  const server = createServer({ cert: certificate, key }, ({ socket }, response) => {
    const { servername } = socket as TLSSocket & { servername: string };
    response.end(`TLS for ${servername}`);
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  return port;
}

interface ServiceEntryObject extends MeshObject {
  spec: { ports: { name: string; number: number }[]; endpoints?: object[] };
}

/** The emitted ServiceEntry with a port that needs no privilege, and a port of loopback for what DNS would answer. */
function at(object: MeshObject, number: number, port: number): MeshObject {
  if (object.kind !== "ServiceEntry") return object;
  return adapt(object as ServiceEntryObject, ({ spec }) => {
    for (const each of spec.ports) each.number = number;
    spec.endpoints = [{ address: "127.0.0.1", ports: Object.fromEntries(spec.ports.map(({ name }) => [name, port])) }];
  });
}

let external: MeshObject[];
let authority: CertificateAuthority;

beforeAll(async () => {
  await mesh.start();
  authority = new CertificateAuthority(mesh.folder("authority"));
  const genuine = await outside(authority.issue(`DNS:${host}`));
  const impostor = await outside(authority.issue("DNS:elsewhere.example.com"));
  ports = { http: await freePort(), genuine, impostor };
  secrets = new SecretServer({ "file-root:system": { authority: authority.certificate } });
  const secretsPort = await secrets.start();

  const calls = [{ host, bulkhead: Bulkhead.Standard }];
  external = await emitted(() => {
    new ExternalHost(host, { namespace: "shop", host, callers: [{ service: "payment", calls }] });
  });
  address = mesh.address();
  mesh.apply(external.map((object) => at(object, ports.http, ports.genuine)));
  ({
    payment: { proxy: payment },
  } = await startCallers(
    mesh,
    [{ name: "payment", externalHosts: calls }],
    { payment: { address } },
    [],
    { secretsPort },
    ports.http,
  ));
});

const call = (name: string): Promise<Answer> =>
  send(ports.http, { address, headers: { host: `${name}:${ports.http}` } });

test("a plain request to a declared host leaves as TLS to that host", async () => {
  expect(await call(host)).toMatchObject({ status: 200, body: `TLS for ${host}` });
});

test("a host that nobody declared is refused", async () => {
  expect(await call("other.example.com")).toMatchObject({ status: 502 });
});

test("a host that shows another host's certificate gets no request", async () => {
  mesh.apply(external.map((object) => at(object, ports.http, ports.impostor)));
  await payment.until(async () => {
    await call(host);
    return payment.accessLog().some((entry) => entry.upstream_transport_failure_reason?.includes("verify") ?? false);
  });
  expect(await call(host)).toMatchObject({ status: 503 });
});

describe("a service that encrypts by itself, or speaks no HTTP", () => {
  const hosts = ["api.bank.example.com", "api.mail.example.com"];
  const call = { bulkhead: Bulkhead.Standard };
  let own: string;
  let port: { tls: number; mail: number };

  /** A server that speaks first, as those for mail and databases do. */
  async function greeter(greeting: string): Promise<number> {
    const server = createTcpServer((socket) => socket.on("error", () => undefined).end(greeting));
    servers.push(server);
    const listening = await freePort();
    await new Promise<void>((resolve) => server.listen(listening, "127.0.0.1", resolve));
    return listening;
  }

  beforeAll(async () => {
    port = { tls: await freePort(), mail: await freePort() };
    const certificate = authority.issue(hosts.map((name) => `DNS:${name}`).join(","));
    const behind = [await outside(certificate), await outside(certificate), await greeter("220 mail")];
    const tls = { ...call, protocol: ExternalProtocol.Tls };
    const called = [
      ...hosts.map((name) => ({ ...tls, host: name, port: port.tls })),
      { ...call, protocol: ExternalProtocol.Tcp, host: "smtp.example.com", port: port.mail },
    ];
    // One after the other: a program under mocks has the engine's settings to itself.
    for (const [index, each] of called.entries()) {
      const objects = await emitted(() => {
        new ExternalHost(each.host, { ...each, namespace: "shop", callers: [] });
      });
      mesh.apply(objects.map((object) => at(object, each.port, behind[index] ?? 0)));
    }
    own = mesh.address();
    await startCallers(
      mesh,
      [
        { name: "mongo", protocol: Protocol.Tcp },
        { name: "billing", externalHosts: called, dependencies: [{ ...call, service: "mongo" }] },
      ],
      { billing: { address: own } },
      [workloads("mongo", "TCP", [{ port: await greeter("mongo") }])],
    );
  });

  test.each(hosts)("calls https://%s, and checks its certificate itself", async (servername) => {
    const options = { host: own, port: port.tls, servername, ca: authority.certificate, agent: false };
    expect(await answerTo(request(options))).toMatchObject({ status: 200, body: `TLS for ${servername}` });
  });

  test.each([
    ["a server for mail outside", () => port.mail, "220 mail"],
    ["a database of the mesh", () => servicePort, "mongo"],
  ])("hears %s", async (_which, to, greeting) => {
    const [heard] = (await once(connect({ host: own, port: to() }), "data")) as [Buffer];
    expect(heard.toString()).toBe(greeting);
  });

  test("reaches no host that it didn't declare", async () => {
    const options = {
      host: own,
      port: port.tls,
      servername: "api.example.net",
      rejectUnauthorized: false,
      agent: false,
    };
    await expect(answerTo(request(options))).rejects.toThrow();
  });
});
