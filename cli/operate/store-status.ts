import { UserError } from "../shared/errors";
import { listAt, textAt, valueAtPath } from "../shared/property-path";
import { quantity } from "../../components/kubernetes/quantity";
import { type Live, type LiveObject, ofKind, type PersistentVolumeClaim } from "../../components/kubernetes/live";
import type { Kubectl } from "./kubectl";
import { isLiving, isReady, joined, podNotes } from "../../components/kubernetes/reasons";
import { storePods } from "../../components/kubernetes/store-pods";
import {
  archiveFailure,
  type ClusterEngine,
  type ManagedEngine,
  type PostgresCluster,
  recoveryWindow,
  type Store,
} from "./stores";
import { type HealthRow, isForbidden } from "./health";
import { age, table } from "./table";
import type { Target } from "./targets";

type Cluster = Pick<Target, "kubectl" | "hasEmulatedOperators">;

/** What an operator's object asks for, and says about its backups. */
interface Wanted {
  /** Of the instances' pods. */
  selector: string;
  instances: number;
  /** How many of them the emulated operator of a rehearsal starts. Default: all. */
  emulatedInstances?: number;
  /** Of each instance's volume. */
  size: unknown;
  backup: string;
  notes?: string[];
  /** Whether its operator is at work, e.g. between the restarts of two instances. */
  isChanging?: boolean;
  /** As its operator counts them. Default: the ready pods. */
  readyInstances?: number;
}

export const storeTable = (rows: readonly HealthRow[]): string =>
  table(["STORE", "NAMESPACE", "ENGINE", "STATUS", "DISK", "LAST BACKUP"], rows);

/** @param now in milliseconds */
export function storeRows(stores: readonly Store[], cluster: Cluster, now: number): Promise<HealthRow[]> {
  const rows = stores.map(async (store): Promise<HealthRow> => {
    const state = await stateOf(store, cluster, now).catch((error: unknown): HealthRow => {
      if (!(error instanceof UserError)) throw error;
      return { cells: ["unknown"], notes: [error.message], health: isForbidden(error) ? "healthy" : "pending" };
    });
    return { ...state, cells: [store.name, store.namespace ?? "-", store.engine, ...state.cells] };
  });
  return Promise.all(rows);
}

async function stateOf(store: Store, cluster: Cluster, now: number): Promise<HealthRow> {
  if (store.namespace === undefined) {
    return { cells: ["managed by AWS", ...ofManaged[store.engine](store.resource.outputs ?? {})], health: "healthy" };
  }
  const kubectl = cluster.kubectl.in(store.namespace);
  const [, group, kind] = /^kubernetes:(.+)\/.+:(.+)$/.exec(store.resource.type) ?? [];
  const [object] = await kubectl.get<object>(`${kind}.${group}`, store.name);
  if (object === undefined) return { cells: ["missing"], notes: [`its ${kind} was deleted`], health: "failed" };
  const {
    selector,
    instances,
    emulatedInstances = instances,
    size,
    backup,
    notes = [],
    isChanging = false,
    readyInstances,
  } = await ofOperator[store.engine](object, kubectl, now);
  const [objects, claims] = await Promise.all([
    kubectl.get("pods", `--selector=${selector}`),
    kubectl.get("persistentvolumeclaims"),
  ]);
  const pods = ofKind("Pod", objects).filter(isLiving);
  const used = pods.flatMap(({ spec }) => spec?.volumes?.map((each) => each.persistentVolumeClaim?.claimName) ?? []);
  const own = ofKind("PersistentVolumeClaim", claims).filter(({ metadata }) => used.includes(metadata?.name));
  const disk = diskOf(own, size);
  const ready = pods.filter(isReady).length;
  const awaited = cluster.hasEmulatedOperators === true ? emulatedInstances : instances;
  return {
    health: (readyInstances ?? ready) >= awaited && !isChanging ? "healthy" : "pending",
    cells: [`${ready}/${instances} ready`, disk.text, backup],
    notes: [
      ...podNotes(
        pods.filter((pod) => !isReady(pod)),
        [],
      ),
      ...disk.notes,
      ...notes,
    ],
  };
}

/** The smallest volume, and each that hasn't the wanted size yet. */
function diskOf(claims: readonly Live<PersistentVolumeClaim>[], size: unknown): { text: string; notes: string[] } {
  const capacityOf = ({ status }: Live<PersistentVolumeClaim>) => status?.capacity?.storage;
  const bytesOf = (claim: Live<PersistentVolumeClaim>) => quantity(capacityOf(claim)) ?? 0;
  const bound = claims.filter(capacityOf).sort((one, other) => bytesOf(one) - bytesOf(other));
  const small = bound.filter((claim) => bytesOf(claim) < (quantity(size) ?? 0));
  const notes = small.map((claim) => {
    const [condition] = claim.status?.conditions ?? [];
    const reason = condition ? joined(condition.type, condition.message) : "its StorageClass must allow expansion";
    return `the volume ${claim.metadata?.name} has ${capacityOf(claim)}, not ${String(size)}: ${reason}`;
  });
  const smallest = (bound[0] && capacityOf(bound[0])) ?? "-";
  return { text: small.length === 0 ? smallest : `${smallest}, ${String(size)} wanted`, notes };
}

