import type { PlannedResource } from "../../../cli/plan/plan";
import { listAt, textAt } from "../../../components/shared/stored-state";
import { evaluate } from "../../policies/evaluate";
import { assortment, ordering, region } from "./sections";
import { Town } from "./town";

const town = new Town();
let resources: Record<string, PlannedResource[]> = {};

beforeAll(async () => {
  const teams = { "town-assortment": assortment, "town-ordering": ordering };
  for (const [stack, sections] of Object.entries({ town: region, ...teams })) {
    resources = { ...resources, [stack]: (await town.update(stack, sections)).resources };
  }
});

test("the example has no violation", () => {
  expect(Object.values(resources).flatMap((planned) => evaluate(planned))).toEqual([]);
});

const [catalog] = assortment.services;
const [order] = ordering.services;
const [tax] = region.services;
const [ofAssortment, ofOrdering] = region.teams;

const specOf = (stack: string, kind: string, name: string) => {
  const found = resources[stack]?.find(
    ({ type, props }) => type.endsWith(`:${kind}`) && (props.metadata as { name: string }).name === name,
  );
  return found?.props.spec;
};

test("a call between teams passes both network policies, and the called service's mesh policy", () => {
  const inNamespace = (name: string) => ({ matchLabels: { "kubernetes.io/metadata.name": name } });
  expect(specOf("town-ordering", "NetworkPolicy", "order")).toMatchObject({
    egress: expect.arrayContaining([
      {
        to: expect.arrayContaining([
          {
            namespaceSelector: inNamespace("shop-assortment"),
            podSelector: { matchExpressions: [{ key: "app.kubernetes.io/name", operator: "In", values: ["catalog"] }] },
          },
        ]),
      },
    ]),
  });
  expect(specOf("town-assortment", "NetworkPolicy", "catalog")).toMatchObject({
    ingress: expect.arrayContaining([
      expect.objectContaining({
        from: expect.arrayContaining([
          {
            namespaceSelector: inNamespace("shop-ordering"),
            podSelector: { matchLabels: { "app.kubernetes.io/name": "order" } },
          },
        ]),
      }),
    ]),
  });
  expect(specOf("town-assortment", "AuthorizationPolicy", "catalog-from-order")).toMatchObject({
    rules: [{ from: [{ source: { principals: ["cluster.local/ns/shop-ordering/sa/order"] } }] }],
  });
  expect(specOf("town-ordering", "Sidecar", "order")).toMatchObject({
    egress: [{ hosts: expect.arrayContaining(["shop-assortment/catalog.shop-assortment.svc.cluster.local"]) }],
  });
});

test("the gateway lets in what the region gives a team, with a token or without", () => {
  const filters = JSON.stringify(specOf("town", "EnvoyFilter", "gateway-requests")).replaceAll('\\"', "");
  expect(filters).toContain("{[namespace]=shop-assortment,[path]=/products,[access]=public,[host]=api.example.com}");
  expect(filters).toContain("{[namespace]=shop-ordering,[path]=/orders,[access]=token,[host]=api.example.com}");
  expect(specOf("town-ordering", "HTTPRoute", "gateway-order-orders")).toMatchObject({
    parentRefs: [{ name: "gateway", namespace: "gateway", sectionName: "https" }],
  });
});

test("everything beyond the team's boundaries is refused at once, with the setting that draws them", async () => {
  const beyond = {
    ...ordering,
    gateway: {},
    services: [
      {
        ...order,
        bulkhead: "critical",
        replicas: 90,
        routes: [{ path: "/orders", isPublic: true }, { path: "/products/new" }, { path: "/elsewhere" }],
        dependencies: [],
      },
    ],
  };
  expect(await town.refusal("town-ordering", beyond)).toEqual([
    '  gateway: comes from the stack "town": leave it out',
    '  services[0].bulkhead: is critical, and omega:teams of "town" gives ordering standard and background: see its bulkheads',
    '  services[0].routes[0]: "/orders" needs a token there: isPublic must be false: see routes in omega:teams of "town"',
    '  services[0].routes[1]: "/products/new" is that of the team assortment: see routes in omega:teams of "town"',
    '  services[0].routes[2]: "/elsewhere" is in none of the team\'s routes: see routes in omega:teams of "town"',
    ...["cpu 39.55", "memory 43392Mi", "pods 113"].map(
      (amount, index) =>
        `  services: need ${amount} for an update at replicas.min, with their proxies, and omega:teams of "town" has ` +
        (["quota.cpu 20", "quota.memory 40Gi", "quota.pods 100"][index] ?? ""),
    ),
  ]);
});

