import * as fc from "fast-check";
import { violationsIn, withBaseline } from "../../policies/baseline";
import { expandedConfig } from "../../policies/pack/levels";
import { evaluate as evaluateAll, type PackConfig, policies, unreadTypes } from "../../policies/rules";
import { stackIn } from "../../policies/pack/input";
import { one, plantedDefects, subjects } from "./defects";
import { evaluate } from "./evaluate";
import { compliant, mutant } from "./fixture";
import { stored } from "./stored";

const today = new Date("2030-01-01");
const until = { reason: "there before the pack", expires: "2030-03-31" };
/** A database in production with nothing right about it. */
const database = one("aws:rds/instance:Instance", "orders", { publiclyAccessible: true });
const cluster = one("aws:eks/cluster:Cluster", "shop", { vpcConfig: { endpointPublicAccess: true } });
const levelsIn = (config: PackConfig): Record<string, string> =>
  Object.fromEntries(evaluateAll([database], config).map(({ policy, level }) => [policy, level]));

describe("levels", () => {
  test.each<[string, PackConfig, Record<string, string>]>([
    [
      "a severity's goes before everybody's",
      { all: "advisory", "severity:critical": "mandatory" },
      { "least-privilege": "mandatory", "encrypted-storage": "advisory" },
    ],
    [
      "a family's goes before a severity's",
      { "family:data": "disabled", "severity:critical": "mandatory" },
      { "least-privilege": "disabled" },
    ],
    [
      "a policy's own goes before its family's",
      { "family:data": "disabled", "least-privilege": { enforcementLevel: "advisory" } },
      { "least-privilege": "advisory", "encrypted-storage": "disabled" },
    ],
  ])("%s", (_, config, expected) => {
    const levels = levelsIn(config);
    for (const [policy, level] of Object.entries(expected)) {
      expect([policy, levels[policy] ?? "disabled"]).toEqual([policy, level]);
    }
    // The CLI knows no groups: written out it comes to the same.
    expect(levelsIn(expandedConfig(config, policies))).toEqual(levels);
    expect(Object.keys(expandedConfig(config, policies)).filter((key) => key.includes(":"))).toEqual([]);
  });

  test("a misspelt name is refused, with the ones that it may stand for", () => {
    expect(() => evaluate([], { "minimum-replica": "advisory" })).toThrow(
      /minimum-replica \(is it minimum-replicas\?\)/,
    );
    expect(() => evaluate([], { "family:dta": "advisory" })).toThrow("no such policy: family:dta");
  });
});

test("an exemption can be for one property alone", () => {
  const exemption = { resource: "shop", path: "vpcConfig.endpointPublicAccess", ...until };
  const paths = (config: { exemptions?: object[] }) =>
    evaluate(
      [cluster],
      { all: "disabled", "private-clusters": { enforcementLevel: "mandatory", ...config } },
      today,
    ).map(({ path }) => path);
  expect(paths({})).toContain(exemption.path);
  expect(paths({ exemptions: [exemption] })).toEqual(paths({}).filter((path) => path !== exemption.path));
});