const ago = (time: string | undefined, now: number): string => (time ? `${age(time, now)} ago` : "none yet");

const ofOperator: Record<ClusterEngine, (object: object, kubectl: Kubectl, now: number) => Promise<Wanted>> = {
  PostgreSQL: async (object, kubectl, now) => {
    const cluster = object as PostgresCluster;
    const { metadata, spec, status: { phase } = {} } = cluster;
    const window = await recoveryWindow(kubectl, cluster);
    return {
      selector: `${storePods.Cluster(metadata.name)},cnpg.io/podRole=instance`,
      instances: spec.instances,
      readyInstances: Number(valueAtPath(object, "status.readyInstances") ?? 0),
      size: spec.storage?.size,
      backup: window === undefined ? "no backups" : ago(window.lastSuccessfulBackupTime, now),
      notes: [phase === "Cluster in healthy state" ? undefined : phase, window && archiveFailure(cluster)]
        .map((note) => joined(note))
        .filter(Boolean),
    };
  },
  Vitess: async (object, kubectl, now) => {
    const own = storePods.VitessCluster(textAt(object, "metadata.name") ?? "");
    const partitionings = listAt(object, "spec.keyspaces").flatMap((keyspace) => listAt(keyspace, "partitionings"));
    const shards = partitionings.flatMap((each) =>
      Array.from({ length: Number(valueAtPath(each, "equal.parts") ?? 0) }, () =>
        valueAtPath(each, "equal.shardTemplate"),
      ),
    );
    const pools = shards.flatMap((shard) => listAt(shard, "tabletPools"));
    // Where the operator is emulated, these kinds don't exist.
    const states = await kubectl.get("vitessshards.planetscale.com", `--selector=${own}`).catch(() => undefined);
    return {
      selector: `${own},planetscale.com/component=vttablet`,
      instances: pools.reduce<number>((sum, pool) => sum + Number(valueAtPath(pool, "replicas")), 0),
      emulatedInstances: shards.length,
      size: valueAtPath(pools.at(-1), "dataVolumeClaimTemplate.resources.requests.storage"),
      ...shardBackups(states, now),
    };
  },
  Kafka: async (object) => ({
    selector: `${storePods.Kafka(textAt(object, 'metadata.labels["strimzi.io/cluster"]') ?? "")},strimzi.io/pool-name=${textAt(object, "metadata.name")}`,
    instances: Number(valueAtPath(object, "spec.replicas")),
    // The emulated brokers are their own controllers.
    ...(listAt(object, "spec.roles").includes("broker") ? {} : { emulatedInstances: 0 }),
    size: valueAtPath(object, "spec.storage.volumes[0].size"),
    backup: "-",
  }),
  Dragonfly: async (object) => ({
    selector: storePods.Dragonfly(textAt(object, "metadata.name") ?? ""),
    instances: Number(valueAtPath(object, "spec.replicas")),
    emulatedInstances: 1,
    size: valueAtPath(object, "spec.snapshot.persistentVolumeClaimSpec.resources.requests.storage"),
    isChanging: textAt(object, "status.phase") !== "Ready" || valueAtPath(object, "status.isRollingUpdate") === true,
    backup: "-",
  }),
};

/** A database's last backup is that of the shard that has waited longest. */
function shardBackups(shards: readonly LiveObject[] = [], now: number): Pick<Wanted, "backup" | "notes"> {
  if (shards.length === 0) return { backup: "unknown" };
  const timeOf = (shard: LiveObject) =>
    valueAtPath(shard, "status.backupLocations[0].latestCompleteBackupTime") as string | undefined;
  const without = shards.filter((shard) => !timeOf(shard)).map(({ metadata }) => metadata?.name);
  if (without.length > 0) return { backup: "none yet", notes: [`shards without a backup: ${without.join(", ")}`] };
  return {
    backup: ago(shards.map((shard) => timeOf(shard) ?? "").sort((one, other) => one.localeCompare(other))[0], now),
  };
}

const kept = ({ backupRetentionPeriod: days }: Record<string, unknown>): string => `continuous, for ${String(days)}d`;

/** Disk and backups, as the last update or refresh saw them. */
const ofManaged: Record<ManagedEngine, (outputs: Record<string, unknown>) => [disk: string, backup: string]> = {
  RDS: (outputs) => [`${String(outputs.allocatedStorage)}Gi`, kept(outputs)],
  Aurora: (outputs) => ["-", kept(outputs)],
  MSK: (outputs) => {
    const size = valueAtPath(outputs, "brokerNodeGroupInfo.storageInfo.ebsStorageInfo.volumeSize");
    return [typeof size === "number" ? `${size}Gi` : "-", "-"];
  },
  ElastiCache: () => ["-", "-"],
};
