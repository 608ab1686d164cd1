import * as fc from "fast-check";
import { renewBaseline, violationsIn, withBaseline } from "../../policies/baseline";
import { check } from "../../policies/check";
import { stackIn } from "../../policies/pack/input";
import { evaluate, type PackConfig, type ResourceUnderTest } from "../../policies/rules";
import { one } from "./defects";

const terms = { reason: "there before the pack", expires: "2999-01-01" };
const baselineOf = (...stack: ResourceUnderTest[]) => withBaseline({}, violationsIn(stackIn(stack), {}), terms);
const policiesOf = (config: PackConfig, ...stack: ResourceUnderTest[]) =>
  evaluate(stack, config).map(({ policy }) => policy);

const document = (...statements: object[]) =>
  JSON.stringify({ Statement: statements.map((each) => ({ Effect: "Allow", Resource: "*", ...each })) });
const role = (...statements: object[]) =>
  one("aws:iam/rolePolicy:RolePolicy", "app", { policy: document(...statements) });
const open = (fromPort: number, toPort = fromPort) => ({
  protocol: "tcp",
  fromPort,
  toPort,
  cidrBlocks: ["0.0.0.0/0"],
});
const office = (port: number) => ({ ...open(port), cidrBlocks: ["203.0.113.0/24"] });
const group = (...ingress: object[]) => one("aws:ec2/securityGroup:SecurityGroup", "web", { ingress });
const rule = (ports: object) =>
  one("aws:ec2/securityGroupRule:SecurityGroupRule", "web", { type: "ingress", ...ports });
const bucketPolicy = (Action: string) =>
  one("aws:s3/bucketPolicy:BucketPolicy", "site", { policy: document({ Principal: "*", Action }) });
const task = (...names: string[]) =>
  one("aws:ecs/taskDefinition:TaskDefinition", "app", {
    containerDefinitions: JSON.stringify([
      { image: "app:1", environment: names.map((name) => ({ name, value: "hunter2" })) },
    ]),
  });
const pod = (...containers: object[]) => one("kubernetes:core/v1:Pod", "app", { spec: { containers } });
const app = { name: "app", image: "app:1" };
const logs = { Action: "logs:*" };

test.each([
  ["all actions instead of one service's", "bounded-roles", role(logs), role({ Action: "*" })],
  ["a further service in the statement", "bounded-roles", role(logs), role({ Action: ["logs:*", "iam:*"] })],
  ["a further statement", "bounded-roles", role(logs), role(logs, { Action: "iam:*" })],
  ["all ports instead of one", "closed-networks", group(open(443)), group(open(0, 65_535))],
  ["a further open port", "closed-networks", group(open(443)), group(open(443), open(22))],
  ["all ports in a separate rule", "closed-networks", rule(open(443)), rule(open(0, 65_535))],
  ["public writes beside public reads", "private-buckets", bucketPolicy("s3:GetObject"), bucketPolicy("s3:*")],
  ["a further password", "sealed-bindings", task("DB_PASSWORD"), task("DB_PASSWORD", "ADMIN_PASSWORD")],
  ["a further container", "hardened-containers", pod(app), pod({ ...app, name: "proxy" }, app)],
])("something worse at the same path is new: %s", (_, policy, before, after) => {
  const config = baselineOf(before);
  expect(policiesOf(config, before)).toEqual([]);
  expect(policiesOf(config, after)).toContain(policy);
});

const eks = (publicAccessCidrs: unknown) =>
  one("aws:eks/cluster:Cluster", "main", { vpcConfig: { endpointPublicAccess: true, publicAccessCidrs } });
const [ofOffice, ofAll] = [eks(["198.51.100.0/24"]), eks(["0.0.0.0/0"])];
const mounting = (mount: object) =>
  one("kubernetes:core/v1:Pod", "app", {
    spec: {
      containers: [{ ...app, volumeMounts: [{ name: "host", ...mount }] }],
      volumes: [{ name: "host", hostPath: { path: "/etc" } }],
    },
  });
const forApp = { matchLabels: { app: "api" } };
const specified = (type: string, shared: object, before: object, after: object = {}) =>
  [before, after].map((own) => one(`kubernetes:${type}`, "app", { spec: { ...shared, ...own } })) as [
    ResourceUnderTest,
    ResourceUnderTest,
  ];
