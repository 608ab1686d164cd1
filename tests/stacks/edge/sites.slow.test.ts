import type { PlannedResource } from "../../../cli/plan/plan";
import { ApiGateway, Edge, Mesh, Service } from "../../../components";
import type { DefaultsVersion } from "../../../components/shared/dated-defaults";
import { findingsOf, objectsOf, resourcesOf, workerSettingsOf } from "../../components/connected/planned";
import { plannedSections } from "../planned";
import { planTeam, planTown, serviceAt } from "./site";

// Several sites behind one edge, with the common settings, in both front ends.

const id = "0".repeat(32);
const image = "registry.example.com/site:1.0.0";
const location = { latitude: 39, longitude: -77 };
const hosts = ["example.com", "www.example.com", "api.example.com"];
const authentication = {
  issuer: "https://id.example.com",
  audiences: ["site"],
  jwksUri: "https://id.example.com/keys",
};
const atLogin = 'http.request.uri.path eq "/login"';
const ratelimit = {
  characteristics: ["cf.colo.id", "ip.src"],
  period: 60,
  requestsPerPeriod: 5,
  mitigationTimeout: 60,
};
const fromValue = { statusCode: 301, targetUrl: { value: "https://id.example.com/" } };
const edge = {
  zone: { name: "example.com", id },
  bypassCookies: ["sessionid"],
  rules: {
    http_request_firewall_custom: [{ expression: "ip.src in {203.0.113.0/24}", action: "block" }],
    http_request_firewall_managed: [{ expression: atLogin, action: "skip", actionParameters: { ruleset: "current" } }],
    http_ratelimit: [{ expression: atLogin, action: "block", ratelimit }],
    http_request_dynamic_redirect: [{ expression: atLogin, action: "redirect", actionParameters: { fromValue } }],
  },
};
const ttl = { set: [{ name: "X-Omega-Edge-Control", value: "max-age=30" }] };
const pages = {
  path: "/",
  isPublic: true,
  filters: [{ type: "ResponseHeaderModifier" as const, responseHeaderModifier: ttl }],
};
const apex = {
  ...pages,
  hosts: ["example.com"],
  filters: [{ type: "RequestRedirect" as const, requestRedirect: { hostname: "www.example.com" } }],
};
const calls = { path: "/", hosts: ["api.example.com"], cors: { origins: ["*"] }, readRetries: 0 };
const weighted = <Backend>(...services: Backend[]) => services.map((service) => ({ service, weight: 50 }));

function program(defaultsVersion: DefaultsVersion): void {
  const mesh = new Mesh("east", { defaultsVersion });
  const web = new Service("web", { mesh, image });
  const api = new Service("api", { mesh, image });
  const next = new Service("next", { mesh, image });
  const routes = [
    { ...pages, service: web },
    { ...apex, service: web },
    { ...calls, service: api, backends: weighted(api, next) },
  ];
  const gateway = new ApiGateway("gateway", { mesh, hosts, authentication, certificateSecretName: "tls", routes });
  new Edge("edge", { ...edge, gateway, accountId: id, location });
}

const sections = {
  defaultsVersion: "0.6.0",
  scope: "single",
  environment: "dev",
  strictNames: false,
  cloudflareAccountId: id,
  regions: [{ name: "east", location }],
  gateway: { hosts, authentication, sources: ["cloudflare"], certificateSecret: { secretName: "tls" } },
  services: [
    { name: "web", image, routes: [pages, apex] },
    { name: "api", image, routes: [{ ...calls, backends: weighted("api", "next") }] },
    { name: "next", image },
  ],
  edge,
};

describe.each([
  ["a program", (version: DefaultsVersion) => resourcesOf(() => program(version), {}, "dev")],
  [
    "a stack file",
    async (defaultsVersion: DefaultsVersion) =>
      (await plannedSections("sites", { ...sections, defaultsVersion })).resources,
  ],
])("%s", (_, plan) => {
  let resources: PlannedResource[];
  beforeAll(async () => {
    resources = await plan("0.6.0");
  });

  test("passes the pack", () => expect(findingsOf(resources)).toEqual([]));

  test("gives each host its own route at the gateway", () => {
    const routes = objectsOf(resources, "HTTPRoute").map(({ spec }) => [spec.hostnames.join(), spec.rules[0]]);
    expect(Object.fromEntries(routes)).toMatchObject({
      "www.example.com,origin-east.example.com": { backendRefs: [{ name: "web" }], filters: pages.filters },
      "example.com": { backendRefs: [], filters: apex.filters },
      "api.example.com": { backendRefs: ["api", "next"].map((name) => ({ name, weight: 50 })) },
    });
    expect(JSON.stringify(objectsOf(resources, "EnvoyFilter"))).toMatch(/This route needs a token.*routed_host/);
  });

  test("finds sign-ins and reads lists of tenants only with the defaults of 0.7.0", async () => {
    const raised = await plan("0.7.0");
    for (const key of ["findsSignIns", "readsTenantLists"]) {
      expect(workerSettingsOf(resources)).not.toHaveProperty(key);
      expect(workerSettingsOf(raised)).toHaveProperty(key, true);
    }
    expect(JSON.stringify(objectsOf(resources, "EnvoyFilter"))).toMatch(/reads_tenant_lists\W+false/);
    expect(JSON.stringify(objectsOf(raised, "EnvoyFilter"))).toMatch(/reads_tenant_lists\W+true/);
  });

  test("tells the Worker the hosts and cookies", () => {
    const { routes, bypassCookies, keepsSessions } = workerSettingsOf(resources);
    expect(keepsSessions).toBe(true);
    expect(bypassCookies).toEqual(["sessionid"]);
    expect(routes.filter((route: object) => "cors" in route)).toMatchObject([{ host: "api.example.com" }]);
  });

  test("puts exceptions before the platform's rules, and other rules after them", () => {
    const rulesets = objectsOf(resources, "Ruleset").map(({ phase, rules }) => [phase, rules]);
    expect(Object.fromEntries(rulesets)).toMatchObject({
      http_request_firewall_managed: [{ action: "skip" }, { ref: "cloudflare" }, { ref: "owasp" }],
      http_ratelimit: [{ ref: "one-address" }, { ratelimit }],
      http_request_dynamic_redirect: [{ actionParameters: { fromValue } }],
    });
  });
});

test.each([
  [{}, ["api.example.com", "origin-east.example.com"]],
  [{ hosts: ["api.example.com"] }, ["api.example.com"]],
])("behind the edge, a team with the grant %j answers at %j", async (grant, hostnames) => {
  const town = await planTown({}, [], grant);
  const team = await planTeam(town, [serviceAt("/team/search", "1")]);
  expect(objectsOf(team.resources, "HTTPRoute")).toMatchObject([{ spec: { hostnames } }]);
  const guards = objectsOf(town.resources, "ValidatingAdmissionPolicy").flatMap(({ spec }) => spec.validations);
  expect(guards.map(({ expression }) => expression).join()).toContain(`h in ${JSON.stringify(hostnames)}`);
  expect(JSON.stringify(objectsOf(town.resources, "EnvoyFilter"))).toContain("routed_host");
});
