import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Links, Platform, PlatformOutputs } from "../../stacks";
import { evaluate } from "../policies/evaluate";
import { errorsOf, image, objectOf, objectsOf, planOf } from "./extended";

const worker = (name: string, more = {}) => ({ name, image, port: "none", ...more });
const sqs = "sqs.eu-west-1.amazonaws.com";

test("on EKS a link's rights, variables and secrets go to those who name it, and to nobody else", async () => {
  const sections = {
    scope: "single",
    environment: "dev",
    namespace: "own",
    cluster: { source: "eks" },
    regions: [{ name: "eu", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }],
    services: [worker("mailer", { links: ["mails", "region"] }), worker("other")],
    jobs: [{ name: "resend", like: "mailer", runs: "@daily" }],
  };
  const plan = await planOf(sections, {
    links: ({ providers, namespace, awsRegion }) => {
      const queue = new aws.sqs.Queue("mails", { name: "mails" }, { provider: providers.aws });
      new kubernetes.core.v1.ConfigMap(
        "own",
        { metadata: { name: "own", namespace } },
        { provider: providers.kubernetes },
      );
      return {
        mails: {
          variables: { QUEUE: queue.url, REGION: awsRegion ?? "", TEXT: "$(REGION) $$ $1" },
          secrets: { KEY: pulumi.secret("hush") },
          awsStatements: [{ actions: ["sqs:SendMessage"], resources: [queue.arn] }],
        },
        region: { variables: { REGION: "eu-west-1" } },
        unused: { secrets: { OTHER: "never" } },
      };
    },
  });
  const policies = plan.resources.filter(
    ({ type, name }) => type.endsWith(":RolePolicy") && /^(mailer|resend|other)-/.test(name),
  );
  expect(policies.map(({ name }) => name).sort()).toEqual(["mailer-policy", "resend-policy"]);
  for (const { props } of policies) {
    expect(JSON.parse(props.policy as string).Statement).toEqual([
      {
        Effect: "Allow",
        Action: ["sqs:SendMessage"],
        Resource: [expect.stringMatching(/^arn:aws:sqs:[\w-]+:\d{12}:mails$/)],
      },
    ]);
  }
  expect(objectOf(plan, "Deployment", "mailer").spec.template.spec.containers[0]).toMatchObject({
    env: expect.arrayContaining([
      { name: "QUEUE", value: expect.stringMatching(/^https:.*\/mails$/) },
      { name: "REGION", value: "eu-west-1" },
      { name: "TEXT", value: "$$(REGION) $$$ $1" },
    ]),
    envFrom: [{ secretRef: { name: "mailer.secrets" } }],
  });
  expect(JSON.stringify(objectOf(plan, "Deployment", "other"))).not.toMatch(/QUEUE|secrets/);
  expect(JSON.stringify(plan.resources.filter(({ type }) => !type.endsWith(":Secret")))).not.toContain("hush");
  expect(JSON.stringify(plan.resources)).not.toContain("never");
  expect(objectOf(plan, "ConfigMap", "own").metadata.namespace).toBe("own");
  expect(plan.resources.filter(({ type }) => type.startsWith("pulumi:providers:"))).toHaveLength(2);
  expect(plan.outputs).not.toHaveProperty("providers");
});

test("with a mesh each host has one entry, and only the proxies of linked services know it", async () => {
  const smtp = { host: "smtp.example.com", port: 587, protocol: "tcp" } as const;
  const services = [
    worker("mailer", { links: ["mails", "bills"], externalHosts: [smtp] }),
    worker("biller", { links: ["bills"] }),
    worker("other"),
  ];
  const links = {
    mails: { hosts: [{ host: sqs }, smtp] },
    bills: { hosts: [{ host: sqs }, { host: pulumi.output("bills.example.com") }] },
  };
  const plan = await planOf({ services }, { links });
  expect(
    objectsOf(plan, "ServiceEntry")
      .flatMap(({ spec }) => spec.hosts)
      .sort(),
  ).toEqual(["bills.example.com", smtp.host, sqs]);
  const hostsOf = (name: string) =>
    objectOf(plan, "Sidecar", name)
      .spec.egress[0].hosts.filter((host: string) => host.startsWith("./"))
      .sort();
  expect(["mailer", "biller", "other"].map(hostsOf)).toEqual([
    ["./bills.example.com", `./${smtp.host}`, `./${sqs}`],
    ["./bills.example.com", `./${sqs}`],
    [],
  ]);
  expect(evaluate(plan.resources)).toEqual([]);
});

