import * as kubernetes from "@pulumi/kubernetes";
import { assertObjects, objectProblems } from "../../../cli/plan/object-checks";
import { planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { validate } from "../../../stacks/validation";
import { plannedFile } from "../../stacks/planned";
import { writtenStack } from "../../stacks/project";
import { objectCases } from "./object-cases";

test.each(objectCases.map(([title, object, refused]) => ({ title, object, refused })))(
  "$title: refuses $refused",
  ({ object, refused }) => {
    expect(objectProblems(object).map(({ path }) => path)).toEqual(refused === undefined ? [] : [refused]);
  },
);

test("values that only an update knows pass", () => {
  const unknown = { __pulumiUnknown: true };
  const container = { name: "a", image: unknown, env: unknown, volumeMounts: [{ name: "a", mountPath: "/a" }] };
  const spec = { containers: [container], volumes: unknown };
  expect(objectProblems({ apiVersion: "v1", kind: "Pod", metadata: { name: unknown }, spec })).toEqual([]);
});

const image = "registry.example.com/app:1.0.0";

async function checked(services: Record<string, unknown>[]): Promise<string[]> {
  const { resources } = await plannedFile("shop", { config: { "omega:services": services }, secrets: [] });
  return assertObjects(resources, { ...writtenStack("shop", { services }), directory: projectRoot });
}

test("all errors come at once, each with its path in the stack file", async () => {
  const spec = { nodeSelecter: {}, containers: [{ name: "web", readinessProbe: { httpGet: { port: 80 } } }] };
  const services = [
    { name: "app", image },
    { name: "web", image, pod: { spec } },
  ];
  await expect(checked(services)).rejects.toThrow(
    [
      "The stack has objects that Kubernetes refuses:",
      "services[1].pod.spec of Pulumi.shop.yaml:8: in Deployment shop/web, spec.template.spec.containers[0].readinessProbe: has httpGet and tcpSocket, and may have only one: set the other to null",
      "services[1].pod.spec of Pulumi.shop.yaml:8: in Deployment shop/web, spec.template.spec.nodeSelecter: is no field of Kubernetes' PodSpec: did you mean nodeSelector?",
    ].join("\n  "),
  );
});

test("two objects of one name are an error that names both places", async () => {
  const settings = { name: "web", image };
  const { resources } = await plannedFile("shop", { config: { "omega:services": [settings] }, secrets: [] });
  const own = resources
    .filter(({ type }) => type.endsWith(":Deployment"))
    .map((each) => ({ ...each, name: "own", urn: "own", parent: undefined }));
  expect(() => assertObjects([...resources, ...own], writtenStack("shop", { services: [settings] }))).toThrow(
    /own.*: makes Deployment shop\/web, and so does services\[0\].* of Pulumi.shop.yaml:3: rename one of them/,
  );
});

test("what only a newer Kubernetes knows is a warning", async () => {
  const tolerations = [{ key: "sla", operator: "Gt", value: "950" }];
  expect(await checked([{ name: "web", image, pod: { spec: { tolerations } } }])).toEqual([
    expect.stringMatching(/^services\[0\]\.pod\.spec .*operator: Gt needs a Kubernetes newer than 1\.\d+$/),
  ]);
});

test("one name may be in two clusters, and an object may be patched", async () => {
  const metadata = { name: "region", namespace: "shop" };
  const errorsOf = async (providers: string[]) => {
    const program = async () => {
      const made = new Map([...new Set(providers)].map((name) => [name, new kubernetes.Provider(name, {})]));
      providers.forEach((name, index) => {
        const options = { provider: made.get(name) };
        new kubernetes.core.v1.ConfigMap(`map-${index}`, { metadata }, options);
        new kubernetes.core.v1.ConfigMapPatch(`patch-${index}`, { metadata }, options);
      });
    };
    const { resources } = await planProgram(program, "test", { config: {}, secrets: [] });
    return assertObjects(resources, { ...writtenStack("shop", {}), directory: projectRoot });
  };
  expect(await errorsOf(["east", "west"])).toEqual([]);
  await expect(errorsOf(["east", "east"])).rejects.toThrow(
    "the resource map-1: makes ConfigMap shop/region, and so does the resource map-0",
  );
});

test("the stack's own validation refuses what no cluster takes, so pulumi up does too", () => {
  const pod = {
    labels: { team: "Web shop" },
    annotations: { "my note": "a" },
    spec: { ofNewerKubernetes: 1, containers: [{ name: "api", env: [{ name: "PORT", value: 8080 }] }] },
  };
  const files = [{ path: "/etc/data", text: "x".repeat(2 ** 20 + 1) }, { text: "without a path" }];
  const secrets = [{ variable: "KEY", secretName: "psp", key: "api key" }];
  const jobs = ["0 3 * * 7", "@daily", "0 22-6 * * *", "@reboot"].map((runs, index) => ({
    name: `job-${index}`,
    image,
    runs,
  }));
  const { errors } = validate({ services: [{ name: "api", image, pod, files, secrets }], jobs }, []);
  expect(Object.fromEntries(errors.map(({ path, reason }) => [path, reason]))).toMatchObject({
    "services[0].secrets[0].key": "must be a key of letters, digits, dashes, dots and underscores",
    "services[0].files": expect.stringContaining("has 1025 KiB in all, and a ConfigMap holds 1024 KiB at most"),
    "services[0].pod.labels.team": expect.stringContaining("must have at most 63"),
    "services[0].pod.annotations.my note": expect.stringContaining("is no valid key"),
    "services[0].pod.spec.containers[0].env[0].value": "must be a text: put it in quotes",
    "jobs[0].runs": 'in "0 3 * * 7", the day of the week 7 must be from 0 to 6, or from sun to sat',
    "jobs[2].runs": 'in "0 22-6 * * *", the range 22-6 must ascend: write 22-23,0-6',
    "jobs[3].runs": expect.stringContaining("must have cron's five fields"),
  });
  expect(errors.filter(({ path }) => /^jobs\[1\]|ofNewer/.test(path))).toEqual([]);
});

test("a wrong field of a patch is reported at the patch", async () => {
  const settings = { kind: "Deployment", name: "web", patch: { spec: { minReadySecond: 5 } } };
  const config = { "omega:services": [{ name: "web", image }], "omega:patches": [settings] };
  const { resources } = await plannedFile("shop", { config, secrets: [] });
  expect(() => assertObjects(resources, writtenStack("shop", { patches: [settings] }))).toThrow(
    "patches[0] of Pulumi.shop.yaml:3: in Deployment shop/web, spec.minReadySecond: is no field",
  );
});
