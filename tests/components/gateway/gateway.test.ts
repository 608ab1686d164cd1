import * as pulumi from "@pulumi/pulumi";
import fc from "fast-check";
import {
  CertificateIssuer,
  type CertificateIssuerArgs,
  Gateway,
  type GatewayArgs,
  gatewayCaller,
  type GatewayRoute,
  gatewayWorkload,
  GuestRoutes,
  IssuerKind,
  RateLimiter,
} from "../../../components";
import { gatewayProblems, sourceProblem } from "../../../components/gateway/gateway-problems";
import type { EnvoyPatch } from "../../../components/mesh/istio";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { propsByName } from "../props";

const catalog: GatewayRoute = { name: "catalog", path: "/catalog", isPublic: true, backends: [{ service: "catalog" }] };
const order: GatewayRoute = {
  name: "order",
  path: "/orders",
  version: "2",
  timeoutMilliseconds: 2500,
  maxBodyBytes: 65_536,
  cors: { origins: ["https://shop.example.com"] },
  backends: [
    { service: "order", weight: 95 },
    { service: "order-next", port: 9090, weight: 5 },
  ],
};

const args: GatewayArgs & { sources: string[] } = {
  namespace: "gateway",
  hosts: ["api.example.com"],
  issuer: { kind: IssuerKind.Issuer, name: "gateway" },
  sources: ["203.0.113.0/24", "2001:db8::/32"],
  routesNamespace: "shop",
  routes: [catalog, order],
  authentication: {
    issuer: "https://login.example.com",
    audiences: ["shop"],
    jwksUri: "https://login.example.com/keys",
  },
};

async function plan(program: () => void): Promise<PlannedResource[]> {
  return (await planProgram(() => Promise.resolve(program()), "test", { config: {}, secrets: [] })).resources;
}

const specOf = (resources: PlannedResource[], type: string): Record<string, unknown> =>
  resources.find((resource) => resource.type.endsWith(type))?.props.spec as Record<string, unknown>;

const made = async () => propsByName(await plan(() => void new Gateway("gateway", args)));

test("a route goes to its services by their weights, in its own time, and for its own version and origins", async () => {
  expect(await made()).toMatchObject({
    "HTTPRoute/gateway-route-catalog": {
      spec: {
        hostnames: ["api.example.com"],
        rules: [
          {
            backendRefs: [{ name: "catalog", port: 8080, weight: 100 }],
            matches: [{ path: { type: "PathPrefix", value: "/catalog" } }],
          },
          { name: "catalog.access.public" },
        ],
      },
    },
    "HTTPRoute/gateway-route-order": {
      spec: {
        rules: [
          {
            backendRefs: [
              { name: "order", port: 8080, weight: 95 },
              { name: "order-next", port: 9090, weight: 5 },
            ],
            filters: [{ type: "CORS", cors: { allowOrigins: ["https://shop.example.com"] } }],
            matches: [{ headers: [{ name: "x-api-version", value: "2" }], path: { value: "/orders" } }],
            timeouts: { request: "2s500ms", backendRequest: "2s500ms" },
          },
          { name: "order.access.token" },
        ],
      },
    },
  });
});

test("a route that isn't public takes tokens of the issuer only, and services learn tenant and tier from them", async () => {
  expect(await made()).toMatchObject({
    "AuthorizationPolicy/gateway-protected": {
      spec: {
        action: "ALLOW",
        rules: [
          {
            from: [{ source: { requestPrincipals: ["https://login.example.com/*"] } }],
            when: [{ values: ["token", "public"] }],
          },
        ],
      },
    },
    "AuthorizationPolicy/gateway-public": {
      spec: { rules: [{ when: [{ values: ["public"] }] }] },
    },
    "RequestAuthentication/gateway-tokens": {
      spec: {
        jwtRules: [
          {
            ...{ issuer: "https://login.example.com", audiences: ["shop"], forwardOriginalToken: false },
            outputClaimToHeaders: [
              { claim: "tenant", header: "x-omega-tenant" },
              { claim: "tier", header: "x-omega-tier" },
            ],
          },
        ],
      },
    },
  });
});

