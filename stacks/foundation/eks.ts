import * as pulumi from "@pulumi/pulumi";
import { eksCluster } from "../../components/builder/eks-cluster";
import type { RegionCluster } from "../../components/builder/cluster";
import { picked } from "../../components/shared/inputs";
import { runError } from "../../components/shared/run-error";
import { dedicatedServices } from "../configuration/isolation";
import type { PlatformConfig } from "../configuration/platform-config";
import { deletionArgs } from "../protection";
import type { RegionSection } from "../schema";
import type { SourceDefinition } from "./cluster";

export const eks: SourceDefinition = {
  ownSettings: ({ regions, foundation, ecr }) => ({
    ...Object.fromEntries(
      regions.flatMap((region, index) =>
        (["network", "clusterName"] as const).map((key) => [`regions[${index}].${key}`, region[key]]),
      ),
    ),
    foundation,
    ecr,
  }),
  unusedSettings: ["cluster.context", "cluster.dedicatedNodes"],
  regionKeys: ["aws", "cidrBlock"],
  cluster: clusterOf,
};

function clusterOf(
  config: PlatformConfig,
  region: RegionSection,
  transformations: pulumi.ResourceTransformation[],
): RegionCluster {
  const { kubernetesVersion, extendedSupport, nodePools } = config.cluster;
  const { aws: awsRegion, cidrBlock } = region;
  if (awsRegion === undefined || cidrBlock === undefined) {
    throw runError(`regions: ${region.name} needs aws and cidrBlock where cluster.source is eks`);
  }
  return eksCluster(
    {
      ...picked(config, "environment", "regions", "foundation", "cost"),
      kubernetesVersion,
      extendedSupport,
      nodePools,
      region: { ...region, aws: awsRegion, cidrBlock },
      deletion: deletionArgs(config),
      dedicatedServices: dedicatedServices(config.services).map(({ name }) => name),
      databases: config.database === undefined ? [] : [config.database],
    },
    transformations,
  );
}