describe("a baseline", () => {
  const old = evaluate([database, cluster], {}, today);
  const config = withBaseline({ "minimum-replicas": "advisory" }, old, until);

  test("exempts what is there, until its day", () => {
    expect(old.length).toBeGreaterThan(8);
    expect(evaluate([database, cluster], config, today)).toEqual([]);
    expect(evaluate([database, cluster], config, new Date("2030-04-01"))).toHaveLength(old.length);
    expect(config["minimum-replicas"]).toBe("advisory");
  });

  test("exempts what only outputs tell, by which the engine judges a whole stack", () => {
    const stored = (type: string, name: string, inputs: object, outputs: object = {}) => {
      const { urn } = one(type, name, {});
      return { urn, type, inputs, outputs: { ...inputs, ...outputs } };
    };
    const resources = [
      stored("aws:ec2/routeTable:RouteTable", "public", { routes: [{ cidrBlock: "0.0.0.0/0" }] }, { id: "rtb-1" }),
      stored("aws:ec2/routeTableAssociation:RouteTableAssociation", "a", { routeTableId: "rtb-1", subnetId: "a" }),
      stored("aws:rds/subnetGroup:SubnetGroup", "databases", { subnetIds: ["a"] }),
    ];
    const file = { deployment: { resources } };
    const next = withBaseline({}, violationsIn(stackIn(file), {}), until);
    const judged = (config: PackConfig) => evaluate(stackIn(file).outputs, config, today);
    expect(judged({}).map(({ policy, resource }) => `${policy} ${resource}`)).toContain("closed-networks databases");
    expect(judged(next)).toEqual([]);
  });

  test("lets no new violation pass, and keeps older exemptions", () => {
    const defects = plantedDefects.filter(([, target]) => target.startsWith("BucketAcl/"));
    const subject = subjects.find(({ type }) => type.endsWith(":BucketAcl"));
    const stack = [...(subject ? [one(subject.type, "subject", subject.good)] : []), database, cluster];
    fc.assert(
      fc.property(fc.constantFrom(...defects), ([policy, target, path, value]) => {
        const found = evaluate(mutant(target, path, value, stack), config, today);
        expect(found.map((each) => each.policy)).toEqual([policy]);
        const next = withBaseline(config, found, until);
        expect(evaluate(mutant(target, path, value, stack), next, today)).toEqual([]);
      }),
    );
  });
});

describe("where resources come from", () => {
  const stored = { urn: database.urn, type: database.type, protect: true, outputs: { publiclyAccessible: false } };
  const inputs = database.props;

  test.each([
    ["an exported stack", { deployment: { resources: [{ ...stored, inputs }] } }],
    ["a preview in JSON", { steps: [{ op: "create", newState: { ...stored, inputs } }, { op: "delete" }] }],
    ["a list", [{ ...database, isProtected: true }]],
  ])("%s", (_, content) => {
    expect(stackIn(content).inputs).toEqual([{ ...database, isProtected: true }]);
  });

  test("what is replaced counts once", () => {
    const state = { ...stored, inputs };
    const steps = ["create-replacement", "replace"].map((op) => ({ op, newState: state }));
    const waiting = { deployment: { resources: [state, { ...state, delete: true }] } };
    for (const content of [{ steps }, waiting]) expect(stackIn(content).inputs).toHaveLength(1);
  });

  test("outputs, where they are wanted", () => {
    const [first] = stackIn({ deployment: { resources: [{ ...stored, inputs }] } }).outputs;
    expect(first?.props).toEqual(stored.outputs);
  });

  test("anything else is refused", () => {
    expect(() => stackIn({})).toThrow("pulumi stack export");
  });
});

test("the API server's default of one replica is no violation beside an autoscaler", () => {
  const catalog = compliant.find(({ name, type }) => name === "catalog" && type.endsWith(":Deployment"));
  expect(catalog).toBeDefined();
  const alone = mutant("Deployment/catalog", "spec.replicas", 1);
  const stored = mutant("Deployment/catalog", "metadata.uid", "8a6e", alone);
  expect(evaluate(alone).map(({ policy }) => policy)).toEqual(["minimum-replicas", "rolling-updates"]);
  expect(evaluate(stored)).toEqual([]);
});

test("what the API server adds to objects is no violation", () => {
  expect(evaluate(compliant.map(stored)).map(({ message }) => message)).toEqual([]);
});

test("a secret that the CLI doesn't decrypt is unknown", () => {
  expect(evaluate(mutant("Deployment/catalog", "spec", "[secret]"))).toEqual([]);
});

test("types that nobody looks at are named; components and what has nothing to judge aren't", () => {
  expect(unreadTypes(compliant)).toEqual([]);
  const others = ["gcp:storage/bucket:Bucket", "azure-native:storage:StorageAccount", "aws:gamelift/fleet:Fleet"];
  const plain = ["shop:index:Catalog", "random:index/randomPassword:RandomPassword", "pulumi:pulumi:Stack"];
  const resources = [...others, ...plain, ...others].map((type) => one(type, "any", {}));
  expect(unreadTypes([database, ...resources])).toEqual([...others].sort());
});
