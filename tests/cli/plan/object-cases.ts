/** Objects with the field that the API server refuses, or with none. tests/e2e/manifests.test.ts asks the real server. */

type Case = [title: string, object: Record<string, unknown>, refused?: string];

const metadata = { name: "case", namespace: "default" };
const labels = { app: "case" };
const container = { name: "app", image: "app:1" };

const deployment = (spec: object, podMetadata: object = {}) => ({
  ...{ apiVersion: "apps/v1", kind: "Deployment", metadata },
  spec: {
    selector: { matchLabels: labels },
    template: { metadata: { labels, ...podMetadata }, spec: { containers: [container], ...spec } },
  },
});
const jobSpec = (restartPolicy?: string) => ({ template: { spec: { containers: [container], restartPolicy } } });
const cronJob = (schedule: string, name = "case") => ({
  ...{ apiVersion: "batch/v1", kind: "CronJob", metadata: { ...metadata, name } },
  spec: { schedule, timeZone: "Etc/UTC", jobTemplate: { spec: jobSpec("Never") } },
});
const core = (kind: string, fields: object, own: object = {}) => ({
  ...{ apiVersion: "v1", kind, metadata: { ...metadata, ...own } },
  ...fields,
});

const ofPod = (spec: object, refused?: string): Case => [
  JSON.stringify(spec),
  deployment(spec),
  ...(refused === undefined ? ([] as const) : ([`spec.template.spec.${refused}`] as const)),
];
const ofContainer = (fields: object, refused?: string): Case =>
  ofPod(
    { containers: [{ ...container, ...fields }], volumes: [{ name: "tmp", emptyDir: {} }] },
    refused && `containers[0].${refused}`,
  );
const ofMetadata = (own: object, refused?: string): Case => [
  JSON.stringify(own).slice(0, 100),
  core("ConfigMap", {}, own),
  ...(refused === undefined ? ([] as const) : ([`metadata.${refused}`] as const)),
];

const schedules = {
  accepted: [
    ...["*/15 * * * *", "0 3 1,15 * MON-FRI", "0 0 ? jan-Mar sun", "5/10 0-23/2 31 12 6", "0 0 31 2 *", "00 03 * * *"],
    ...["@daily", "@hourly", "@midnight", "@annually", "@every 1h30m"],
  ],
  refused: [
    ...["0 3 * * 7", "0 24 * * *", "60 * * * *", "0 22-6 * * *", "0 0 L * *", "*/0 * * * *", "0 9 * * monday"],
    ...["0 0 0 * *", "0 0 * 13 *", "0 0 * * fri-sun", "0 0 * * 1#2", "mon * * * *", "1-2-3 * * * *", "*/a * * * *"],
    ...["0 3 * *", "0 0 3 * * *", "@reboot", "@every day", "@Daily", "TZ=UTC 0 3 * * *"],
  ],
};

const mebibyte = "x".repeat(2 ** 20);
const secretVariable = (key: string) => ({ name: "A", valueFrom: { secretKeyRef: { name: "psp", key } } });

