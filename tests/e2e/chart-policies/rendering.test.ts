/** The inputs of a release, with the real Helm. The variable TEST_HELM names another one than the toolchain's. */

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { asset } from "@pulumi/pulumi";
import { withBaseline } from "../../../policies/baseline";
import { Charts } from "../../../policies/helm";
import type { HelmSettings } from "../../../policies/pack/helm-settings";
import * as rules from "../../../policies/rules";
import { provideTools } from "../../harness/tools";
import { productionValues, promises, writeChart } from "./blog";
import { serve, type Served } from "./served";

jest.setTimeout(120_000);

const root = fs.mkdtempSync(join(tmpdir(), "omega-charts-"));
const [project, served, home] = [join(root, "project"), join(root, "served"), join(root, "home")];
const cache = join(home, "cache/omega-policies/charts");
const before = { ...process.env };
const password = "pass-7Qx!of/the@repository";
const secret = "secret-9Zk-of-the-values";
let helm: string;
let server: Served;
let host: string;
let repositoryOpts: Served["repositoryOpts"];

const write = (file: string, text: string): void => fs.writeFileSync(join(project, file), text, { mode: 0o700 });

beforeAll(async () => {
  helm = process.env.TEST_HELM ?? (await provideTools(["helm"])).helm;
  fs.mkdirSync(home);
  writeChart(join(project, "blog"));
  server = await serve(join(project, "blog"), served, helm, password);
  host = server.host;
  repositoryOpts = { ...server.repositoryOpts, caFile: "ca.crt" };
  fs.copyFileSync(server.repositoryOpts.caFile, join(project, "ca.crt"));
  Object.assign(process.env, { XDG_CACHE_HOME: join(home, "cache"), XDG_CONFIG_HOME: join(home, "config") });
});
beforeEach(() => {
  process.env.OMEGA_HELM = helm;
  server.requests();
  fs.rmSync(cache, { recursive: true, force: true });
});
afterAll(() => {
  server.stop();
  process.env = before;
  fs.rmSync(root, { recursive: true });
});

const type = "kubernetes:helm.sh/v3:Release";
const release = (props: object, name = "blog"): rules.ResourceUnderTest => ({
  type,
  name,
  urn: `urn:pulumi:dev::shop::${type}::${name}`,
  props: { name, chart: "./blog", ...props },
});

const configWith = (settings: Partial<HelmSettings> = {}): rules.PackConfig => ({
  ...promises,
  pack: { enforceVersion: "0.5.0", helm: { render: true, ...settings } },
});

const rendered = (props: object, settings?: Partial<HelmSettings>): Promise<rules.ResourceUnderTest[]> =>
  rules.withCharts([release(props)], configWith(settings), project);

/** The Deployment's properties, or why there is none. */
async function web(props: object, settings?: Partial<HelmSettings>): Promise<unknown> {
  const resources = await rendered(props, settings);
  return resources[0]?.whyUnopened ?? resources.find(({ name }) => name === "blog/blog-web")?.props;
}

const ofVersion = (version: string): object => ({
  spec: { template: { spec: { containers: [{ image: `blog:${version}` }] } } },
});

const tableOf = (resources: rules.ResourceUnderTest[], config = configWith()): string[] =>
  rules
    .workloadsOf(resources, rules.judge(resources, config), config)
    .map(({ name, replicas, health, bulkhead }) => `${name}: ${replicas.status}, ${health.status}, ${bulkhead.status}`);