const anonymous = (name: string) =>
  one("kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding", "all", {
    roleRef: { name },
    subjects: [{ name: "system:anonymous" }],
  });
const administrators = (...users: string[]) =>
  one("aws:iam/policyAttachment:PolicyAttachment", "all", {
    policyArn: "arn:aws:iam::aws:policy/AdministratorAccess",
    users,
  });
const permission = (action: string) => one("aws:lambda/permission:Permission", "all", { principal: "*", action });
const superUsers = (...names: string[]) => ({ kafka: { authorization: { type: "simple", superUsers: names } } });
const ports = (key: string, ...numbers: number[]) => ({ ports: numbers.map((number) => ({ [key]: number })) });

describe.each<[string, string, ResourceUnderTest, ResourceUnderTest]>([
  ["an endpoint for everybody", "private-clusters", ofOffice, ofAll],
  ["an endpoint without a list", "private-clusters", ofOffice, eks(undefined)],
  ["a writable host path", "host-access", mounting({ readOnly: true }), mounting({})],
  ["all of a host path", "host-access", mounting({ subPath: "hosts" }), mounting({})],
  [
    "an open rule for all pods",
    "selected-pods",
    ...specified("networking.k8s.io/v1:NetworkPolicy", { ingress: [{}] }, { podSelector: forApp }, { podSelector: {} }),
  ],
  [
    "every caller for all pods",
    "default-deny",
    ...specified("security.istio.io/v1:AuthorizationPolicy", { rules: [{}] }, { selector: forApp }),
  ],
  [
    "plain text for all pods",
    "mutual-tls",
    ...specified("security.istio.io/v1:PeerAuthentication", { mtls: { mode: "PERMISSIVE" } }, { selector: forApp }),
  ],
  [
    "optional tokens for all pods",
    "required-token",
    ...specified("security.istio.io/v1:RequestAuthentication", { jwtRules: [{ issuer: "a" }] }, { selector: forApp }),
  ],
  [
    "any host for all pods",
    "declared-egress",
    ...specified(
      "networking.istio.io/v1:Sidecar",
      { outboundTrafficPolicy: { mode: "ALLOW_ANY" } },
      { workloadSelector: { labels: { app: "api" } } },
    ),
  ],
  [
    "any host at a further port",
    "declared-egress",
    ...specified(
      "networking.istio.io/v1:ServiceEntry",
      { hosts: ["*"] },
      ports("number", 443),
      ports("number", 443, 22),
    ),
  ],
  [
    "a further open port",
    "closed-load-balancers",
    ...specified(
      "core/v1:Service",
      { type: "LoadBalancer", loadBalancerSourceRanges: ["0.0.0.0/0"] },
      ports("port", 443),
      ports("port", 443, 5432),
    ),
  ],
  [
    "a further super user",
    "least-privilege",
    ...specified("kafka.strimzi.io/v1:Kafka", {}, superUsers("a"), superUsers("a", "b")),
  ],
  ["a higher role for everybody", "bounded-roles", anonymous("view"), anonymous("cluster-admin")],
  ["a further administrator", "bounded-roles", administrators("a"), administrators("a", "b")],
  ["further actions for everybody", "least-privilege", permission("lambda:InvokeFunction"), permission("lambda:*")],
])("the same violation with a larger extent: %s", (_, policy, before, after) => {
  const config = baselineOf(before);
  const released = JSON.parse(JSON.stringify(config).replace(/("[\da-f]{16})-[\da-f]{16}"/g, '$1"')) as PackConfig;

  test("is new", () => {
    expect([policiesOf(config, before), policiesOf(config, after)]).toEqual([[], [policy]]);
    expect(check(stackIn([before]), config).warnings).toEqual([]);
  });

  test("passes a baseline of 0.2.0 with a warning, until that is renewed", () => {
    expect(check(stackIn([after]), released)).toMatchObject({
      violations: [],
      warnings: [expect.stringContaining("omega-policies renew")],
    });
    expect(renewBaseline(released, stackIn([before])).config).toEqual(config);
  });
});

test("an extent that a preview doesn't know yet stays exempt", () => {
  expect(policiesOf(baselineOf(ofOffice), eks(["04da6b54-80e4-46f7-96ec-b56ff0331ba9"]))).toEqual([]);
});

test("renewing keeps the fingerprints of violations that aren't in the file", () => {
  const config = baselineOf(ofOffice, role(logs));
  expect(renewBaseline(config, stackIn([ofAll]))).toEqual({ config, renewed: [] });
});

test.each([
  ["a harmless statement before it", role(logs), role({ Action: "s3:GetObject" }, logs)],
  ["a harmless action beside it", role(logs), role({ Action: ["s3:GetObject", "logs:*"] })],
  [
    "a description and a provider's defaults",
    group(open(443)),
    group({ ...open(443), description: "web", self: false, securityGroups: [] }),
  ],
  ["another image in the container", pod(app), pod({ ...app, image: "app:2" })],
])("the same violation stays exempt with %s", (_, before, after) => {
  expect(policiesOf(baselineOf(before), after)).toEqual([]);
});

test("the order of a list doesn't matter, nor do harmless items in it", () => {
  const config = baselineOf(group(open(443), open(80)));
  const rules = [open(443), open(80), office(22), office(5432)];
  fc.assert(
    fc.property(fc.shuffledSubarray(rules), (ingress) => policiesOf(config, group(...ingress)).length === 0),
    { seed: 1, numRuns: 30 },
  );
});

test("a fingerprint doesn't depend on a secret, which could be guessed from it", () => {
  const fingerprints = ["hunter2", "letmein9"].map((value) =>
    evaluate([pod({ ...app, env: [{ name: "DB_PASSWORD", value }] })])
      .filter(({ policy }) => policy === "sealed-bindings")
      .map(({ fingerprint }) => fingerprint),
  );
  expect(fingerprints).toEqual([[expect.any(String)], fingerprints[0]]);
});

test("fingerprints stay as users' baselines have them", () => {
  const found = evaluate([role(logs), group(open(443))]).map(({ fingerprint }) => fingerprint);
  expect(found).toEqual(["86acf1e817017ac8", "ba578feef6ffb2fc"]);
});

describe("a baseline of version 0.1.0", () => {
  const stack = [role(logs), group(open(443))];
  const worse = [role({ Action: "*" }), group(open(0, 65_535))];
  const place = ({ urn }: ResourceUnderTest, path: string) => ({ resource: urn, path, ...terms });
  const elsewhere = { ...place(role(), "policy"), resource: role().urn.replace("prod-shop", "dev") };
  const byName = { resource: "legacy", path: "policy", ...terms };
  const old: PackConfig = {
    "bounded-roles": { exemptions: [place(role(), "policy"), elsewhere, byName] },
    "closed-networks": {
      exemptions: [place(group(), "ingress[0].cidrBlocks"), place(group(), "ingress[1].cidrBlocks")],
    },
  };

  test("matches as before, with a warning", () => {
    expect(check(stackIn(worse), old)).toMatchObject({
      passed: true,
      warnings: [expect.stringMatching(/3 exemptions without a fingerprint.*omega-policies renew/)],
    });
  });

  test("is renewed with its reasons and days, for this stack only", () => {
    const { config, renewed } = renewBaseline(old, stackIn(stack));
    const fingerprint = expect.any(String);
    expect(renewed).toHaveLength(2);
    expect(config).toEqual({
      "bounded-roles": { exemptions: [{ ...place(role(), "policy"), fingerprint }, elsewhere, byName] },
      "closed-networks": { exemptions: [{ ...place(group(), "ingress[*].cidrBlocks"), fingerprint }] },
    });
    expect(check(stackIn(stack), config)).toMatchObject({ violations: [], warnings: [] });
    expect(policiesOf(config, ...worse)).toEqual(["bounded-roles", "closed-networks"]);
  });

  test("keeps the exemption of a value that has become a secret, which the engine still sees", () => {
    const { config } = renewBaseline(old, stackIn([{ ...role(), props: { policy: "[secret]" } }]));
    expect(config["bounded-roles"]).toEqual(old["bounded-roles"]);
  });
});
