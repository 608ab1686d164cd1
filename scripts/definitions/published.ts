import type { PublishedSet } from "../../cli/rehearsal/cluster/definitions";
import { catalog } from "../../tests/harness/tools";
import { newerGo } from "../../cli/rehearsal/toolchain/catalog";
import { goFiles } from "../../cli/rehearsal/toolchain/go";
import { strimziDefinitions } from "../../cli/rehearsal/toolchain/maven";
import type { Source, Tool } from "../../cli/rehearsal/toolchain/tool";

interface Published extends Tool {
  /** Go module or Maven artifact. */
  origin: string;
}

function published(origin: string, version: string, source: Source): Published {
  return { origin, version, sources: [source], files: true, diskMegabytes: 5 };
}

const inModule = (module: string, version: string, files: string[], toolchain?: string): Published =>
  published(module, version, goFiles(module, files, toolchain));

/**
 * Definitions that their projects publish, by the folder here that contains them. After a change, `npm run definitions` writes the
 * folders anew.
 */
export const publishedDefinitions = {
  "argo-rollouts": inModule("github.com/argoproj/argo-rollouts", catalog["rollouts-controller"].version, [
    "manifests/crds",
  ]),
  "barman-cloud": inModule("github.com/cloudnative-pg/plugin-barman-cloud", catalog["plugin-barman-cloud"].version, [
    "config/crd/bases",
  ]),
  "cert-manager": inModule(
    "github.com/cert-manager/cert-manager",
    catalog["cert-manager-controller"].version,
    ["deploy/crds"],
    newerGo,
  ),
  "chaos-mesh": inModule("github.com/chaos-mesh/chaos-mesh", catalog["chaos-controller-manager"].version, [
    "config/crd/bases",
  ]),
  // Those that stacks use. Real nodes get all of them with the operator.
  "cloudnative-pg": inModule(
    "github.com/cloudnative-pg/cloudnative-pg",
    catalog["cloudnative-pg"].version,
    ["backups", "clusters", "databases", "scheduledbackups"].map(
      (kind) => `config/crd/bases/postgresql.cnpg.io_${kind}.yaml`,
    ),
  ),
  "external-secrets": inModule("github.com/external-secrets/external-secrets", "1.3.2", [
    "config/crds/bases/external-secrets.io_externalsecrets.yaml",
  ]),
  "gateway-api": inModule("sigs.k8s.io/gateway-api", "1.6.3", ["config/crd/standard"]),
  istio: inModule("istio.io/api", "1.31.6", ["kubernetes/customresourcedefinitions.gen.yaml"]),
  karpenter: inModule("sigs.k8s.io/karpenter", "1.14.0", ["NOTICE", "pkg/apis/crds/karpenter.sh_nodepools.yaml"]),
  keda: inModule("github.com/kedacore/keda/v2", catalog["keda-operator"].version, ["config/crd/bases"]),
  // With the stages of its nodes and pods.
  kwok: inModule("sigs.k8s.io/kwok", catalog.kwok.version, [
    "kustomize/crd/bases/kwok.x-k8s.io_stages.yaml",
    ...["node/fast", "node/heartbeat-with-lease", "pod/fast"].map((folder) => `kustomize/stage/${folder}`),
  ]),
  "prometheus-operator": inModule("github.com/prometheus-operator/prometheus-operator", "0.93.1", [
    "NOTICE",
    "example/prometheus-operator-crd",
  ]),
  strimzi: published(
    "io.strimzi:api",
    // renovate: datasource=maven depName=io.strimzi:api
    "1.2.0",
    strimziDefinitions([
      "kafka.Kafka",
      "nodepool.KafkaNodePool",
      "topic.KafkaTopic",
      "user.KafkaUser",
      "mirrormaker2.KafkaMirrorMaker2",
      "rebalance.KafkaRebalance",
    ]),
  ),
} satisfies Record<PublishedSet, Published>;

/** First line of each file in the set's folder. */
export function headingOf(set: PublishedSet): string {
  const { origin, version } = publishedDefinitions[set];
  const changes = `it has no descriptions${set === "gateway-api" ? ", and Helm never deletes it" : ""}`;
  return `# From ${origin} ${version}, under the Apache License 2.0. Changed: ${changes}. \`npm run definitions\` writes it.`;
}