test("a team's pods can't outrank its classes, or run on the nodes of a dedicated service", async () => {
  const spec = {
    priorityClassName: "system-cluster-critical",
    nodeName: "a",
    tolerations: [{ key: "gpu" }, { operator: "Exists" }],
  };
  const own = new Town();
  const refused = async (sections: object) => {
    await own.update("town", { ...region, services: [], teams: [{ name: "bakery" }], ...sections });
    const services = [{ name: "bread", image: "registry.example.com/a:1.0.0", pod: { spec } }];
    return (await own.refusal("town-bakery", { platform: "town", services })).map((line) => line.trim().split(":")[0]);
  };
  const at = (...fields: string[]) => fields.map((field) => `services[0].pod.spec.${field}`);
  expect(await refused({})).toEqual(at("priorityClassName"));
  const vault = { name: "vault", image: "registry.example.com/vault:1.0.0", isolation: "dedicated" };
  expect(await refused({ services: [vault], cluster: { source: "existing", dedicatedNodes: true } })).toEqual(
    at("priorityClassName", "nodeName", "tolerations[1]"),
  );
});

test("a quota has room for the proxies, and for the pods that a rollout or a job adds", async () => {
  const small = new Town();
  const image = "registry.example.com/a:1.0.0";
  const services = ["bread", "oven"].map((name) => ({ name, image, replicas: 2 }));
  const jobs = ["a", "b", "c"].map((name) => ({ name, image, runs: "once" }));
  const refusal = async (quota: object, sections: object) => {
    await small.update("town", { ...region, services: [], teams: [{ name: "bakery", quota }] });
    return (await small.refusal("town-bakery", { platform: "town", services, ...sections })).map(
      (line) => / (cpu|memory|pods) /.exec(line)?.[1] ?? line,
    );
  };
  // Four replicas, and one more of each service.
  const enough = { cpu: "2100m", memory: "2304Mi", pods: 6 };
  expect(await refusal(enough, {})).toEqual([]);
  expect(await refusal({ cpu: "2099m", memory: "2303Mi", pods: 5 }, {})).toEqual(["cpu", "memory", "pods"]);
  expect(await refusal(enough, { jobs })).toEqual(["cpu", "memory", "pods"]);
});

test("a call needs the consent of the called service", async () => {
  const dependencies = [
    { service: "tax", bulkhead: "background" },
    { service: "nothing" },
    { team: "nobody", service: "anything" },
    { team: "assortment", service: "catalog", timeoutMilliseconds: 9000 },
  ];
  expect(await town.refusal("town-ordering", { ...ordering, services: [{ ...order, dependencies }] })).toEqual([
    "  services[0].dependencies[0].service: \"tax\" of the region's own stack doesn't let it in: its callers need { service: order, team: ordering, bulkhead: background }",
    '  services[0].dependencies[1].service: "nothing" is no service that the region\'s own stack runs',
    '  services[0].dependencies[2].team: "nobody" is no other team of this region',
    '  services[0].dependencies[3].timeoutMilliseconds: is 9000, and "catalog" gives it 5000',
  ]);
});

test("maxConcurrentCalls needs the called service's consent, which stays while the caller needs it", async () => {
  const granting = (maxConcurrentCalls: number) => {
    const callers = [{ team: "ordering", service: "order", maxConcurrentCalls }];
    return { ...assortment, services: [{ ...catalog, callers }] };
  };
  const dependencies = [{ team: "assortment", service: "catalog", maxConcurrentCalls: 40 }];
  const asking = { ...ordering, services: [{ ...order, dependencies }] };
  expect(await town.refusal("town-ordering", asking)).toEqual([
    '  services[0].dependencies[0].maxConcurrentCalls: is 40, and "catalog" gives it 10: raise it in callers there',
  ]);

  const busy = new Town();
  await busy.update("town", region);
  const called = await busy.update("town-assortment", granting(40));
  const rule = called.resources.find(
    ({ props }) => props.kind === "DestinationRule" && textAt(props, "metadata", "name") === "catalog",
  );
  expect(listAt(rule?.props, "spec", "subsets").at(-1)).toMatchObject({
    name: "standard-40",
    trafficPolicy: { connectionPool: { tcp: { maxConnections: 40 } } },
  });
  await busy.update("town-ordering", asking);
  expect(await busy.refusal("town-assortment", granting(39))).toEqual([
    '  services[0].callers: must let it in with standard, maxConcurrentCalls 40 and 5000 ms: "order" of the team ordering calls "catalog"',
  ]);
});

