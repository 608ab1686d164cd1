import { DatabaseEngine } from "../../components";
import type { DatabaseShape } from "../../components/database/problems";
import { etcdMembers } from "../../components/database/vitess/topology";
import type { DataLayout } from "../configuration/previous";
import type { DatabaseSection, PlatformSections } from "../schema";
import type { StackEngine } from "./engine";

export const vitessInStack: StackEngine = {
  argsOf: ({ vitess }, _, region) => ({ vitess: vitess && vitessIn(region, vitess) }),
  placesOf: (region) => ({
    "vitess.zones": `database.vitess.zones.${region}`,
    "vitess.backups.bucket": `database.vitess.backups.buckets.${region}`,
  }),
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
