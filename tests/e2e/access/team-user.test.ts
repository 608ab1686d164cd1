import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { answerTo } from "../../../examples/shop/run/http";
import { servicePort, workloads } from "../../harness/mesh/adapt";
import { Mesh, type MeshObject } from "../../harness/mesh/mesh";
import type { Upstream } from "../../harness/mesh/upstream";
import { Workplace } from "../../harness/workplace";
import { assortment, ordering, region } from "../../stacks/teams/sections";
import { Town } from "../../stacks/teams/town";
import { isObject } from "../data-plane/emitted";
import { startCallers } from "../data-plane/services";

// The region's service tax, which the team ordering calls, behind its sidecar. The test issues the certificates in place of istiod.

jest.setTimeout(600_000);

const mesh = new Mesh();
const place = new Workplace();
const town = new Town();
const identities = new Map<string, { key: string; cert: string }>();
let application: Upstream;
let address: string;

function identityIn(namespace: string): { key: string; cert: string } {
  const keyFile = join(place.root, `${namespace}.key`);
  const command = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${namespace} -addext`.split(" ");
  const names = `subjectAltName=URI:spiffe://cluster.local/ns/${namespace}/sa/order,DNS:tax`;
  const cert = execFileSync("openssl", [...command, names, "-keyout", keyFile], { encoding: "utf8", stdio: "pipe" });
  return { key: readFileSync(keyFile, "utf8"), cert };
}

function mutualTls(): MeshObject {
  const own = identities.get("shop");
  const authorities = [...identities.values()].map(({ cert }) => cert).join("");
  const typed_config = {
    "@type": "type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext",
    common_tls_context: {
      tls_certificates: [{ certificate_chain: { inline_string: own?.cert }, private_key: { inline_string: own?.key } }],
      validation_context: { trusted_ca: { inline_string: authorities } },
    },
  };
  const value = { transport_socket: { name: "envoy.transport_sockets.tls", typed_config } };
  const patch = {
    applyTo: "FILTER_CHAIN",
    match: { context: "SIDECAR_INBOUND" },
    patch: { operation: "MERGE", value },
  };
  const metadata = { name: "mutual-tls", namespace: "shop" };
  return {
    apiVersion: "networking.istio.io/v1alpha3",
    kind: "EnvoyFilter",
    metadata,
    spec: { configPatches: [patch] },
  };
}

async function userFilters(stack: string, sections: Record<string, unknown>): Promise<MeshObject[]> {
  const { resources } = await town.update(stack, sections);
  const filters = resources.filter(({ name }) => name.endsWith("-user-filter"));
  return filters.map(({ props }) => props).filter(isObject);
}

beforeAll(async () => {
  for (const namespace of ["shop", "gateway", "shop-ordering"]) identities.set(namespace, identityIn(namespace));
  const filters = await userFilters("town", region);
  await mesh.start();
  application = await mesh.upstream("tax", "http1");
  address = mesh.address();
  const tax = { address, inbound: { application: application.port, protocol: "HTTP" as const } };
  const replicas = workloads("tax", "HTTP", [{ address, port: servicePort }]);
  await startCallers(mesh, [{ name: "tax" }], { tax }, [...filters, mutualTls(), replicas]);
});

afterAll(async () => {
  await mesh.stop();
  await place.remove();
});

test.each([
  ["gateway", "ann"],
  ["shop", "ann"],
  ["shop-ordering", undefined],
  ["no namespace", undefined],
])("a call from %s has the user %s, and keeps its tenant", async (namespace, user) => {
  const headers = {
    "X-Omega-User": "ann",
    x_omega_user: "ann",
    "X.Omega.User": "ann",
    "x-omega-tenant": "acme",
    request_id: "1",
  };
  const tls = { ...identities.get(namespace), ca: identities.get("shop")?.cert, servername: "tax" };
  const { status } = await answerTo(request({ host: address, port: servicePort, headers, agent: false, ...tls }));
  const seen = application.requests.at(-1) ?? {};
  expect([status, seen["x-omega-user"], seen.x_omega_user, seen["x-omega-tenant"]]).toEqual([200, user, user, "acme"]);
  expect([seen["x.omega.user"], seen.request_id]).toEqual([user, "1"]);
});

test("a team's service has the filter only if another team calls it", async () => {
  const [filter] = await userFilters("town-assortment", assortment);
  expect(JSON.stringify(filter)).toContain(String.raw`{[\"gateway\"]=true,[\"shop-assortment\"]=true}`);
  expect(await userFilters("town-ordering", ordering)).toEqual([]);
});
