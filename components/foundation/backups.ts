import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import {
  applyDefaults,
  type ArgumentProblem,
  boundsProblems,
  checked,
  emptyProblems,
  ifKnown,
  ifUnwrapped,
  wholeNumberProblems,
} from "../shared/arguments";
import { dataOptions, deletableTags, disposable, forceDestroy, type ForceDestroyArgs } from "../shared/protection";
import { type DeepInput, derived, text, unwrapped } from "../shared/inputs";
import { createAlarm } from "./alarm";
import { iamRole } from "./iam-role";

interface BackupCopy {
  vaultArn: pulumi.Input<string>;
  retentionDays?: pulumi.Input<number>;
}

export interface BackupsArgs extends ForceDestroyArgs {
  /** Name of the vault, unique in its account and region: 2 to 50 letters, digits, `_` and `-`. */
  vaultName: pulumi.Input<string>;
  /** KMS key of the vault. */
  keyArn: pulumi.Input<string>;
  /** Tags of the resources to back up. A resource must have all of them. At least one. */
  tags: DeepInput<Record<string, string>>;
  /** ARNs of the resources that may be backed up, with `*` as a wildcard. @default RDS clusters and EBS volumes */
  resources?: DeepInput<string[]>;
  /** Days after which a backup is deleted. From 7 to 3650. @default 35 */
  retentionDays?: pulumi.Input<number>;
  /**
   * Shortest retention in days that the locked vault accepts. Only someone who may remove the lock can delete a backup before its retention ends.
   * From 1 to 3650.
   * @default 7
   */
  lockDays?: pulumi.Input<number>;
  /**
   * Hour of the day in UTC at which backups start. Those of an `RdsPostgres` fail in its windows and in the hour before each, by default from 1 to 4.
   * From 0 to 23.
   * @default 3
   */
  hour?: pulumi.Input<number>;
  /** Vault in another region that gets a copy of each backup, and days for which copies are kept. @default as many as here */
  copy?: pulumi.Input<BackupCopy>;
  /** ARN of the SNS topic that gets an alarm when no backup has ended for 36 hours. @default only CloudWatch shows it */
  alarmTopicArn?: pulumi.Input<string>;
}

export const backupDefaults = { retentionDays: 35, lockDays: 7, hour: 3 };
const retentionBounds = [7, 3650] as const;
export const backupBounds = { retentionDays: retentionBounds, lockDays: [1, 3650], hour: [0, 23] } as const;
export const defaultBackupResources = ["arn:aws:rds:*:*:cluster:*", "arn:aws:ec2:*:*:volume/*"];

// https://docs.aws.amazon.com/aws-backup/latest/devguide/iam-service-roles.html
const rolePolicies = ["AWSBackupServiceRolePolicyForBackup", "AWSBackupServiceRolePolicyForRestores"];

/** Minutes. A backup has failed if it hasn't begun an hour after its time, or hasn't ended four hours after it. */
const windows = { startWindow: 60, completionWindow: 240 };

/**
 * Daily backups of a cloud's databases and volumes, in a locked vault with a key of its own. Somebody who may delete a database
 * can't delete them. They are there in case the databases' own backups are lost too.
 *
 * @see `Mesh` with `aws`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { AlarmTopic, Backups } from "omega-platform";
 *
 * const alarms = new AlarmTopic("alarms", { topicName: "shop-alarms", emails: ["on-call@example.com"] });
 * new Backups("backups", {
 *   vaultName: "shop",
 *   keyArn: "arn:aws:kms:us-east-1:111122223333:key/0123abcd",
 *   tags: { "omega-platform:environment": "production" },
 *   alarmTopicArn: alarms.topicArn,
 * });
 */
export class Backups extends pulumi.ComponentResource {
  readonly vaultArn: pulumi.Output<string>;
  readonly vault: aws.backup.Vault;
  readonly plan: aws.backup.Plan;

