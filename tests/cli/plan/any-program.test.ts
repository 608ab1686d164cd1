import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { leftOpen, uncheckedLines } from "../../../cli/plan/answers";
import { manifestsOf } from "../../../cli/plan/manifests";
import { planProgram } from "../../../cli/plan/plan";
import { planReport } from "../../../cli/plan/report";

// As for users.
beforeAll(() => void (process.env.OMEGA_STRICT_TABLES = "false"));
afterAll(() => void (process.env.OMEGA_STRICT_TABLES = "true"));

const plan = (program: () => unknown, areAnswersMadeUp = true) =>
  planProgram(
    async () => void (await program()),
    "dev",
    { config: {}, secrets: [] },
    true,
    undefined,
    areAnswersMadeUp,
  );

const settings = (name: string, data: Record<string, pulumi.Input<string>>, options?: pulumi.CustomResourceOptions) =>
  new kubernetes.core.v1.ConfigMap(name, { metadata: { name }, data }, options);

class Group extends pulumi.ComponentResource {
  constructor(name: string, options?: pulumi.ComponentResourceOptions, type = "acme:index:Group") {
    super(type, name, {}, options);
  }
}

test("what the tables lack passes, and is listed", async () => {
  const { resources, unchecked } = await plan(() => {
    for (const name of ["mails", "orders"]) new aws.athena.Workgroup(name, { forceDestroy: true });
    new aws.s3.Bucket("uploads", { bucketPrefix: "uploads-" });
    new aws.ec2.Vpc("pooled", { ipv4IpamPoolId: "ipam-pool-1" });
    aws.route53.Zone.get("zone", "Z1");
    aws.ec2.getAmiOutput({ mostRecent: true });
    new kubernetes.helm.v4.Chart("chart", { chart: "nginx" });
  });
  expect(resources.find(({ name }) => name === "mails")?.props).toEqual({ forceDestroy: true });
  expect(uncheckedLines(unchecked, leftOpen)).toEqual([
    "aws:athena/workgroup:Workgroup mails, orders: its provider's rules aren't checked, and its outputs are unknown",
    "aws:ec2/getAmi:getAmi: it isn't called, so its results are unknown",
    "aws:ec2/vpc:Vpc pooled: only its provider can check ipv4IpamPoolId, cidrBlock",
    "aws:route53/zone:Zone zone: it isn't read, so its outputs are unknown",
    "aws:s3/bucket:Bucket uploads: only its provider can check bucketPrefix",
    "kubernetes:helm.sh/v4:Chart chart: its plug-in creates its children, which are missing here",
  ]);
});

test("a value that the tables refuse is an error in the platform's components, and only there", async () => {
  const vpc = (type: string) => () =>
    new aws.ec2.Vpc("main", { cidrBlock: "10.0.0.0/8" }, { parent: new Group("network", {}, type) });
  await expect(plan(vpc("omega:index:Network"))).rejects.toThrow(/^Vpc main: cidrBlock: the netmask must be[^\n]*$/);
  expect((await plan(vpc("acme:index:Network"))).unchecked).toHaveLength(1);
});

test("no file has a value that only an update or a provider knows", async () => {
  const { resources } = await plan(() => {
    settings("queue", { url: new aws.sqs.Queue("mails").url });
    settings("image", { id: aws.ec2.getAmiOutput({}).id });
    settings("account", { id: aws.getCallerIdentityOutput().accountId });
    settings("other", { id: new pulumi.StackReference("acme/network/dev").requireOutput("vpc") });
    settings("known", { name: new aws.sqs.Queue("named", { name: "mails" }).name });
    new kubernetes.core.v1.ConfigMapPatch("patch", { metadata: { name: "other" } });
  }, false);
  const { files, leftOut } = manifestsOf(resources);
  expect([...files.keys()]).toEqual(["2_known.configmap.yaml"]);
  expect(leftOut).toEqual([
    "ConfigMap account: data.id is known only after an update",
    "ConfigMap image: data.id is known only after an update",
    "ConfigMap other: data.id is known only after an update",
    "ConfigMap queue: data.url is known only after an update",
    "ConfigMapPatch patch: only Pulumi's provider can turn it into whole objects",
  ]);
});

