import {
  AgenticService,
  type AgenticServiceArgs,
  Bulkhead,
  Protocol,
  ServiceJob,
  type ServiceJobArgs,
} from "../../../components";
import { argumentProblems } from "../../../components/service/argument-problems";
import type { HealthCheck } from "../../../components/service/contract";
import { type Inputs, made } from "./made";

const contract = {
  ...{ name: "api", version: "1.0.0", capabilities: [], owns: [], publishes: [], consumes: [], dependencies: [] },
};
const args: AgenticServiceArgs = { namespace: "shop", image: "registry.example.com/api:1", contract };
const withHealth = (health: HealthCheck): AgenticServiceArgs["contract"] => ({ ...contract, health });

const service = (change: Partial<AgenticServiceArgs>) =>
  made(() => void new AgenticService("api", { ...args, ...change }));

const podOf = (resources: Record<string, Inputs>): Inputs => resources["Deployment/api-deployment"]?.spec.template.spec;
const containerOf = (resources: Record<string, Inputs>): Inputs => podOf(resources).containers[0];
const kindsOf = (resources: Record<string, Inputs>) => Object.keys(resources).map((key) => key.replace(/\/.*/, ""));

test("of exactly one replica the old pod ends before the new one starts, and nothing adds a second", async () => {
  const resources = await service({ replicas: { min: 1, max: 1 } });
  expect(resources["Deployment/api-deployment"]?.spec).toMatchObject({ replicas: 1, strategy: { type: "Recreate" } });
  // There is no other replica to which requests could go while it waits.
  expect(containerOf(resources)).not.toHaveProperty("lifecycle");
  expect(containerOf(await service({}))).toHaveProperty("lifecycle.preStop");
  expect(kindsOf(resources)).not.toContain("HorizontalPodAutoscaler");
  expect(kindsOf(resources)).not.toContain("PodDisruptionBudget");
});

test("one replica at least and more at most is refused", () => {
  expect(
    argumentProblems({ ...args, replicas: { min: 1, max: 3 }, isAutoscaled: false }).map(({ path }) => path),
  ).toEqual(["replicas.min"]);
});

test("a worker has no Service, and is checked by a command or not at all", async () => {
  const resources = await service({ port: 0 });
  for (const kind of ["Service", "VirtualService", "DestinationRule"]) expect(kindsOf(resources)).not.toContain(kind);
  expect(kindsOf(resources)).toContain("Sidecar");
  expect(containerOf(resources)).not.toHaveProperty("ports");
  expect(containerOf(resources)).not.toHaveProperty("livenessProbe");
  const command = ["celery", "inspect", "ping"];
  const asked = containerOf(await service({ port: 0, contract: withHealth({ command }) }));
  for (const probe of ["startupProbe", "readinessProbe", "livenessProbe"]) {
    expect(asked[probe]).toMatchObject({ exec: { command } });
  }
});

test("callers use the Service's ports, and reach those of the container", async () => {
  const resources = await service({
    ...{ port: 80, targetPort: 8080, ports: [{ name: "admin", port: 9000 }] },
    callers: [{ service: "web", calls: [{ bulkhead: Bulkhead.Standard }] }],
  });
  expect(resources["Service/api-service"]?.spec.ports).toEqual([
    { name: "http1", port: 80, targetPort: "http1", appProtocol: "http" },
    { name: "admin", port: 9000, targetPort: "admin", appProtocol: "http" },
  ]);
  expect(containerOf(resources).ports).toEqual([
    { name: "http1", containerPort: 8080 },
    { name: "admin", containerPort: 9000 },
  ]);
  expect(resources["NetworkPolicy/api-network-policy"]?.spec.ingress[0].ports).toEqual([
    { port: 8080, protocol: "TCP" },
    { port: 9000, protocol: "TCP" },
  ]);
  expect(resources["AuthorizationPolicy/api-from-web"]?.spec.rules[0].to).toEqual([
    { operation: { ports: ["8080", "9000"] } },
  ]);
});

test.each<[string, Partial<AgenticServiceArgs>]>([
  ["its own port", { port: 80 }],
  ["the port of a worker's checks", { port: 0, contract: withHealth({ port: 80 }) }],
])("%s can be below 1024 without being root", async (_which, change) => {
  const resources = await service(change);
  expect(podOf(resources).securityContext.sysctls).toEqual([
    { name: "net.ipv4.ip_unprivileged_port_start", value: "0" },
  ]);
  expect(podOf(await service({})).securityContext).not.toHaveProperty("sysctls");
});

