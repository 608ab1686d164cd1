import { mkdirSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { checkedStack } from "../../cli/plan/stack-checks";
import { stackIn } from "../../cli/plan/stack-file";
import { lineOf } from "../../stack-file/errors";
import { copyMark } from "../../stack-file/project";
import { project, writtenStack } from "../stacks/project";

const web = { name: "web", image: "example.com/web:1.0.0" };
const encrypted = { secure: "v1:c2FsdA==:Y2lwaGVy" };

test.each([
  ["stackConfigDir", "Pulumi.yaml", "stackConfigDir: stacks", "stacks/Pulumi.$.yaml"],
  ["the ending .yml", "Pulumi.yml", "", "Pulumi.$.yml"],
])("with %s a parent is found, and a secret in plain text is refused", async (_, projectFile, setting, place) => {
  const { folder, plan } = project({
    "": `name: shop\nruntime: nodejs\n${setting}\n`,
    base: { services: [web] },
    dev: { inherits: "base", secrets: { web: { TOKEN: "plain" } } },
  });
  mkdirSync(join(folder, "stacks"));
  renameSync(join(folder, "Pulumi.yaml"), join(folder, projectFile));
  for (const stack of ["base", "dev"])
    renameSync(join(folder, `Pulumi.${stack}.yaml`), join(folder, place.replace("$", stack)));
  await expect(plan("dev")).rejects.toThrow(
    /has 1 error:\n {2}secrets\.web\.TOKEN: isn't encrypted.* \(Pulumi\.dev\.ya?ml:5\)$/,
  );
});

test.each<[string, Record<string, Record<string, unknown> | string>]>([
  ["a mistyped parent", { dev: { inherits: "porduction", services: [web] } }],
  ["a cycle", { dev: { inherits: "base" }, base: { inherits: "dev", services: [web] } }],
  ["a mistyped section", { dev: { services: [web], imgaes: {} } }],
  ["a mistyped key", { dev: { services: [{ ...web, biuld: "./web" }] } }],
  ["a wrong build", { dev: { services: [{ ...web, build: { context: ".", args: "A=1" } }] } }],
  ["a patch of nobody", { dev: { services: [web], servicePatches: { wbe: {} } } }],
  ["a like of nobody", { dev: { services: [web, { name: "worker", like: "wbe" }] } }],
  ["a pin of nobody", { dev: { services: [web], images: { wbe: "1" } } }],
  [
    "a wrong pin in the parent",
    { dev: { inherits: "base", images: {} }, base: { services: [web], images: { "example.com/web": "a b" } } },
  ],
  ["a secret in plain text", { dev: { services: [web], secrets: { web: { TOKEN: "plain" } } } }],
  ["an encrypted setting", { dev: { services: [{ ...web, args: [encrypted] }] } }],
  ["a key outside config", { dev: "omega:services: []\n" }],
])(
  "commands without a program refuse %s with the plan's words",
  async (_, files) => {
    const { folder, plan } = project(files);
    const told = await plan("dev").then(
      () => "planned",
      (error: Error) => error.message,
    );
    expect(told).toMatch(/\(Pulumi\.\w+\.yaml:\d+\)/);
    await expect(checkedStack(folder, "dev")).rejects.toThrow(new Error(told));
  },
  60_000,
);

test("they refuse an empty file too, as a failed export leaves it", async () => {
  await expect(checkedStack(project({ dev: "" }).folder, "dev")).rejects.toThrow(
    "services: is missing: the stack would be empty",
  );
}, 60_000);

test("a value's line is in the file that sets it", () => {
  const { folder } = project({
    "": "name: shop\nconfig:\n  omega:cache:\n    value:\n      size: small\n",
    base: "config:\r  omega:services:\r    - name: web\r      configuration:\r        a.b: 1\r  omega:images: { web: v1 }\r",
    dev: "config:\n  omega:inherits: base\n  omega:images: { db: v1 }\n  omega:servicePatches:\n    web:\n      size: large\n",
  });
  const { located } = stackIn(folder, "dev");
  const paths = [
    "cache.size",
    "services[0].configuration.a.b",
    "services[0].port",
    "services[0].size",
    "images.web",
    "images.db",
    "edge",
  ];
  expect(paths.map((path) => lineOf(located({ path, reason: "x" })))).toEqual([
    "cache.size: x (Pulumi.yaml:5)",
    "services[0].configuration.a.b: x (Pulumi.base.yaml:5)",
    "services[0].port: x (Pulumi.base.yaml:3)",
    "servicePatches.web.size: x (Pulumi.dev.yaml:6)",
    "images.web: x (Pulumi.base.yaml:6)",
    "images.db: x (Pulumi.dev.yaml:3)",
    "edge: x",
  ]);
});

describe("a patch", () => {
  const patched = (services: object[], servicePatches: object, more = {}) =>
    stackIn(project({ base: { services, ...more }, dev: { inherits: "base", servicePatches } }).folder, "dev");

  test.each([
    ["./app", { context: "./app", args: { B: "2" } }],
    [
      { context: "./app", args: ["A=1=1", "SHA"] },
      { context: "./app", args: { A: "1=1", SHA: null, B: "2" } },
    ],
  ])("merges with the short form %j", (build, merged) => {
    expect(patched([{ name: "web", build }], { web: { build: { args: { B: "2" } } } }).images).toMatchObject([
      { build: merged },
    ]);
  });

  test("that has nothing to merge with gets a warning", () => {
    const services = [
      { name: "web", build: "./app", replicas: 3 },
      { name: "worker", like: "web" },
    ];
    const { warnings } = patched(services, { web: { replicas: { max: 9 } }, worker: { build: { target: "worker" } } });
    expect(warnings.map(({ path }) => path)).toEqual(["servicePatches.web.replicas", "servicePatches.worker.build"]);
  });

  test("may replace a pinned image, and a mistyped pin stays an error", () => {
    const swap = { web: { image: "example.com/catcher:1" } };
    expect(patched([web], swap, { images: { "example.com/web": "2" } }).errors).toEqual([]);
    expect(patched([web], swap, { images: { wbe: "2" } }).errors).toMatchObject([{ path: "images.wbe" }]);
  });
});

test("secret variables follow like, except those that a service or job sets itself", () => {
  const { secretVariables } = writtenStack("dev", {
    services: [
      { ...web, configuration: { A: "same" } },
      {
        name: "worker",
        like: "web",
        configuration: { A: "same", B: "own" },
        secrets: [{ variable: "C", secretName: "c", key: "c" }],
      },
    ],
    jobs: [{ name: "migrate", like: "worker" }],
    secrets: { web: { A: encrypted, B: encrypted, C: encrypted }, migrate: { C: encrypted } },
  });
  const pathsOf = (name: string) => Object.values(secretVariables.get(name) ?? {}).map(({ path }) => path);
  expect(["worker", "migrate"].map(pathsOf)).toEqual([["secrets.web.A"], ["secrets.web.A", "secrets.migrate.C"]]);
});

test("a secret variable that a store gives too is refused at its key", async () => {
  const services = [
    { ...web, database: {} },
    { name: "worker", like: "web" },
  ];
  const { plan } = project({
    dev: { database: { engine: "postgres" }, secrets: { web: { DATABASE_URL: encrypted } }, services },
  });
  await expect(plan("dev")).rejects.toThrow(
    /has 1 error:\n {2}secrets\.web\.DATABASE_URL: .* \(Pulumi\.dev\.yaml:6\)$/,
  );
}, 60_000);

test("serviceSecrets as one encrypted text is planned in the form that the services need", async () => {
  const services = [{ ...web, secrets: [{ variable: "KEY", secretName: "psp", key: "key" }] }];
  const { objects } = await project({ dev: { services, serviceSecrets: encrypted } }).plan("dev");
  expect(objects("Secret")).toContainEqual(expect.objectContaining({ metadata: { name: "psp", namespace: "dev" } }));
}, 60_000);

describe("a preview", () => {
  const previewOf = (service: object, own: object = {}) => {
    const dev = { networkPolicy: { enabled: true }, services: [{ ...web, ...service }] };
    const { errors, warnings } = stackIn(
      project({ dev, preview: { inherits: "dev", preview: true, ...own } }).folder,
      "pr-1",
    );
    return { errors: errors.map(({ path }) => path), warnings: warnings.map(({ path }) => path) };
  };
  const sidecar = { name: "proxy", image: "gcr.io/proxy:2", env: [{ name: "DB_HOST", value: "db.shop" }] };
  const reaching = {
    configuration: { DB_HOST: "db.example.com", MODE: "a" },
    args: ["--host", "db.shop"],
    pod: { spec: { containers: [sidecar] } },
  };
  const paths = ["configuration.DB_HOST", "args", "pod"].map((key) => `services[0].${key}`);

  test("names each inherited address, and with strictPreviews it is refused", () => {
    expect(previewOf(reaching)).toEqual({ errors: [], warnings: paths });
    expect(previewOf(reaching, { strictPreviews: true })).toEqual({ errors: paths, warnings: [] });
    expect(previewOf(reaching, { defaultsVersion: "0.6.0" }).errors).toEqual(paths);
    expect(previewOf(reaching, { defaultsVersion: "0.6.0", strictPreviews: false }).errors).toEqual([]);
  });

  test("may name its own, and the names of images and labels are no addresses", () => {
    const pod = { labels: { "acme.com/a": "b" }, spec: { containers: [{ ...sidecar, env: [] }] } };
    const servicePatches = { web: { configuration: { DB_HOST: "previews.example.com" }, args: null } };
    expect(previewOf({ ...reaching, pod }, { servicePatches })).toEqual({ errors: [], warnings: [] });
  });

  test("is checked for the parts of a pod that its patch leaves", () => {
    const pod = { spec: { volumes: [{ name: "shared", csi: { driver: "efs.csi.aws.com" } }] } };
    const errorsWith = (patch: object) => previewOf({ pod }, { servicePatches: { web: { pod: patch } } }).errors;
    expect(errorsWith({ labels: { a: "b" } })).toEqual(["services[0].pod.spec.volumes"]);
    expect(errorsWith({ spec: { volumes: [] } })).toEqual([]);
  });
});

test("a pull request's stack is written in its own file, if people have given it one", () => {
  const preview = "config: { omega:inherits: dev, omega:preview: true }";
  const { folder } = project({ dev: {}, preview, "pr-1": preview, "pr-2": copyMark + preview });
  const files = ["pr-1", "pr-2", "pr-3"].map((name) => basename(stackIn(folder, name).layers[0].file));
  expect(files).toEqual(["Pulumi.pr-1.yaml", "Pulumi.preview.yaml", "Pulumi.preview.yaml"]);
});

test("an inherited image gets a warning if this stack's node pool needs another build", () => {
  const clusterOn = (architecture: string) => ({ nodePools: [{ name: "cheap", architecture }] });
  const { folder } = project({
    base: {
      cluster: clusterOn("arm64"),
      services: [{ name: "web", build: ".", nodePool: "cheap" }],
      images: { web: "a/web:1" },
    },
    same: { inherits: "base" },
    other: { inherits: "base", cluster: clusterOn("amd64") },
  });
  expect(["same", "other"].map((name) => stackIn(folder, name).borrowed.length)).toEqual([0, 1]);
});
