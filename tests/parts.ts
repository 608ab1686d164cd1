import { readdirSync } from "node:fs";
import { join } from "node:path";
import { toolsOfNodes } from "../cli/rehearsal/cluster/nodes/tools";
import { releases } from "../scripts/upgrades/releases";
import type { ToolName } from "./harness/tools";

/** Files of tests/e2e that run together. CONTRIBUTING.md says which part a change needs. */
export interface Part {
  /** Below tests/e2e, without `.test.ts`. A folder ends with a slash. They start in this order, so the longest come first. */
  files: readonly string[];
  /** Besides Pulumi and the control plane. They are installed first, because a build beside a test would starve it. */
  tools?: readonly ToolName[];
  /** Only for machines that can make nodes with containers. */
  nodeTools?: readonly ToolName[];
  /** One file at a time, for those that use two processors fully. Default: two at a time. */
  isSerial?: boolean;
  /** Environment variables for its tests. */
  variables?: Record<string, string>;
}

const kafka = ["kafka", "java-runtime"] as const;
const vitess = ["mysqld", "vtctld", "vtctldclient", "vtgate", "vttablet"] as const;
const mesh = ["istiod", "envoy"] as const;
const builder = ["buildah", "netavark", "docker-registry"] as const;
const cloudNativePg = ["cloudnative-pg", "cloudnative-pg-manifest", "postgres"] as const;
const backups = ["plugin-barman-cloud", "plugin-barman-cloud-manifest", "barman", "python", "weed"] as const;
const shop = [...toolsOfNodes, ...kafka, ...vitess, "opentelemetry-collector", "redis-server", "chromium"] as const;

/** `make test-long PART=<name>`. Each takes less than an hour on two cores, with its tools. */
export const longParts: Record<string, Part> = {
  updates: {
    files: [
      ...["changes", "program-endings", "data-safety", "manifests", "workloads", "own-program", "environments"],
      ...["small-stack", "previous-layout", "rewritten-stack-files", "encrypted-configuration", "one-reader"],
    ],
  },
  stacks: {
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
  regions: { files: ["long/regions", "long/faults", "long/edge-releases", "long/resharding-order"], isSerial: true },
  providers: {
    files: ["long/kubernetes-provider", "long/real-provider", "kubernetes-provider", "providers", "node-pools"],
    tools: ["pulumi-resource-kubernetes"],
  },
  aws: {
    files: ["long/aws-provider", "long/team-rights", "long/linked-queue"],
    tools: ["terraform-provider-aws", "pulumi-with-clouds"],
    isSerial: true,
  },
  versions: {
    files: ["long/newest-kubernetes", "long/pinned-versions", "node"],
    tools: ["newest-kube-apiserver", "newest-kube-controller-manager", "newest-kube-scheduler", "node-lts"],
  },
  packages: {
    files: [
      ...["packages-commands", "examples", "policies-elsewhere", "packages", "packages-programs", "packages-projects"],
      ...["remote-component", "build", "release"],
    ],
    tools: ["pulumi-language-yaml", "node-20", "node-24", "pnpm"],
    nodeTools: builder,
  },
  pipelines: { files: ["pipelines/"], tools: ["pulumi-with-clouds", "node-24"], nodeTools: builder, isSerial: true },
  charts: {
    files: [
      "validators",
      "longest-names",
      "charts",
      "helm",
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
    files: [
      ...["improve", "log-agent", "chaos", "alerts"],
      ...["cache", "database", "event", "saga", "tenant"].map((area) => `${area}-alerts`),
    ],
    tools: ["prometheus", "promtool", "envoy", "opentelemetry-collector"],
  },
  pages: {
    files: ["long/pages"],
    nodeTools: [
      ...[...toolsOfNodes, "opentelemetry-collector" as const],
      ...(["prometheus-operator", "prometheus-config-reloader", "prometheus-in-cluster", "alertmanager"] as const),
    ],
    isSerial: true,
  },
  traffic: {
    files: ["rate-limit", "pages", "locality", "counters"].map((name) => `data-plane/${name}`),
    tools: [...mesh, "ratelimit", "redis-server", "chromium"],
  },
  controllers: {
    files: ["long/keda", "long/chaos", "long/releases", "long/external-secrets"],
    tools: [...kafka, "keda-operator", "chaos-controller-manager", "rollouts-controller", "reloader", "prometheus"],
    isSerial: true,
  },
  data: {
    files: [
      ...["long/outbox", "long/kafka-sessions", "runtime/tenants"],
      ...["kafka/outbox", "kafka/dead-letters", "kafka/contract", "kafka/registry", "edge/drivers"],
    ],
    tools: [...kafka, ...vitess, "postgres", "apicurio-registry", "prometheus", "envoy"],
    isSerial: true,
  },
  events: { files: ["long/event-faults"], tools: [...kafka, "postgres", "mysqld"] },
  vitess: {
    files: ["long/resharding", "long/vitess-backups"],
    tools: [...kafka, ...vitess, "weed", "awscli", "python"],
    isSerial: true,
  },
  pods: {
    files: ["nodes/", "long/links", "long/rollback", "long/images"],
    nodeTools: [...toolsOfNodes, ...builder, "containerd-2"],
    isSerial: true,
  },
  stores: {
    files: ["long/postgres", "long/stores-in-pods"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, ...kafka, ...vitess, "django"],
    isSerial: true,
  },
  moving: {
    files: ["long/miniflux", "long/run"],
    nodeTools: [...toolsOfNodes, ...cloudNativePg, ...backups, "miniflux"],
    isSerial: true,
  },
  ingress: { files: ["long/ingress"], nodeTools: [...toolsOfNodes, "traefik"], isSerial: true },
  kind: { files: ["long/kind"], tools: ["kind", "helm"] },
  starts: { files: ["long/starts"], nodeTools: [...toolsOfNodes, ...cloudNativePg], isSerial: true },
  shop: { files: ["shop/"], nodeTools: shop, isSerial: true },
  orders: { files: ["long/shop"], nodeTools: shop, isSerial: true },
  ...Object.fromEntries(
    releases.map((release): [string, Part] => [
      `upgrade-${release}`,
      { files: ["long/upgrades"], variables: { RELEASE: release }, isSerial: true },
    ]),
  ),
};

const week: Part = { files: ["week/"], nodeTools: [...toolsOfNodes, ...builder, ...cloudNativePg], isSerial: true };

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
      ...(["redis-server", "postgres", "chromium", "wirefilter", "actionlint"] as const),
    ],
  },
  week,
};
