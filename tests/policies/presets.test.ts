import { ConfigureAnalyzerRequest, EnforcementLevel, PolicyConfig } from "@pulumi/pulumi/proto/analyzer_pb";
import { Struct } from "google-protobuf/google/protobuf/struct_pb";
import { check, type Report } from "../../policies/check";
import { gateFor } from "../../policies/in-program/gate";
import { configIn, setLevels } from "../../policies/pack/engine-levels";
import { stackIn } from "../../policies/pack/input";
import { textReport } from "../../policies/report";
import {
  engineConfig,
  evaluate,
  type PackConfig,
  policies,
  type ResourceUnderTest,
  withCharts,
} from "../../policies/rules";
import { agent, ofChart } from "./chart-objects";
import { one } from "./defects";
import { allBroken, brokenPromises, type Changes, probe, promisedDeployment } from "./promised-deployment";

const recommended = { pack: { preset: "recommended" } };
const strict = { pack: { preset: "strict" } };
const released = { pack: { enforceVersion: "0.5.0" } };
const current = { pack: { enforceVersion: "0.6.0" } };

const web = (changes?: Changes): ResourceUnderTest =>
  one("kubernetes:apps/v1:Deployment", "web", promisedDeployment("web", changes));
const bucket = one("aws:s3/bucket:Bucket", "files", { bucket: "files" });
const unrendered = {
  ...one("kubernetes:helm.sh/v3:Release", "blog", { chart: "blog" }),
  whyUnopened: "the command helm isn't installed",
  howToOpen: "put Helm 3 or 4 on the PATH",
};

function stopping(resources: ResourceUnderTest[], config: PackConfig): string[] {
  const mandatory = evaluate(resources, config).filter(({ level }) => level === "mandatory");
  return [...new Set(mandatory.map(({ policy }) => policy))];
}

function reportOf(stack: ResourceUnderTest[], config: PackConfig): Report {
  const resources = stack.map(({ urn, type, props }) => ({ urn, type, custom: true, inputs: props, outputs: props }));
  return check(stackIn({ deployment: { resources } }), config);
}

describe("recommended", () => {
  test("reports nothing for a bucket, and for a Deployment that only keeps the promises", () => {
    expect(evaluate([web(), bucket], recommended)).toEqual([]);
    expect([web(), bucket].flatMap(gateFor(recommended, undefined))).toEqual([]);
  });

  test.each(brokenPromises)("stops for %s, until the exception that its fix names", (policy, changes) => {
    const found = evaluate([web(changes)], recommended);
    expect(found).toMatchObject([{ policy, level: "mandatory" }]);
    const [exception = ""] = /omega-policies\/[a-z-]+/.exec(found[0]?.fix ?? "") ?? [];
    expect(evaluate([web({ ...changes, annotations: { [exception]: "it is meant" } })], recommended)).toEqual([]);
  });

  test("takes etcd's settings for no secrets, but its password", () => {
    const env = [
      { name: "ETCD_INITIAL_CLUSTER_TOKEN", value: "etcd-cluster-k8s" },
      { name: "ETCD_AUTH_TOKEN", value: "simple" },
      { name: "ETCD_ROOT_PASSWORD", value: "simple" },
    ];
    const found = evaluate([web({ container: { env } })], recommended);
    expect(found).toMatchObject([{ path: "spec.template.spec.containers[0].env[2].value" }]);
  });

  test("says that a sidecar's probe may check a container without one", () => {
    const container = { readinessProbe: undefined };
    const sidecars = [{ name: "monitor", readinessProbe: { exec: { command: ["/ready"] } } }];
    const found = evaluate([web({ container, sidecars })], recommended).find(
      ({ policy }) => policy === "health-probes",
    );
    expect(found?.message).toContain("unless the probe of monitor checks it");
    expect(found?.parts?.[0]?.fingerprint).toBe(
      evaluate([web({ container })], recommended)[0]?.parts?.[0]?.fingerprint,
    );
  });

  test("stops for a secret in plain text, until the exemption that the report shows", () => {
    const stack = [web({ container: { env: [{ name: "DB_PASSWORD", value: "x7Kq2mVw9" }] } })];
    expect(stopping(stack, recommended)).toEqual(["sealed-bindings"]);
    const [, entry = ""] = /configuration: (.*)/.exec(textReport(reportOf(stack, recommended), false)) ?? [];
    const exempting = JSON.parse(`{${entry.replace("YYYY-MM-DD", "2999-01-01")}}`) as PackConfig;
    expect(stopping(stack, { ...recommended, ...exempting })).toEqual([]);
  });

  const sidecar = { name: "side", resources: { limits: { memory: "64Mi" } } };

  test.each<[string, Changes]>([
    ["a second probe", {}],
    ["equal probes", { container: { livenessProbe: probe } }],
    ["an undeclared port", { container: { livenessProbe: { tcpSocket: { port: 9000 } } } }],
    ["a sidecar without a port", { container: { livenessProbe: { tcpSocket: { port: 8080 } } }, sidecars: [sidecar] }],
  ])("leaves %s to strict", (_, changes) => {
    expect(stopping([web(changes)], recommended)).toEqual([]);
    expect(stopping([web(changes)], strict)).toContain("health-probes");
  });

  test.each<[string, Changes]>([
    ["neither a port nor a probe", { container: { ports: undefined, readinessProbe: undefined } }],
    ["only a startup probe", { container: { readinessProbe: undefined, startupProbe: probe } }],
    ["a probe that checks nothing", { container: { readinessProbe: { periodSeconds: 5 } } }],
    [
      "only a sidecar's probe",
      { container: { readinessProbe: undefined }, sidecars: [{ ...sidecar, livenessProbe: probe }] },
    ],
  ])("stops a pod with %s", (_, changes) => {
    expect(stopping([web(changes)], recommended)).toEqual(["health-probes"]);
  });

  test("isn't weakened by an older enforceVersion", () => {
    const config = { pack: { preset: "recommended", enforceVersion: "0.1.0" } };
    expect(stopping([web(allBroken)], config)).toEqual(["bulkhead-limits", "health-probes", "minimum-replicas"]);
  });
});

