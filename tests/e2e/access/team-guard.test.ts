import type { PlannedResource } from "../../../cli/plan/plan";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import { readReleasedPlans } from "../../../scripts/upgrades/released-plans";
import { releases } from "../../../scripts/upgrades/releases";
import { LocalClusters } from "../../harness/clusters";
import { assortment, ordering, region } from "../../stacks/teams/sections";
import { Town } from "../../stacks/teams/town";

// What a real API server says to a member of the team ordering, which isn't restricted here.

jest.setTimeout(600_000);

const namespace = "shop-ordering";
const ownHost = `order.${namespace}.svc.cluster.local`;
const otherHost = "catalog.shop-assortment.svc.cluster.local";
const admitted = "admitted";
const clusters = new LocalClusters();
const town = new Town();

const objectsOf = (resources: PlannedResource[], kinds: RegExp): object[] =>
  resources.filter(({ type }) => type.startsWith("kubernetes:") && kinds.test(type)).map(({ props }) => props);
const listOf = (items: object[]): object => ({ apiVersion: "v1", kind: "List", items });

function answerTo(object: object): string {
  try {
    clusters.kubectl(
      `create --dry-run=server --validate=false --as=member --as-group=omega:team:${namespace} -f -`,
      object,
    );
    return admitted;
  } catch (error) {
    return String(error);
  }
}

const objectOf = (apiVersion: string, kind: string, spec: object): object => ({
  apiVersion,
  kind,
  metadata: { name: "trial", namespace },
  spec,
});

const path = { type: "PathPrefix", value: "/orders" };
const own = { name: "order", port: 8080 };
const elsewhere = { name: "catalog", namespace: "shop-assortment", port: 8080 };
const byHost = { group: "networking.istio.io", kind: "Hostname", name: otherHost, port: 8080 };

const route = (rule: object, spec: object = {}): object =>
  objectOf("gateway.networking.k8s.io/v1", "HTTPRoute", {
    parentRefs: [{ name: "gateway", namespace: "gateway" }],
    hostnames: ["api.example.com"],
    rules: [{ matches: [{ path }], backendRefs: [own], ...rule }],
    ...spec,
  });

beforeAll(async () => {
  const teams = region.teams.map((team) => ({ ...team, restricted: false }));
  const { resources } = await town.update("town", { ...region, teams });
  await town.update("town-assortment", assortment);
  await clusters.startClusters(["east"], [definitionsOf("istio"), definitionsOf("gateway-api")]);
  for (const kinds of [/:Namespace$/, /:(Role|RoleBinding|Validating\w+)$/]) {
    clusters.kubectl("apply --server-side -f -", listOf(objectsOf(resources, kinds)));
  }
  const atOtherHost = route({}, { hostnames: ["other.example.com"] });
  await waitFor("the policy", async () => answerTo(atOtherHost).includes("denied request"), 120);
});

afterAll(() => clusters.remove());

const ofTraffic = /:(HTTPRoute|Service|ServiceEntry|VirtualService|DestinationRule)$/;
const changing = (requestHeaderModifier: object): object => ({ type: "RequestHeaderModifier", requestHeaderModifier });

test("the team's stack is admitted, with filters, versions, TCP and external hosts", async () => {
  const filters = [
    changing({ set: [{ name: "x-team", value: "a" }], remove: ["cookie"] }),
    { type: "ResponseHeaderModifier", responseHeaderModifier: { set: [{ name: "x-omega-cache-tag", value: "a" }] } },
    { type: "URLRewrite", urlRewrite: { hostname: "orders.example.com" } },
  ];
  const redirect = { type: "RequestRedirect", requestRedirect: { hostname: "old.example.com" } };
  const routes = [
    { path: "/orders", filters },
    { path: "/orders", version: "2" },
    { path: "/orders/old", filters: [redirect] },
  ];
  const externalHosts = [
    { host: "a.example.com" },
    { host: "b.example.com", protocol: "tls" },
    { host: "c.example.com", protocol: "tcp", port: 587 },
  ];
  const queue = { name: "queue", image: "registry.example.com/queue:1.0.0", protocol: "tcp" };
  const services = [{ ...ordering.services[0], routes, externalHosts }, queue];
  const { resources } = await town.plan("town-ordering", { ...ordering, services });
  expect(answerTo(listOf(objectsOf(resources, ofTraffic)))).toBe(admitted);
});

test("so is what each release planned for it", () => {
  const plans = releases.flatMap(readReleasedPlans).flatMap((project) => project.plans["town-ordering"] ?? []);
  const objects = plans.flatMap((plan) => ("resources" in plan ? objectsOf(plan.resources, ofTraffic) : []));
  expect(objects.length).toBeGreaterThan(10);
  expect(answerTo(listOf(objects))).toBe(admitted);
});

