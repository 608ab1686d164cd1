import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { storedResources } from "../../cli/plan/stored-state";
import { ProjectCopy, run, succeeded } from "./support";

jest.setTimeout(600_000);

const program = `import * as aws from "@pulumi/aws";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { platform } from "./stacks";

const labelled = (by: string): pulumi.ResourceTransform => ({ type, props, opts }) => {
  if (!type.endsWith(":ConfigMap")) return undefined;
  // What a transform gets as an Output is a part of what is compared.
  const seen = pulumi.Output.isInstance(props.data) ? "output" : "plain";
  const { labels = { by: "" } } = props.metadata;
  return { props: { ...props, metadata: { ...props.metadata, labels: { by: labels.by + by + seen } } }, opts };
};
pulumi.runtime.registerResourceTransform(({ type, props, opts }) =>
  type === "kubernetes:apps/v1:Deployment" ? { props: { ...props, spec: { ...props.spec, minReadySeconds: 20 } }, opts } : undefined,
);

const cloud = { provider: new aws.Provider("own", { region: "eu-west-1", maxRetries: 3 }) };
const dead = new aws.sqs.Queue("dead-mails", { name: "dead-mails", sqsManagedSseEnabled: true }, cloud);
const redrivePolicy = pulumi.jsonStringify({ deadLetterTargetArn: dead.arn, maxReceiveCount: 5 });
const queue = new aws.sqs.Queue("mails", { name: "mails", maxMessageSize: 2048, sqsManagedSseEnabled: true, redrivePolicy }, cloud);
const group = new pulumi.ComponentResource("acme:index:Mail", "mail", {}, { transforms: [labelled("parent")] });
const own = { parent: group, provider: new kubernetes.Provider("own") };
const metadata = (name: string) => ({ name, namespace: "default" });
new kubernetes.core.v1.ConfigMap("name", { metadata: metadata("name"), data: { name: queue.name } }, { ...own, transforms: [labelled("own")] });
new kubernetes.core.v1.ConfigMap("address", { metadata: metadata("address"), data: { url: queue.url } }, own);

export const outputs = platform(__dirname);
`;

const stackFile = `config:
  omega:services:
    - name: podinfo
      image: ghcr.io/stefanprodan/podinfo:6.7.1
      port: 9898
      secrets: [{ variable: KEY, secretName: psp, key: key.txt }]
  omega:serviceSecrets: { secure: v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA }
`;

interface KubernetesObject {
  kind: string;
  metadata: { name: string; annotations?: Record<string, string> };
}

const project = new ProjectCopy();
afterAll(() => project.remove());
const asUser = { OMEGA_STRICT_TABLES: "false" };
const write = (file: string, text: string) => writeFileSync(join(project.root, file), text);
const omega = (...argv: string[]) =>
  run(process.execPath, ["bin/omega-platform.js", ...argv, "--stack", "own"], {
    cwd: project.root,
    env: project.environment(asUser),
  });

const titleOf = ({ kind, metadata }: KubernetesObject) => `${kind} ${metadata.name}`;

/** Pulumi draws the end of this Secret's name anew for each run. */
const withoutDrawnNames = (object: KubernetesObject) =>
  JSON.parse(JSON.stringify(object).replace(/(-secrets-version)-\w+/g, "$1")) as KubernetesObject;

/** Without annotations for Pulumi's provider and for Argo CD. */
function bare(object: KubernetesObject): KubernetesObject {
  const kept = Object.entries(object.metadata.annotations ?? {}).filter(([key]) => !/^(pulumi\.com|argocd)/.test(key));
  return { ...object, metadata: { ...object.metadata, annotations: Object.fromEntries(kept) } };
}

beforeAll(() => {
  write("index.ts", program);
  write("Pulumi.own.yaml", stackFile);
  project.edit("Pulumi.yaml", "config:\n", "config:\n  omega:namespace: { value: mail }\n");
});

test("a plan with a queue and transforms has the Kubernetes objects that the engine then creates", async () => {
  const planned = await succeeded(omega("plan", "--manifests", "out"));
  expect(planned).toContain("Not checked\n  aws:sqs/queue:Queue mails: only its provider can check maxMessageSize");
  expect(planned).toContain("ConfigMap default/address: data.url is known only after an update");
  const files = readdirSync(join(project.root, "out")).map(
    (file) => parse(readFileSync(join(project.root, "out", file), "utf8")) as KubernetesObject,
  );

  expect(await succeeded(omega("rehearse", "up"))).toContain("aws:sqs/queue:Queue mails: simulated");
  const created = storedResources({ state: join(project.rehearsal, "state") }, "own")
    .filter(({ type }) => type.startsWith("kubernetes:"))
    .map(({ inputs }) => inputs as unknown as KubernetesObject);
  const byTitle = (objects: KubernetesObject[]) =>
    Object.fromEntries(objects.map(withoutDrawnNames).map((each) => [titleOf(each), bare(each)]));
  expect(byTitle(created)).toEqual({
    ...byTitle(files),
    "ConfigMap address": expect.anything(),
    "Secret psp": expect.anything(),
    "Secret podinfo-secrets-version": expect.anything(),
  });

  expect(await project.json("get", "deployment", "podinfo", "-n", "mail")).toMatchObject({
    spec: { minReadySeconds: 20 },
  });
  expect(await project.json("get", "configmap", "name")).toMatchObject({
    metadata: { labels: { by: "ownoutputparentplain" } },
  });
  expect(await project.json("get", "configmap", "address")).toMatchObject({
    data: { url: expect.stringMatching(/^https:.*\/mails$/) },
  });
  expect(await succeeded(omega("rehearse", "up"))).toContain("There is nothing to update.");
});

test("assess prices the queue", async () => {
  await succeeded(omega("assess"));
  expect(readFileSync(join(project.root, "dist/assess/own.json"), "utf8")).toContain("aws:sqs/queue:Queue");
});

test("an ES module may await at its top level", async () => {
  const cwd = join(project.root, "module");
  mkdirSync(cwd);
  write("module/package.json", '{ "type": "module" }');
  write("module/Pulumi.yaml", "name: module\nruntime: nodejs\n");
  write("module/Pulumi.dev.yaml", "");
  write(
    "module/index.ts",
    `import * as random from "@pulumi/random";
await new Promise((resolve) => setTimeout(resolve));
export default () => ({ folder: import.meta.dirname, pet: new random.RandomPet("pet").id });`,
  );
  const env = project.environment(asUser);
  const planned = await succeeded(run(process.execPath, ["../bin/omega-platform.js", "plan"], { cwd, env }));
  expect(planned).toContain("  RandomPet pet\n");
  expect(planned).toContain(`  folder: ${cwd}\n`);
});