describe("a local chart", () => {
  test("fails all three checks with its defaults, and the fix names the release's values", async () => {
    const resources = await rendered({});
    expect(tableOf(resources)).toEqual([
      "blog/blog-web: failed, failed, failed",
      "blog/blog-migration: exempt, exempt, exempt",
    ]);
    const verdicts = rules.evaluate(resources, configWith());
    const fix = /^change the values of the Helm release blog\. In what blog\/templates\/deployment\.yaml renders, /;
    for (const verdict of verdicts) {
      expect(verdict).toMatchObject({ level: "mandatory", since: "0.5.0", fix: expect.stringMatching(fix) });
    }
  });

  test("passes with production values", async () => {
    const resources = await rendered({ values: productionValues });
    expect(tableOf(resources)).toContain("blog/blog-web: passed, passed, passed");
    expect(rules.evaluate(resources, configWith())).toEqual([]);
  });

  test("has no hooks with disableWebhooks", async () => {
    expect(tableOf(await rendered({ disableWebhooks: true }))).toEqual(["blog/blog-web: failed, failed, failed"]);
  });

  test.each(["blog", "../served/blog-1.0.0.tgz", join(project, "blog")])("is found as %s", async (chart) => {
    expect(await web({ chart, namespace: "news" })).toMatchObject({ metadata: { namespace: "news" } });
  });

  test("is told the cluster's version and APIs, and has today's built-in kinds", async () => {
    const resources = await rendered({}, { kubeVersion: "1.29.0", apiVersions: ["example.com/v1"] });
    const budget = resources.find((each) => each.type === "kubernetes:policy/v1:PodDisruptionBudget");
    expect(budget?.props).toMatchObject({ metadata: { labels: { kubernetes: "29", monitored: "true" } } });
  });

  test("gets missing dependencies only with dependencyUpdate", async () => {
    const dependencies = [{ name: "blog", version: "1.0.0", repository: "file://../blog" }];
    fs.mkdirSync(join(project, "site"));
    write("site/Chart.yaml", JSON.stringify({ apiVersion: "v2", name: "site", version: "1.0.0", dependencies }));
    expect(await web({ chart: "./site" })).toBe("its chart lacks dependencies");
    expect(await web({ chart: "./site", dependencyUpdate: true })).toMatchObject(ofVersion("1.0.0"));
  });

  test("keeps its baseline under another generated name, but not for fewer replicas", async () => {
    const found = rules.evaluate(await rendered({ name: "blog-0a1b2c3d" }), configWith());
    const baseline = withBaseline(configWith(), found, { reason: "there before", expires: "2999-01-01" });
    expect(found).not.toEqual([]);
    expect(rules.evaluate(await rendered({ name: undefined }), baseline)).toEqual([]);
    const worse = rules.evaluate(await rendered({ values: { replicas: 0 } }), baseline);
    expect(worse.map(({ policy }) => policy)).toEqual(["minimum-replicas"]);
  });
});

describe("a field that no value can set", () => {
  const reasonsOf = async (chart: string, settings?: Partial<HelmSettings>): Promise<unknown[]> => {
    const resources = await rendered({ chart }, settings);
    const rows = rules.workloadsOf(resources, rules.judge(resources, configWith()), configWith());
    return rows.filter(({ name }) => name === "blog/single").map(({ replicas }) => replicas.note ?? replicas.status);
  };

  beforeAll(() => {
    const single = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: single\nspec:\n  replicas: 1\n";
    writeChart(join(project, "own"));
    writeChart(join(project, "copied"));
    write("copied/Chart.yaml", "apiVersion: v2\nname: blog\nversion: 1.0.0\nhome: https://example.com\n");
    for (const folder of ["own", "copied"]) write(`${folder}/templates/single.yaml`, single);
    execFileSync(helm, ["package", "own"], { cwd: project });
    fs.mkdirSync(join(project, "umbrella/charts"), { recursive: true });
    write("umbrella/Chart.yaml", "apiVersion: v2\nname: site\nversion: 1.0.0\nhome: https://example.com\n");
    fs.copyFileSync(join(project, "blog-1.0.0.tgz"), join(project, "umbrella/charts/blog-1.0.0.tgz"));
    for (const folder of ["own", "copied"]) {
      fs.cpSync(join(project, folder), join(project, `around-${folder}/charts/blog`), { recursive: true });
      execFileSync(helm, ["package", folder, "--destination", `around-packed-${folder}/charts`], { cwd: project });
    }
    for (const wrapper of fs.readdirSync(project).filter((name) => name.startsWith("around-"))) {
      write(`${wrapper}/Chart.yaml`, "apiVersion: v2\nname: site\nversion: 1.0.0\n");
    }
    fs.cpSync(join(project, "around-copied"), join(project, "beside-copied"), { recursive: true });
    fs.mkdirSync(join(project, "beside-copied/templates"));
    write("beside-copied/templates/single.yaml", single);
    fs.rmSync(join(project, "beside-copied/charts/blog/templates/single.yaml"));
  });

  test.each([
    ["./blog-1.0.0.tgz", "fixed in its chart"],
    ["./copied", "fixed in its chart"],
    ["./umbrella", "fixed in its chart"],
    ["./around-copied", "fixed in its chart"],
    ["./around-packed-copied", "fixed in its chart"],
    ["./own", "failed"],
    ["./around-own", "failed"],
    ["./around-packed-own", "failed"],
    ["./beside-copied", "failed"],
  ])("of %s is %s", async (chart, expected) => {
    expect(await reasonsOf(chart)).toEqual([expected]);
  });

  test("fails in a release that is editable", async () => {
    expect(await reasonsOf("./blog-1.0.0.tgz", { editable: ["blog"] })).toEqual(["failed"]);
  });
});

