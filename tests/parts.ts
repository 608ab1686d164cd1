import { readdirSync } from "node:fs";
import { join } from "node:path";
import { toolsOfNodes } from "../cli/rehearsal/cluster/nodes/tools";
import { releases } from "../scripts/upgrades/releases";
import type { ToolName } from "./harness/tools";

/** Files of tests/e2e that run together. */
export interface Part {
  /** Below tests/e2e, without `.test.ts`. A folder ends with a slash. They start in this order, so the longest come first. */
  files: readonly string[];
  /** Besides Pulumi and the control plane. They are installed first, because a build beside a test would starve it. */
  tools?: readonly ToolName[];
  /** Only for machines that can make nodes with containers. */
  nodeTools?: readonly ToolName[];
  /** One file at a time, for those that use two processors fully. Default: two at a time. */
  isSerial?: boolean;
  /** Root runs it in a network that has only loopback: see isolated.sh. */
  isIsolated?: boolean;
  /** Environment variables for its tests. */
  variables?: Record<string, string>;
}

interface LongPart extends Part {
  /** Ends the sentence "Run it when you change …". `npm run tables` copies it into .github/long-tests.md. */
  covers: string;
}

const kafka = ["kafka", "java-runtime"] as const;
const vitess = ["mysqld", "vtctld", "vtctldclient", "vtgate", "vttablet"] as const;
const mesh = ["istiod", "envoy"] as const;
const builder = ["buildah", "netavark", "docker-registry"] as const;
const cloudNativePg = ["cloudnative-pg", "cloudnative-pg-manifest", "postgres"] as const;
const backups = ["plugin-barman-cloud", "plugin-barman-cloud-manifest", "barman", "python", "weed"] as const;
const shop = [...toolsOfNodes, ...kafka, ...vitess, "opentelemetry-collector", "redis-server", "chromium"] as const;

const ownProvider = "pulumi-resource-kubernetes";
const toolsOfWeek = [...toolsOfNodes, ...builder, ...cloudNativePg];
const week: Part = { files: ["week/"], nodeTools: [...toolsOfWeek, ownProvider], isSerial: true };

