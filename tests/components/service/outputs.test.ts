import * as pulumi from "@pulumi/pulumi";
import { AgenticService, type AgenticServiceArgs, ServiceJob } from "../../../components";
import { checked } from "../../../components/shared/arguments";
import { argumentProblems } from "../../../components/service/argument-problems";
import { isUnknown, type Registered, registered, revealed, unknown } from "../conventions/run";

const least = { namespace: "shop", image: "registry.example.com/api:1" };
const service = (args: Partial<AgenticServiceArgs>, isPreview = false) =>
  registered(() => new AgenticService("api", { ...least, ...args }), isPreview);
const ofKind = (all: Registered[], kind: string) => all.filter(({ type }) => type.endsWith(`:${kind}`));
const podOf = (all: Registered[], kind = "Deployment") => ofKind(all, kind)[0]?.inputs.spec.template;

test("a service and a job need a name, an image and a namespace, and no PriorityClass", async () => {
  const all = await registered(() => [new AgenticService("api", least), new ServiceJob("migrate", least)]);
  expect(ofKind(all, "Deployment")[0]?.inputs.metadata.name).toBe("api");
  expect(ofKind(all, "Job")[0]?.inputs.metadata.name).toMatch(/^migrate-/);
  expect([podOf(all).spec.priorityClassName, podOf(all, "Job").spec.priorityClassName]).toEqual([undefined, undefined]);
  expect(podOf(await service({ contract: { version: "1.0.0" } })).spec.priorityClassName).toBe("omega-standard");
});

test("a secret Output is only in a Secret, and no digest depends on it", async () => {
  const withSecret = (value: string) =>
    service({
      configuration: { MODE: pulumi.output("fast"), TOKEN: pulumi.secret(value), URL: "https://$(TOKEN)@example.com" },
      files: [
        { path: "/etc/key", text: pulumi.secret(value) },
        { path: "/etc/motd", text: pulumi.output("hello") },
      ],
    });
  const [first, second] = [await withSecret("hunter2"), await withSecret("hunter3")];
  const others = (all: Registered[]) => all.filter(({ type }) => !type.endsWith(":Secret"));
  expect(others(second)).toEqual(others(first));
  expect(ofKind(first, "ConfigMap").map(({ inputs }) => inputs.data)).toEqual([
    { MODE: "fast" },
    { "1-motd": "hello" },
  ]);
  // Without a name and immutable, a Secret with new values gets a new name, which restarts the pods.
  expect(ofKind(first, "Secret").map(({ inputs }) => revealed(inputs))).toMatchObject([
    {
      immutable: true,
      metadata: expect.not.objectContaining({ name: expect.anything() }),
      stringData: { TOKEN: "hunter2" },
    },
    { immutable: true, stringData: { "0-key": "hunter2" } },
  ]);
  const { containers, volumes } = podOf(first).spec;
  expect(containers[0]).toMatchObject({
    envFrom: [{ configMapRef: { name: "api" } }, { secretRef: { name: expect.stringMatching(/^api-configuration/) } }],
    env: [{ name: "URL", value: "https://$(TOKEN)@example.com" }],
  });
  expect(volumes[1].projected.sources).toMatchObject([
    { secret: { name: expect.stringMatching(/^api-files/) } },
    { configMap: { name: "api.files" } },
  ]);
});

test("a secret map of variables goes into a Secret as a whole", async () => {
  const all = await service({ configuration: pulumi.secret({ TOKEN: "hunter2" }) });
  expect(all.filter(({ inputs }) => JSON.stringify(inputs).includes("hunter2"))).toEqual(ofKind(all, "Secret"));
  expect(ofKind(all, "Secret")).toHaveLength(1);
});

test("a preview shows the known variables and the pod beside an unknown variable, and an unknown secret's Secret", async () => {
  const all = await service(
    { configuration: { MODE: "fast", QUEUE: unknown(), KEY: pulumi.secret(unknown<string>()) } },
    true,
  );
  const { data } = ofKind(all, "ConfigMap")[0]?.inputs ?? {};
  expect([Object.keys(data), data.MODE, isUnknown(data.QUEUE)]).toEqual([["MODE", "QUEUE"], "fast", true]);
  expect(podOf(all).spec.containers[0].image).toBe(least.image);
  expect(ofKind(all, "Secret")).toHaveLength(1);
});

test("a patch of the variables is merged with those that wait for an Output", async () => {
  const all = await service({
    configuration: { URL: pulumi.output("http://$(HOST)"), HOST: "db" },
    pod: { spec: { containers: [{ name: "api", env: [{ name: "MORE", value: "1" }] }] } },
  });
  expect(podOf(all).spec.containers[0].env.map(({ name }: { name: string }) => name)).toEqual(["URL", "MORE"]);
});

test("plain values fail at once beside Outputs", () => {
  const wrong = { ...least, targetPort: pulumi.output(0), runAsUser: 0, breaker: { ejectionSeconds: 0 } };
  expect(() => new AgenticService("api", wrong)).toThrow(/invalid arguments: breaker.ejectionSeconds: .*; runAsUser: /);
  const once = { ...least, runsOnce: true, args: [pulumi.output("up")] };
  expect(() => new ServiceJob("migrate", once)).toThrow("runsOnce: needs plain command and args");
});

test.each([
  [pulumi.output<string>, 'resources.cpu: "much" must be cores'],
  [pulumi.secret<string>, "resources.cpu: is invalid; pass it without secrets"],
])("a wrong Output fails what the component waits for", async (output, message) => {
  const args = { ...least, resources: { cpu: output("much") } };
  const { dependsOn } = checked("api", args, (given) => argumentProblems(given, "api"), {}) ?? {};
  const waited = dependsOn as unknown as Record<"isKnown" | "isSecret", Promise<unknown>> &
    Record<"promise" | "allResources", () => Promise<unknown>>;
  await expect(Promise.all([waited.promise(), waited.isKnown, waited.isSecret, waited.allResources()])).rejects.toThrow(
    message,
  );
});

test("of two services with one name, only the first has the alias of its boundary's former name", async () => {
  const store = { name: "db", endpoints: [{ host: "db.example.com", port: 5432 }], connectionsPerReplica: 5 };
  const args = { ...least, contract: { name: "api" }, stores: [{ ...store, environment: {}, secrets: [] }] };
  const all = await registered(() => ["api-eu", "api-us"].map((name) => new AgenticService(name, args)));
  expect(ofKind(all, "TcpBoundary").map(({ urn, aliases }) => [urn.split("::")[1], aliases.length])).toEqual([
    ["api-eu-db-0", 1],
    ["api-us-db-0", 0],
  ]);
});
