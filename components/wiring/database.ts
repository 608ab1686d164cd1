import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { DataNamespace } from "../data/data-namespace";
import type { InternalAuthority } from "../data/internal-authority";
import { unusualPort } from "../database/backups";
import type { ShardedDatabaseArgs } from "../database/database-args";
import type { DatabaseClient } from "../database/engine";
import { engineFacts } from "../database/engines";
import { defaultConnections } from "../database/pools";
import { ShardedDatabase } from "../database/sharded-database";
import type { VitessSettings } from "../database/vitess/settings";
import type { Bulkhead } from "../mesh/bulkheads";
import type { Replicas } from "../service/autoscaling";
import { addressesWithout, linkLocal } from "../service/network-policy";
import { ClusterSecret } from "../shared/cluster-secret";

type ChosenEngine = Parameters<typeof engineFacts>[0];

/** A service that uses a database. */
export interface DatabaseUser {
  name: string;
  replicas: Replicas;
  bulkhead: Bulkhead;
  database: Omit<DatabaseClient, "service" | "replicas" | "bulkhead">;
}

/** Connections of each replica of the services that declare no number. */
export function defaultPool(engine: ChosenEngine, users: readonly DatabaseUser[]): number {
  const { connectionBudget = 0, usualConnections } = engineFacts(engine);
  const demands = users.map(({ replicas, database }) => ({ ...database, replicas: replicas.max }));
  return defaultConnections(connectionBudget, demands, usualConnections);
}

/** An account for each service, with a pool that fits when all have their most replicas. */
export function databaseClients(engine: ChosenEngine, users: readonly DatabaseUser[]): DatabaseClient[] {
  const pool = defaultPool(engine, users);
  return users.map(({ name, replicas, bulkhead, database }) => ({
    ...database,
    connectionsPerReplica: database.connectionsPerReplica ?? pool,
    service: name,
    replicas: replicas.max,
    bulkhead,
  }));
}

/** An access key of an object store that speaks S3. */
export interface BucketKey {
  /** Id of the key. */
  accessKeyId: pulumi.Input<string>;
  /** The state always encrypts it. */
  secretAccessKey: pulumi.Input<string>;
}

export interface DatabaseWiring {
  args: ShardedDatabaseArgs & { namespace: string; protectData: boolean };
  authority: InternalAuthority;
  /** Labels of its namespace. */
  labels?: Record<string, string>;
  /** Key for the bucket of Vitess' backups. */
  bucketKey?: BucketKey;
  /** Resources that must exist before: the services' namespace, and operators. */
  dependsOn: pulumi.Resource[];
  /** On a cluster that the platform creates: makes what the engine needs from AWS. */
  onAws?: (
    args: ShardedDatabaseArgs,
    namespace: DataNamespace,
  ) => { args: Partial<ShardedDatabaseArgs>; dependsOn: pulumi.Resource[] } | undefined;
}

export interface WiredDatabase {
  namespace: DataNamespace;
  database: ShardedDatabase;
}

/** Creates a database in the namespace that its engine needs. */
export function wireDatabase(
  name: string,
  wiring: DatabaseWiring,
  options: pulumi.ComponentResourceOptions,
): WiredDatabase {
  const { args, authority, labels, dependsOn, onAws } = wiring;
  const { engine, protectData } = args;
  const { hasData, ...allowed } = engineFacts({ engine }, onAws !== undefined).namespace;
  const namespace = new DataNamespace(
    args.namespace,
    { name: args.namespace, labels, protectData, retainOnDelete: protectData && hasData, metricsPorts: [], ...allowed },
    options,
  );
  const vitess = args.vitess && reachBucket(name, args.vitess, wiring.bucketKey, namespace);
  const common = { ...args, vitess, issuer: authority.reference };
  const ofAws = onAws?.(common, namespace);
  const database = new ShardedDatabase(
    name,
    { ...common, ...ofAws?.args },
    { ...options, dependsOn: [namespace, authority, ...dependsOn, ...(ofAws?.dependsOn ?? [])] },
  );
  return { namespace, database };
}

/** Opens the port of the backups' endpoint, and stores the bucket's key. Returns the settings with that key's Secret. */
function reachBucket(
  name: string,
  vitess: VitessSettings,
  key: BucketKey | undefined,
  parent: DataNamespace,
): VitessSettings {
  const namespace = parent.namespaceName;
  const port = unusualPort(vitess.backups);
  if (port !== undefined) {
    // Some network plugins never match a pod by its address, and the store may be in the cluster.
    const to = [...addressesWithout(linkLocal), { namespaceSelector: {} }];
    const spec = { podSelector: {}, policyTypes: ["Egress"], egress: [{ to, ports: [{ port, protocol: "TCP" }] }] };
    const metadata = { name: `${name}-bucket`, namespace };
    new kubernetes.networking.v1.NetworkPolicy(metadata.name, { metadata, spec }, { parent });
  }
  if (key === undefined) return vitess;
  const secretName = `${name}-bucket-key`;
  const file = pulumi.interpolate`[default]\naws_access_key_id = ${key.accessKeyId}\naws_secret_access_key = ${key.secretAccessKey}\n`;
  new ClusterSecret(secretName, { namespace, secretName, data: { credentials: file } }, { parent });
  return { ...vitess, backups: { ...vitess.backups, credentials: { name: secretName, key: "credentials" } } };
}
