import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { text } from "../../shared/inputs";
import { unknownIfMissing } from "../../shared/missing-values";
import { createPassword } from "../../shared/password";
import { disposable } from "../../shared/protection";

const username = "omega_admin";

interface MasterArgs {
  clusterName: pulumi.Input<string>;
  keyArn: pulumi.Output<string>;
  isGlobal: boolean;
}

interface MasterCredentials {
  clusterArgs: Partial<aws.rds.ClusterArgs>;
  secretArnOf: (cluster: aws.rds.Cluster) => pulumi.Output<string>;
}

/**
 * The account for migrations, with its password in Secrets Manager. AWS creates and rotates the password, except in a Global
 * Database. There this component creates the first one. Rotate it after the first update (docs/operations/disaster-recovery.md).
 */
export function masterCredentials(
  name: string,
  { clusterName, keyArn, isGlobal }: MasterArgs,
  options: pulumi.CustomResourceOptions,
): MasterCredentials {
  if (!isGlobal) {
    return {
      clusterArgs: {
        masterUsername: username,
        manageMasterUserPassword: true,
        masterUserSecretKmsKeyId: keyArn,
      },
      secretArnOf: (cluster) =>
        unknownIfMissing(cluster.masterUserSecrets).apply(([secret]) => secret?.secretArn ?? ""),
    };
  }
  const password = createPassword(`${name}-master`, 40, options);
  const secret = new aws.secretsmanager.Secret(
    `${name}-master`,
    { namePrefix: text`${clusterName}-master-`, description: "Account of the migrations", kmsKeyId: keyArn },
    options,
  );
  new aws.secretsmanager.SecretVersion(
    `${name}-master`,
    { secretId: secret.arn, secretString: pulumi.secret(pulumi.jsonStringify({ username, password })) },
    // A rotation writes a new version, which an update must not undo.
    { ...options, ...disposable, ignoreChanges: ["secretString"] },
  );
  return { clusterArgs: { masterUsername: username, masterPassword: password }, secretArnOf: () => secret.arn };
}