describe("what installs a chart", () => {
  const of = (kind: string, props: Record<string, unknown>, name = "blog"): rules.ResourceUnderTest => ({
    type: `kubernetes:${kind}`,
    name,
    urn: `urn:pulumi:dev::shop::kubernetes:${kind}::${name}`,
    props,
  });
  const tableWith = async (...stack: rules.ResourceUnderTest[]): Promise<string[]> =>
    tableOf(await rules.withCharts(stack, configWith(), project));
  const goodRow = "blog/blog-web: passed, passed, passed";
  const publicRepository = (): string => `https://${host}/public`;

  beforeEach(() => (process.env.SSL_CERT_FILE = join(project, "ca.crt")));
  afterEach(() => delete process.env.SSL_CERT_FILE);

  test("is rendered if it is a v4.Chart without children", async () => {
    const chart = of("helm.sh/v4:Chart", { chart: "./blog", values: productionValues });
    const child = { ...of("core/v1:ConfigMap", { data: {} }), parent: chart.urn };
    expect(await tableWith(chart)).toEqual([goodRow]);
    expect(await tableWith(chart, child)).toEqual([]);
  });

  test("is rendered if it is an Application of Argo CD", async () => {
    const parameters = [{ name: "replicas", value: "1" }];
    const helmSource = { valuesObject: productionValues, parameters };
    const source = { repoURL: publicRepository(), chart: "blog", targetRevision: "1.0.0", helm: helmSource };
    const application = of("argoproj.io/v1alpha1:Application", { spec: { source } });
    expect(await tableWith(application)).toContain("blog/blog-web: failed, passed, passed");
  });

  test("is rendered if it is a HelmRelease of Flux, and its objects are checked once in either order", async () => {
    const source = of("source.toolkit.fluxcd.io/v1:HelmRepository", { spec: { url: publicRepository() } }, "charts");
    const chart = { spec: { chart: "blog", version: "1.0.0", sourceRef: { kind: "HelmRepository", name: "charts" } } };
    const helmRelease = of("helm.toolkit.fluxcd.io/v2:HelmRelease", { spec: { chart, values: productionValues } });
    expect(await tableWith(helmRelease, source)).toContain(goodRow);
    for (const order of [
      [source, helmRelease],
      [helmRelease, source],
    ]) {
      const charts = new Charts({ enforceVersion: "latest", helm: { render: true } }, () => [project]);
      const names = order.flatMap((each) => charts.subjectsOf(each)).map(({ name }) => name);
      expect(names.filter((name) => name === "blog/blog-web")).toHaveLength(1);
    }
  });
});

