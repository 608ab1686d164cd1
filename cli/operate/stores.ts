import { valueAtPath } from "../shared/property-path";
import type { StoredResource } from "../plan/stored-state";
import { metadataOf } from "./deployed";
import type { Kubectl } from "./kubectl";

/** Stores in the cluster, by the type of their operator's object. */
const inCluster = {
  "kubernetes:postgresql.cnpg.io/v1:Cluster": "PostgreSQL",
  "kubernetes:planetscale.com/v2:VitessCluster": "Vitess",
  "kubernetes:kafka.strimzi.io/v1:KafkaNodePool": "Kafka",
  "kubernetes:dragonflydb.io/v1alpha1:Dragonfly": "Dragonfly",
} as const;

const managed = {
  "aws:rds/instance:Instance": "RDS",
  "aws:rds/cluster:Cluster": "Aurora",
  "aws:msk/cluster:Cluster": "MSK",
  "aws:elasticache/serverlessCache:ServerlessCache": "ElastiCache",
} as const;

export type ClusterEngine = (typeof inCluster)[keyof typeof inCluster];
export type ManagedEngine = (typeof managed)[keyof typeof managed];

/** A database, a pool of brokers or a cache in a stack's state. */
export type Store = { name: string; resource: StoredResource } & (
  | { engine: ClusterEngine; namespace: string }
  | { engine: ManagedEngine; namespace?: undefined }
);

export function storesIn(resources: readonly StoredResource[]): Store[] {
  return resources.flatMap((resource): Store | [] => {
    const { type, outputs = {} } = resource;
    const engine = (inCluster as Partial<Record<string, ClusterEngine>>)[type];
    if (engine !== undefined) return { ...metadataOf(resource), engine, resource };
    const service = (managed as Partial<Record<string, ManagedEngine>>)[type];
    const name = outputs.identifier ?? outputs.clusterIdentifier ?? outputs.clusterName ?? outputs.name;
    return service === undefined ? [] : { name: String(name), engine: service, resource };
  });
}

/** CloudNativePG's Cluster, as far as the commands read it. */
export interface PostgresCluster {
  metadata: { name: string };
  spec: {
    instances: number;
    imageName?: string;
    storage?: { size?: string };
    plugins?: {
      name: string;
      isWALArchiver?: boolean;
      parameters?: { barmanObjectName?: string; serverName?: string };
    }[];
  };
  status?: {
    phase?: string;
    currentPrimary?: string;
    image?: string;
    conditions?: { type: string; status: string; message?: string }[];
  };
}

/** The plug-in that archives its WAL. Undefined: it has no backups. */
export const archiverOf = ({ spec }: PostgresCluster) => spec.plugins?.find(({ isWALArchiver }) => isWALArchiver);

/** Why the WAL doesn't reach the bucket. Undefined if it does. */
export function archiveFailure({ status }: PostgresCluster): string | undefined {
  const failed = status?.conditions?.find((each) => each.type === "ContinuousArchiving" && each.status === "False");
  return failed && `the WAL isn't archived: ${failed.message ?? "no reason is given"}`;
}

export interface RecoveryWindow {
  folder: string;
  firstRecoverabilityPoint?: string;
  lastSuccessfulBackupTime?: string;
}

/** What the plug-in found in the folder that the database writes to now. Undefined: it has no backups. */
export async function recoveryWindow(kubectl: Kubectl, cluster: PostgresCluster): Promise<RecoveryWindow | undefined> {
  const { barmanObjectName, serverName: folder = cluster.metadata.name } = archiverOf(cluster)?.parameters ?? {};
  if (barmanObjectName === undefined) return undefined;
  const [store] = await kubectl.get("objectstores.barmancloud.cnpg.io", barmanObjectName);
  const window = valueAtPath(store, `status.serverRecoveryWindow[${JSON.stringify(folder)}]`);
  return { ...(window as Partial<RecoveryWindow> | undefined), folder };
}
