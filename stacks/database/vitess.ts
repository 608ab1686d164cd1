import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { DatabaseEngine, PodRole } from "../../components";
import type { DatabaseShape } from "../../components/database/problems";
import { backupStorageName } from "../../components/database/vitess/objects";
import { etcdMembers } from "../../components/database/vitess/topology";
import { autoModeVolumes } from "../../components/foundation/auto-mode-defaults";
import type { DataLayout } from "../configuration/previous";
import type { RegionCloud } from "../foundation/cluster";
import { type DatabaseSection, type PlatformSections } from "../schema";
import type { StackEngine } from "./engine";

export const vitessInStack: StackEngine = {
  argsOf: ({ vitess }, _, region) => ({ vitess: vitess && vitessIn(region, vitess) }),
  placesOf: (region) => ({
    "vitess.zones": `database.vitess.zones.${region}`,
    "vitess.backups.bucket": `database.vitess.backups.buckets.${region}`,
  }),
  buildOnAws: ({ part: { name, section }, args: { region, vitess }, cloud, namespace }) => {
    allowBackups(name, section, region, cloud);
    const storageClassName = backupVolumes(name, section, namespace);
    if (vitess === undefined || storageClassName === undefined) return { args: {}, dependsOn: [] };
    return { args: { vitess: { ...vitess, backups: { ...vitess.backups, storageClassName } } }, dependsOn: [] };
  },
};

/** Also of what can't be checked without an earlier update: in a plan, and in a stack's first update. */
export function vitessWarnings({ database }: Pick<PlatformSections, "database">, { shards }: DataLayout): string[] {
  if (database?.engine !== DatabaseEngine.Vitess) return [];
  const steps = database.keyspaces.flatMap(({ name, reshardStep }, index) =>
    reshardStep === undefined || Object.hasOwn(shards, name)
      ? []
      : [
          `database.keyspaces[${index}].reshardStep: the order of steps isn't checked, because no earlier update is known. ` +
            "pulumi preview checks it on a stack that has the keyspace. A new keyspace needs only shards",
        ],
  );
  const operator =
    "database.engine: vitess needs its operator, which the stack doesn't install " +
    "(docs/components/vitess.md, What a cluster must have for Vitess)";
  return [...(Object.keys(shards).length === 0 ? [operator] : []), ...steps, ...undecided(database)];
}

/** Settings that are off unless the file says so, because they could harm a running database. `false` ends the warning too. */
function undecided({ vitess }: DatabaseSection): string[] {
  if (vitess === undefined) return [];
  const { backups, zones, etcdAcrossZones } = vitess;
  const pruning =
    "database.vitess.backups.deleteExpired: is missing, so retentionDays has no effect and no backup is ever deleted. " +
    `true deletes all that are older than ${backups.retentionDays} days, except the newest two of each shard`;
  const spread =
    "database.vitess.etcdAcrossZones: is missing, so all of etcd may end up in one zone. " +
    "Set it to true. If the database is running, read docs/components/vitess.md, Zones of etcd, first";
  const hasZones = Object.values(zones).every(({ length }) => length >= etcdMembers);
  return [
    ...(backups.deleteExpired === undefined ? [pruning] : []),
    ...(etcdAcrossZones === undefined && hasZones ? [spread] : []),
  ];
}

/** Vitess' settings for one region. */
function vitessIn(
  region: string,
  vitess: NonNullable<DatabaseSection["vitess"]>,
): NonNullable<DatabaseShape["vitess"]> {
  const { buckets, ...backups } = vitess.backups;
  return {
    ...vitess,
    zones: vitess.zones[region] ?? [],
    backups: { ...(buckets[region] ?? { bucket: "", region: "" }), ...backups },
  };
}

/**
 * StorageClass for the volumes on which Vitess makes backups. It deletes released volumes, which the default one keeps. Undefined
 * if the file names another one.
 */
function backupVolumes(
  part: string,
  { vitess }: DatabaseSection,
  parent: pulumi.ComponentResource,
): pulumi.Output<string> | undefined {
  if (vitess?.backups.storageClassName !== undefined) return undefined;
  const name = `${part}-backups`;
  return new kubernetes.storage.v1.StorageClass(
    name,
    { metadata: { name }, ...autoModeVolumes(), reclaimPolicy: "Delete" },
    { parent },
  ).metadata.name;
}

/** Without credentials in the file, Vitess' pods use an IAM role for the backups' bucket. */
function allowBackups(part: string, { vitess, namespace }: DatabaseSection, region: string, cloud: RegionCloud): void {
  const store = vitess?.backups.buckets[region];
  if (store === undefined || (store.credentials ?? store.accessKeyId ?? store.endpoint) !== undefined) return;
  const bucket = `arn:aws:s3:::${store.bucket}`;
  // The operator gives its pods the default ServiceAccount, except the one that lists backups.
  const accounts = { [`${part}-backups`]: "default", [backupStorageName(part)]: backupStorageName(part) };
  for (const [name, serviceAccount] of Object.entries(accounts)) {
    new PodRole(
      name,
      {
        clusterName: cloud.clusterName,
        namespace,
        serviceAccount,
        statements: [
          { actions: ["s3:ListBucket", "s3:GetBucketLocation"], resources: [bucket] },
          { actions: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"], resources: [`${bucket}/*`] },
        ],
      },
      cloud.options,
    );
  }
}
