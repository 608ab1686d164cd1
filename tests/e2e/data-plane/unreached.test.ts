import { Bulkhead, MeshNamespace, Protocol } from "../../../components";
import { workloads } from "../../harness/mesh/adapt";
import { Mesh } from "../../harness/mesh/mesh";
import type { Upstream } from "../../harness/mesh/upstream";
import { emitted } from "./emitted";
import { type Caller, startCallers } from "./services";

// A service with two replicas. One is behind its sidecar, which stays when the service's process ends.

jest.setTimeout(240_000);

describe.each([
  ["http1", "HTTP", Protocol.Http1],
  ["http2", "HTTP2", Protocol.Http2],
] as const)("writes to an %s service", (name, portProtocol, protocol) => {
  const mesh = new Mesh();
  let order: Caller;
  let callee: Caller;
  let behindSidecar: Upstream;
  let other: Upstream;
  const write = (service: string) => order.call(service, { method: "POST", body: "{}" });

  beforeAll(async () => {
    await mesh.start();
    [behindSidecar, other] = [await mesh.upstream("behind", name), await mesh.upstream("other", name)];
    const namespace = await emitted(() => void new MeshNamespace("shop", { name: "shop" }));
    mesh.apply(namespace.filter(({ kind }) => kind === "EnvoyFilter"));
    const cart = { address: mesh.address(), inbound: { application: behindSidecar.port, protocol: portProtocol } };
    const sidecar = { address: cart.address, port: 8080 };
    // The breaker would hide a replica that fails.
    const target = { protocol, containerConcurrency: 2, breaker: { consecutiveFailures: 1000 } };
    const dependencies = ["cart", "single"].map((service) => ({
      service,
      bulkhead: Bulkhead.Standard,
      retries: 5,
      maxConcurrentCalls: 60,
      timeoutMilliseconds: 200_000,
    }));
    ({ order, cart: callee } = await startCallers(
      mesh,
      [
        { ...target, name: "cart" },
        { ...target, name: "single" },
        { name: "order", dependencies },
      ],
      { order: { address: mesh.address() }, cart },
      [workloads("cart", portProtocol, [sidecar, other]), workloads("single", portProtocol, [sidecar])],
    ));
  });

  afterAll(() => mesh.stop());

  test.each([{ kind: "answer", status: 503 }, { kind: "reset" }] as const)(
    "aren't repeated once they have reached it: %j",
    async (behaviour) => {
      behindSidecar.forget();
      behindSidecar.behaviour = behaviour;
      expect(await write("single")).toMatchObject({ status: 503 });
      expect(behindSidecar.requests).toHaveLength(1);
    },
  );

  test("go to the other replica when one is full", async () => {
    behindSidecar.behaviour = { kind: "hang" };
    const inbound = (stat: string) => callee.proxy.stat(`cluster.inbound|8080||;.upstream_rq_${stat}`);
    const running = order.burst(2, "single");
    await callee.proxy.until(async () => behindSidecar.inFlight === 2);
    const waiting = order.burst(50, "single");
    await callee.proxy.until(async () => (await inbound("pending_active")) === 50);
    while ((await inbound("pending_overflow")) === 0) {
      expect(await write("cart")).toMatchObject({ status: 200, body: "other" });
    }
    behindSidecar.release();
    await Promise.all([...running, ...waiting]);
    other.forget();
  });

  test("get 503 without the sidecar's mark if no process is left", async () => {
    await behindSidecar.stop();
    const { status, headers } = await write("single");
    expect([status, headers["x-omega-unreached"]]).toEqual([503, undefined]);
  });

  test("go to the other replica when one's process has ended", async () => {
    const retried = () => order.pool("cart", "standard-60", "upstream_rq_retry_success");
    const before = await retried();
    for (let times = 0; times < 20; times++) expect(await write("cart")).toMatchObject({ status: 200 });
    expect(other.requests).toHaveLength(20);
    expect(await retried()).toBeGreaterThan(before);
  });
});
