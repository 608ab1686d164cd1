import { waitContainerName } from "../../components/service/startup-wait";
import type { Stack } from "../../stack-file/stack";
import { ObjectPatches } from "../../stacks/patches/objects";
import { evaluate } from "../policies/evaluate";
import { errorsOf, image, objectOf, objectsOf, planOf } from "./extended";
import { assortment, region } from "./teams/sections";

const web = { name: "web", image, configuration: { URL: "$(HOST)/a", HOST: "h" } };
const services = [web, { name: "worker", image, port: "none", dependencies: [{ service: "web" }] }];
const ofContainer = (container: object) => ({ spec: { template: { spec: { containers: [container] } } } });

test("patches and charts change what they name, and the policies see the result", async () => {
  const rule = { to: [{ ipBlock: { cidr: "10.1.2.3/32" } }] };
  const plan = await planOf({
    services,
    jobs: [{ name: "migrate", image, runs: "before-update" }],
    patches: [
      { kind: "Deployment", patch: { spec: { minReadySeconds: 5 } } },
      { kind: "Deployment", name: "web", patch: { spec: { minReadySeconds: 20, progressDeadlineSeconds: null } } },
      {
        kind: "Deployment",
        name: "web",
        patch: ofContainer({
          name: "web",
          env: [{ name: "URL", $patch: "delete" }],
          securityContext: { privileged: true },
        }),
      },
      {
        kind: "Service",
        name: "web",
        namespace: "own",
        patch: { spec: { ports: [{ port: 8080, appProtocol: "http" }] } },
      },
      { kind: "Service", namespace: "own", patch: { metadata: { annotations: { team: "a" } } } },
      { kind: "Job", name: "migrate", patch: { spec: { ttlSecondsAfterFinished: 60 } } },
      { kind: "NetworkPolicy", name: "web", patch: [{ op: "add", path: "/spec/egress/-", value: rule }] },
      { kind: "VirtualService", name: "web", patch: [{ op: "replace", path: "/spec/http/0/timeout", value: "9s" }] },
    ],
    charts: {
      istiod: {
        version: "1.31.5",
        values: {
          pilot: { autoscaleMin: 3, env: { ENABLE_NATIVE_SIDECARS: null }, cpu: { targetAverageUtilization: null } },
        },
      },
    },
  });
  const { spec } = objectOf(plan, "Deployment", "web");
  expect([spec.minReadySeconds, objectOf(plan, "Deployment", "worker").spec.minReadySeconds]).toEqual([20, 5]);
  expect(spec).not.toHaveProperty("progressDeadlineSeconds");
  expect(spec.template.spec.containers).toMatchObject([{ image, securityContext: { readOnlyRootFilesystem: true } }]);
  expect(spec.template.spec.containers[0].env.map(({ name }: { name: string }) => name)).toEqual(["OMEGA_SERVICE"]);
  expect(objectOf(plan, "Service", "web")).toMatchObject({
    metadata: { annotations: { team: "a" } },
    spec: { ports: [{ port: 8080, appProtocol: "http", name: expect.any(String) }] },
  });
  expect(objectsOf(plan, "Job")).toMatchObject([{ spec: { ttlSecondsAfterFinished: 60 } }]);
  expect(objectOf(plan, "NetworkPolicy", "web").spec.egress.slice(3)).toEqual([rule]);
  expect(objectOf(plan, "VirtualService", "web").spec.http[0].timeout).toBe("9s");

  expect(objectsOf(plan, "Release").map(({ version }) => version)).toEqual(["1.31.5", "1.31.5", "1.31.5"]);
  const { pilot } = objectOf(plan, "Release", "istio-istiod").values;
  expect(pilot).toMatchObject({ autoscaleMin: 3, cni: { enabled: true }, cpu: { targetAverageUtilization: null } });
  expect(Object.keys(pilot.env)).toEqual(["PILOT_JWT_PUB_KEY_REFRESH_INTERVAL"]);

  expect(evaluate(plan.resources).map(({ path }) => path)).toContain(
    "spec.template.spec.containers[0].securityContext.privileged",
  );
});

