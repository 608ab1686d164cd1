import { readdirSync } from "node:fs";
import { join } from "node:path";
import { toolsOfEachNode, toolsOfNodes } from "../cli/rehearsal/cluster/nodes/tools";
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
  /** How the paths of those sources begin, for `make test-parts`. Its own tests count without an entry. */
  paths: readonly string[];
  /** Whether it repeats its files with other tools. They then still run where they would without this part. */
  isRepetition?: boolean;
}

const kafka = ["kafka", "java-runtime"] as const;
const vitess = ["mysqld", "vtctld", "vtctldclient", "vtgate", "vttablet", "vitess-mycnf"] as const;
const formerVitess = ["former-vtctld", "former-vtgate", "former-vttablet"] as const;
const mesh = ["istiod", "envoy"] as const;
const builder = ["buildah", "netavark", "docker-registry"] as const;
const cloudNativePg = ["cloudnative-pg", "cloudnative-pg-manifest", "postgres"] as const;
const backups = ["plugin-barman-cloud", "plugin-barman-cloud-manifest", "barman", "python", "weed"] as const;
const shop = [...toolsOfNodes, ...kafka, ...vitess, "opentelemetry-collector", "redis-server", "chromium"] as const;

const ownProvider = "pulumi-resource-kubernetes";
const toolsOfWeek = [...toolsOfNodes, ...builder, ...cloudNativePg];

