/** Images that the platform itself runs. Charts name their own. */
export const images = {
  awsCli: "public.ecr.aws/aws-cli/aws-cli:2.31.9",
  /** Statically linked. `omega-platform run` copies it into its pod. */
  busybox: "docker.io/library/busybox:1.38.0-musl",
  /** Of each major version of PostgreSQL. */
  cloudNativePg16: "ghcr.io/cloudnative-pg/postgresql:16.16-standard-trixie",
  cloudNativePg17: "ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie",
  cloudNativePg18: "ghcr.io/cloudnative-pg/postgresql:18.7-standard-trixie",
  collector: "ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-k8s:0.154.0",
  curl: "docker.io/curlimages/curl:8.17.0",
  /** The version that the operator's release was made for. */
  dragonfly: "docker.dragonflydb.io/dragonflydb/dragonfly:v1.39.0",
  envoy: "docker.io/envoyproxy/envoy:v1.40.0",
  fortio: "docker.io/fortio/fortio:1.75.3",
  kafkaExporter: "docker.io/danielqsj/kafka-exporter:v1.9.0",
  mysql: "docker.io/library/mysql:8.4.13",
  node: "docker.io/library/node:24.22.3-alpine3.24",
  /** Clients of each major version. The first is for the default one. */
  postgres: "docker.io/library/postgres:17.12-alpine3.24",
  postgres16: "docker.io/library/postgres:16.16-alpine3.24",
  postgres18: "docker.io/library/postgres:18.7-alpine3.24",
  /** Its project tags images by commit. */
  rateLimiter: "docker.io/envoyproxy/ratelimit:3fb70258",
  schemaRegistry: "quay.io/apicurio/apicurio-registry:3.3.3",
  valkey: "docker.io/valkey/valkey:9.0.8-alpine3.24",
  vitess: "docker.io/vitess/lite:v24.0.5",
  /** For the defaults before 0.6.0. Don't raise it: later versions refuse statements that this one accepts. */
  formerVitess: "docker.io/vitess/lite:v24.0.4",
};
