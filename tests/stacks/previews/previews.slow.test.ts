import fc from "fast-check";
import { isHost, isLabel } from "../../../components/gateway/route-problems";
import { loadPureRules } from "../../../cli/plan/policy-pack";
import type { PreviewParent } from "../../../stacks/configuration/platform-config";
import { previewHost, previewNamespace } from "../../../stacks/previews/names";
import { project } from "../project";

const routes = [{ path: "/", isPublic: true }, { path: "/admin" }];
const web = { name: "web", image: "example.com/web:1.0.0", routes, replicas: { min: 6, max: 20 } };
const gateway = {
  hosts: ["shop.example.com", "api.example.com"],
  sources: ["internet"],
  authentication: { issuer: "https://id.example.com", audiences: ["shop"], jwksUri: "https://id.example.com/keys" },
  previews: { domain: "preview.example.com" },
};
const staging = { namespace: "shop", gateway, services: [web] };
const preview = { inherits: "staging", preview: true };

/** The errors of a preview, whose parent and own file have these further sections. */
const errorsOf = (ofParent: object, own: object = {}): Promise<string> =>
  project({ staging: { ...staging, ...ofParent }, preview: { ...preview, ...own } })
    .plan("pr-12")
    .then(() => "", String);

test("a consumer that scales to zero has fixed replicas in a preview, which needs no KEDA", async () => {
  const worker = { name: "worker", image: web.image, publishes: ["order.*"], consumes: ["order.created"] };
  const ofParent = {
    events: { topics: [{ name: "orders", events: ["order.*"] }] },
    services: [{ ...worker, port: "none", replicas: { min: 0, max: 2 } }],
  };
  const { plan } = project({ staging: { ...staging, ...ofParent }, preview });
  const made = await plan("pr-12", { staging: (await plan("staging", {}, false)).outputs }, false);
  expect(made.objects("ScaledObject")).toEqual([]);
  expect(made.objects("Deployment")).toMatchObject([{ spec: { replicas: 2 } }]);
}, 60_000);

describe("beside a stack with a gateway", () => {
  const { plan } = project({ staging, preview });
  let parent: Awaited<ReturnType<typeof plan>>;
  let made: typeof parent;
  beforeAll(async () => {
    parent = await plan("staging", {}, false);
    made = await plan("pr-12", { staging: parent.outputs }, false);
  }, 60_000);

  test("all that a pull request creates is in its own namespace, and small", () => {
    expect(made.outputs).toMatchObject({ namespace: "shop-pr-12", url: "https://pr-12.preview.example.com" });
    const places = made.resources
      .filter(({ type }) => !/^(omega|pulumi):/.test(type))
      .map(({ props }) => props.metadata as { name: string; namespace?: string })
      .map(({ name, namespace = name }) => namespace);
    expect(new Set(places)).toEqual(new Set(["shop-pr-12"]));
    expect(made.objects("Deployment")).toMatchObject([{ spec: { replicas: 2 } }]);
    expect(JSON.stringify(made.objects("ConfigMap"))).toContain('"PREVIEW_HOST":"pr-12.preview.example.com"');
    expect(made.warnings).not.toMatch(/inherits|namespace:/);
  });

  test("its routes attach to the listener that admits its namespace, and that has no other hosts", () => {
    const [{ spec }] = parent.objects("Gateway") as [{ spec: { listeners: Record<string, unknown>[] } }];
    const matchLabels = { "omega-platform/preview-gateway": "shop-gateway" };
    expect(spec.listeners.find(({ name }) => name === "previews")).toMatchObject({
      hostname: "*.preview.example.com",
      allowedRoutes: { namespaces: { selector: { matchLabels } } },
    });
    expect(made.objects("Namespace")).toMatchObject([{ metadata: { labels: matchLabels } }]);
    const route = {
      parentRefs: [{ name: "gateway", namespace: "shop-gateway", sectionName: "previews" }],
      hostnames: ["pr-12.preview.example.com", "api--pr-12.preview.example.com"],
    };
    expect(made.objects("HTTPRoute")).toMatchObject([{ spec: route }, { spec: route }]);
  });

  test("a protected route needs the header that the gateway sets for a verified token", () => {
    expect(JSON.stringify(parent.objects("RequestAuthentication"))).toMatch(/"claim":"iss"/);
    const denied = made.objects("AuthorizationPolicy").filter((each) => JSON.stringify(each).includes("DENY"));
    const when = [
      { key: "request.headers[x-omega-issuer]", notValues: ["*"] },
      { key: "request.headers[x-omega-needs-token]", values: ["*"] },
    ];
    expect(denied).toMatchObject([{ spec: { rules: [{ when }] } }]);
  });

  test("both pass the policy pack", async () => {
    const { evaluate } = await loadPureRules();
    for (const { resources } of [parent, made]) expect(evaluate(resources, undefined)).toEqual([]);
  });

  test("a plan needs no update of the parent, and an update does", async () => {
    const reason = "inherits: the stack staging runs nothing yet";
    const early = await plan("pr-12");
    expect(early.outputs.url).toBe(made.outputs.url);
    expect(early.warnings).toContain(reason);
    await expect(plan("pr-12", {}, false)).rejects.toThrow(reason);
    const older = { staging: { ...parent.outputs, previews: undefined } };
    await expect(plan("pr-12", older, false)).rejects.toThrow("runs without its gateway.previews");
  });

  test("an operator that the parent runs without is refused", async () => {
    const withCache = project({ staging: { ...staging, cache: {} }, preview });
    await expect(withCache.plan("pr-12", { staging: parent.outputs })).rejects.toThrow("needs Dragonfly's operator");
  });

  test("a team's preview is on its region's gateway, under the team's name", async () => {
    const team = project({ staging: { platform: "region/dev", services: [web] }, preview });
    const { outputs } = await team.plan("pr-12", {
      staging: { namespace: "shop-orders", team: "orders", platform: "region/dev" },
      "region/dev": parent.outputs,
    });
    expect(outputs).toMatchObject({ namespace: "shop-orders-pr-12", url: "https://orders-pr-12.preview.example.com" });
  });
});