/** `make test-long PART=<name>`. Each takes less than an hour on two cores, with its tools. */
export const longParts: Record<string, LongPart> = {
  updates: {
    covers: "how a program is run, planned or updated, the protection of data, jobs, previews, or `--manifests`",
    files: [
      ...["changes", "program-endings", "data-safety", "manifests", "workloads", "own-program", "environments"],
      "classes",
      ...["small-stack", "previous-layout", "rewritten-stack-files", "encrypted-configuration", "one-reader"],
    ],
    tools: ["pulumi-language-nodejs"],
  },
  edits: {
    covers:
      "a guard, or the order of an update, in `components/builder`. Each edit runs on a stack file and on a program",
    files: ["edits/"],
  },
  stacks: {
    covers:
      "teams, tenants, the sample production, a component's arguments, `doctor`, or how a rehearsal starts and recovers",
    files: [
      "recovery",
      "saas",
      "teams/",
      "production",
      "control-plane",
      "two-clusters",
      "doctor",
      "conventions",
      "edge/global",
      "edge/files",
    ],
  },
  regions: {
    covers: "updates of several regions, the order of an update's steps, or the edge's uploads and purges",
    files: ["long/regions", "long/faults", "long/edge-releases", "long/resharding-order"],
    isSerial: true,
  },
  providers: {
    covers: "`cli/rehearsal/providers`, `components/updates` or `recover`",
    files: [
      "long/kubernetes-provider",
      "long/real-provider",
      "long/recover",
      "kubernetes-provider",
      "providers",
      "node-pools",
    ],
    tools: ["pulumi-resource-kubernetes"],
  },
  owners: {
    covers:
      "what a stack inherits, or who owns an operator. Three stacks share a cluster, and the first one is destroyed",
    files: ["long/three-stacks", "long/vitess-operator"],
    tools: ["pulumi-resource-kubernetes"],
  },
  aws: {
    covers: "an AWS resource, `cli/plan/tables`, or the roles in `docs/roles`",
    files: ["long/aws-provider", "long/team-rights", "long/linked-queue"],
    tools: ["terraform-provider-aws", "pulumi-with-clouds"],
    isSerial: true,
  },
  versions: {
    covers:
      "a pinned version, or the supported versions of Kubernetes and Node. It also fails when a pin is about to lose its support",
    files: ["long/newest-kubernetes", "long/pinned-versions", "node"],
    tools: ["newest-kube-apiserver", "newest-kube-controller-manager", "newest-kube-scheduler", "node-lts"],
  },
  packages: {
    covers:
      "a command, `package.json`, an export, how the pack is run, a template, an example, `provider/`, or `release.yml`",
    files: [
      ...["packages-commands", "examples", "policies-elsewhere", "packages", "packages-programs", "packages-projects"],
      ...["plain-up", "remote-component", "remote-hooks", "build", "release"],
    ],
    tools: ["pulumi-language-nodejs", "pulumi-language-yaml", "node-20", "node-24", "pnpm"],
    nodeTools: builder,
  },
  readme: {
    covers:
      "the README, the Makefile, or what commands take from the machine. A user without root types its blocks in a clone of your last commit",
    files: ["long/readme"],
    tools: ["pulumi-language-nodejs", "node-24", "npm-12"],
    isSerial: true,
  },
  "ways-past": {
    covers: "`policies/in-program`, or when the pack refuses. A bad workload tries each ordinary way past it",
    files: ["ways-past"],
    tools: ["helm"],
  },
  pipelines: {
    covers: "a template's workflows or stack files, `init`, `pr`, `build`, or the settings in `docs/guides/ci.md`",
    files: ["pipelines/"],
    tools: ["pulumi-with-clouds", "node-24"],
    nodeTools: [...builder, "busybox"],
    isSerial: true,
  },
  charts: {
    covers: "a chart's version or values, certificates, the shape of a Kubernetes object, or `policies/helm`",
    files: [
      "validators",
      "longest-names",
      "charts",
      "helm",
      "chart-policies/",
      "gateway-api",
      "operators",
      "operators-rehearsed",
      "authority-renewal",
    ],
    tools: [
      ...(["helm", "istio-charts", "cert-manager-chart", "metrics-server-chart", "chaos-mesh-chart"] as const),
      ...(["istioctl", "kube-score", "kubeconform", "cert-manager-controller"] as const),
    ],
  },
  monitoring: {
    covers: "an alert, a metric, the log agent, or `improve`",
    files: [
      ...["improve", "log-agent", "chaos", "alerts", "release-gates"],
      ...["cache", "database", "event", "saga", "tenant"].map((area) => `${area}-alerts`),
    ],
    tools: ["prometheus", "promtool", "envoy", "opentelemetry-collector"],
  },
  pages: {
    covers:
      "receivers, monitors, or the values of Prometheus' chart. A crashing service pages through the real Alertmanager",
    files: ["long/pages"],
    nodeTools: [
      ...[...toolsOfNodes, "opentelemetry-collector" as const],
      ...(["prometheus-operator", "prometheus-config-reloader", "prometheus-in-cluster", "alertmanager"] as const),
    ],
    isSerial: true,
  },
  traffic: {
    covers: "rate limits, routing by zone, or the gateway's pages",
    files: ["rate-limit", "pages", "locality", "counters"].map((name) => `data-plane/${name}`),
    tools: [...mesh, "ratelimit", "redis-server", "chromium"],
  },
  capacity: {
    covers: "a concurrency limit, a connection pool or the breaker of the mesh",
    files: ["capacity/"],
    tools: mesh,
  },
  controllers: {
    covers: "scale to zero, chaos experiments, canaries or External Secrets",
    files: ["long/keda", "long/chaos", "long/releases", "long/rollbacks", "long/external-secrets"],
    tools: [
      ...kafka,
      "keda-operator",
      "chaos-controller-manager",
      "rollouts-controller",
      "pulumi-resource-kubernetes",
      "reloader",
      "prometheus",
    ],
    isSerial: true,
  },
  scaling: {
    covers: "`targetConcurrency`, `drainSeconds` or the proxies' statistics. KEDA adds pods for waiting requests",
    files: ["long/scaling"],
    nodeTools: [...toolsOfNodes, "prometheus", "keda-operator", "keda-adapter"],
    isSerial: true,
  },
  data: {
    covers: "`runtime/`, the schema registry or the contract for other languages",
    files: [
      ...["long/outbox", "long/kafka-sessions", "runtime/tenants"],
      ...["kafka/outbox", "kafka/dead-letters", "kafka/contract", "kafka/registry", "edge/drivers"],
    ],
    tools: [...kafka, ...vitess, "postgres", "apicurio-registry", "prometheus", "envoy"],
    isSerial: true,
  },
  "kafka-users": {
    covers: "Kafka's users and their passwords, the dated defaults, or what a service does when its sign-in is refused",
    files: ["long/kafka-users", "long/kafka-sign-in", "long/dated-defaults"],
    tools: [...kafka, ownProvider],
    isSerial: true,
  },
  events: {
    covers: "the library's consumer, producer, outbox or inbox. Databases, brokers and replicas fail under load",
    files: ["long/event-faults"],
    tools: [...kafka, "postgres", "mysqld"],
  },
  "aws-stores": {
    covers:
      "how services reach MSK, ElastiCache or Aurora: their variables, their hosts in the mesh, or the library's clients",
    files: ["long/aws-stores"],
    nodeTools: [
      ...kafka,
      ...mesh,
      "pilot-agent",
      "istio-bootstrap",
      "node-packages",
      "coredns",
      "mirror-maker",
      "postgres",
      "redis-server",
    ],
    isSerial: true,
    isIsolated: true,
  },
  "two-regions": {
    covers:
      "`Pulumi.prod.yaml`, where the edge sends writes, what the library does in a reading region, or the runbook for a lost region",
    files: ["long/two-regions"],
    tools: [...kafka, "mirror-maker", "postgres", "redis-server"],
    isSerial: true,
  },
  library: {
    covers:
      "the Kafka client, the library's cache, or what the library returns. It runs beside Kafka's Java consumer, and beside each release",
    files: ["long/kafka-reference", "long/released-library", "long/released-cache"],
    tools: [...kafka, "kafka-tools", "postgres", "redis-server"],
    isSerial: true,
  },
  vitess: {
    covers: "resharding, edits of tables, or Vitess' backups",
    files: ["long/resharding", "long/table-edits", "long/vitess-backups"],
    tools: [...kafka, ...vitess, "weed", "awscli", "python"],
    isSerial: true,
  },
  "vitess-recovery": {
    covers: "Vitess' restore drill, its flags, or how it reaches etcd. The zone of a primary falls silent under writes",
    files: ["long/vitess-zones", "long/vitess-drill"],
    tools: [...vitess, "vtorc", "mysqlctld", "mysql-client", "weed", "awscli", "python"],
    isSerial: true,
  },
  pods: {
    covers: "a service's pod or rollout, links, egress, or image builds",
    files: ["nodes/", "long/links", "long/rollback", "long/images"],
    nodeTools: [...toolsOfNodes, ...builder, "containerd-2"],
    isSerial: true,
  },
  "week-long": {
    ...week,
    covers:
      "pull requests' stacks, or how jobs are awaited, failures explained or passwords rotated. It goes on where CI's week ends",
    variables: { WEEK: "long" },
  },
  "week-rehearsed": {
    ...week,
    covers: "`rehearse up` on real nodes, or the commands of Getting started",
    nodeTools: toolsOfWeek,
    variables: { WEEK: "rehearsed" },
  },
  releases: {
    covers:
      "how a Deployment is awaited, or image pulls. Twenty crashing and twenty good releases go through plain `pulumi up`",
    files: ["long/green-releases", "long/private-registry"],
    nodeTools: [...toolsOfNodes, ...builder, ownProvider],
    isSerial: true,
  },
  stores: {
    covers: "PostgreSQL and its backups, or how stores run in a rehearsal's pods",
    files: ["long/postgres", "long/stores-in-pods"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, ...kafka, ...vitess, "django"],
    isSerial: true,
  },
  moving: {
    covers: "`run` or the `database` commands. Miniflux moves in with its data",
    files: ["long/miniflux", "long/run"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, "miniflux"],
    isSerial: true,
  },
  ingress: {
    covers:
      "`init --from` or `omega:ingress`. A Compose file answers through Traefik, with a certificate by ACME and a preview beside it",
    files: ["long/ingress"],
    nodeTools: [...toolsOfNodes, "traefik", "pebble", "cert-manager-acme", ownProvider],
    isSerial: true,
  },
  "own-cluster": {
    covers:
      "what objects need of an operator, the gateway's certificate, or how the commands reach a cluster. Pebble issues a certificate",
    files: ["long/gateway-certificate", "long/runner-in-cluster", "long/operator-needs"],
    tools: ["helm", "istio-charts", "cert-manager-chart"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, "pebble", "cert-manager-acme"],
    isSerial: true,
  },
  compose: {
    covers:
      "`init --from`, `podSecurity`, `headless` or `sharedVolumes`. Images with the usual habits start without an edit",
    files: ["long/compose"],
    nodeTools: [...toolsOfNodes, ...builder],
    isSerial: true,
  },
  kind: {
    covers: "`--nodes kind`, or the version of kind",
    files: ["long/kind"],
    tools: ["kind", "helm"],
  },
  starts: {
    covers: "what a new pod waits for, `minReadySeconds`, or `after-update` jobs",
    files: ["long/starts"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg],
    isSerial: true,
  },
  shop: {
    covers: "`examples/shop`, or the mesh and gateway as pods use them",
    files: ["shop/"],
    nodeTools: shop,
    isSerial: true,
  },
  connected: {
    covers: "`components/connected` or `components/builder`. The example with all six components answers from pods",
    files: ["long/six-components"],
    nodeTools: [...toolsOfNodes, ...kafka, ...vitess, "redis-server"],
    isSerial: true,
  },
  "to-program": {
    covers: "`fromStackFile`, `connect` or `Job`. A stack file with rows becomes a program",
    files: ["long/to-program"],
    nodeTools: toolsOfWeek,
    isSerial: true,
  },
  "two-projects": {
    covers:
      "`Team`, `readPlatform` or `components/builder/teams`. An application joins a platform, and answers from pods",
    files: ["long/two-projects"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg],
    isSerial: true,
  },
  "update-order": {
    covers:
      "when routes, rights or network paths are granted or revoked, or Strimzi's emulator. Services change under traffic",
    files: ["long/update-order", "kafka/changes"],
    nodeTools: [...toolsOfNodes, ...kafka, "vtctldclient"],
    isSerial: true,
  },
  orders: {
    covers: "events, the outbox or sagas. The shop takes orders while pods and a broker are killed",
    files: ["long/shop"],
    nodeTools: shop,
    isSerial: true,
  },
  baselines: {
    covers:
      "a policy, a container or image of the platform, or a page's path. Each release's stacks pass with its strictest baseline",
    files: ["long/baselines", "long/released-pages"],
  },
  rights: {
    covers:
      "what a preview or an update reads in the cluster. Released stacks are upgraded with the manual's least rights",
    files: ["long/upgrade-rights"],
    tools: [ownProvider],
  },
  ...Object.fromEntries(
    releases.map((release): [string, LongPart] => [
      `upgrade-${release}`,
      {
        covers:
          "a resource's name or immutable input, or anything stored. There is one for each commit in `scripts/upgrades/releases.ts`",
        files: ["long/upgrades"],
        variables: { RELEASE: release },
        isSerial: true,
      },
    ]),
  ),
};