describe("a patched Job", () => {
  const sections = {
    database: { engine: "postgres" },
    services: [{ ...web, database: {} }],
    jobs: [
      { name: "migrate", like: "web", runs: "before-update" },
      { name: "seed", image, runs: "once" },
    ],
  };
  async function namesWith(...patches: object[]): Promise<string[]> {
    const plan = await planOf({ ...sections, patches });
    return objectsOf(plan, "Job").map(({ metadata }) => metadata.name);
  }
  const renamed = (before: string[], after: string[]) =>
    after.filter((name) => !before.includes(name)).map((name) => name.replace(/-(\w{10}|\w{16})$/, ""));
  const retries = (backoffLimit: number) => ({ spec: { backoffLimit } });
  let unpatched: string[];
  beforeAll(async () => {
    unpatched = await namesWith();
  });

  test.each([
    [{ kind: "Job", name: "migrate", namespace: "own" }, retries, ["migrate"]],
    [
      { kind: "Job", name: "database-setup" },
      (value: number) => [{ op: "replace", path: "/spec/backoffLimit", value }],
      ["database-setup"],
    ],
    [{ kind: "ConfigMap", name: "migrate" }, (value: number) => ({ data: { HOST: String(value) } }), ["migrate"]],
    [{ kind: "Job" }, (value: number) => ({ metadata: { labels: { team: String(value) } } }), []],
    [{ kind: "Job", name: "seed" }, retries, []],
  ])("gets a new name if a patch of %j must run it again", async (target, patchWith, expected) => {
    const first = await namesWith({ ...target, patch: patchWith(7) });
    expect(renamed(unpatched, first)).toEqual(expected);
    expect(renamed(first, await namesWith({ ...target, patch: patchWith(8) }))).toEqual(expected);
  });
});

describe("patched data", () => {
  const files = [{ path: "/etc/web.conf", text: "a" }];
  const sections = {
    services: [
      { ...web, files },
      { name: "other", image: "other:1", configuration: { A: "a" } },
    ],
    jobs: [
      { name: "migrate", like: "web", runs: "before-update" },
      { name: "clean", image, runs: "after-update" },
    ],
    secrets: { web: { TOKEN: "a" } },
  };
  /** The pods of each Deployment and Job, by its container's name. */
  async function podsWith(...patches: object[]): Promise<Record<string, string>> {
    const plan = await planOf({ ...sections, patches });
    const templates = ["Deployment", "Job"].flatMap((kind) => objectsOf(plan, kind)).map(({ spec }) => spec.template);
    return Object.fromEntries(templates.map((each) => [each.spec.containers[0].name, JSON.stringify(each)]));
  }
  const changed = (before: Record<string, string>, after: Record<string, string>) =>
    Object.keys(before)
      .filter((name) => before[name] !== after[name])
      .sort();
  const setting = (field: string, key: string) => (value: string) => ({ [field]: { [key]: value } });

  test.each([
    [{ kind: "ConfigMap", name: "web" }, setting("data", "HOST"), ["clean", "web"]],
    [{ kind: "ConfigMap", name: "web.files" }, setting("data", "0-web.conf"), ["clean", "web"]],
    [{ kind: "ConfigMap", name: "migrate", namespace: "own" }, setting("data", "HOST"), ["migrate"]],
    [{ kind: "ConfigMap", name: "other" }, (value: string) => [{ op: "replace", path: "/data/A", value }], ["other"]],
    [{ kind: "ConfigMap" }, setting("data", "B"), ["clean", "migrate", "other", "web"]],
    [{ kind: "Secret", name: "web.secrets" }, setting("stringData", "TOKEN"), ["web"]],
    [{ kind: "ConfigMap" }, (value: string) => ({ metadata: { labels: { team: value } } }), []],
  ])("of %j replaces the pods that read it, and no others", async (target, patchWith, readers) => {
    const [none, first] = [await podsWith(), await podsWith({ ...target, patch: patchWith("first") })];
    expect(changed(none, first)).toEqual(readers);
    expect(changed(first, await podsWith({ ...target, patch: patchWith("second") }))).toEqual(readers);
  });

  test("in another order restarts nothing", async () => {
    const withData = (data: object) => podsWith({ kind: "ConfigMap", name: "web", patch: { data } });
    expect(await withData({ A: "a", B: "b" })).toEqual(await withData({ B: "b", A: "a" }));
  });
});