/** `make test-long PART=<name>`. Each takes less than an hour on two cores, with its tools. */
export const longParts: Record<string, LongPart> = {
  // A project of jest.config.js.
  thorough: {
    covers:
      "a component, a policy, `assess`, `doctor` or `build`. It has the unit tests that are named `*.thorough.test.ts`",
    paths: ["components/", "stacks/", "policies/", "cli/assess/", "cli/compose/", "cli/doctor/", "cli/images/"],
    files: [],
  },
  updates: {
    covers: "how a program is run, planned or updated, the protection of data, jobs, previews, or `--manifests`",
    paths: [
      "cli/plan/",
      "cli/rehearsal/pulumi/",
      "stack-file/",
      "stacks/protection.ts",
      "stacks/previews/",
      "components/service/service-job.ts",
    ],
    files: [
      ...["changes", "program-endings", "data-safety", "manifests", "workloads", "own-program", "environments"],
      "classes",
      ...["small-stack", "previous-layout", "rewritten-stack-files", "encrypted-configuration", "one-reader"],
    ],
    tools: ["pulumi-language-nodejs"],
  },
  edits: {
    covers:
      "a guard, or the order of an update, in `components/builder`. Updates also fail, are killed, and lose their cluster",
    paths: [
      "components/builder/guards/",
      "components/builder/history/",
      "components/builder/order/",
      "components/updates/",
    ],
    files: ["edits/"],
    tools: [ownProvider],
  },
  "newest-sdk": {
    covers:
      "what the components use of the private parts of Pulumi's SDK. The order of updates runs on its newest version",
    paths: ["components/updates/", "components/builder/order/"],
    files: ["edits/targets"],
    tools: ["node-24"],
    variables: { PULUMI_SDK: "latest" },
    isRepetition: true,
  },
  stacks: {
    covers: "teams, tenants, the sample production, `doctor`, or how a rehearsal starts and recovers",
    paths: [
      "stacks/teams/",
      "stacks/tenancy/",
      "components/tenancy/",
      "Pulumi.prod",
      "cli/doctor/",
      "components/builder/examination/",
      "cli/rehearsal/cluster/control-plane/",
    ],
    files: [
      "recovery",
      "saas",
      "teams/",
      "production",
      "control-plane",
      "two-clusters",
      "doctor",
      "edge/global",
      "edge/files",
    ],
  },
  regions: {
    covers: "updates of several regions, the order of an update's steps, or the edge's uploads and purges",
    paths: ["stacks/global.ts", "stacks/edge/", "cli/rehearse/", "components/database/shard-layout.ts"],
    files: ["long/regions", "long/faults", "long/edge-releases", "long/resharding-order"],
    isSerial: true,
  },
  providers: {
    covers:
      "`cli/rehearsal/providers`, `components/updates`, `recover` or a default size. The README's program shares a small cluster",
    paths: [
      "cli/rehearsal/providers/",
      "components/updates/",
      "cli/operate/recover/",
      "components/builder/defaults/",
      "components/builder/presets.ts",
      "README.md",
      ".github/workflows/kind.yml",
    ],
    files: [
      "long/explained-waits",
      "long/small-cluster",
      "long/kubernetes-provider",
      "long/real-provider",
      "long/recover",
      "kubernetes-provider",
      "providers",
      "node-pools",
    ],
    tools: [
      ownProvider,
      "helm",
      "istiod",
      "istio-charts",
      "cert-manager-controller",
      "cert-manager-chart",
      "metrics-server-chart",
    ],
  },
  owners: {
    covers:
      "what a stack inherits, who owns an operator, or how a cluster is examined. Three stacks share a cluster, and six clusters are imitated",
    paths: [
      "components/builder/owners/",
      "components/builder/examination/",
      "components/builder/operators.ts",
      "stack-file/",
    ],
    files: ["long/three-stacks", "long/vitess-operator", "long/six-clusters"],
    tools: ["pulumi-resource-kubernetes", "old-gateway-api", "helm", "istio-charts"],
  },
  aws: {
    covers: "an AWS resource, `cli/plan/tables`, or the roles in `docs/roles`",
    paths: [
      "components/builder/aws/",
      "components/builder/eks-cluster.ts",
      "components/foundation/",
      "components/database/aurora/",
      "components/database/amazon-rds/",
      "components/events/msk/",
      "components/cache/elasticache/",
      "cli/plan/tables/",
      "docs/roles/",
    ],
    files: ["long/aws-provider", "long/team-rights", "long/linked-queue"],
    tools: ["terraform-provider-aws", "pulumi-with-clouds"],
    isSerial: true,
  },
  versions: {
    covers:
      "a pinned version, or the supported versions of Kubernetes and Node. It also fails when a pin is about to lose its support",
    paths: ["components/shared/images.ts", "components/foundation/operators/", "cli/rehearsal/toolchain/"],
    files: ["long/newest-kubernetes", "long/pinned-versions", "node"],
    tools: ["newest-kube-apiserver", "newest-kube-controller-manager", "newest-kube-scheduler", "node-lts"],
  },
  packages: {
    covers:
      "a command, `package.json`, an export, how the pack is run, a template, an example, `provider/`, or `release.yml`",
    paths: [
      "package.json",
      "bin/",
      "cli/commands.ts",
      "components/index.ts",
      "templates/",
      "examples/",
      "provider/",
      "policies/package.json",
      "policies/crossguard.ts",
      ".github/workflows/release.yml",
    ],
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
    paths: ["README.md", "Makefile", "cli/rehearsal/toolchain/"],
    files: ["long/readme"],
    tools: ["pulumi-language-nodejs", "node-24", "npm-12"],
    isSerial: true,
  },
  "ways-past": {
    covers: "`policies/in-program`, or when the pack refuses. A bad workload tries each ordinary way past it",
    paths: ["policies/in-program/", "policies/pack/", "policies/crossguard.ts"],
    files: ["ways-past"],
    tools: ["helm"],
  },
  pipelines: {
    covers: "a template's workflows or stack files, `init`, `pr`, `build`, or the settings in `docs/guides/ci.md`",
    paths: ["templates/", "cli/init/", "cli/pull-request.ts", "cli/images/", "docs/guides/ci.md"],
    files: ["pipelines/"],
    tools: ["pulumi-with-clouds", "node-24"],
    nodeTools: [...builder, "busybox"],
    isSerial: true,
  },
  charts: {
    covers: "a chart's version or values, certificates, the shape of a Kubernetes object, or `policies/helm`",
    paths: ["components/foundation/operators/", "components/certificates/", "components/kubernetes/", "policies/helm/"],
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
    paths: [
      "components/observability/",
      "components/database/alerts.ts",
      "components/events/alert-rules.ts",
      "components/events/saga-alerts.ts",
      "components/cache/",
      "components/tenancy/",
      "cli/assess/improve/",
    ],
    files: [
      ...["improve", "log-agent", "chaos", "alerts", "release-gates"],
      ...["cache", "database", "event", "saga", "tenant", "shared"].map((area) => `${area}-alerts`),
    ],
    tools: ["prometheus", "promtool", "envoy", "opentelemetry-collector"],
  },
  pages: {
    covers:
      "receivers, monitors, or the values of Prometheus' chart. A crashing service pages through the real Alertmanager",
    paths: ["components/observability/"],
    files: ["long/pages"],
    nodeTools: [
      ...[...toolsOfNodes, "opentelemetry-collector" as const],
      ...(["prometheus-operator", "prometheus-config-reloader", "prometheus-in-cluster", "alertmanager"] as const),
    ],
    isSerial: true,
  },
  traffic: {
    covers: "who gets in, rate limits, routing by zone, or the gateway's pages",
    paths: ["components/gateway/", "components/mesh/routing.ts", "components/tenancy/tenant.ts"],
    files: [
      ...["model-broken-long", "model-updates-long", "model-long", "oidc", "update", "declared-tier"].map(
        (name) => `access/${name}`,
      ),
      ...["rate-limit", "pages", "locality", "counters"].map((name) => `data-plane/${name}`),
      "long/tenant-plans",
    ],
    tools: [...mesh, "ratelimit", "redis-server", "chromium"],
  },
  "former-istiod": {
    covers: "an EnvoyFilter, or an access policy of the gateway. The tests of access run on an older istiod",
    paths: ["components/gateway/", "components/mesh/uploads.ts"],
    files: [
      "capacity/upload-routes",
      ...["providers", "readings", "authorization", "model", "team-user"].map((name) => `access/${name}`),
    ],
    tools: ["former-istiod", "envoy"],
    variables: { ISTIOD: "former" },
    isRepetition: true,
  },
  capacity: {
    covers: "a concurrency limit, a connection pool or the breaker of the mesh, or how the gateway passes bodies on",
    paths: [
      "components/mesh/",
      "components/gateway/limits.ts",
      "components/gateway/uploads.ts",
      "components/gateway/lua/uploads.lua",
    ],
    files: ["capacity/"],
    tools: mesh,
  },
  applications: {
    covers:
      "routes, cookies, caching, CORS or tokens at the edge or the gateway. Chromium visits Django, Miniflux and a site built by Vite",
    paths: [
      "components/edge/",
      "components/gateway/",
      "components/builder/edge-routes.ts",
      "docs/reference/requests.md",
    ],
    files: ["applications/"],
    tools: [...mesh, "chromium", "postgres", "python", "django-rest-framework", "miniflux", "vite"],
    isSerial: true,
  },
  controllers: {
    covers: "scale to zero, chaos experiments, canaries or External Secrets",
    paths: [
      "components/chaos/",
      "components/service/autoscaling.ts",
      "components/service/release.ts",
      "components/service/secrets.ts",
    ],
    files: [
      "long/keda",
      "long/chaos",
      "long/chaos-in-pods",
      "long/releases",
      "long/rollbacks",
      "long/external-secrets",
    ],
    tools: [
      ...kafka,
      "keda-operator",
      "chaos-controller-manager",
      "rollouts-controller",
      "pulumi-resource-kubernetes",
      "reloader",
      "prometheus",
    ],
    nodeTools: [...toolsOfEachNode, "podinfo", "helm", "chaos-mesh-chart", "chaos-daemon", "stress-ng", "curl"],
    isSerial: true,
  },
  scaling: {
    covers: "`targetConcurrency`, `drainSeconds` or the proxies' statistics. KEDA adds pods for waiting requests",
    paths: [
      "components/service/autoscaling.ts",
      "components/service/concurrency.ts",
      "components/builder/draining.ts",
      "components/mesh/telemetry.ts",
    ],
    files: ["long/scaling"],
    nodeTools: [...toolsOfNodes, "prometheus", "keda-operator", "keda-adapter"],
    isSerial: true,
  },
  data: {
    covers: "`runtime/`, the schema registry or the contract for other languages",
    paths: ["runtime/", "components/events/registry/"],
    files: [
      ...["long/outbox", "long/kafka-sessions", "long/kafka-webhooks", "runtime/tenants"],
      "runtime/invalidation",
      ...["kafka/outbox", "kafka/dead-letters", "kafka/contract", "kafka/registry", "edge/drivers"],
    ],
    tools: [...kafka, ...vitess, "postgres", "redis-server", "apicurio-registry", "prometheus", "envoy"],
    isSerial: true,
  },
  "kafka-users": {
    covers: "Kafka's users and their passwords, the dated defaults, or what a service does when its sign-in is refused",
    paths: ["components/events/strimzi/", "components/shared/dated-defaults.ts"],
    files: ["long/kafka-users", "long/kafka-sign-in"],
    tools: [...kafka, ownProvider],
    isSerial: true,
  },
  events: {
    covers: "the library's consumer, producer, outbox or inbox. Databases, brokers and replicas fail under load",
    paths: ["runtime/events/"],
    files: ["long/event-faults"],
    tools: [...kafka, "postgres", "mysqld"],
  },
  "aws-stores": {
    covers:
      "how services reach MSK, ElastiCache or Aurora: their variables, their hosts in the mesh, or the library's clients",
    paths: [
      "components/mesh/external-store.ts",
      "components/database/aurora/",
      "components/events/msk/",
      "components/cache/elasticache/",
      "runtime/",
    ],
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
    paths: ["Pulumi.prod", "components/edge/worker/", "runtime/", "docs/operations/disaster-recovery.md"],
    files: ["long/two-regions"],
    tools: [...kafka, "mirror-maker", "postgres", "redis-server"],
    isSerial: true,
  },
  library: {
    covers:
      "the Kafka client, the library's cache, or what the library returns. It runs beside Kafka's Java consumer, and beside each release",
    paths: ["runtime/"],
    files: ["long/kafka-reference", "long/released-library", "long/released-cache"],
    tools: [...kafka, "kafka-tools", "postgres", "redis-server"],
    isSerial: true,
  },
  vitess: {
    covers: "resharding, edits of tables, applications' own migrations, or Vitess' backups",
    paths: ["components/database/vitess/", "components/database/programs/"],
    files: ["long/resharding", "long/table-edits", "long/vitess-backups", "long/own-migrations"],
    tools: [
      ...kafka,
      ...vitess,
      "weed",
      "awscli",
      "python",
      "django",
      "pymysql",
      "gitea",
      "knex",
      "flyway",
      "mysqlctld",
      "mysql-client",
    ],
    isSerial: true,
  },
  "vitess-recovery": {
    covers:
      "Vitess' version, restores or flags, or how it reaches etcd. Primaries are lost under writes, and during commits",
    paths: ["components/database/vitess/", "components/database/drill", "docs/operations/vitess-restore.md"],
    files: [
      "long/vitess-zones",
      "long/vitess-drill",
      "long/vitess-transactions",
      "long/vitess-restore",
      "long/own-migrations-recovery",
      "long/vitess-upgrade",
    ],
    tools: [...vitess, ...formerVitess, "vtorc", "mysqlctld", "mysql-client", "weed", "awscli", "python"],
    isSerial: true,
  },
  pods: {
    covers: "a service's pod or rollout, links, egress, or image builds",
    paths: ["components/service/", "stacks/links/", "cli/images/", "cli/rehearsal/cluster/nodes/"],
    files: ["nodes/add-ons", "nodes/pulls", "long/links", "long/rollback", "long/images"],
    nodeTools: [...toolsOfNodes, ...builder, "containerd-2"],
    isSerial: true,
  },
  "week-long": {
    covers:
      "pull requests' stacks, or how jobs are awaited, failures explained or passwords rotated. A team's first week runs in pods, under traffic",
    paths: [
      "templates/service/",
      "components/updates/",
      "components/service/",
      "components/database/cloudnative-pg/",
      "stacks/previews/",
      "cli/operate/",
      "docs/guides/getting-started.md",
    ],
    files: ["week/"],
    nodeTools: [...toolsOfWeek, ownProvider],
    isSerial: true,
  },
  growth: {
    covers:
      "`rehearse up` on real nodes, or how running services join the mesh. The stack from `init` gets one component after another, under traffic",
    paths: [
      "cli/rehearse/",
      "cli/rehearsal/builder/",
      "cli/rehearsal/cluster/nodes/",
      "components/builder/order/",
      "components/mesh/",
      "stacks/ingress",
      "docs/guides/getting-started.md",
    ],
    files: ["long/growth"],
    nodeTools: [...toolsOfWeek, ...kafka, "redis-server", "traefik", "prometheus", "rollouts-controller"],
    isSerial: true,
  },
  releases: {
    covers: "how a Deployment is awaited, or image pulls. Crashing and good releases go through plain `pulumi up`",
    paths: ["components/updates/", "components/service/availability.ts"],
    files: ["long/green-releases", "long/private-registry"],
    nodeTools: [...toolsOfNodes, ...builder, ownProvider],
    isSerial: true,
  },
  stores: {
    covers: "PostgreSQL and its backups, or how stores run in a rehearsal's pods",
    paths: ["components/database/cloudnative-pg/", "cli/rehearsal/operators/"],
    files: ["long/postgres", "long/stores-in-pods"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, ...kafka, ...vitess, "django"],
    isSerial: true,
  },
  moving: {
    covers: "`run` or the `database` commands. Miniflux moves in with its data",
    paths: ["cli/operate/run", "cli/operate/database/"],
    files: ["long/miniflux", "long/run"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, "miniflux"],
    isSerial: true,
  },
  ingress: {
    covers:
      "`init --from` or `omega:ingress`. A Compose file answers through Traefik, with a certificate by ACME and a preview beside it",
    paths: ["cli/compose/", "stacks/ingress"],
    files: ["long/ingress"],
    nodeTools: [...toolsOfNodes, "traefik", "pebble", "cert-manager-acme", ownProvider],
    isSerial: true,
  },
  "own-cluster": {
    covers:
      "what objects need of an operator, the gateway's certificate, or how the commands reach a cluster. Pebble issues a certificate",
    paths: ["components/builder/operator-needs.ts", "components/certificates/", "cli/operate/kubectl.ts"],
    files: ["long/gateway-certificate", "long/runner-in-cluster", "long/operator-needs"],
    tools: ["helm", "istio-charts", "cert-manager-chart"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, "pebble", "cert-manager-acme"],
    isSerial: true,
  },
  compose: {
    covers:
      "`init --from`, `podSecurity`, `headless` or `sharedVolumes`. Images with the usual habits start without an edit",
    paths: ["cli/compose/", "components/service/pod.ts"],
    files: ["long/compose"],
    nodeTools: [...toolsOfNodes, ...builder],
    isSerial: true,
  },
  kind: {
    covers: "`--nodes kind`, or the version of kind",
    paths: ["cli/rehearsal/cluster/nodes/kind.ts"],
    files: ["long/kind"],
    tools: ["kind", "helm"],
  },
  starts: {
    covers: "what a new pod waits for, `minReadySeconds`, or `after-update` jobs",
    paths: [
      "components/service/startup-wait.ts",
      "components/service/after-update.ts",
      "components/builder/job-order.ts",
    ],
    files: ["long/starts"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg],
    isSerial: true,
  },
  shop: {
    covers:
      "`examples/shop`, events, sagas, or the mesh and gateway as pods use them. The shop takes orders while pods and a broker are killed",
    paths: [
      "examples/shop/",
      "Pulumi.shop.yaml",
      "components/mesh/",
      "components/gateway/",
      "runtime/events/",
      "components/events/saga",
    ],
    files: ["shop/"],
    nodeTools: shop,
    isSerial: true,
  },
  connected: {
    covers:
      "the cache, `components/connected` or `components/builder`. The example with all six components answers from pods, and so do Gitea, stock clients and a team's own Deployments",
    paths: ["components/connected/", "components/builder/", "components/cache/"],
    files: ["long/six-components", "long/gitea", "long/existing-workloads", "long/cache-clients"],
    tools: ["redis-server", "python", "celery", "django", "go-redis", "node-24", "node-redis"],
    nodeTools: [...toolsOfWeek, ...kafka, ...vitess, "gitea"],
    isSerial: true,
  },
  "to-program": {
    covers: "`fromStackFile`, `connect` or `Job`. A stack file with rows becomes a program",
    paths: ["components/connected/"],
    files: ["long/to-program"],
    nodeTools: toolsOfWeek,
    isSerial: true,
  },
  "two-projects": {
    covers:
      "`Team`, `readPlatform` or `components/builder/teams`. An application joins a platform, and answers from pods",
    paths: ["components/builder/team"],
    files: ["long/two-projects"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg],
    isSerial: true,
  },
  "update-order": {
    covers:
      "when routes, rights or network paths are granted or revoked, or Strimzi's emulator. Services change under traffic",
    paths: ["components/builder/order/", "cli/rehearsal/operators/"],
    files: ["long/update-order", "kafka/changes"],
    nodeTools: [...toolsOfNodes, ...kafka, "vtctldclient"],
    isSerial: true,
  },
  baselines: {
    covers:
      "a policy, a container or image of the platform, or a page's path. Each release's stacks pass with its strictest baseline",
    paths: ["policies/", "components/shared/images.ts", "components/service/pod.ts"],
    files: ["long/baselines", "long/released-pages"],
  },
  "project-upgrades": {
    covers:
      "the dated defaults, or the name of a class's resource. A template and a program of 0.5.0 and 0.6.0 are upgraded, take the new defaults, and go back",
    paths: ["components/shared/dated-defaults.ts", "components/connected/"],
    files: ["long/project-upgrades", "long/dated-defaults"],
  },
  rights: {
    covers:
      "what a preview or an update reads in the cluster. Released stacks are upgraded with the manual's least rights",
    paths: ["components/updates/", "components/builder/owners/", "components/builder/examination/"],
    files: ["long/upgrade-rights"],
    tools: [ownProvider],
  },
  ...Object.fromEntries(
    releases.map((release): [string, LongPart] => [
      `upgrade-${release}`,
      {
        covers:
          "a resource's name or immutable input, or anything stored. A release runs those of the oldest and the newest commit in `scripts/upgrades/releases.ts`",
        paths: ["tests/upgrades/"],
        files: ["long/upgrades"],
        variables: { RELEASE: release },
        isSerial: true,
      },
    ]),
  ),
};