describe("valueYamlFiles", () => {
  test("are merged in their order, below values", async () => {
    write("a, b.yaml", "replicas: 3\ncontainer: { workingDir: /file, tty: yes }");
    const text = new asset.StringAsset("replicas: 4\ncontainer: { workingDir: /text }");
    const valueYamlFiles = [new asset.FileAsset("a, b.yaml"), text];
    expect(await web({ valueYamlFiles, values: { replicas: 5 } })).toMatchObject({
      spec: { replicas: 5, template: { spec: { containers: [{ workingDir: "/text", tty: true }] } } },
    });
  });

  test("may be a URL", async () => {
    process.env.SSL_CERT_FILE = join(project, "ca.crt");
    const props = await web({ valueYamlFiles: [new asset.RemoteAsset(`https://${host}/public/values.yaml`)] });
    delete process.env.SSL_CERT_FILE;
    expect(props).toMatchObject({ spec: { replicas: 7 } });
  });
});

describe("postrender", () => {
  test("changes the objects but no hook, if the setting allows the command", async () => {
    write("scale", "#!/bin/sh\nsed 's/replicas: 1/replicas: 6/; s/-migration/-changed/'\n");
    const resources = await rendered({ postrender: "./scale" }, { postrender: true });
    expect(tableOf(resources)).toEqual([
      "blog/blog-web: passed, failed, failed",
      "blog/blog-migration: exempt, exempt, exempt",
    ]);
  });

  test("that fails leaves the release unchecked", async () => {
    expect(await web({ postrender: "false" }, { postrender: true })).toMatch(/postrender command fails/);
  });
});

