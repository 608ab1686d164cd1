import type { DestinationRuleArgs } from "../../components/mesh/istio";
import { evaluate } from "../policies/evaluate";
import { type Plan, planProgram } from "../../cli/plan/plan";
import { projectRoot } from "../../cli/shared/paths";
import { currentStack, readConfiguration } from "../../stacks/read";
import { buildPlatform } from "../../stacks/platform";
import { emptyLayout } from "../../stacks/configuration/previous";
import { validate } from "../../stacks/validation";

jest.setTimeout(60_000);

/** A web site without an edge, with a database that speaks no HTTP and with hosts outside that it calls by itself. */

const service = { version: "1.0.0", capabilities: ["serve"] };
const web = {
  ...{ ...service, name: "web", image: "registry.example.com/web:1" },
  dependencies: [{ service: "mongo" }],
  externalHosts: [
    { host: "api.stripe.com", protocol: "tls" },
    { host: "smtp.example.com", protocol: "tcp", port: 587 },
  ],
  routes: [
    { path: "/", isPublic: true },
    { path: "/live", isPublic: true, kind: "stream" },
  ],
};
const mongo = { ...service, name: "mongo", image: "docker.io/library/mongo:8", port: 27017, protocol: "tcp" };
const gateway = { hosts: ["shop.example.com"], sources: ["internet"], acme: { email: "web@example.com" } };
const site = {
  ...{ scope: "single", environment: "site", regions: [{ name: "us-east" }] },
  ...{ gateway, services: [web, mongo] },
};

let plan: Plan;
beforeAll(async () => {
  const config = Object.fromEntries(Object.entries(site).map(([key, value]) => [`omega:${key}`, value]));
  const program = () =>
    Promise.resolve({ ...buildPlatform(readConfiguration(currentStack(projectRoot), emptyLayout), {}) });
  plan = await planProgram(program, "site", { config, secrets: [] });
});

const specOf = (kind: string, name: string) =>
  plan.resources.find(
    ({ type, props }) => type.endsWith(`:${kind}`) && (props.metadata as { name?: string } | undefined)?.name === name,
  )?.props.spec;

test("it breaks no rule: that it is open is said on purpose", () => {
  expect(evaluate(plan.resources).map(({ message }) => message)).toEqual([]);
});

test("without its reasons an open gateway is reported, and a route that may take for ever", () => {
  const silent = plan.resources.map((resource) => {
    const props = structuredClone(resource.props);
    const { annotations = {} } = (props.metadata ?? {}) as { annotations?: Record<string, string> };
    for (const what of ["open", "streams"]) delete annotations[`omega-policies/${what}`];
    return { ...resource, props };
  });
  expect(evaluate(silent).map(({ message }) => message.split(" ").slice(0, 2))).toEqual([
    ["closed-load-balancers:", "gateway-service"],
    ["request-timeouts:", "gateway-route-web-live"],
  ]);
});

test("everybody reaches it by HTTPS, and by HTTP what leads there", () => {
  expect(specOf("Service", "gateway")).toMatchObject({ ports: [{ port: 443 }, { port: 80 }] });
  expect(specOf("Service", "gateway")).not.toHaveProperty("loadBalancerSourceRanges");
  expect(specOf("Gateway", "gateway")).toMatchObject({ listeners: [{ protocol: "HTTPS" }, { protocol: "HTTP" }] });
  expect(specOf("Issuer", "certificates")).toMatchObject({
    acme: { solvers: [{ http01: { gatewayHTTPRoute: { parentRefs: [{ name: "gateway", sectionName: "http" }] } } }] },
  });
});

test("the database has connections, not requests", () => {
  const { connectionPool } = (specOf("DestinationRule", "mongo") as DestinationRuleArgs["spec"]).trafficPolicy;
  expect(connectionPool?.http).toBeUndefined();
  expect(specOf("VirtualService", "mongo")).toMatchObject({
    tcp: [{ route: [{ destination: { host: "mongo.shop.svc.cluster.local" } }] }],
  });
});

/** @param change undefined takes a key away */
function errorsOf(change: object): string[] {
  const changed = { ...site, gateway: JSON.parse(JSON.stringify({ ...gateway, ...change })) };
  return validate(changed, []).errors.map(({ path, reason }) => `${path}: ${reason}`);
}

test.each<[object, string[]]>([
  [{}, []],
  [{ acme: undefined, certificateSecret: "shop-tls" }, []],
  [
    { certificateSecret: "shop-tls" },
    ["gateway.acme: must be left out: certificateSecret already provides the certificate"],
  ],
  [{ sources: ["internet", "10.0.0.0/8"] }, ['gateway.sources: must be "internet" only, or networks without it']],
  [
    { sources: ["203.0.113.0/24"] },
    [
      "gateway.acme.cloudflareToken: is missing: without it the CA checks the hosts at port 80, which is open only with sources [internet]",
    ],
  ],
  [
    { hosts: ["*.example.com"] },
    ["gateway.acme.cloudflareToken: is missing: a certificate for a wildcard such as *.example.com needs it"],
  ],
])("with %j it has these errors: %j", (change, errors) => expect(errorsOf(change)).toEqual(errors));

test("with an edge, nobody may go round it", () => {
  const edge = { zone: { name: "example.com", id: "0".repeat(32) } };
  const { errors } = validate({ ...site, edge, cloudflareAccountId: "0".repeat(32) }, []);
  expect(errors).toContainEqual({
    path: "gateway.sources",
    reason: expect.stringMatching(/^must be the edge's networks/),
  });
});

test("a route can't lead to what speaks no HTTP", () => {
  const services = [web, { ...mongo, routes: [{ path: "/mongo", isPublic: true }] }];
  expect(validate({ ...site, services }, []).errors).toEqual([
    { path: "services[1].routes[0]", reason: `"mongo" has protocol tcp, which can't have routes` },
  ]);
});
