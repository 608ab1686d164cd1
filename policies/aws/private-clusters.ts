import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { ofKind } from "../resources/kubernetes";
import { wholeInternet } from "../resources/networks";
import { checkRequirements, isFalse, isOneOf, isTrue, type Requirements } from "../resources/requirements";
import { at, isMissing, list, unknown, type Value } from "../resources/values";

interface ClustersConfig {
  logTypes: string[];
  allowNamedNetworks: boolean;
}

export const privateClusters = definePolicy<ClustersConfig>({
  name: "private-clusters",
  family: "aws",
  principle: "Ω6",
  severity: "critical",
  description:
    "Every EKS cluster has only a private endpoint, encrypts its secrets with a KMS key, keeps control plane logs, and authenticates callers with IAM.",
  protects: "an API server that the internet can reach, and changes that can't be traced to a person",
  fix: "set vpcConfig.endpointPublicAccess false, encryptionConfig, enabledClusterLogTypes with api, audit and authenticator, and authenticationMode API",
  url: "https://docs.aws.amazon.com/eks/latest/best-practices/cluster-endpoint-access.html",
  settings: {
    logTypes: {
      type: "array",
      items: { type: "string", minLength: 1 },
      default: ["api", "audit", "authenticator"],
      description: "Control plane logs that must be enabled.",
    },
    allowNamedNetworks: {
      type: "boolean",
      default: false,
      description: "Whether a public endpoint is allowed if publicAccessCidrs lists its networks.",
    },
  },
  resource: (resource, { logTypes, allowNamedNetworks }) => [
    ...checkRequirements(resource, requirements),
    ...(allowNamedNetworks && allowsOnlyNamedNetworks(resource)
      ? []
      : checkRequirements(resource, endpointRequirements).map((finding): Finding => ({
          ...finding,
          extent: networksOf(resource),
        }))),
    ...ofKind([resource], aws.eksCluster).flatMap((cluster) => [
      ...checkSecrets(cluster),
      ...checkLogs(cluster, logTypes),
    ]),
  ],
});

/** Who may reach a public endpoint. */
const networksOf = ({ props }: Resource): Value => at(props, "vpcConfig", "publicAccessCidrs") ?? ["0.0.0.0/0"];

function allowsOnlyNamedNetworks(cluster: Resource): boolean {
  const networks = networksOf(cluster);
  return networks === unknown || (list(networks).length > 0 && wholeInternet(list(networks)).length === 0);
}

const endpointRequirements: Requirements = {
  [aws.eksCluster]: [
    // EKS opens it by default.
    [
      "vpcConfig.endpointPublicAccess",
      isFalse,
      "so the API server has a public address",
      "so the internet can reach the API server",
    ],
  ],
};

const requirements: Requirements = {
  [aws.eksCluster]: [
    ["vpcConfig.endpointPrivateAccess", isTrue, "so nodes reach the API server through the internet"],
    ["accessConfig.authenticationMode", isOneOf("API"), "so a mistake in a ConfigMap can change who has access"],
  ],
};

function checkSecrets(resource: Resource): Finding[] {
  const configuration = at(resource.props, "encryptionConfig");
  const resources = at(configuration, "resources");
  const key = at(configuration, "provider", "keyArn");
  if (configuration === unknown || (resources === unknown && key !== undefined)) return [];
  const isOfSecrets = list(resources).includes("secrets") || list(resources).includes(unknown);
  return isOfSecrets && !isMissing(key)
    ? []
    : [
        {
          resource,
          path: "encryptionConfig",
          reason: "has no key for secrets, so only AWS's default key encrypts them",
          fix: "set encryptionConfig.provider.keyArn to a key in KMS, and encryptionConfig.resources: [secrets]",
        },
      ];
}

function checkLogs(resource: Resource, wanted: string[]): Finding[] {
  const path = "enabledClusterLogTypes";
  const types = at(resource.props, path);
  if (types === unknown || list(types).includes(unknown)) return [];
  const absent = wanted.filter((type) => !list(types).includes(type));
  return absent.length === 0
    ? []
    : [
        {
          resource,
          path,
          reason: `don't include ${absent.join(", ")}, so nothing shows who changed what`,
          fix: `add ${absent.join(", ")} to ${path}`,
        },
      ];
}