test("a gateway takes TLS from its sources only, and reaches the services of its routes only", async () => {
  const props = await made();
  const services = ["catalog", "order", "order-next"];
  expect(props).toMatchObject({
    "Gateway/gateway-gateway": {
      spec: { listeners: [{ port: 443, protocol: "HTTPS", tls: { mode: "Terminate" } }] },
    },
    "Certificate/gateway-certificate": { spec: { dnsNames: args.hosts, issuerRef: args.issuer } },
    "Service/gateway-service": {
      spec: { type: "LoadBalancer", externalTrafficPolicy: "Local", loadBalancerSourceRanges: args.sources },
    },
    "HorizontalPodAutoscaler/gateway-autoscaler": { spec: { minReplicas: 2, maxReplicas: 20 } },
  });
  const { spec } = props["NetworkPolicy/gateway-network-policy"] as { spec: Record<"ingress" | "egress", object[]> };
  expect(spec.ingress).toContainEqual({
    from: args.sources.map((cidr) => ({ ipBlock: { cidr } })),
    ports: [{ port: 8443, protocol: "TCP" }],
  });
  expect(spec.egress.at(-1)).toMatchObject({
    to: [{ podSelector: { matchExpressions: [{ operator: "In", values: services }] } }],
  });
});

test("requests have bounds: of headers and bodies, and a route may have a smaller one", async () => {
  const { spec } = (await made())["EnvoyFilter/gateway-limits"] as { spec: { configPatches: EnvoyPatch[] } };
  const values = JSON.stringify(spec.configPatches.map(({ patch }) => patch.value));
  for (const bound of ['"max_headers_count":100', '"max_request_headers_kb":16', '"max_request_bytes":1048576']) {
    expect(values).toContain(bound);
  }
  const route = spec.configPatches.find(({ applyTo }) => applyTo === "HTTP_ROUTE");
  expect(route?.match).toMatchObject({ routeConfiguration: { vhost: { route: { name: "order" } } } });
  expect(JSON.stringify(route?.patch.value)).toContain('"max_request_bytes":65536');
});

test("the edge's authority, the cloud and the name are told by arguments", async () => {
  const resources = await plan(() => {
    new Gateway("gateway", {
      ...args,
      gatewayName: "partner",
      clientAuthority: "PEM",
      loadBalancer: {
        annotations: { "example.com/scheme": "internet" },
        className: "eks.amazonaws.com/nlb",
        healthCheckSources: ["10.0.0.0/16"],
      },
    });
  });
  expect(specOf(resources, "v1:Gateway")).toMatchObject({
    addresses: [{ type: "Hostname", value: "partner.gateway.svc.cluster.local" }],
    tls: {
      frontend: {
        default: {
          validation: { caCertificateRefs: [{ group: "", kind: "ConfigMap", name: "partner-client-authority" }] },
        },
      },
    },
  });
  expect(specOf(resources, "v1:Service")).toMatchObject({ loadBalancerClass: "eks.amazonaws.com/nlb" });
  expect(specOf(resources, "v1:NetworkPolicy").ingress).toContainEqual({
    from: [{ ipBlock: { cidr: "10.0.0.0/16" } }],
    ports: [{ port: 15021, protocol: "TCP" }],
  });
});

test("who reaches it without a proxy can't say what a proxy would", async () => {
  const removed = async (change: Partial<GatewayArgs>) => {
    const resources = await plan(() => void new Gateway("gateway", { ...args, ...change }));
    const filter = resources.find(({ name }) => name === "gateway-requests")?.props.spec as {
      configPatches: EnvoyPatch[];
    };
    const values = filter.configPatches.map(({ patch }) => patch.value);
    const { typed_config } = values.find(({ name }) => name === "envoy.filters.http.lua") ?? {};
    return /\["proxy_headers"\]=\{([^}]*)\}/.exec(typed_config.default_source_code.inline_string)?.[1];
  };
  expect(await removed({ sources: ["internet"] })).toContain("x-forwarded-host");
  expect(await removed({ sources: ["internet"], trustedProxies: 1 })).not.toContain("x-forwarded-host");
  expect(await removed({})).not.toContain("x-forwarded-host");
});