const job = (change: Partial<ServiceJobArgs> = {}) =>
  made(() => void new ServiceJob("migrate", { namespace: "shop", jobName: "migrate", image: args.image, ...change }));
const podOfJob = (resources: Record<string, Inputs>): Inputs => resources["Job/migrate-run"]?.spec.template.spec;

test("a program gets no variables that nobody set, and starts if its file has a capability", async () => {
  for (const pod of [podOf(await service({})), podOf(await service({ port: 0 })), podOfJob(await job())]) {
    expect(pod.enableServiceLinks).toBe(false);
    expect(pod.containers[0].terminationMessagePolicy).toBe("FallbackToLogsOnError");
    const { allowPrivilegeEscalation, capabilities } = pod.containers[0].securityContext;
    expect([allowPrivilegeEscalation, capabilities]).toEqual([false, { drop: ["ALL"], add: ["NET_BIND_SERVICE"] }]);
  }
});

test("versions are spread each for itself, also those of a release", async () => {
  const constraints: Inputs[] = podOf(await service({ release: {} })).topologySpreadConstraints;
  for (const { matchLabelKeys } of constraints) {
    // Kubernetes ignores those that a pod doesn't have.
    expect(matchLabelKeys).toEqual(["pod-template-hash", "rollouts-pod-template-hash"]);
  }
});

test("Prometheus asks only ports that answer HTTP/1.1", async () => {
  const portOf = async (change: Partial<AgenticServiceArgs>) =>
    (await service(change))["Deployment/api-deployment"]?.spec.template.metadata.annotations["prometheus.io/port"];
  const health = withHealth({ port: 9000 });
  expect(await portOf({})).toBe("8080");
  for (const protocol of [Protocol.Grpc, Protocol.Tcp])
    expect([protocol, await portOf({ protocol })]).toEqual([protocol, undefined]);
  for (const protocol of [Protocol.Grpc, Protocol.Http2]) {
    expect([protocol, await portOf({ protocol, contract: health })]).toEqual([protocol, "9000"]);
  }
});

test("a slow start has its time, and the rollout waits for it", async () => {
  const resources = await service({ contract: withHealth({ startupSeconds: 900, intervalSeconds: 10 }) });
  expect(containerOf(resources).startupProbe).toMatchObject({ periodSeconds: 10, failureThreshold: 90 });
  expect(resources["Deployment/api-deployment"]?.spec.progressDeadlineSeconds).toBe(3600);
});

test("one path answers all checks, and where none fits a connection does", async () => {
  const byPath = containerOf(await service({ contract: withHealth({ path: "/healthz", livenessPath: "/live" }) }));
  expect([byPath.startupProbe, byPath.readinessProbe, byPath.livenessProbe].map(({ httpGet }) => httpGet.path)).toEqual(
    [...["/healthz", "/healthz", "/live"]],
  );
  const byPort = containerOf(await service({ contract: withHealth({ tcp: true }) }));
  expect(byPort.readinessProbe.tcpSocket).toEqual({ port: "http1" });
});

test("command, arguments, resources and user are the container's", async () => {
  const change = { command: ["./bin/api"], args: ["--port=$(PORT)"], resources: { memory: "600Mi" }, runAsUser: 101 };
  const resources = await service(change);
  expect(containerOf(resources)).toMatchObject({
    ...{ command: change.command, args: change.args },
    resources: { requests: { cpu: "250m", memory: "600Mi" }, limits: { memory: "600Mi" } },
  });
  expect(podOf(resources).securityContext).toMatchObject({ runAsUser: 101, runAsGroup: 101, runAsNonRoot: true });
});