test.each<[object, string]>([
  [{ backendRefs: [{ ...own, namespace }] }, admitted],
  [{ backendRefs: [own, byHost] }, "backendRefs must be"],
  [{ backendRefs: [elsewhere] }, "backendRefs must be"],
  [{ backendRefs: [{ ...own, group: "multicluster.x-k8s.io", kind: "ServiceImport" }] }, "backendRefs must be"],
  [{ matches: [] }, "this path or host"],
])("a rule with %j: %s", (rule, answer) => {
  expect(answerTo(route(rule))).toContain(answer);
});

test.each<[object, string]>([
  [{ parentRefs: [{ ...own, group: "", kind: "Service" }] }, admitted],
  [{ parentRefs: [{ ...elsewhere, group: "", kind: "Service" }] }, "parentRefs must be"],
  [{ hostnames: [] }, "this path or host"],
])("a route with %j: %s", (spec, answer) => {
  expect(answerTo(route({}, spec))).toContain(answer);
});

const mirror = (backendRef: object): object => ({ type: "RequestMirror", requestMirror: { backendRef } });

test.each<[object, string]>([
  [mirror(own), admitted],
  [mirror(byHost), "filters must be"],
  [mirror(elsewhere), "filters must be"],
  [{ type: "ExtensionRef", extensionRef: { group: "example.com", kind: "Filter", name: "any" } }, "filters must be"],
  [changing({ set: [{ name: "x-omegas", value: "a" }] }), admitted],
  [changing({ set: [{ name: "X-Omega-Tenant", value: "a" }] }), "filters can't change"],
  [changing({ add: [{ name: "x_omega_user", value: "a" }] }), "filters can't change"],
  [changing({ set: [{ name: "X.Omega.User", value: "a" }] }), "filters can't change"],
  [changing({ remove: ["x-OMEGA_tier"] }), "filters can't change"],
])("the filter %j of a rule or a backend: %s", (filter, answer) => {
  expect(answerTo(route({ filters: [filter] }))).toContain(answer);
  expect(answerTo(route({ backendRefs: [{ ...own, filters: [filter] }] }))).toContain(answer);
});

const lookup = { name: "X-Omega-Access", type: "RegularExpression", value: ".*" };
const owner = { name: "x-omega-access-owner", value: namespace };

test.each<[object[], string]>([
  [[{ name: "X-Omega-Tier", value: "pro" }], admitted],
  [[lookup, owner], admitted],
  [[lookup], "must also match"],
  [[{ name: "x-omega-route", value: "any" }], "must also match"],
  [[{ ...owner, value: "-" }], "must also match"],
  [[lookup, { ...owner, type: "RegularExpression" }], "must also match"],
  [[lookup, { ...owner, name: "x_omega_access_owner" }], "must also match"],
  [[lookup, { name: "X-Omega-Access-Owner", value: "-" }, owner], "must also match"],
])("a match of %j: %s", (headers, answer) => {
  expect(
    answerTo(
      route({
        matches: [
          { path, headers: [owner] },
          { path, headers },
        ],
      }),
    ),
  ).toContain(answer);
});

test.each([
  ["db.svc.example.com", admitted],
  [ownHost, admitted],
  [otherHost, "externalName can't"],
  [`${otherHost}.`, "externalName can't"],
])("an alias of %s: %s", (externalName, answer) => {
  expect(answerTo(objectOf("v1", "Service", { type: "ExternalName", externalName }))).toContain(answer);
});

test.each<[object, string]>([
  [{}, admitted],
  [{ exportTo: [] }, "exportTo must be"],
  [{ hosts: [ownHost] }, "endpoints can't"],
])("a ServiceEntry with %j: %s", (fields, answer) => {
  const spec = {
    hosts: ["db.example.com"],
    exportTo: ["."],
    resolution: "STATIC",
    endpoints: [{ address: "192.0.2.1" }],
    ...fields,
  };
  expect(answerTo(objectOf("networking.istio.io/v1", "ServiceEntry", spec))).toContain(answer);
});

const toOther = [{ destination: { host: otherHost } }];

test.each([
  { hosts: [otherHost] },
  { hosts: ["*"] },
  { http: [{ route: toOther }] },
  { http: [{ mirrors: toOther }] },
  { http: [{ mirror: { host: otherHost } }] },
  { http: [{ delegate: { name: "other" } }] },
  { tcp: [{ route: toOther }] },
])("a VirtualService with %j is only for the team's own pods", (fields) => {
  const exportedTo = (exportTo: string[]): object =>
    objectOf("networking.istio.io/v1", "VirtualService", { hosts: ["order"], gateways: ["mesh"], exportTo, ...fields });
  expect(answerTo(exportedTo([]))).toContain("hosts and destinations must be");
  expect(answerTo(exportedTo(["."]))).toBe(admitted);
});