test("a host that anybody can ask for takes nothing of its tenant's limit: who it is for is told after the limits", async () => {
  const resources = await plan(() => {
    new Gateway("gateway", { ...args, clientAuthority: "PEM" });
    const redis = { host: "counters", port: 6379 };
    new RateLimiter("limiter", { namespace: "gateway", gateway: gatewayWorkload(), redis });
  });
  const filters = resources.flatMap(({ type, props }) => {
    if (!type.endsWith(":EnvoyFilter")) return [];
    const { configPatches, priority } = props.spec as { configPatches: EnvoyPatch[]; priority: number };
    return configPatches.map(({ patch }) => ({ name: String(patch.value.name), priority }));
  });
  const priorityOf = (end: string) => filters.find(({ name }) => name.endsWith(end))?.priority;
  expect(priorityOf(".edge_tenant")).toBeGreaterThan(priorityOf(".local_ratelimit") ?? Infinity);
});

test.each([
  [{ hostname: "nlb.example.com" }, "nlb.example.com"],
  [{ ip: "192.0.2.7" }, "192.0.2.7"],
])("its address is the load balancer's: %j", async (ingress, address) => {
  await pulumi.runtime.setMocks({
    newResource: ({ name, type, inputs }) => ({
      id: name,
      state: type.endsWith("v1:Service") ? { ...inputs, status: { loadBalancer: { ingress: [ingress] } } } : inputs,
    }),
    call: () => ({}),
  });
  const gateway = new Gateway("gateway", args);
  expect(await new Promise((resolve) => gateway.address.apply(resolve))).toBe(address);
});

test("a service names it as its caller", () => {
  expect(gatewayCaller("gateway")).toEqual({ service: "gateway", namespace: "gateway", streamsUploads: true });
  expect(gatewayCaller("edge", "partner")).toMatchObject({ service: "partner", namespace: "edge" });
});

test("every problem is reported, each with its path, and nothing is made", async () => {
  const wrong: GatewayArgs = {
    ...args,
    gatewayName: "Gateway",
    hosts: ["api", "*.example.com"],
    sources: ["0.0.0.0/0", "203.0.113.7"],
    authentication: { issuer: "", audiences: [], jwks: "{}", jwksUri: "http://login.example.com" },
    routes: [
      { ...catalog, path: "catalog" },
      { ...order, backends: [{ service: "order", weight: 95 }] },
    ],
    limits: { maxBodyBytes: 1, maxHeaderKibibytes: 0, maxHeaders: 1, headerSeconds: 0, requestSeconds: 0 },
    trustedProxies: -1,
    replicas: { min: 1, max: 2000 },
    autoscaling: { cpuPercent: 0, memoryPercent: 101 },
  };
  const expected = [
    "gatewayName",
    "hosts[0]",
    "sources[0]",
    "sources[1]",
    "authentication.issuer",
    "authentication.audiences",
    "authentication.jwksUri",
    "authentication.jwksUri",
    "routes[0].path",
    "routes[1].backends",
    "limits.maxBodyBytes",
    "limits.maxHeaderKibibytes",
    "limits.maxHeaders",
    "limits.headerSeconds",
    "limits.requestSeconds",
    "trustedProxies",
    "replicas.min",
    "replicas.max",
    "autoscaling.cpuPercent",
    "autoscaling.memoryPercent",
  ];
  expect(gatewayProblems(wrong).map(({ path }) => path)).toEqual(expected);
  const refused = await planProgram(() => Promise.resolve(void new Gateway("gateway", wrong)), "test", {
    config: {},
    secrets: [],
  }).catch((error: unknown) => String(error));
  expect(refused).toContain("routes[1].backends: have weights that add up to 95, must be 100");
});