test("a program that fails on a function's result is told why", async () => {
  const program = async () => (await aws.ec2.getSubnets()).ids.map(String);
  await expect(plan(program)).rejects.toThrow("aws:ec2/getSubnets:getSubnets: it isn't called");
});

test("two resources with one URN are refused, as by the engine", async () => {
  await expect(plan(() => [settings("a", {}), settings("a", {})])).rejects.toThrow("ConfigMap a: two resources have");
});

describe("transforms", () => {
  const appending =
    (word: string): pulumi.ResourceTransform =>
    ({ type, props, opts }) =>
      type.endsWith(":ConfigMap")
        ? { props: { ...props, data: { ...props.data, by: `${props.data.by} ${word}` } }, opts }
        : undefined;

  test("run from the resource outwards, and keep secrets and unknown values", async () => {
    const { resources } = await plan(() => {
      pulumi.runtime.registerResourceTransform(appending("stack"));
      const outer = new Group("outer", { transforms: [appending("outer")] });
      const parent = new Group("inner", { parent: outer, transforms: [appending("inner")] });
      settings("own", { by: "" }, { parent, transforms: [appending("first"), appending("second")] });
      settings("hidden", { by: "", key: pulumi.secret("s"), url: new aws.athena.Workgroup("mails").arn });
    });
    const named = (wanted: string) => resources.find(({ name }) => name === wanted);
    expect(named("own")?.props.data).toEqual({ by: " first second inner outer stack" });
    expect(named("hidden")).toMatchObject({
      secretProperties: ["data"],
      props: { data: { by: " stack", key: "s", url: { __pulumiUnknown: true } } },
    });
  });

  test("change options, and the arguments of functions", async () => {
    const { resources } = await plan(async () => {
      pulumi.runtime.registerResourceTransform(({ props, opts }) => ({ props, opts: { ...opts, protect: true } }));
      pulumi.runtime.registerInvokeTransform(({ opts }) => ({ args: { region: "eu-west-1" }, opts }));
      settings("place", { region: (await aws.getRegion()).region });
    });
    expect(resources).toMatchObject([{ isProtected: true, props: { data: { region: "eu-west-1" } } }]);
  });

  test("that throw fail the plan, with the resource's name", async () => {
    const broken = () => {
      throw new Error("no");
    };
    await expect(plan(() => settings("a", {}, { transforms: [broken] }))).rejects.toThrow(
      /^ConfigMap a: transform failed: Error: no$/,
    );
  });
});

test("a report counts other programs' components, advisory findings and what wasn't checked", async () => {
  const planned = await plan(() => new aws.athena.Workgroup("mails", {}, { parent: new Group("mail") }));
  const verdicts = [{ message: "dead-letters: mails", level: "advisory" }];
  const report = planReport("dev", planned, { own: 0, inherited: 0 }, { verdicts, policies: 1, unseen: [] });
  expect(report).toContain("  Group mail\n    Workgroup mails\n\nNot checked\n  aws:athena/workgroup:Workgroup mails:");
  expect(report).toContain("  advisory: dead-letters: mails");
  expect(report).toContain("1 resource in 1 component, 0 policy violations, 1 advisory finding, 1 part not checked");
});

test.each([
  ["one by one", () => ({ token: pulumi.secret("hunter2"), nested: { token: pulumi.secret("hunter2") } })],
  ["in a promise", () => ({ all: Promise.resolve({ token: pulumi.secret("hunter2") }) })],
  ["as a whole", () => pulumi.secret({ token: "hunter2" })],
])("a report doesn't show outputs that are secret %s", async (_, program) => {
  const planned = await planProgram(async () => program(), "dev", { config: {}, secrets: [] });
  const report = planReport("dev", planned, { own: 0, inherited: 0 }, { verdicts: [], policies: 1, unseen: [] });
  expect(report).toContain("token: [secret]");
  expect(report).not.toContain("hunter2");
});

test("an output that only an update knows is shown as unknown", async () => {
  const program = async () => ({ url: new aws.athena.Workgroup("mails").arn });
  expect((await planProgram(program, "dev", { config: {}, secrets: [] })).shownOutputs).toEqual({ url: "[unknown]" });
});