test.each([
  [{ metadata: { labels: { "omega-platform/environment": "shop" } } }],
  [{ metadata: { labels: null } }],
  [[{ op: "replace", path: "/metadata/labels", value: { team: "a" } }]],
])("production stays production after the patch %j of all namespaces", async (patch) => {
  const database = { engine: "postgres", postgres: { highAvailability: false } };
  const sections = { environment: "prod", database, services: [{ ...web, database: {} }] };
  const judged = async (patches: object[]) => {
    const plan = await planOf({ ...sections, patches });
    const labels = objectsOf(plan, "Namespace").map(({ metadata }) => [
      metadata.name,
      metadata.labels?.["omega-platform/environment"],
    ]);
    return { labels: Object.fromEntries(labels), policies: evaluate(plan.resources).map(({ policy }) => policy) };
  };
  const [plain, patched] = [await judged([]), await judged([{ kind: "Namespace", patch }])];
  expect(plain.labels).toMatchObject({ own: "prod", "cert-manager": undefined });
  expect(patched.labels).toEqual(plain.labels);
  expect(plain.policies).not.toEqual([]);
  expect(patched.policies).toEqual(expect.arrayContaining(plain.policies));
});

test("what matches nothing is an error", async () => {
  const patch = { spec: { paused: true } };
  const patches = [
    { kind: "Deployment", name: "wbe", patch },
    { kind: "Deploymnt", patch },
    { kind: "Deployment", name: "web", patch: [{ op: "remove", path: "/spec/template/spec/containers/1/env" }] },
  ];
  expect(await errorsOf(planOf({ services: [web], patches, charts: { keda: { version: "2.22.0" } } }))).toEqual([
    expect.stringMatching(/^patches\[2\].patch\[0\].path: Deployment web has no "1" there/),
    "patches[0]: matches nothing, because no Deployment has the name wbe: did you mean web?",
    "patches[1]: matches nothing, because the stack has no Deploymnt: did you mean Deployment?",
    "charts.keda: isn't installed by this stack: remove it",
  ]);
});