describe("a repository", () => {
  test("is asked once for an exact version, and each time for a range or none", async () => {
    const exact = { chart: "blog", version: "1.0.0", repositoryOpts };
    expect(await web(exact)).toMatchObject(ofVersion("1.0.0"));
    expect(await web({ ...exact, values: { replicas: 3 } })).toMatchObject({ spec: { replicas: 3 } });
    expect(server.requests()).toEqual(["/index.yaml", "/blog-1.0.0.tgz"]);
    expect(await web({ ...exact, version: "^1.0.0" })).toMatchObject(ofVersion("1.1.0"));
    expect(await web({ ...exact, version: undefined })).toMatchObject(ofVersion("1.1.0"));
    expect(fs.readdirSync(cache)).toHaveLength(1);
  });

  test.each([{ preset: "recommended" }, { enforceVersion: "0.6.0", helm: { render: true } }])(
    "is asked with %j, although the cache has the chart",
    async (pack) => {
      const exact = { chart: "blog", version: "1.0.0", repositoryOpts };
      await web(exact);
      server.requests();
      await rules.withCharts([release(exact)], { pack }, project);
      expect(server.requests()).toEqual(["/index.yaml", "/blog-1.0.0.tgz"]);
    },
  );

  test("leaves the cache after 30 days", async () => {
    await web({ chart: "blog", version: "1.0.0", repositoryOpts });
    const [old = ""] = fs.readdirSync(cache);
    fs.utimesSync(join(cache, old), 0, 0);
    await web({ chart: "blog", version: "1.1.0", repositoryOpts });
    expect(fs.readdirSync(cache)).toEqual([expect.not.stringContaining(old)]);
  });

  test("may be one that Helm knows by a name", async () => {
    const login = ["--username=reader", "--password-stdin", `--ca-file=${join(project, "ca.crt")}`];
    execFileSync(helm, ["repo", "add", "own", repositoryOpts.repo, ...login], { input: password, env: process.env });
    const [prefixed, apart] = [
      await web({ chart: "own/blog" }),
      await web({ chart: "blog", repositoryOpts: { repo: "own" } }),
    ];
    execFileSync(helm, ["repo", "remove", "own"], { env: process.env });
    expect([prefixed, apart]).toMatchObject([ofVersion("1.1.0"), ofVersion("1.1.0")]);
  });

  test("may be the URL of an archive", async () => {
    const chart = `https://${host}/public/blog-1.0.0.tgz`;
    expect(await web({ chart, repositoryOpts: { caFile: "ca.crt" } })).toMatchObject(ofVersion("1.0.0"));
  });

  test.each([
    ["a wrong password", { password: "wrong" }, "1.0.0", /401/],
    ["an unknown version", {}, "9.0.0", /9\.0\.0/],
    ["an unknown authority", { caFile: undefined }, "1.0.0", /certificate/],
  ])("with %s gives Helm's reason", async (_, options, version, reason) => {
    const why = await web({ chart: "blog", version, repositoryOpts: { ...repositoryOpts, ...options } });
    expect(why).toMatch(/^Helm can't download its chart/);
    expect(why).toMatch(reason);
  });

  test("that doesn't answer is given up once, and other charts are still rendered", async () => {
    const silent = { chart: "blog", repositoryOpts: { ...repositoryOpts, repo: `https://${host}/silent` } };
    const releases = [release(silent, "one"), release(silent, "two"), release({}, "local")];
    const [one, two, local] = await rules.withCharts(releases, configWith({ timeoutSeconds: 8 }), project);
    expect([one?.whyUnopened, two?.whyUnopened]).toEqual(["it took more than 8 s", "it took more than 8 s"]);
    expect(local?.isOpened).toBe(true);
    expect(server.requests()).toEqual(["/silent/index.yaml"]);
  });
});

describe("secrets", () => {
  const sources: [string, () => object][] = [
    ["a repository", () => ({ chart: "blog", repositoryOpts })],
    [
      "a repository with the login in its URL",
      () => ({
        chart: "blog",
        repositoryOpts: { caFile: "ca.crt", repo: `https://reader:${encodeURIComponent(password)}@${host}` },
      }),
    ],
    ["a registry", () => ({ chart: `oci://${host}/charts/blog`, repositoryOpts: { ...repositoryOpts, repo: "" } })],
  ];

  test.each(sources)("of a chart from %s are in no argument, variable or file", async (_, source) => {
    const log = join(root, "calls");
    const temporary = join(tmpdir(), "omega-chart-*");
    // Logs what others on the machine could see while Helm runs.
    write("logged-helm", `#!/bin/sh\n{ echo "$@"; env; cat ${temporary}/*; } >> ${log} 2>&1\nexec ${helm} "$@"\n`);
    Object.assign(process.env, { OMEGA_HELM: join(project, "logged-helm"), PULUMI_CONFIG: `{"shop:key":"${secret}"}` });
    const valueYamlFiles = [new asset.StringAsset(`other: ${secret}`)];
    const resources = await rendered({ ...source(), version: "1.0.0", values: { password: secret }, valueYamlFiles });
    delete process.env.PULUMI_CONFIG;
    expect(resources[0]?.whyUnopened).toBeUndefined();
    expect(resources.map(({ props }) => props.stringData)).toContainEqual({ password: secret });

    const kept = fs.readdirSync(home, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const seen = [log, ...kept.map(({ parentPath, name }) => join(parentPath, name))].map((file) =>
      fs.readFileSync(file),
    );
    expect(String(seen[0])).toContain("template --namespace=default");
    const forms = [secret, password, encodeURIComponent(password), btoa(`reader:${password}`)];
    expect(forms.filter((form) => seen.some((content) => content.includes(form)))).toEqual([]);
    const archives = fs.readdirSync(cache).map((file) => fs.readFileSync(join(cache, file)));
    expect(archives).toEqual([fs.readFileSync(join(served, "blog-1.0.0.tgz"))]);
  });

  test("that a chart's error quotes aren't in the report", async () => {
    const resources = await rendered({ values: { refuses: true, password: secret } });
    expect(resources[0]?.whyUnopened).toBe("Helm can't render blog/templates/secret.yaml:2 with its values");
    expect(rules.notChecked(resources).join()).not.toContain(secret);
  });
});