test("a host made from a region that the stack doesn't have is refused, where it is used", async () => {
  const links = ({ awsRegion }: { awsRegion?: string }) => ({
    mails: { hosts: [{ host: `sqs.${awsRegion}.amazonaws.com` }, { host: "api.undefined.example" }] },
  });
  expect(await errorsOf(planOf({ services: [worker("web")] }, { links }))).toEqual([]);
  const services = [worker("web", { links: ["mails"] }), { name: "mailer", like: "web" }];
  expect(await errorsOf(planOf({ services }, { links }))).toEqual([
    expect.stringMatching(/^services\[0\].links\[0\]: .* sqs.undefined.amazonaws.com, .* aws in .*omega:regions$/),
  ]);
});

test("errors in the use of links come together, each with its path", async () => {
  const links = {
    mails: { variables: { URL: "a" }, hosts: [{ host: sqs }] },
    bills: { secrets: { URL: "b" }, awsStatements: [{ actions: ["sqs:SendMessage"], resources: ["*"] }] },
  };
  const services = [
    worker("web", { links: ["mails", "bills", "mails", "mail", "db"], externalHosts: [{ host: sqs }] }),
    worker("db"),
  ];
  const jobs = [{ name: "once", image, runs: "once", links: ["constructor"] }];
  expect(await errorsOf(planOf({ services, jobs }, { links }))).toEqual([
    expect.stringMatching(/^services\[0\].links\[0\]: "mails" has the host sqs.* with protocol http/),
    expect.stringMatching(/^services\[0\].links\[1\]: "bills" sets URL, which is also set by the link "mails"/),
    expect.stringMatching(/^services\[0\].links\[1\]: "bills" has awsStatements, which need cluster.source eks/),
    'services[0].links[2]: "mails" is in the list twice',
    'services[0].links[3]: "mail" is no link of the program: did you mean mails?',
    'services[0].links[4]: "db" is no link of the program: a service that it calls belongs in dependencies',
    expect.stringMatching(/^jobs\[0\].links\[0\]: "constructor" is no link of the program: add it in index.ts/),
  ]);
});

test("links that the types would refuse get errors too", async () => {
  const links = {
    Mails: { variables: { "A B": 1 }, hosts: [{ host: "https://a.example", protocol: "tcp" }, "a.example"] },
    b: { secret: {} },
  };
  expect(await errorsOf(planOf({ services: [worker("web")] }, { links: links as unknown as Links }))).toEqual([
    expect.stringMatching(/^links.Mails: its name must be a DNS label/),
    expect.stringMatching(/^links.Mails.variables.A B: must be the name of an environment variable/),
    "links.Mails.variables.A B: must be a string, or an Output of one",
    expect.stringMatching(/^links.Mails.hosts\[0\].host: "https:\/\/a.example" must be a host/),
    "links.Mails.hosts[0].port: is missing: protocol tcp needs a port",
    expect.stringMatching(/^links.Mails.hosts\[1\]: must be an object with host/),
    "links.b.secret: is not known here: use secrets",
  ]);
  expect(await errorsOf(planOf({ services: [worker("web")] }, { links: (async () => ({})) as never }))).toEqual([
    expect.stringContaining("isn't async"),
  ]);
});

/** For the compiler: what programs do with the result, with and without narrowing it. */
export function readResult(result: Platform): [PlatformOutputs, ...pulumi.Input<string | undefined>[]] {
  const namespace: pulumi.Input<string> = result.namespace;
  const narrowed = "namespace" in result ? result.services.web : undefined;
  return [result, namespace, narrowed, "region" in result ? result.namespace.apply(String) : undefined];
}