test("a patch can't rename an object, or be empty", async () => {
  const patches = [
    { metadata: { name: "b" } },
    [{ op: "remove", path: "/metadata" }],
    {},
    [{ op: "add", path: "/spec/a" }],
    "spec: {}",
  ];
  expect(await errorsOf(planOf({ services, patches: patches.map((patch) => ({ kind: "Service", patch })) }))).toEqual([
    expect.stringMatching(/^patches\[4\].patch: must be a map/),
    expect.stringMatching(/^patches\[0\].patch: can't change metadata.name/),
    expect.stringMatching(/^patches\[1\].patch: can't change metadata,/),
    expect.stringMatching(/^patches\[2\].patch: is empty/),
    "patches[3].patch[0].value: is missing: add needs it",
  ]);
});

test("a team patches its own objects, but not what its region limits", async () => {
  const { outputs } = await planOf(
    { ...region, cluster: { source: "existing", cidrs: ["11.0.0.0/8"] } },
    {},
    {},
    "town",
  );
  const ofTeam = (more: object) => planOf({ ...assortment, ...more }, {}, { town: outputs }, "town-assortment");
  const plan = await ofTeam({
    services: [{ ...assortment.services[0], egress: "public" }],
    patches: [
      { kind: "Deployment", patch: { metadata: { labels: { replicas: "few" } }, spec: { minReadySeconds: 9 } } },
    ],
  });
  expect(objectsOf(plan, "Deployment")).toMatchObject([{ spec: { minReadySeconds: 9 } }]);
  // The region's ranges hold for it too.
  expect(JSON.stringify(objectOf(plan, "NetworkPolicy", "catalog.egress"))).toMatch(
    /"8.0.0.0\/7"}},{"ipBlock":{"cidr":"12.0.0.0/,
  );

  const patches = [
    { kind: "Deployment", patch: { spec: { template: { spec: { priorityClassName: "system-node-critical" } } } } },
    { kind: "Deployment", patch: [{ op: "replace", path: "/spec", value: { replicas: 500 } }] },
    { kind: "HTTPRoute", patch: [{ op: "replace", path: "/spec/rules/0/matches/0/path/value", value: "/" }] },
    { kind: "Service", patch: { spec: { type: "LoadBalancer" } } },
  ];
  expect(await errorsOf(ofTeam({ patches, charts: {} }))).toEqual([
    'charts: comes from the stack "town": leave it out',
    ...["priorityClassName", "replicas", "spec", "type"].map((field, index) =>
      expect.stringContaining(`patches[${index}].patch: can't change ${field} of a team's`),
    ),
  ]);
});

test("a patch by an index that the platform's init container has shifted is named", () => {
  const warn = jest.spyOn(console, "warn").mockImplementation(() => undefined);
  const warningsOf = (names: string[], index: string) => {
    const object = { spec: { initContainers: names.map((name) => ({ name, image })) } };
    const patch = [{ op: "replace" as const, path: `/spec/initContainers/${index}/image`, value: image }];
    warn.mockClear();
    new ObjectPatches([{ kind: "Pod", patch }], {} as Stack).applyTo("Pod", object, {});
    return warn.mock.calls.join();
  };
  expect(warningsOf([waitContainerName, "assets"], "0")).toMatch(
    /patches\[0\].* is wait-for-connections.* it was assets/,
  );
  expect(warningsOf([waitContainerName, "assets"], "1")).toBe("");
  expect(warningsOf(["schema", "assets"], "0")).toBe("");
  warn.mockRestore();
});

test.each([
  ["registry.example.com/vitess/lite:v24.0.4", /library\/node:/, /^registry.example.com/],
  ["registry.example.com/node:24", /^registry.example.com/, /vitess\/lite:/],
])("the patched image %s goes to the container of Vitess' Job that can use it", async (value, main, copying) => {
  const tables = [{ name: "orders", columns: [{ name: "id", type: "identifier" }], primaryKey: ["id"] }];
  const vitess = {
    zones: { default: ["a", "b", "c"] },
    backups: { buckets: { default: { bucket: "backups", region: "us-east-1" } } },
  };
  const patch = [{ op: "replace", path: "/spec/template/spec/containers/0/image", value }];
  const plan = await planOf({
    services: [{ name: "web", image, database: { keyspace: "shop" } }],
    database: { engine: "vitess", keyspaces: [{ name: "shop", tables }], vitess },
    patches: [{ kind: "Job", name: "database-migration", patch }],
  });
  const job = objectsOf(plan, "Job").find(({ metadata }) => metadata.name.startsWith("database-migration"));
  expect(job.spec.template.spec).toMatchObject({
    containers: [{ image: expect.stringMatching(main) }],
    initContainers: [{ image: expect.stringMatching(copying) }],
  });
});

test.each([
  ["Deployment", ["spec", "template", "spec"]],
  ["CronJob", ["spec", "jobTemplate", "spec", "template", "spec"]],
])(
  "a patch that removes runAsUser from the pod of a %s gives only the platform's init container a user",
  (kind, path) => {
    const around = (pod: object) => path.reduceRight((inner, field) => ({ [field]: inner }), pod);
    const own = { name: "assets" };
    const object = around({ securityContext: { runAsUser: 1 }, initContainers: [{ name: waitContainerName }, own] });
    const patch = [{ op: "remove" as const, path: `/${path.join("/")}/securityContext/runAsUser` }];
    const waiting = { name: waitContainerName, securityContext: { runAsUser: 65_532 } };
    expect(new ObjectPatches([{ kind, patch }], {} as Stack).applyTo(kind, { ...object }, {})).toEqual(
      around({ securityContext: {}, initContainers: [waiting, own] }),
    );
  },
);
