import { X509Certificate } from "node:crypto";
import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { behaviourOf } from "../../../stacks/edge/plan";
import type { SecretKey } from "../../../stacks/schema";
import { validate } from "../../../stacks/validation";
import { fullStack } from "../full-stack";
import { ruleWarnings } from "../rule-warnings";

const { config } = fullStack();
const dev = Object.fromEntries(
  Object.entries(config)
    .filter(([key]) => key.startsWith("omega:"))
    .map(([key, value]) => [key.slice("omega:".length), value]),
);
const edge = dev.edge as Record<string, unknown>;
const gateway = dev.gateway as Record<string, unknown>;

const errorsOf = (change: Record<string, unknown>, secrets: SecretKey[] = []): string[] =>
  validate({ ...dev, ...change }, secrets).errors.map(({ path, reason }) => `${path}: ${reason}`);
const edgeErrorsOf = (change: Record<string, unknown>, secrets: SecretKey[] = []) =>
  errorsOf({ edge: { ...edge, ...change } }, secrets);

test("the dev stack's edge has none", () => expect(edgeErrorsOf({})).toEqual([]));

test("a region must have a place, the edge a gateway, and an account", () => {
  expect(errorsOf({ regions: [{ name: "us-east" }] })).toContain(
    "regions[0].location: is missing: the edge needs it to find the nearest region for each visitor",
  );
  expect(errorsOf({ gateway: undefined })).toContain(
    "gateway: is missing: the edge sends requests to the gateways, so it needs this section",
  );
  expect(errorsOf({ cloudflareAccountId: undefined })).toContain(
    "cloudflareAccountId: is missing: the section edge needs it",
  );
});

test("each host is one thing's alone, in the zone, where its certificate covers it", () => {
  const change = {
    gateway: { ...gateway, hosts: ["api.shop.example", "*.shop.example", "a.b.shop.example", "api.other.example"] },
    edge: {
      ...edge,
      assetsHost: "api.shop.example",
      flagsHost: "origin-us-east.shop.example",
      otherHosts: ["id.other.example"],
    },
  };
  expect(errorsOf(change).filter((each) => /^(gateway\.hosts|edge\.)/.test(each))).toEqual([
    "gateway.hosts[3]: api.other.example must be in the zone shop.example",
    "gateway.hosts[1]: *.shop.example must be one host without a wildcard: the platform adds the tenants' hosts itself",
    "gateway.hosts[2]: a.b.shop.example has more than one level below shop.example, which Cloudflare's certificate doesn't cover: choose a shorter host",
    "edge.flagsHost: origin-us-east.shop.example is reserved: the edge uses it to reach a region",
    "edge.assetsHost: api.shop.example is also in gateway.hosts[0]: remove one of them",
    "edge.otherHosts[0]: id.other.example must be in the zone shop.example",
  ]);
});

test("tenants can't have a host by which the edge asks a region", () => {
  const tenants = [{ id: "origin-us-east", tier: "free", dataRegion: "us-east" }];
  expect(errorsOf({ tenants, flags: {} })).toContain(
    "tenants[0].id: origin-us-east.shop.example belongs to the platform itself",
  );
});

test("regions that are drained or shed must be there, and one must be left", () => {
  expect(edgeErrorsOf({ drained: ["mars"], shedPercent: { venus: 10, "us-east": 60 } })).toEqual([
    "edge.shedPercent.us-east: must be at most 50",
    'edge.drained[0]: "mars" must be one of us-east',
    'edge.shedPercent.venus: "venus" must be one of us-east',
  ]);
  expect(edgeErrorsOf({ drained: ["us-east"] })).toContain(
    "regions: are all drained, so no region would answer: remove one from drained",
  );
});

test("what is queued is a route's, and comes from somewhere", () => {
  const rest = Object.fromEntries(Object.entries(edge).filter(([key]) => key !== "workersDomain"));
  expect(errorsOf({ edge: { ...rest, queuedPaths: ["/nowhere"] } })).toEqual([
    'edge.queuedPaths[0]: "/nowhere" must be the path of a route',
    "edge.workersDomain: is missing: the regions' hosts accept queued writes only from this domain",
  ]);
});

test("secrets and what they are for come together", () => {
  const given = {
    clientCertificate: "PEM",
    logs: { bucket: "logs", accessKeyId: "id" },
    database: { dialect: "postgresql", host: "db.example.com", database: "shop", username: "reader", connections: 1 },
  };
  expect(edgeErrorsOf(given)).toEqual([
    "edge.database.connections: must be at least 5",
    "gateway.clientAuthority: is missing: without it the gateways don't check the edge's certificate",
    "edgeClientKey: is missing, for edge.clientCertificate: pulumi config set --secret omega:edgeClientKey",
    "edgeDatabasePassword: is missing, for edge.database: pulumi config set --secret omega:edgeDatabasePassword",
    "edgeLogsKey: is missing, for edge.logs: pulumi config set --secret omega:edgeLogsKey",
  ]);
  expect(edgeErrorsOf({}, ["edgeClientKey"])).toEqual(["edge.clientCertificate: is missing, but edgeClientKey is set"]);
  expect(errorsOf({ gateway: { ...gateway, clientAuthority: "PEM" } })).toEqual([
    "edge.clientCertificate: is missing: gateway.clientAuthority makes the gateways refuse callers without a certificate",
  ]);
});