/** `make test-long PART=<level>`. For a single change, run the parts that cover it. */
export const levels: Record<string, string[]> = {
  /** What users do most, what can lose data, and what ages without a change. */
  weekly: [
    "packages",
    "updates",
    "edits",
    "providers",
    "stores",
    "events",
    "shop",
    "versions",
    `upgrade-${releases.at(-1)}`,
  ],
  release: Object.keys(longParts),
};

/** All files of tests/e2e, named as in a part. */
export const allFiles: string[] = readdirSync(join(__dirname, "e2e"), { recursive: true, encoding: "utf8" })
  .flatMap((path) => /^(.*)\.test\.ts$/.exec(path)?.[1] ?? [])
  .sort();

/** With the files of its folders. */
export const filesOf = ({ files }: Part): string[] =>
  files.flatMap((name) => (name.endsWith("/") ? allFiles.filter((file) => file.startsWith(name)) : name));

const elsewhere = new Set([week, ...Object.values(longParts)].flatMap(filesOf));
const longest = ["up", "released-plans", "kafka/broker"];
/** These share a control plane. They come last, so that it doesn't run idle beside the others. */
const sharing = filesOf({ files: ["data-plane/", "definitions", "kafka/rehearsed"] });
const between = allFiles.filter((file) => ![...longest, ...sharing].includes(file));

/** `make test-engines`. A file that no other part names runs here. */
export const ciParts: Record<string, Part> = {
  engines: {
    files: [...longest, ...between, ...sharing].filter((file) => !elsewhere.has(file)),
    tools: [
      ...[...kafka, ...vitess, ...mesh],
      ...(["redis-server", "postgres", "chromium", "wirefilter", "actionlint", "shellcheck", "node-24"] as const),
    ],
  },
  week,
};