test("what another stack still calls can't go, nor shut it out", async () => {
  expect(await town.refusal("town-assortment", { ...assortment, services: [{ ...catalog, name: "goods" }] })).toEqual([
    '  services: "order" of the team ordering calls "catalog", which is missing',
  ]);
  expect(await town.refusal("town-assortment", { ...assortment, services: [{ ...catalog, callers: [] }] })).toEqual([
    '  services[0].callers: must let it in with standard and 5000 ms: "order" of the team ordering calls "catalog"',
  ]);
});

test("a preview says who uses what changes", async () => {
  const larger = { ...assortment, services: [{ ...catalog, size: "large" }] };
  const affected = async (sections: object, isPreview: boolean) =>
    (await town.plan("town-assortment", { ...sections }, isPreview)).outputs.affected;
  expect(await affected(larger, true)).toEqual(["service catalog: order of the team ordering"]);
  expect(await affected(assortment, true)).toBeUndefined();
  expect(await affected(larger, false)).toBeUndefined();
});

test("a region can't take away what teams use", async () => {
  const narrow = { ...ofOrdering, bulkheads: ["background"], routes: [] };
  expect(await town.refusal("town", { ...region, services: [{ ...tax, name: "vat" }], teams: [narrow] })).toEqual([
    '  teams: "assortment" is missing, and its stack "town-assortment" runs catalog: destroy it first',
    '  teams[0].routes: its stack uses a route: "/orders" is in none of the team\'s routes',
    "  teams[0].bulkheads: its stack uses standard",
    '  services: "order" of the team ordering calls "tax", which is missing',
  ]);
  const { teams, ...alone } = region;
  expect(await town.refusal("town", alone)).toEqual([
    ...teams.map(({ name }) => expect.stringContaining(`  teams: "${name}" is missing`) as unknown),
    expect.stringContaining("services[0].callers[0].team"),
  ]);
});

test("a team's namespace stays with its volumes, unless the region's data may be deleted", async () => {
  const retained = async (sections: object) =>
    (await town.plan("town", { ...region, ...sections })).resources
      .filter(({ type, retainOnDelete }) => type.endsWith(":Namespace") && retainOnDelete)
      .map(({ name }) => name)
      .sort();
  expect(await retained({ allowDataDeletion: false })).toEqual([
    "shop-assortment-namespace",
    "shop-ordering-namespace",
  ]);
  expect(await retained({ allowDataDeletion: true })).toEqual([]);
});

test("a team's volumes are protected until its own file allows their deletion", async () => {
  const services = [{ ...order, replicas: 1, volumes: [{ path: "/data", gibibytes: 1 }] }];
  const claim = async (sections: object) =>
    (await town.plan("town-ordering", { ...ordering, services, ...sections })).resources.find(({ type }) =>
      type.endsWith(":PersistentVolumeClaim"),
    );
  expect(await claim({})).toMatchObject({ isProtected: true, retainOnDelete: true });
  expect(await claim({ allowDataDeletion: true })).toMatchObject({ isProtected: false, retainOnDelete: false });
});