describe("a policy's own level", () => {
  test("wins over the preset, also in an expanded configuration", () => {
    const config: PackConfig = { ...recommended, "private-buckets": "mandatory", "minimum-replicas": "advisory" };
    expect(stopping([web({ replicas: 1 }), bucket], config)).toEqual(["private-buckets"]);
    expect(engineConfig(config)).toEqual(config);
  });

  const { ADVISORY, DISABLED, MANDATORY, REMEDIATE } = EnforcementLevel;

  test.each<[string, { pack?: Record<string, string> }, EnforcementLevel, EnforcementLevel]>([
    ["private-buckets", recommended, REMEDIATE, DISABLED],
    ["private-buckets", recommended, MANDATORY, MANDATORY],
    ["private-buckets", {}, REMEDIATE, MANDATORY],
    ["checked-workloads", recommended, REMEDIATE, MANDATORY],
    ["checked-workloads", recommended, ADVISORY, MANDATORY],
    ["checked-workloads", recommended, DISABLED, DISABLED],
    ["checked-workloads", current, ADVISORY, MANDATORY],
    ["checked-workloads", { pack: { enforceVersion: "latest" } }, ADVISORY, ADVISORY],
    ["checked-workloads", {}, ADVISORY, ADVISORY],
    ["checked-workloads", {}, REMEDIATE, MANDATORY],
    ["host-access", released, REMEDIATE, MANDATORY],
    ["host-access", recommended, ADVISORY, DISABLED],
  ])("of %s is told from the engine's default, with %j", (name, { pack = {} }, given, expected) => {
    const sent = new ConfigureAnalyzerRequest().getPolicyconfigMap();
    sent.set(name, new PolicyConfig().setEnforcementlevel(given));
    sent.set("pack", new PolicyConfig().setProperties(Struct.fromJavaScript(pack)));
    setLevels(sent, configIn(sent, policies), policies);
    expect(sent.get(name)?.getEnforcementlevel()).toBe(expected);
  });

  test("is mandatory if it is remediate beside a level for all", () => {
    const sent = new ConfigureAnalyzerRequest().getPolicyconfigMap();
    sent.set("all", new PolicyConfig().setEnforcementlevel(ADVISORY));
    sent.set("private-buckets", new PolicyConfig().setEnforcementlevel(REMEDIATE));
    setLevels(sent, configIn(sent, policies), policies);
    expect(sent.get("private-buckets")?.getEnforcementlevel()).toBe(MANDATORY);
  });
});