export const objectCases: Case[] = [
  ...schedules.accepted.map((schedule): Case => [schedule, cronJob(schedule)]),
  ...schedules.refused.map((schedule): Case => [schedule, cronJob(schedule), "spec.schedule"]),
  ["a CronJob's longest name", cronJob("@daily", "a".repeat(52))],
  ["a CronJob's name that is longer", cronJob("@daily", "a".repeat(53)), "metadata.name"],
  [
    "a Job that always restarts",
    { apiVersion: "batch/v1", kind: "Job", metadata, spec: jobSpec() },
    "spec.template.spec.restartPolicy",
  ],

  ofMetadata({ name: "api.files", labels: { "example.com/Team_1": "", size: "a".repeat(63) } }),
  ofMetadata({ annotations: { "Example.com/note": "any text" } }),
  ofMetadata({ name: "My_Settings" }, "name"),
  ofMetadata({ labels: { team: "Web shop" } }, "labels.team"),
  ofMetadata({ labels: { size: "a".repeat(64) } }, "labels.size"),
  ofMetadata({ labels: { "a/b/c": "d" } }, "labels.a/b/c"),
  ofMetadata({ labels: { version: 2 } }, "labels.version"),
  ofMetadata({ annotations: { "my note": "a" } }, "annotations.my note"),
  ofMetadata({ annotations: { note: "x".repeat(2 ** 18) } }, "annotations"),
  [
    "a role with a colon",
    { apiVersion: "rbac.authorization.k8s.io/v1", kind: "Role", metadata: { ...metadata, name: "a:B" } },
  ],

  ["a full ConfigMap", core("ConfigMap", { data: { ".a_B-c": mebibyte } })],
  ["a ConfigMap with one more byte", core("ConfigMap", { data: { a: mebibyte }, binaryData: { b: "eA==" } }), "data"],
  ["a full Secret", core("Secret", { data: { a: Buffer.from(mebibyte).toString("base64") } })],
  ["a Secret with one more byte", core("Secret", { stringData: { a: `${mebibyte}x` } }), "stringData"],
  ["a Secret's key with a space", core("Secret", { stringData: { "api key": "a" } }), "stringData.api key"],
  ["a ConfigMap's key ..a", core("ConfigMap", { data: { "..a": "a" } }), "data...a"],
  ["a number in a ConfigMap", core("ConfigMap", { data: { port: 80 } }), "data.port"],

  ["a Service", core("Service", { spec: { ports: [{ port: 80, targetPort: "http" }] } })],
  ["a Service with a dot", core("Service", { spec: { ports: [{ port: 80 }] } }, { name: "a.b" }), "metadata.name"],
  ["a Service's port 70000", core("Service", { spec: { ports: [{ port: 70_000 }] } }), "spec.ports[0].port"],
  [
    "a second port without a name",
    core("Service", { spec: { ports: [{ name: "a", port: 1 }, { port: 2 }] } }),
    "spec.ports[1].name",
  ],

  ["a selector of other pods", deployment({}, { labels: { app: "other" } }), "spec.selector.matchLabels.app"],
  [
    "a pod's label with a slash",
    deployment({}, { labels: { ...labels, branch: "fix/a" } }),
    "spec.template.metadata.labels.branch",
  ],
  ofPod({ nodeSelector: { "kubernetes.io/arch": "arm64" }, tolerations: [{ operator: "Exists" }], affinity: null }),
  ofPod({ nodeSelecter: { a: "b" } }, "nodeSelecter"),
  ofPod({ nodeSelector: { spot: true } }, "nodeSelector.spot"),
  ofPod({ nodeSelector: { pool: "a b" } }, "nodeSelector.pool"),
  ofPod({ terminationGracePeriodSeconds: "30" }, "terminationGracePeriodSeconds"),
  ofPod({ shareProcessNamespace: "yes" }, "shareProcessNamespace"),
  ofPod({ dnsPolicy: "Cluster" }, "dnsPolicy"),
  ofPod({ tolerations: { key: "a" } }, "tolerations"),
  ofPod({ tolerations: [{ value: "a" }] }, "tolerations[0].key"),
  ofPod({ tolerations: [{ key: "a", operator: "Exists", value: "b" }] }, "tolerations[0].value"),
  ofPod({ containers: [container, { name: "helper" }] }, "containers[1].image"),
  ofPod({ initContainers: [container] }, "initContainers[0].name"),
  ofPod({ initContainers: [{ ...container, name: "Set_Up" }] }, "initContainers[0].name"),
  ofPod({ volumes: [{ name: "a", secret: { secretName: "a", defaultMode: 0o440 } }, { name: "b" }] }),
  ofPod({ volumes: [{ name: "a", secret: { secretName: "a", defaultMode: 644 } }] }, "volumes[0].secret.defaultMode"),
  ofPod({ volumes: [{ name: "a", secret: {} }] }, "volumes[0].secret.secretName"),
  ofPod({ volumes: [{ name: "a", emptyDir: {}, configMap: { name: "a" } }] }, "volumes[0]"),

  ofContainer({
    env: [{ name: "discovery.type", value: "single-node" }, { name: "EMPTY" }, secretVariable("tls.key")],
  }),
  ofContainer({ env: [{ name: "PORT", value: 8080 }] }, "env[0].value"),
  ofContainer({ env: [{ name: "DEBUG", value: true }] }, "env[0].value"),
  ofContainer({ env: [{ name: "A=b" }] }, "env[0].name"),
  ofContainer({ env: ["A=b"] }, "env[0]"),
  ofContainer({ env: [secretVariable("api key")] }, "env[0].valueFrom.secretKeyRef.key"),
  ofContainer({ env: [{ ...secretVariable("key"), value: "b" }] }, "env[0]"),
  ofContainer({ command: "sleep 1" }, "command"),
  ofContainer({ args: ["--port", 80] }, "args[1]"),
  ofContainer({ ports: [{ containerPort: 80, name: "http-metrics" }] }),
  ofContainer({ ports: [{ containerPort: 70_000 }] }, "ports[0].containerPort"),
  ofContainer({ ports: [{ containerPort: 80, name: "prometheus-metrics" }] }, "ports[0].name"),
  ofContainer({ ports: [{ containerPort: 80, protocol: "tcp" }] }, "ports[0].protocol"),
  ofContainer({ resources: { requests: { cpu: 0.7, memory: "1024Mi" }, limits: { cpu: "700m", memory: "1Gi" } } }),
  ofContainer({ resources: { limits: { memory: "512MB" } } }, "resources.limits.memory"),
  ofContainer({ resources: { requests: { memory: "1Gi" }, limits: { memory: "1G" } } }, "resources.requests.memory"),
  ofContainer({ volumeMounts: [{ name: "tmp", mountPath: "/tmp", subPath: "a..b" }] }),
  ofContainer({ volumeMounts: [{ name: "data", mountPath: "/data" }] }, "volumeMounts[0].name"),
  ofContainer({ volumeMounts: [{ name: "tmp", mountPath: "/a", subPath: "../a" }] }, "volumeMounts[0].subPath"),
  ofContainer({ readinessProbe: { httpGet: { port: 80 }, tcpSocket: { port: 80 } } }, "readinessProbe"),
  ofContainer({ livenessProbe: { periodSeconds: 5 } }, "livenessProbe"),
  ofContainer({ livenessProbe: { httpGet: { path: "/" } } }, "livenessProbe.httpGet.port"),
  ofContainer({ securityContext: { privileged: true, allowPrivilegeEscalation: false } }, "securityContext.privileged"),
];