test("two teams can't have one path at a host, stack, name or client", async () => {
  const route = { path: "/orders", hosts: ["eu.example.com"] };
  const third = { name: "third", stack: "town-ordering", routes: [route], clients: [{ service: "tax" }] };
  const fourth = { name: "third", routes: [{ ...route, hosts: ["us.example.com"] }], clients: [{ service: "tax" }] };
  const gateway = { ...region.gateway, hosts: ["*.example.com", "eu.example.com", "us.example.com"] };
  const teams = [ofAssortment, ofOrdering, third, fourth];
  expect(await town.refusal("town", { ...region, gateway, teams })).toEqual([
    '  teams[2].stack: "town-ordering" is that of teams[1]',
    '  teams[2].clients[0].service: "tax" is that of services[0]',
    '  teams[2].routes[0].path: "/orders" is that of teams[1].routes[0]',
    '  teams[3].name: "third" has the namespace of teams[2]',
    '  teams[3].clients[0].service: "tax" is that of teams[2].clients[0]',
    '  teams[3].routes[0].path: "/orders" is that of teams[1].routes[0]',
    '  teams[1].routes: its stack uses a route: "/orders" is that of the team third',
  ]);
});

test.each([
  [
    "it is not there yet",
    undefined,
    '"other" has not been updated yet: do that first. For a plan or a rehearsal, run `omega-platform rehearse up` for it on this machine (docs/guides/teams.md)',
  ],
  ["it is older", { outputsVersion: 1 }, '"other" names no teams, or was updated by an older release'],
  ["it is newer", { outputsVersion: 2 }, '"other" was updated by a newer release of the platform'],
  ["it is destroyed", {}, '"other" runs nothing now'],
])("a region that can't be joined is one error: %s", async (_, outputs, reason) => {
  if (outputs !== undefined) town.outputs.other = outputs;
  const errors = await town.refusal("town-ordering", { ...ordering, platform: "other" });
  expect(errors).toEqual([expect.stringContaining(`  platform: ${reason}`)]);
});

test("a region and its teams can be of several projects", async () => {
  const others = new Town();
  const stackOf = (project: string) => [
    { ...ofAssortment, stack: `${project}assortment` },
    { ...ofOrdering, stack: `${project}ordering` },
  ];
  const of = (sections: object) => ({ ...sections, platform: "region/dev" });
  // The tests' own project is omega.
  others.outputs["region/dev"] = (await others.plan("dev", { ...region, teams: stackOf("omega/") })).outputs;
  await others.update("assortment", of(assortment));
  await others.update("ordering", of(ordering));
  expect(others.read).toEqual(new Set(["region/dev", "ordering", "assortment"]));

  // Without a project it is the region's.
  others.outputs["region/dev"] = (await others.plan("dev", { ...region, teams: stackOf("") })).outputs;
  expect(await others.refusal("ordering", of(ordering))).toEqual([
    '  platform: omega:teams of "region/dev" has no team whose stack is "omega/ordering"',
  ]);
});

test("a team's stack that is newer is one error in those that read it", async () => {
  const known = town.outputs["town-assortment"];
  town.outputs["town-assortment"] = { ...known, outputsVersion: 2 };
  const reason = '"town-assortment" was updated by a newer release of the platform: take that release here too';
  expect(await town.refusal("town-ordering", ordering)).toEqual([`  platform: ${reason}`]);
  expect(await town.refusal("town", region)).toEqual([`  teams: ${reason}`]);
  town.outputs["town-assortment"] = { ...known };
});

test("with 40 teams a team's plan reads no more than before: the region, itself, and whom it calls", async () => {
  const further = Array.from({ length: 38 }, (_, index) => ({
    name: `team-${index}`,
    routes: [{ path: `/${index}` }],
  }));
  await town.update("town", { ...region, teams: [...region.teams, ...further] });
  expect(town.read.size).toBe(41);
  await town.update("town-ordering", ordering);
  expect(town.read).toEqual(new Set(["town", "town-ordering", "town-assortment"]));
});

test("a service of a team keeps its stores until the region's file says that it needs none", async () => {
  const topics = [{ name: "orders", events: ["order.*"] }];
  const withClients = (clients: object[]) => ({
    ...region,
    events: { topics },
    teams: [ofAssortment, { ...ofOrdering, clients }],
  });
  await town.update("town", withClients([{ service: "order", publishes: ["order.placed"] }]));
  expect(await town.refusal("town", withClients([]))).toEqual([
    '  teams[1].clients: its stack runs "order", which has stores: keep { service: order } if it needs none any more',
  ]);
  expect(await town.refusal("town", withClients([{ service: "order" }]))).toEqual([]);
});