test.each<[Partial<GatewayArgs>, string[]]>([
  [{ hosts: [] }, ["hosts"]],
  [{ sources: [] }, ["sources"]],
  [{ replicas: { min: 5, max: 3 } }, ["replicas.min"]],
  [{ loadBalancer: { healthCheckSources: ["::/0"] } }, ["loadBalancer.healthCheckSources[0]"]],
  [{ sources: ["internet"] }, []],
  [{ sources: ["internet", "203.0.113.0/24"] }, ["sources"]],
  [{ certificateSecretName: "shop-tls" }, ["issuer"]],
])("%j is refused at %j", (change, paths) => {
  expect(gatewayProblems({ ...args, ...change }).map(({ path }) => path)).toEqual(paths);
});

test("internet is refused if only an Output reveals it, because it decides whether the redirect exists", () => {
  expect(gatewayProblems({ ...args, sources: ["internet"] }, false)).toEqual([
    { path: "sources", reason: 'must have "internet" as a plain value, not in an Output' },
  ]);
});

test("a protected route needs to know whose tokens to take", () => {
  const without: GatewayArgs = { ...args };
  delete without.authentication;
  expect(gatewayProblems(without)).toEqual([
    {
      path: "routes[1].isPublic",
      reason: "is false: callers need a token, so set it to true, or `authentication` of the gateway",
    },
  ]);
});

test("sources are networks of an edge, never the internet or a half of it", () => {
  fc.assert(
    fc.property(fc.ipV4(), fc.integer({ min: 0, max: 40 }), (address, length) => {
      expect(sourceProblem(`${address}/${length}`) === undefined).toBe(length >= 8 && length <= 32);
    }),
  );
  fc.assert(
    fc.property(fc.ipV6(), fc.integer({ min: 0, max: 140 }), (address, length) => {
      expect(sourceProblem(`${address}/${length}`) === undefined).toBe(length >= 16 && length <= 128);
    }),
  );
  for (const source of ["203.0.113.7", "203.0.113.0/24/1", "edge", ""]) expect(sourceProblem(source)).toBeDefined();
});

const token = { secretName: "cloudflare", key: "token" };

const issued = async (issuer: CertificateIssuerArgs) =>
  propsByName(await plan(() => void new CertificateIssuer("gateway", issuer)));

test("certificates are issued by an authority of one's own, unless it is Let's Encrypt", async () => {
  expect(await issued({ namespace: "gateway" })).toMatchObject({
    "Certificate/gateway-authority": {
      spec: { isCA: true, secretName: "gateway-authority", issuerRef: { name: "gateway-self-signed" } },
    },
    "Issuer/gateway-issuer": { spec: { ca: { secretName: "gateway-authority" } } },
  });
  const acme = { email: "operations@example.com", cloudflareToken: token, zones: ["example.com"] };
  const cloudflare = { apiTokenSecretRef: { name: "cloudflare", key: "token" } };
  expect(await issued({ namespace: "gateway", acme })).toMatchObject({
    "Issuer/gateway-issuer": {
      spec: {
        acme: {
          ...{ email: acme.email, server: "https://acme-v02.api.letsencrypt.org/directory" },
          solvers: [{ dns01: { cloudflare }, selector: { dnsZones: ["example.com"] } }],
        },
      },
    },
  });
});

test("an authority without https or zones is refused", () => {
  const acme = {
    email: "operations@example.com",
    cloudflareToken: token,
    server: "http://acme.example.com",
    zones: [],
  };
  expect(() => new CertificateIssuer("gateway", { namespace: "gateway", acme })).toThrow(/acme\.server.*acme\.zones/);
});

test("a guest's route can't hedge, because it can't change the gateway", () => {
  const gateway = { namespace: "gateway", hosts: ["api.example.com"] };
  const routes = [catalog, { ...order, hedgeMilliseconds: 500 }];
  expect(() => new GuestRoutes("routes", { namespace: "team", gateway, routes })).toThrow(
    "routes[1].hedgeMilliseconds",
  );
});