describe.each([
  ["kubernetes:postgresql.cnpg.io/v1:Cluster", "instances"],
  ["kubernetes:dragonflydb.io/v1alpha1:Dragonfly", "replicas"],
])("a %s with one pod", (type, field) => {
  const store = one(type, "notes", { metadata: { name: "notes" }, spec: { [field]: 1 } });
  const policiesOf = (found: { policy: string; path: string }[]): string[] =>
    found.filter(({ path }) => path === `spec.${field}`).map(({ policy }) => policy);

  test.each<[string, PackConfig]>([
    ["minimum-replicas", strict],
    ["redundant-stores", { ...strict, "minimum-replicas": "advisory" }],
    ["redundant-stores", released],
  ])("is stopped only by %s with %j", (policy, config) => {
    const mandatory = reportOf([store], config).violations.filter(({ level }) => level === "mandatory");
    expect(policiesOf(mandatory)).toEqual([policy]);
    expect(policiesOf(gateFor(config, undefined)(store))).toEqual([policy]);
  });
});

test("an unknown preset is refused", () => {
  expect(() => evaluate([], { pack: { preset: "gentle" } })).toThrow("preset must be one of recommended, strict");
});

test("strict is the pack without a preset", () => {
  const stack = [web(allBroken), bucket, unrendered];
  expect(evaluate(stack, strict)).toEqual(evaluate(stack, current));
});

const foreignChart = { isOperator: true, isNetworkPlugin: false, outlines: [] };
const controller = {
  ...ofChart(web({ replicas: 1, container: { ports: [], readinessProbe: undefined } })),
  foreignChart,
};

test.each([
  ["checked-workloads", "a chart that wasn't rendered", unrendered],
  ["minimum-replicas", "a chart's controller", controller],
  ["health-probes", "a chart's controller", controller],
  ["health-probes", "a chart's driver", ofChart(agent("/var/lib/kubelet/plugins"))],
])("%s stops %s, unless the configuration is a released one", (policy, _, resource) => {
  for (const config of [recommended, strict, current]) expect(stopping([resource], config)).toContain(policy);
  for (const config of [released, {}]) expect(stopping([resource], config)).not.toContain(policy);
});

test("a preset doesn't render the platform's own charts, and their controllers pass if they are rendered", async () => {
  const urn = `urn:pulumi:prod::shop::omega:index:Operators$${unrendered.type}::operator`;
  const releases = await withCharts([{ ...unrendered, urn }], recommended);
  expect(releases).toMatchObject([{ whyUnopened: "left out by pack.helm.skip" }]);
  expect(stopping([...releases, { ...controller, release: { name: "operator", urn } }], recommended)).toEqual([]);
});

test("the fix of a chart that wasn't rendered says what is missing", () => {
  expect(evaluate([unrendered], recommended)[0]?.fix).toMatch(/^put Helm 3 or 4 on the PATH; or .* exemption/);
});

describe("the first report", () => {
  const stack = [web(allBroken), bucket];
  afterEach(() => delete process.env.OMEGA_STRICT_POLICIES);

  test("has the table, each fix, and the number of violations that its command adds", () => {
    const text = textReport(reportOf(stack, recommended), false);
    expect(text).toMatch(/^workload .*\nweb +Deployment +failed +failed +failed\n/);
    expect(text.match(/\[mandatory\] .* Fix: /g)).toHaveLength(3);

    process.env.OMEGA_STRICT_POLICIES = "true";
    const all = reportOf(stack, recommended).violations.filter(({ level }) => level === "mandatory");
    expect(text).toContain(`The preset strict would add ${all.length - 3} mandatory violations. Critical: `);
    expect(text).toMatch(/Critical: .*private-buckets \(\d\).* OMEGA_STRICT_POLICIES=true/);
  });

  test("doesn't count a policy that the user has disabled", () => {
    const text = textReport(reportOf(stack, { ...recommended, "private-buckets": "disabled" }), false);
    expect(text).not.toContain("private-buckets");
  });
});