test("files are there by themselves, folders are writable, and another text is a rollout", async () => {
  const files = (text: string) => [
    { path: "/etc/flagd/flags.json", text },
    { path: "/run/keys/public", secretName: "jwt", key: "public.pem" },
  ];
  const first = await service({ files: files("{}"), writablePaths: ["/var/cache/nginx"] });
  expect(first["ConfigMap/api-files"]).toMatchObject({
    metadata: { name: "api.files" },
    data: { "0-flags.json": "{}" },
  });
  const mounts: Inputs[] = containerOf(first).volumeMounts;
  expect(mounts.map(({ mountPath, readOnly = false }) => [mountPath, readOnly])).toEqual([
    ["/tmp", false],
    ["/etc/flagd/flags.json", true],
    ["/run/keys/public", true],
    ["/var/cache/nginx", false],
  ]);
  const { sources } = podOf(first).volumes.find(({ name }: Inputs) => name === "files").projected;
  expect(sources).toEqual([
    { configMap: { name: "api.files", items: [{ key: "0-flags.json", path: "0-flags.json" }] } },
    { secret: { name: "jwt", items: [{ key: "public.pem", path: "1-public" }] } },
  ]);
  const digestOf = (resources: Record<string, Inputs>) =>
    resources["Deployment/api-deployment"]?.spec.template.metadata.annotations["omega-platform/files"];
  expect(digestOf(await service({ files: files("{}") }))).toBe(digestOf(first));
  expect(digestOf(await service({ files: files("[]") }))).not.toBe(digestOf(first));
});

test("a volume is a claim of its own, which its user may write to", async () => {
  const volumes = [{ path: "/var/lib/rabbitmq", gibibytes: 10 }];
  const resources = await service({ replicas: { min: 1, max: 1 }, volumes });
  expect(resources["PersistentVolumeClaim/api-volume-var-lib-rabbitmq"]).toMatchObject({
    metadata: { name: "api-var-lib-rabbitmq" },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "10Gi" } } },
  });
  expect(podOf(resources).securityContext.fsGroup).toBe(65_532);
  expect(argumentProblems({ ...args, volumes }).map(({ path }) => path)).toEqual(["volumes"]);
});

test("values that refer to variables are Kubernetes' to replace, and the others stay in the ConfigMap", async () => {
  const resources = await service({
    configuration: { MODE: "fast", URL: "http://$(HOST)/$(MODE)", HOST: "example.com" },
  });
  expect(resources["ConfigMap/api-configuration"]?.data).toEqual({ MODE: "fast", HOST: "example.com" });
  expect(containerOf(resources).env).toEqual([{ name: "URL", value: "http://$(HOST)/$(MODE)" }]);
  expect(containerOf(resources).envFrom).toEqual([{ configMapRef: { name: "api" } }]);
});

test.each<[Partial<AgenticServiceArgs>, string[]]>([
  [{ port: 8080, ports: [{ name: "admin", port: 8080 }] }, ["ports[0].port", "ports[0].targetPort"]],
  [{ port: 0, ports: [{ name: "admin", port: 9000 }] }, ["ports"]],
  [{ resources: { cpu: "fast", memory: "600" } }, ["resources.cpu", "resources.memory"]],
  [{ runAsUser: 0 }, ["runAsUser"]],
  [{ command: [] }, ["command"]],
  [{ writablePaths: ["cache", "/tmp", "/data", "/data"] }, [0, 1, 3].map((index) => `writablePaths[${index}]`)],
  [{ files: [{ path: "/etc/a" }, { path: "/etc/b", text: "b", key: "b" }] }, ["files[0]", "files[1]"]],
])("what can't be is refused: %j", (change, paths) => {
  expect(argumentProblems({ ...args, ...change }).map(({ path }) => path)).toEqual(paths);
});

test("without a mesh nothing says who may call it", async () => {
  const resources = await service({ inMesh: false, isAutoscaled: false });
  expect(kindsOf(resources).sort()).toEqual(["Deployment", "PodDisruptionBudget", "Service", "ServiceAccount"]);
  expect(resources["Deployment/api-deployment"]?.spec.replicas).toBe(2);
});

test("a service with a role in AWS reaches the agent that gives it credentials", async () => {
  const agent = "169.254.170.23/32";
  const reaches = async (hasAwsRole: boolean) => {
    const resources = await service({ hasAwsRole });
    const { egress } = resources["NetworkPolicy/api-network-policy"]?.spec ?? {};
    const { annotations } = resources["Deployment/api-deployment"]?.spec.template.metadata ?? {};
    return [JSON.stringify(egress).includes(agent), Object.values(annotations).includes(agent)];
  };
  expect(await reaches(true)).toEqual([true, true]);
  expect(await reaches(false)).toEqual([false, false]);
});
