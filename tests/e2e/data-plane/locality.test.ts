import { isDeepStrictEqual } from "node:util";
import { setTimeout as sleep } from "node:timers/promises";
import { Bulkhead, MeshNamespace } from "../../../components";
import { workloads } from "../../harness/mesh/adapt";
import { Mesh } from "../../harness/mesh/mesh";
import { rejects } from "../../components/observability/scraped";
import { notExported } from "../exported";
import { emitted } from "./emitted";
import { type Caller, startCallers } from "./services";
import type { Upstream } from "../../harness/mesh/upstream";

jest.setTimeout(240_000);

const mesh = new Mesh();
afterAll(() => mesh.stop());

const region = "us-east-1";
const near = { region, zone: "us-east-1a" };
const far = { region, zone: "us-east-1b" };

let cart: Caller;
let inNear: Upstream;
let inFar: Upstream;

beforeAll(async () => {
  await mesh.start();
  inNear = await mesh.upstream("near");
  inFar = await mesh.upstream("far");
  const namespace = await emitted(() => void new MeshNamespace("shop", { name: "shop" }));
  mesh.apply(namespace.filter(({ kind }) => kind === "EnvoyFilter"));
  ({ cart } = await startCallers(
    mesh,
    [{ name: "catalog" }, { name: "cart", dependencies: [{ service: "catalog", bulkhead: Bulkhead.Standard }] }],
    { cart: { address: mesh.address() } },
    [
      workloads("catalog", "HTTP", [
        { port: inNear.port, locality: near },
        { port: inFar.port, locality: far },
      ]),
    ],
    { locality: near },
  ));
});

/** The replicas that answer 20 calls; a failure is named by its status. */
async function answering(): Promise<string[]> {
  const answers = await Promise.all(cart.burst(20, "catalog"));
  return [...new Set(answers.map(({ status, body }) => (status === 200 ? body : String(status))))].sort();
}

/** Envoy spreads a second change of an endpoint's health to its workers up to a second later. */
const untilAnswering = (names: string[]) => cart.proxy.until(async () => isDeepStrictEqual(await answering(), names));

const ejected = () => cart.pool("catalog", Bulkhead.Standard, "outlier_detection.ejections_active");

test("all replicas get calls, also those in other zones than the caller", async () => {
  for (let times = 0; times < 5; times++) expect(await answering()).toEqual(["far", "near"]);
});

test("while the replica in the caller's zone is slow, no call fails", async () => {
  inNear.behaviour = { kind: "answer", afterMilliseconds: 500 };
  for (let times = 0; times < 5; times++) expect(await answering()).toEqual(["far", "near"]);
  inNear.release();
});

test("a replica that hangs gets few of 300 calls", async () => {
  inNear.behaviour = { kind: "hang" };
  inNear.forget();
  // New calls don't wait for those that hang.
  for (let calls = 0; calls < 300; calls++) await Promise.race([...cart.burst(1, "catalog"), sleep(50)]);
  expect(inNear.requests.length).toBeLessThanOrEqual(12);
  inNear.release();
});

test("a killed zone's traffic moves to the other zone", async () => {
  await inNear.stop();
  await untilAnswering(["far"]);
  expect(await ejected()).toBe(1);
  for (let times = 0; times < 5; times++) expect(await answering()).toEqual(["far"]);
});

test("and comes back with the zone, without a failure", async () => {
  await inNear.start();
  const seen = new Set<string>();
  await cart.proxy.until(async () => {
    for (const name of await answering()) seen.add(name);
    return (await ejected()) === 0;
  });
  expect([...seen].filter((name) => /^\d+$/.test(name))).toEqual([]);
  await untilAnswering(["far", "near"]);
});

test("when a proxy rejects its listeners, istiod exports the series that the alert is tested with", async () => {
  expect(await notExported(mesh.metricsPort, [rejects])).toEqual([rejects]);
  const typed_config = {
    "@type": "type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua",
    default_source_code: { inline_string: "not Lua" },
  };
  const patch = { operation: "INSERT_FIRST", value: { name: "broken", typed_config } };
  const spec = { configPatches: [{ applyTo: "HTTP_FILTER", patch }] };
  const metadata = { name: "broken", namespace: "shop" };
  mesh.apply([{ apiVersion: "networking.istio.io/v1alpha3", kind: "EnvoyFilter", metadata, spec }]);
  await cart.proxy.until(async () => (await notExported(mesh.metricsPort, [rejects])).length === 0);
});
