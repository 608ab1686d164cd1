import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import type { Plan } from "../../cli/plan/plan";
import { type PureRules, readPolicyConfig } from "../../cli/plan/policy-pack";
import { UserError } from "../../cli/shared/errors";
import { productionsOf } from "../../policies/pack/production";
import * as rules from "../../policies/rules";
import { versions } from "../../policies/resources/resource";
import { Town } from "../stacks/teams/town";

const read = (template: string, file: string): string =>
  readFileSync(join(__dirname, "../../templates", template, file), "utf8");
const configOf = (template: string) => JSON.parse(read(template, "omega-policies.json")) as rules.PackConfig;

function sectionsOf(template: string): Record<string, unknown> {
  const { config } = parse(read(template, "Pulumi.dev.yaml")) as { config: object };
  const own = Object.entries(config).filter(([key]) => key.startsWith("omega:"));
  return Object.fromEntries(own.map(([key, value]) => [key.slice("omega:".length), value]));
}

const findings = (template: string, { resources }: Plan): string[] => [
  ...rules.evaluate(resources, configOf(template)).map(({ message }) => message),
  ...rules.unreadTypes(resources),
];

const isProduction = ({ resources }: Plan) =>
  productionsOf(resources, { enforceVersion: "latest" }).map((each) => each.isProduction);

test.each(["service", "region", "team"])("the template %s enforces all checks of this version", (template) => {
  expect(configOf(template)).toMatchObject({ pack: { enforceVersion: versions.at(-1), helm: { render: true } } });
});

test("no template renders the charts of the platform's operators, so a plan downloads none and asks for no fix", async () => {
  const { resources } = await new Town().plan("dev", sectionsOf("region"));
  const releases = resources.filter(({ type }) => type.endsWith(":Release"));
  for (const template of ["service", "region", "team"]) {
    const checked = await rules.withCharts(releases, configOf(template));
    expect(new Set(checked.map(({ whyUnopened }) => whyUnopened))).toEqual(new Set(["left out by pack.helm.skip"]));
    expect(rules.notChecked(checked).join()).toMatch(/Helm releases \(.*\): left out by pack\.helm\.skip\.$/);
  }
});

test("the region's sample service doesn't publish podinfo's /env and /panic", () => {
  expect(sectionsOf("region").services).toMatchObject([{ routes: [{ path: "/api/info" }] }]);
});

const image = `registry.example.com/shop@sha256:${"1".repeat(64)}`;
/** After `omega-platform build`. */
const built = { ...sectionsOf("service"), images: { web: image } };
/** Its other sections, with services of the test. */
const bare = { networkPolicy: sectionsOf("service").networkPolicy, services: [{ name: "web", image }] };

test.each(["service", "region", "team"])("the program of the template %s checks itself", (template) => {
  expect(read(template, "index.ts")).toContain('import "omega-platform/policies/enforce";');
});

describe("a service's project in production", () => {
  const database = { engine: "postgres", postgres: { backups: { bucket: "backups" } } };
  const [web, worker] = sectionsOf("service").services as object[];
  const exceptions = { singleReplica: "its work can wait", unprobed: "it ends when it fails" };
  const explained = { ...built, database, services: [web, { ...worker, exceptions }] };

  test("gets no exception from the platform, unless it enforces an older version", async () => {
    const plan = await new Town().plan("prod", { ...built, database });
    expect(findings("service", plan)).toEqual([
      expect.stringMatching(/^health-probes: worker.*exceptions\.unprobed/),
      expect.stringMatching(/^minimum-replicas: worker.*exceptions\.singleReplica/),
      expect.stringMatching(/^zone-spread: web.*omega:hasZones/),
    ]);
    const older = rules.evaluate(plan.resources, { pack: { enforceVersion: "0.3.0" } });
    expect(older.map(({ level }) => level)).toEqual(["advisory", "advisory", "advisory"]);
  });

  test.each([true, false])("has no finding with backups, reasons and hasZones: %s", async (hasZones) => {
    const plan = await new Town().plan("prod", { ...explained, hasZones });
    expect(findings("service", plan)).toEqual([]);
    const deployment = plan.resources.find(({ name }) => name === "web-deployment");
    expect(JSON.stringify(deployment?.props).includes("DoNotSchedule")).toBe(hasZones);
  });

  test("needs a reason to scale to zero", async () => {
    const events = { engine: "strimzi", topics: [{ name: "orders", events: ["order.*"] }] };
    const publisher = { name: "web", image, publishes: ["order.*"] };
    const mailer = { name: "mailer", image, port: "none", consumes: ["order.*"], replicas: { min: 0, max: 4 } };
    const found = async (consumer: object): Promise<string[]> => {
      const plan = await new Town().plan("prod", { events, services: [publisher, consumer] });
      return findings("service", plan).filter((message) => message.startsWith("minimum-replicas"));
    };
    expect(await found(mailer)).toEqual([expect.stringContaining("exceptions.idle")]);
    expect(await found({ ...mailer, exceptions: { idle: "mails can wait" } })).toEqual([]);
  });

  test("refuses a blank reason", async () => {
    const services = [{ name: "web", image, exceptions: { singleReplica: " " } }];
    expect(await new Town().refusal("prod", { services })).toEqual([expect.stringContaining("must say why")]);
  });
});