  constructor(name: string, args: BackupsArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Backups", name, {}, checked(`Backups "${name}"`, args, backupProblems, options));
    const { retentionDays, lockDays, hour } = applyDefaults(backupDefaults, args);
    const { resources = defaultBackupResources, copy } = args;
    const child = { parent: this };
    const vault = new aws.backup.Vault(
      `${name}-vault`,
      {
        name: args.vaultName,
        kmsKeyArn: args.keyArn,
        forceDestroy: forceDestroy(args),
        tags: deletableTags(args),
      },
      { ...child, ...dataOptions(args) },
    );
    const lock = new aws.backup.VaultLockConfiguration(
      `${name}-lock`,
      // Without changeableForDays the lock has governance mode. With it, nobody could ever remove the lock.
      { backupVaultName: vault.name, minRetentionDays: lockDays },
      // A vault has one lock: deleting the old one last would remove the new one.
      { ...child, deleteBeforeReplace: true },
    );
    const role = iamRole(
      `${name}-role`,
      {
        assumeRolePolicy: JSON.stringify({
          Version: "2012-10-17",
          Statement: [{ Effect: "Allow", Principal: { Service: "backup.amazonaws.com" }, Action: "sts:AssumeRole" }],
        }),
      },
      child,
    );
    const attachments = rolePolicies.map(
      (policy) =>
        new aws.iam.RolePolicyAttachment(
          `${name}-${policy}`,
          { role: role.name, policyArn: `arn:aws:iam::aws:policy/service-role/${policy}` },
          { ...child, ...disposable },
        ),
    );
    const plan = new aws.backup.Plan(
      `${name}-plan`,
      {
        name: args.vaultName,
        rules: [
          {
            ruleName: "daily",
            targetVaultName: vault.name,
            schedule: text`cron(0 ${hour} * * ? *)`,
            ...windows,
            lifecycle: { deleteAfter: retentionDays },
            copyActions: copy && [unwrapped(copy, (known) => copyAction(known, retentionDays))],
          },
        ],
      },
      { ...child, dependsOn: [lock] },
    );
    new aws.backup.Selection(
      `${name}-selection`,
      {
        name: "by-tags",
        planId: plan.id,
        iamRoleArn: role.arn,
        resources,
        conditions: [
          {
            stringEquals: derived(args.tags, (tags) =>
              Object.entries(tags).map(([key, value]) => ({ key: `aws:ResourceTag/${key}`, value })),
            ),
          },
        ],
      },
      { ...child, dependsOn: attachments },
    );
    // A failed backup sends an event. A backup that never begins, because its plan, role or tag is missing, sends none.
    createAlarm(
      `${name}-missing`,
      {
        section: "BackupMissing",
        namespace: "AWS/Backup",
        metric: "NumberOfBackupJobsCompleted",
        statistic: "Sum",
        description: text`No backup has ended in the vault ${args.vaultName} for a day and a half`,
        dimensions: { BackupVaultName: vault.name },
        limit: { least: 1 },
        duration: { periodSeconds: 3600, periods: 36 },
        alarmTopicArn: args.alarmTopicArn,
      },
      child,
    );
    this.vaultArn = vault.arn;
    this.vault = vault;
    this.plan = plan;
    this.registerOutputs({ vaultArn: this.vaultArn });
  }
}

const copyAction = ({ vaultArn, retentionDays }: BackupCopy, otherwise: pulumi.Input<number>) => ({
  destinationVaultArn: vaultArn,
  lifecycle: { deleteAfter: retentionDays ?? otherwise },
});

function backupProblems(args: BackupsArgs): ArgumentProblem[] {
  const {
    vaultName,
    tags,
    resources = defaultBackupResources,
    retentionDays = backupDefaults.retentionDays,
    copy,
  } = args;
  return [
    ...ifKnown(vaultName, (known) =>
      /^[\w-]{2,50}$/.test(known)
        ? []
        : [{ path: "vaultName", reason: `is "${known}", must be 2 to 50 letters, digits, _ and -` }],
    ),
    ...ifKnown(tags, (known) => emptyProblems("tags", Object.keys(known))),
    ...ifKnown(resources, (known) => emptyProblems("resources", known)),
    ...ifKnown(retentionDays, (days) =>
      boundsProblems("", applyDefaults(backupDefaults, args), { ...backupBounds, lockDays: [1, Math.max(1, days)] }),
    ),
    ...ifUnwrapped(copy, (known) =>
      wholeNumberProblems("copy.retentionDays", known?.retentionDays, ...retentionBounds),
    ),
  ];
}
