import type * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { unknownIfMissing } from "../../../shared/missing-values";
import { runError } from "../../../shared/run-error";
import { isBehind } from "../../amazon-rds/versions";

/**
 * The instance's host, once it runs the wanted version. If `pg_upgrade` or its precheck fails, RDS starts the old version again,
 * and the provider reports success: https://github.com/hashicorp/terraform-provider-aws/pull/49783
 */
export function upgradedHost(instance: aws.rds.Instance, version: pulumi.Input<string>): pulumi.Output<string> {
  // A preview still has the old version.
  if (pulumi.runtime.isDryRun()) return instance.address;
  const { address, identifier } = instance;
  const engineVersionActual = unknownIfMissing(instance.engineVersionActual);
  return pulumi.all([address, identifier, engineVersionActual, version]).apply(([host, name, running, wanted]) => {
    if (!isBehind(running, wanted)) return host;
    throw runError(
      `RDS didn't upgrade ${name} to PostgreSQL ${wanted}, and it still runs ${running}. Find the cause with ` +
        `"aws rds describe-events --source-type db-instance --source-identifier ${name} --duration 1440", remove it, and update again`,
    );
  });
}
