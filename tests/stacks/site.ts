import * as pulumi from "@pulumi/pulumi";
import { InternalAuthority } from "../../components";
import type { StoreSite } from "../../components/builder/site";
import { byOperator } from "../../components/foundation/operators/charts";
import { regionModel } from "../../stacks/model";
import { stackPlacement } from "../../stacks/placement";
import type { PlatformSections } from "../../stacks/schema";
import { firstConfig } from "./first-config";

/** Where a test builds one store of these sections: the first region, without operators, namespaces and a real cluster. */
export function siteOf(sections: PlatformSections, isOnAws: boolean): StoreSite {
  const config = firstConfig(sections);
  const cloud = {
    options: {},
    region: "us-east-1",
    cidrBlock: "10.0.0.0/16",
    vpcId: pulumi.output("vpc-1"),
    dataSubnetIds: ["1", "2", "3"].map((id) => pulumi.output(`subnet-${id}`)),
    clusterName: pulumi.output("cluster"),
    dedicatedNodes: {},
  };
  const cluster = { options: {}, withCloudObjects: {}, defaults: [], cloud: isOnAws ? cloud : undefined };
  const shared = Object.assign(new pulumi.ComponentResource("test:index:Namespace", "shared"), {
    namespaceName: pulumi.output(config.namespace),
    imagePullSecretName: undefined,
  });
  const model = regionModel(config, config.regions[0]!);
  return {
    model,
    placement: stackPlacement(config, cluster),
    operators: {
      ...byOperator(() => []),
      priorities: [],
      istio: [],
      component: undefined,
      isMonitored: model.isMonitored!,
    },
    namespaces: { shared, created: undefined, of: () => shared, homes: [], all: new Map(), resources: [] },
    authority: new InternalAuthority("stores"),
  };
}
