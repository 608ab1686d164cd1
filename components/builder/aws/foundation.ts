import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { AccountGuards } from "../../foundation/account-guards";
import { AlarmTopic } from "../../foundation/alarm-topic";
import { Backups, defaultBackupResources } from "../../foundation/backups";
import { Budget } from "../../foundation/budget";
import { DataClass, DataKeys, defaultDataClasses } from "../../foundation/data-keys";
import { KeyUser } from "../../foundation/key-policy";
import { Network } from "../../foundation/network";
import { backupResourcesOf, defaultBackupHour } from "./backup-hour";
import type { AnyRegion, AwsModel } from "./settings";

/** Tags of all AWS resources in a stack. */
export function awsTags(
  { environment, cost }: Pick<AwsModel, "environment" | "cost">,
  region: AnyRegion,
): Record<string, string> {
  return {
    "omega-platform:environment": environment,
    "omega-platform:region": region.name,
    [stackTag]: pulumi.getStack(),
    ...(cost === undefined
      ? {}
      : { "omega-platform:owner": cost.owner, "omega-platform:cost-center": cost.costCenter }),
  };
}

const stackTag = "omega-platform:stack";

/** Prefix for a region's resources, because several environments may share an account. */
export const regionId = ({ environment }: Pick<AwsModel, "environment">, region: string): string =>
  `${environment}-${region}`;

export interface RegionNetwork {
  vpcId: pulumi.Output<string>;
  privateSubnetIds: pulumi.Output<string>[];
  dataSubnetIds: pulumi.Output<string>[];
  /** Zones of the nodes. Undefined in a VPC that the stack doesn't create. */
  zones?: pulumi.Output<string>[];
}

/** Keys, which must exist before the network and the cluster. Undefined if no class of data has one. */
export function buildDataKeys(model: AwsModel, options: pulumi.ComponentResourceOptions): DataKeys | undefined {
  const { foundation, region } = model;
  const classes = foundation?.dataKeys ?? defaultDataClasses;
  if (foundation === undefined || classes.length === 0) return undefined;
  const has = (dataClass: DataClass): boolean => classes.includes(dataClass);
  return new DataKeys(
    "data-keys",
    {
      aliasPrefix: regionId(model, region.name),
      classes,
      users: {
        ...(has(DataClass.Internal) ? { [DataClass.Internal]: [KeyUser.Logs] } : {}),
        ...(has(DataClass.Payment) ? { [DataClass.Payment]: [KeyUser.Logs] } : {}),
        ...(has(DataClass.Confidential) && foundation.trail?.region === region.name
          ? { [DataClass.Confidential]: [KeyUser.Trail] }
          : {}),
      },
      protectData: model.deletion.protectData,
    },
    options,
  );
}

/** Finds or creates the VPC. */
export function regionNetwork(
  { foundation, region: { name, network, cidrBlock } }: AwsModel,
  keys: DataKeys | undefined,
  options: pulumi.ComponentResourceOptions,
): RegionNetwork {
  if (network !== undefined) {
    const outputs = (ids: pulumi.Input<string>[]) => ids.map((id) => pulumi.output(id));
    return {
      vpcId: pulumi.output(network.vpcId),
      privateSubnetIds: outputs(network.privateSubnetIds),
      dataSubnetIds: outputs(network.dataSubnetIds),
    };
  }
  const keyArn = keys?.keyArns[DataClass.Internal];
  return new Network(
    name,
    {
      cidrBlock,
      flowLogs: {
        retentionDays: foundation?.flowLogRetentionDays,
        keyArn,
      },
      interfaceEndpoints: foundation?.interfaceEndpoints,
    },
    options,
  );
}

/** Where a region's alarms go; undefined where the configuration has no receiver. */
export function buildAlarmTopic(
  model: AwsModel,
  options: pulumi.ComponentResourceOptions,
): pulumi.Output<string> | undefined {
  const email = model.foundation?.alarmEmail;
  if (email === undefined) return undefined;
  const topicName = `${regionId(model, model.region.name)}-alarms`;
  return new AlarmTopic("alarms", { topicName, emails: [email] }, options).topicArn;
}

interface SafeguardedRegion {
  clusterName: pulumi.Output<string>;
  keys: DataKeys | undefined;
  alarmTopicArn: pulumi.Output<string> | undefined;
}

/** Creates what protects a region and its account: backups, budget, trail and detector. */
export function buildSafeguards(
  model: AwsModel,
  { clusterName, keys, alarmTopicArn }: SafeguardedRegion,
  options: pulumi.ComponentResourceOptions,
): void {
  const { foundation, cost, region, databases } = model;
  const id = regionId(model, region.name);
  if (cost?.monthlyBudgetUsd !== undefined && cost.notificationEmail !== undefined) {
    new Budget(
      "budget",
      {
        budgetName: id,
        monthlyUsd: cost.monthlyBudgetUsd,
        // EKS creates the nodes and tags them itself.
        tags: { [`user:${stackTag}`]: pulumi.getStack(), "aws:eks:cluster-name": clusterName },
        emails: [cost.notificationEmail],
      },
      options,
    );
  }
  if (foundation === undefined) return;
  const { backups, guardDuty = false, trail } = foundation;
  if (backups !== undefined && keys !== undefined) {
    const { copies = {}, ...settings } = backups;
    const target = model.regions.find(({ name }) => name === copies[region.name]);
    const ofDatabase = backupResourcesOf(databases);
    new Backups(
      "backups",
      {
        ...settings,
        hour: backups.hour ?? defaultBackupHour(databases, region),
        vaultName: id,
        resources: ofDatabase && [...defaultBackupResources, ...ofDatabase],
        keyArn: keys.keyArn(DataClass.Confidential),
        tags: { [stackTag]: pulumi.getStack() },
        ...model.deletion,
        copy: target && { vaultArn: vaultArn(model, target, options) },
        alarmTopicArn,
      },
      options,
    );
  }
  const isTrailHere = trail !== undefined && trail.region === region.name;
  if (!guardDuty && !isTrailHere) return;
  new AccountGuards(
    "account",
    {
      guardDuty,
      ...model.deletion,
      trail:
        isTrailHere && keys !== undefined
          ? {
              trailName: `${model.environment}-account`,
              keyArn: keys.keyArn(DataClass.Confidential),
              retentionDays: trail.retentionDays,
            }
          : undefined,
    },
    options,
  );
}

/** Made from names, because two regions may use each other's vault. */
function vaultArn(
  model: AwsModel,
  target: AnyRegion,
  { providers }: pulumi.ComponentResourceOptions,
): pulumi.Output<string> {
  const provider = Array.isArray(providers) ? providers[0] : undefined;
  const { accountId } = aws.getCallerIdentityOutput({}, provider === undefined ? {} : { provider });
  return pulumi.interpolate`arn:aws:backup:${target.aws ?? ""}:${accountId}:backup-vault:${regionId(model, target.name)}`;
}
