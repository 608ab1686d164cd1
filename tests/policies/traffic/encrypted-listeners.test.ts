import { judge } from "../../../policies/rules";
import { type Stack, tables, unknown } from "../cases";
import { object } from "../reliability-fixture";
import { testReworded } from "../reworded";

const listeners = tables("encrypted-listeners");

const gateway = (options: object): Stack => [
  object("gateway.networking.k8s.io/v1:Gateway", "shop", {
    spec: { listeners: [{ protocol: "HTTPS", tls: { certificateRefs: [{ name: "shop" }], options } }] },
  }),
];

const kgateway = "kgateway.dev/min-tls-version";
const consul = "api-gateway.consul.hashicorp.com/tls_min_version";
const nginx = "nginx.org/ssl-protocols";

const old: [key: string, value: string][] = [
  [kgateway, "1.0"],
  [kgateway, "1.1"],
  ["kgateway.dev/max-tls-version", "1.1"],
  [consul, "TLSv1_1"],
  [nginx, "TLSv1 TLSv1.2"],
  [nginx, "TLSv1.2 TLSv1.1"],
  [nginx, "SSLv3"],
  ["example.com/minProtocolVersion", "TLSV1_0"],
];
for (const [key, value] of old) {
  listeners.adds(
    `the option ${key}: ${value}`,
    gateway({ [key]: value }),
    `Gateway/shop spec.listeners[0].tls.options["${key}"]`,
  );
}

const current: typeof old = [
  [kgateway, "1.2"],
  [kgateway, unknown],
  [consul, "TLSv1_3"],
  [nginx, "TLSv1.2 TLSv1.3"],
  ["kgateway.dev/alpn-protocols", "h2,http/1.1"],
  ["tls.example.com/certificate-version", "1"],
];
for (const [key, value] of current) listeners.accepts(`the option ${key}: ${value}`, gateway({ [key]: value }));

describe("an HTTP listener in a gateway's outputs", () => {
  const secure = { name: "https", protocol: "HTTPS", tls: { certificateRefs: [{ name: "shop" }] } };
  const insecure = { name: "http", protocol: "HTTP" };
  const withListeners = (given: unknown) => [
    object("gateway.networking.k8s.io/v1:Gateway", "shop", { spec: { listeners: given } }),
  ];
  const outputs = withListeners([secure, insecure]);
  const reportedPaths = (declared: unknown) => {
    const { verdicts } = judge(withListeners(declared), {}, new Date(), { outputs });
    return verdicts.filter(({ policy }) => policy === "encrypted-listeners").map(({ path }) => path);
  };

  test("passes if the program has removed it", () => {
    expect(reportedPaths([secure])).toEqual([]);
  });

  test.each([
    ["it at another position", [insecure, secure]],
    ["a listener with an unknown name", [secure, { ...insecure, name: unknown }]],
    ["an unknown listener", [secure, unknown]],
    ["unknown listeners", unknown],
  ])("is reported if the program has %s", (_, declared) => {
    expect(reportedPaths(declared)).toEqual(["spec.listeners[1].protocol"]);
  });
});

const plain = (istio: string): Stack => [
  object("networking.istio.io/v1:Gateway", "shop", {
    spec: { selector: { istio }, servers: [{ port: { protocol: "HTTP" } }] },
  }),
];
listeners.accepts("HTTP at the gateway istio-egressgateway", plain("istio-egressgateway"));
listeners.finds(
  "HTTP at the gateway regression-tests",
  plain("regression-tests"),
  "Gateway/shop spec.servers[0].tls.httpsRedirect",
);

const ingress = (spec: object): Stack => [object("networking.k8s.io/v1:Ingress", "shop", { spec })];
const backend = { service: { name: "web", port: { number: 80 } } };
const http = { paths: [{ backend }] };
const onlyHost = { host: "shop.example" };
listeners.accepts("an Ingress with only hosts", ingress({ rules: [onlyHost] }));
listeners.finds(
  "an Ingress with a path in one rule",
  ingress({ rules: [onlyHost, { http }] }),
  "Ingress/shop spec.tls",
);
listeners.finds(
  "an Ingress with a default backend",
  ingress({ rules: [onlyHost], defaultBackend: backend }),
  "Ingress/shop spec.tls",
);

testReworded("encrypted-listeners", {
  type: "kubernetes:gateway.networking.k8s.io/v1:Gateway",
  props: { metadata: { name: "app", namespace: "shop" }, spec: { listeners: [{ name: "raw", protocol: "TCP" }] } },
  words: "the gateway doesn't encrypt it",
  fingerprint: "b35a667e0c2eee1e",
});

testReworded("encrypted-listeners", {
  type: "kubernetes:networking.k8s.io/v1:Ingress",
  props: { metadata: { name: "app", namespace: "shop" }, spec: { rules: [{ host: "example.com", http }] } },
  words: "unless its controller or a proxy adds TLS",
  fingerprint: "14a0df4e147510e1",
});
