import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { mapProxyName } from "@grpc/grpc-js/build/src/http_proxy";
import { answers } from "../../../cli/rehearsal/cluster/nodes/registries";
import { release } from "../../../cli/rehearsal/toolchain/release";
import { fetchWithProxy, grpcProxyExceptions } from "../../../cli/shared/proxy";
import { useSandbox } from "../rehearsal/toolchain/sandbox";

useSandbox();

const portOf = (server: Server): number => (server.address() as AddressInfo).port;
const origin = createServer((_, response) => response.setHeader("connection", "close").end("the file"));
let tunnels: string[] = [];

/** It refuses HTTPS, and leads all else to the origin. */
const proxy = createServer().on("connect", ({ url = "" }, socket) => {
  tunnels.push(url);
  if (url.endsWith(":443")) return void socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
  socket.write("HTTP/1.1 200 OK\r\n\r\n");
  socket.pipe(connect(portOf(origin), "127.0.0.1")).pipe(socket);
});

beforeAll(() => Promise.all([origin, proxy].map((server) => once(server.listen(0, "127.0.0.1"), "listening"))));
beforeEach(() => void (tunnels = []));
afterAll(() => [origin, proxy].forEach((server) => server.close()));

async function get(url: string): Promise<string> {
  const response = await fetchWithProxy(new URL(url), { redirect: "manual", signal: AbortSignal.timeout(50_000) });
  return response.text();
}

test.each([
  ["HTTP_PROXY", "http://127.0.0.1"],
  ["http_proxy", "127.0.0.1"],
])("a download goes through %s=%s, and loopback goes past it", async (name, address) => {
  process.env[name] = `${address}:${portOf(proxy)}`;
  expect(await get("http://releases.invalid/tool")).toBe("the file");
  expect(await get(`http://127.0.0.1:${portOf(origin)}/tool`)).toBe("the file");
  expect(tunnels).toEqual(["releases.invalid:80"]);
});

test.each(["socks5h", "socks4"])("a proxy with the scheme %s is ignored, as in 0.5.0", async (scheme) => {
  process.env.HTTP_PROXY = `${scheme}://127.0.0.1:${portOf(proxy)}`;
  const direct = jest.spyOn(globalThis, "fetch").mockResolvedValue(new Response("direct"));
  expect(await get("http://releases.invalid/tool").finally(() => direct.mockRestore())).toBe("direct");
});

test("a host in NO_PROXY is reached directly", async () => {
  process.env.HTTP_PROXY = `http://127.0.0.1:${portOf(proxy)}`;
  // The origin's address, in a form that isn't known as loopback.
  const host = `[::ffff:7f00:1]:${portOf(origin)}`;
  await get(`http://${host}`);
  process.env.NO_PROXY = `example.com, ${host}`;
  // A machine without IPv6 gets no answer.
  await get(`http://${host}`).catch(() => undefined);
  expect(tunnels).toEqual([host]);
});

test("releases and registries are asked through HTTPS_PROXY, whose refusal is shown without its password", async () => {
  process.env.HTTPS_PROXY = `http://ann:secret@127.0.0.1:${portOf(proxy)}`;
  const url = "https://releases.invalid/tool";
  const source = release(() => ({ url, checksum: { url, read: String } }));
  const reason = await source.whyUnreachable?.({ name: "tool", version: "1.0.0", checksums: {} });
  expect(reason).toMatch(/^releases.invalid can't be reached \(Proxy response \(403\)/);
  expect(reason).not.toContain("secret");
  expect(await answers("images.invalid")).toBe(false);
  expect(tunnels).toEqual(["releases.invalid:443", "images.invalid:443"]);
});

test("gRPC reaches the engine past a proxy, and keeps the user's exceptions", () => {
  const firstHop = (path: string): string => mapProxyName({ scheme: "dns", path }, {}).target.path;
  Object.assign(process.env, {
    https_proxy: "http://proxy.invalid:3128",
    no_proxy: "inside.invalid",
    no_grpc_proxy: "",
  });
  expect(firstHop("127.0.0.1:5000")).toBe("proxy.invalid:3128");
  Object.assign(process.env, grpcProxyExceptions());
  expect(firstHop("127.0.0.1:5000")).toBe("127.0.0.1:5000");
  expect(firstHop("inside.invalid:5000")).toBe("inside.invalid:5000");
});