test("production's gateways know their own edge from all others of Cloudflare", () => {
  const regional = { scope: "region", region: "us-east" };
  const missing = /^gateway.clientAuthority: is missing: every customer of Cloudflare could bypass the edge/;
  expect(errorsOf(regional)).toContainEqual(expect.stringMatching(missing));
  expect(errorsOf({ scope: "global" })).toContainEqual(expect.stringMatching(missing));
  const trusted = {
    gateway: { ...gateway, clientAuthority: "PEM" },
    edge: { ...edge, clientCertificate: "PEM" },
  };
  expect(errorsOf({ ...regional, ...trusted }).filter((each) => /^(edge|gateway)/.test(each))).toEqual([]);
});

test("the sample's certificate is of the sample's authority", () => {
  const { config: prod } = readStackFile(projectRoot, "prod");
  const { clientCertificate } = prod["omega:edge"] as { clientCertificate: string };
  const { clientAuthority } = prod["omega:gateway"] as { clientAuthority: string };
  const { publicKey } = new X509Certificate(clientAuthority);
  expect(new X509Certificate(clientCertificate).verify(publicKey)).toBe(true);
});

test("a region, which inherits the edge and doesn't make it, needs none of its secrets", () => {
  const change = { scope: "region", region: "us-east", edge: { ...edge, logs: { bucket: "logs", accessKeyId: "id" } } };
  expect(errorsOf(change).filter((each) => each.startsWith("edge"))).toEqual([]);
});

const sectionsWith = (change: Record<string, unknown>, services = dev.services) => {
  const { sections, errors } = validate({ ...dev, services, edge: { ...edge, ...change } }, []);
  if (sections?.edge === undefined || errors.length > 0) throw new Error(JSON.stringify(errors));
  return { ...sections, edge: sections.edge };
};
const routesWith = (...given: Parameters<typeof sectionsWith>) => {
  const sections = sectionsWith(...given);
  return Object.fromEntries(behaviourOf(sections.edge, sections).routes?.map((route) => [route.path, route]) ?? []);
};
/** The sample's services, with a change of the one that has /products. */
const withCatalog = (change: object) =>
  (dev.services as { name: string }[]).map((each) => (each.name === "catalog" ? { ...each, ...change } : each));

test("paths of a cached route can be left out, or have headers in their key", () => {
  const cacheKeyHeaders = { "/products": ["Accept-Language"], "/products/export": ["Accept"] };
  expect(routesWith({ uncachedPaths: ["/products/mine"], cacheKeyHeaders })).toMatchObject({
    "/products": { cached: true, cacheKeyHeaders: ["Accept-Language"] },
    "/products/export": { cached: true, cacheKeyHeaders: ["Accept"] },
    "/products/mine": { cached: false, cacheKeyHeaders: undefined },
  });
  expect(routesWith({ uncachedPaths: ["/"] })["/products"]?.cached).toBe(false);
});

test("paths and headers that would change nothing are refused", () => {
  const cacheKeyHeaders = { "/orders": ["Accept"], "/products": ["a b", "Authorization", "X-Omega-Tenant"] };
  expect(edgeErrorsOf({ uncachedPaths: ["/prodcts"], cacheKeyHeaders, machinePaths: ["/a\n"] })).toEqual([
    'edge.uncachedPaths[0]: "/prodcts" must be the path of a route, or below one',
    "edge.cacheKeyHeaders./orders: must be the path of a cached route, or below one: other routes get all headers",
    'edge.cacheKeyHeaders./products[0]: "a b" must be a header\'s name, e.g. Accept-Language',
    "edge.cacheKeyHeaders./products[1]: Authorization is handled by the edge itself: remove it",
    "edge.cacheKeyHeaders./products[2]: X-Omega-Tenant is handled by the edge itself: remove it",
    'edge.machinePaths[0]: "/a\\n" has a control character: remove it',
  ]);
});

test("the edge keeps answers of the profile versioned for a year", () => {
  expect(routesWith({})["/products"]?.edgeSeconds).toBeUndefined();
  expect(routesWith({}, withCatalog({ cache: { profile: "versioned" } }))["/products"]?.edgeSeconds).toBe(31_536_000);
});

test.each([
  [125_000, 0],
  [125_001, 1],
])("a route's timeout of %s ms has %s warnings about Cloudflare's own", (timeoutMilliseconds, count) => {
  const services = withCatalog({ routes: [{ path: "/products", timeoutMilliseconds }] });
  expect(ruleWarnings({ ...dev, services }, /Cloudflare waits/)).toHaveLength(count);
});

test("mistakes in rules and cookies are reported together", () => {
  const block = { expression: "ssl", action: "block" };
  const ratelimit = { characteristics: ["ip.src"], period: 10, requestsPerPeriod: 5 };
  const rules = {
    firewall: [block],
    http_request_transform: [block],
    http_ratelimit: [block, { ...block, ratelimit }],
  };
  expect(edgeErrorsOf({ plan: "pro", rules, bypassCookies: ["session=1"] }).map((line) => line.split(":")[0])).toEqual([
    "edge.rules.firewall",
    "edge.rules.http_request_transform[0].action",
    "edge.rules.http_ratelimit",
    "edge.rules.http_ratelimit[0].ratelimit",
    "edge.rules.http_ratelimit[1].ratelimit.characteristics",
    "edge.bypassCookies[0]",
  ]);
  expect(edgeErrorsOf({ plan: "free", rules })).toContainEqual(expect.stringMatching(/^edge.plan/));
});