/** CI compares the recorded plans of these releases too. */
const upgradesBetween = releases.slice(1, -1).map((release) => `upgrade-${release}`);

/** `make test-long PART=<level>`. For a single change, run the parts that cover it. */
export const levels: Record<string, string[]> = {
  /** What users do most, what can lose data, and what ages without a change. */
  weekly: [
    "thorough",
    "week-long",
    "packages",
    "updates",
    "edits",
    "providers",
    "stores",
    "events",
    "shop",
    "versions",
    "newest-sdk",
    `upgrade-${releases.at(-1)}`,
  ],
  release: Object.keys(longParts).filter((name) => !upgradesBetween.includes(name)),
  // Released names.
  orders: ["shop"],
  "week-rehearsed": ["growth"],
};

/** All files of tests/e2e, named as in a part. */
export const allFiles: string[] = readdirSync(join(__dirname, "e2e"), { recursive: true, encoding: "utf8" })
  .flatMap((path) => /^(.*)\.test\.ts$/.exec(path)?.[1] ?? [])
  .sort();

/** With the files of its folders. */
export const filesOf = ({ files }: Part): string[] =>
  files.flatMap((name) => (name.endsWith("/") ? allFiles.filter((file) => file.startsWith(name)) : name));

/** The README's first update, which ends with a pod's answer. */
const hello: Part = { files: ["nodes/nodes"], nodeTools: [...toolsOfEachNode, "kube-router", "busybox", "podinfo"] };
const elsewhere = new Set(
  [hello, ...Object.values(longParts).filter(({ isRepetition }) => !isRepetition)].flatMap(filesOf),
);
const longest = ["up", "released-plans", "kafka/broker"];
/** These share a control plane. They come last, so that it doesn't run idle beside the others. */
const sharing = filesOf({ files: ["access/", "data-plane/", "definitions", "kafka/rehearsed"] });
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
  hello,
};