test("beside EKS and RDS a preview gets a small PostgreSQL in the cluster, on volumes that go with it", async () => {
  const { plan } = project({
    staging: {
      ...staging,
      scope: "single",
      environment: "prod",
      cluster: { source: "eks" },
      regions: [{ name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" }],
      database: { engine: "postgres", size: "large", gibibytes: 500, postgres: { highAvailability: true } },
      services: [{ ...web, database: {} }],
    },
    preview,
  });
  const parent = await plan("staging", {}, false);
  expect(JSON.stringify(parent.objects("Release"))).toContain("cloudnative-pg");
  expect(parent.objects("StorageClass")).toContainEqual(
    expect.objectContaining({ metadata: { name: "previews" }, reclaimPolicy: "Delete" }),
  );
  const { objects, resources } = await plan("pr-12", { staging: parent.outputs }, false);
  expect(resources.filter(({ type }) => /^aws:|:Release$/.test(type))).toEqual([]);
  expect(objects("Cluster")).toMatchObject([
    { metadata: { namespace: "shop-pr-12-database" }, spec: { instances: 1, storage: { storageClass: "previews" } } },
  ]);
  expect(JSON.stringify(objects("Cluster"))).not.toContain("500Gi");
  const provider = resources.find(({ type }) => type === "pulumi:providers:kubernetes");
  expect(provider?.props.kubeconfig).toBe(parent.outputs.kubeconfig);
  const { evaluate } = await loadPureRules();
  expect(evaluate(resources, undefined)).toEqual([]);
}, 60_000);

describe("its parent's data", () => {
  const external = {
    engine: "external",
    keyspaces: [{ name: "app" }],
    external: {
      product: "planetscale",
      dialect: "mysql",
      writerHost: "db.example.com",
      username: "app",
      password: { name: "db", key: "password" },
      connectionBudget: 100,
    },
  };
  const reaching = {
    ...web,
    externalHosts: [{ host: "api.psp.example" }],
    awsPolicies: ["arn:aws:iam::123456789012:policy/uploads"],
    configuration: { CACHE: "redis://:x@cache.example.com:6379", FILES: "s3://uploads", OWN: "postgres://db/app" },
  };

  test("each inherited way to it is refused, all at once", async () => {
    const errors = await errorsOf({ services: [reaching], database: external, cache: { engine: "elasticache" } });
    const paths = [...errors.matchAll(/^ {2}(\S+): .*must not reach its parent's data/gm)].map(([, path]) => path);
    expect(paths.sort()).toEqual([
      "cache.engine",
      "database.engine",
      ...["awsPolicies", "configuration.CACHE", "configuration.FILES", "externalHosts"].map(
        (key) => `services[0].${key}`,
      ),
    ]);
    expect(errors).toContain("Pulumi.preview.yaml has");
  });

  test("unless the preview's file names or removes it", async () => {
    const configuration = { CACHE: "redis://previews.example.com", FILES: null };
    const own = {
      database: { ...external, external: { ...external.external, writerHost: "previews.example.com" } },
      servicePatches: { web: { externalHosts: [{ host: "sandbox.psp.example" }], awsPolicies: null, configuration } },
    };
    expect(await errorsOf({ services: [reaching], database: external }, own)).toBe("");
  });

  test("what Pulumi.yaml gives to all stacks isn't the preview's own", async () => {
    const config = { "omega:namespace": "shop", "omega:database": { value: external } };
    const { plan } = project({ "": JSON.stringify({ name: "shop", config }), staging, preview });
    const errors = await plan("pr-12").then(() => "", String);
    expect(errors).toContain("database.engine: is external");
    expect(errors).not.toContain("namespace:");
  });

  test("without a mesh both namespaces must be closed", async () => {
    const plain = { services: [{ ...web, routes: [] }] };
    await expect(project({ staging: plain, preview }).plan("pr-1")).rejects.toThrow("every pod may connect");
    const networkPolicy = { enabled: true, allowedCidrs: ["10.0.0.0/8"] };
    const { objects, outputs } = await project({ staging: { ...plain, networkPolicy }, preview }).plan("pr-1");
    expect(outputs.namespace).toBe("staging-pr-1");
    expect(objects("NetworkPolicy")).toMatchObject([{ spec: { ingress: [{ from: [{ podSelector: {} }] }] } }]);
  });
});

test.each([
  [{}, { namespace: "shop" }, "namespace: isn't for a preview"],
  [{}, { inherits: undefined }, "preview: needs inherits"],
  [{ gateway: { ...gateway, previews: undefined } }, {}, "set gateway.previews.domain in the stack staging"],
  [{ gateway: { ...gateway, authentication: undefined } }, {}, "routes[1].isPublic: is false"],
])("with the parent's %j and its own %j it is refused", async (ofParent, own, reason) => {
  expect(await errorsOf(ofParent, own)).toContain(reason);
});

test.each([
  [{ hosts: ["*.example.com"] }, "gateway.previews.domain: .* overlaps"],
  [{ hosts: ["a.preview.example.com"] }, "gateway.previews.domain: .* overlaps"],
  [{ previews: { domain: "*.example.org" } }, "gateway.previews.domain: .* without a star"],
  [{ certificateSecret: "tls" }, "gateway.previews.certificateSecret: is missing"],
  [{ acme: { email: "a@example.com" } }, "cloudflareToken: is missing: a certificate for a wildcard"],
])("a gateway with previews and %j is refused", async (change, reason) => {
  const { plan } = project({ staging: { ...staging, gateway: { ...gateway, ...change } } });
  await expect(plan("staging")).rejects.toThrow(new RegExp(reason));
});

test("two stacks never share a namespace or a host, however long their names are", () => {
  const stack = fc.stringMatching(/^pr-[a-zA-Z0-9._-]{1,70}$/);
  const label = fc.stringMatching(/^[a-z][a-z0-9]{0,62}$/);
  fc.assert(
    fc.property(label, stack, fc.constantFrom("1", "-", ".", "A"), (namespace, one, end) => {
      const parent = { namespace, team: namespace, previews: { gateway: { domain: "a.example", hosts: [] } } };
      const [first, second] = [one, one + end].map((each) => ({
        namespace: previewNamespace(parent, each),
        host: String(previewHost(parent as unknown as PreviewParent, each, `${namespace}.example`)),
      }));
      expect(isLabel(`${first?.namespace}-database`) && isHost(first?.host ?? "")).toBe(true);
      expect(first?.namespace).not.toBe(second?.namespace);
      expect(first?.host).not.toBe(second?.host);
    }),
    { seed: 39 },
  );
});
