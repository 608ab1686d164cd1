import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { Plan } from "../../plan/plan";
import { productionsOf } from "../../policies/pack/production";
import { evaluate, type PackConfig, unreadTypes } from "../../policies/rules";
import { versions } from "../../policies/resources/resource";
import { Town } from "../stacks/teams/town";

const read = (template: string, file: string): string =>
  readFileSync(join(__dirname, "../../templates", template, file), "utf8");
const configOf = (template: string) => JSON.parse(read(template, "omega-policies.json")) as PackConfig;

function sectionsOf(template: string): Record<string, unknown> {
  const { config } = parse(read(template, "Pulumi.dev.yaml")) as { config: object };
  const own = Object.entries(config).filter(([key]) => key.startsWith("omega:"));
  return Object.fromEntries(own.map(([key, value]) => [key.slice("omega:".length), value]));
}

const findings = (template: string, { resources }: Plan): string[] => [
  ...evaluate(resources, configOf(template)).map(({ message }) => message),
  ...unreadTypes(resources),
];

const isProduction = ({ resources }: Plan) =>
  productionsOf(resources, { enforceVersion: "latest" }).map((each) => each.isProduction);

test.each(["service", "region", "team"])("the template %s enforces all checks of this version", (template) => {
  expect(configOf(template)).toEqual({ pack: { enforceVersion: versions.at(-1) } });
});

test.each(["dev", "prod"])("a service's project has no finding under the name %s", async (stack) => {
  expect(findings("service", await new Town().plan(stack, sectionsOf("service")))).toEqual([]);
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

describe("networkPolicy", () => {
  const policiesOf = async (sections: object) =>
    (await new Town().plan("prod", { ...sectionsOf("service"), ...sections })).resources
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
    expect(await new Town().refusal("prod", { ...sectionsOf("service"), networkPolicy })).toEqual([
      expect.stringContaining("networkPolicy.allowedCidrs[0]: must be a CIDR"),
    ]);
  });
});
