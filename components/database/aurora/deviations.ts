import type * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { unknownIfMissing } from "../../shared/missing-values";
import { isBehind } from "../amazon-rds/versions";

/** Warns where a cluster isn't as its arguments say, and no update changes that. */
export function warnOfDeviations(
  cluster: aws.rds.Cluster,
  instances: aws.rds.ClusterInstance[],
  engineVersion: pulumi.Input<string>,
): void {
  const warn = (message: string) => void pulumi.log.warn(message, cluster);
  const { clusterIdentifier } = cluster;
  const engineVersionActual = unknownIfMissing(cluster.engineVersionActual);
  pulumi.all([clusterIdentifier, engineVersionActual, engineVersion]).apply(([name, running, wanted]) => {
    if (!isBehind(running, wanted)) return;
    warn(
      `${name} runs PostgreSQL ${running}, because engineVersion ${wanted} is only for new clusters: ` +
        `upgrade it as in docs/operations/aws.md, "Aurora versions", and run "pulumi refresh"`,
    );
  });
  // Naming the zones would replace existing instances.
  const zonesOfAll = pulumi.all(instances.map(({ availabilityZone }) => availabilityZone));
  pulumi.all([clusterIdentifier, zonesOfAll]).apply(([name, [zone, ...others]]) => {
    if (zone === undefined || others.some((other) => other !== zone)) return;
    warn(`AWS has put all instances of ${name} into ${zone}, so it stops if that zone fails: raise instances`);
  });
}