test("a service's project has no finding", async () => {
  expect(findings("service", await new Town().plan("dev", built))).toEqual([]);
});

test("nor with jobs, a volume and files", async () => {
  const services = [
    { name: "web", image, port: 8080, files: [{ path: "/etc/web.conf", text: "a" }] },
    { name: "db", image, port: 5432, protocol: "tcp", replicas: 1, volumes: [{ path: "/data", gibibytes: 1 }] },
  ];
  const jobs = ["before-update", "after-update", "once", "0 3 * * *"].map((runs, index) => ({
    name: `job-${index}`,
    like: "web",
    runs,
  }));
  expect(findings("service", await new Town().plan("dev", { ...bare, services, jobs }))).toEqual([]);
});

test.each(["dev", "prod"])(
  "a region's project and a team's have no finding in the environment %s",
  async (environment) => {
    const town = new Town();
    const teams = [{ name: "orders", stack: "orders" }];
    const region = await town.update("prod", { ...sectionsOf("region"), environment, teams });
    const team = await town.plan("orders", { ...sectionsOf("team"), platform: "prod" });
    expect([...findings("region", region), ...findings("team", team)]).toEqual([]);
    expect([region, team].flatMap(isProduction)).toEqual([environment === "prod", environment === "prod"]);
  },
);

test("plan and rehearse read a project's omega-policies.json, and name a mistake in it", async () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-project-"));
  const readWith = (text?: string) => {
    if (text !== undefined) writeFileSync(join(folder, "omega-policies.json"), text);
    return readPolicyConfig(folder, rules as unknown as PureRules);
  };
  expect(await readWith()).toBeUndefined();
  expect(await readWith('{ "family:data": "advisory" }')).toMatchObject({ "kept-data": "advisory" });
  await expect(readWith('{ "kept-dta": "advisory" }')).rejects.toThrow(UserError);
  await expect(readWith()).rejects.toThrow("omega-policies.json: no such policy: kept-dta");
  rmSync(folder, { recursive: true });
});

describe("networkPolicy", () => {
  const policiesOf = async (sections: object) =>
    (await new Town().plan("prod", { ...bare, ...sections })).resources
      .filter(({ type }) => type.endsWith(":NetworkPolicy"))
      .map(({ props }) => props);

  test("admits the stack's own pods and what it lists", async () => {
    const networkPolicy = { enabled: true, allowedNamespaces: ["ingress-nginx"], allowedCidrs: ["10.0.0.0/16"] };
    const from = [
      { podSelector: {} },
      { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "ingress-nginx" } } },
      { ipBlock: { cidr: "10.0.0.0/16" } },
    ];
    expect(await policiesOf({ networkPolicy })).toMatchObject([
      { metadata: { namespace: "prod" }, spec: { podSelector: {}, policyTypes: ["Ingress"], ingress: [{ from }] } },
    ]);
    expect(await policiesOf({ networkPolicy: { ...networkPolicy, enabled: false } })).toEqual([]);
  });

  test("refuses an address without a prefix length", async () => {
    const networkPolicy = { enabled: true, allowedCidrs: ["10.0.0.1"] };
    expect(await new Town().refusal("prod", { ...bare, networkPolicy })).toEqual([
      expect.stringContaining("networkPolicy.allowedCidrs[0]: must be a CIDR"),
    ]);
  });
});
