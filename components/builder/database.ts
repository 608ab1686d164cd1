import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { DataNamespace } from "../data/data-namespace";
import type { AuroraConnection } from "../database/aurora/aurora-cluster";
import { buildAurora } from "../database/aurora/on-aws";
import { type BucketKey, unusualPort } from "../database/backups";
import { DatabaseEngine } from "../database/capabilities";
import type { ShardedDatabaseArgs } from "../database/database-args";
import type { DatabaseClient, Keyspace } from "../database/engine";
import { engineFacts } from "../database/engines";
import { defaultConnections } from "../database/pools";
import { buildRds } from "../database/postgres/rds/on-aws";
import type { DatabaseShape } from "../database/problems";
import { ShardedDatabase } from "../database/sharded-database";
import type { TableDefinition } from "../database/tables";
import { buildVitessOnAws } from "../database/vitess/on-aws";
import type { VitessSettings } from "../database/vitess/settings";
import { inboxTable, outboxTable, sagaTable } from "../entities/event-tables";
import type { RegionCloud } from "../foundation/region-cloud";
import { Bulkhead } from "../mesh/bulkheads";
import { addressesWithout, linkLocal } from "../service/network-policy";
import { ClusterSecret } from "../shared/cluster-secret";
import { images } from "../shared/images";
import { disposable } from "../shared/protection";
import type { StoreConnection } from "../shared/store-connection";
import { databaseLimit, loginLimit } from "./connection-limits";
import { type DatabaseModel, type DatabaseUser, existingNames, namespacesElsewhere, storeClients } from "./model";
import { criticalPriority } from "./operators";
import { cloudAt, inCluster } from "./placement";
import type { StoreSite } from "./site";

type ChosenEngine = Parameters<typeof engineFacts>[0];

/** Connections of each replica of the services that declare no number. */
export function defaultPool(engine: ChosenEngine, users: readonly DatabaseUser[]): number {
  const { connectionBudget = 0, usualConnections } = engineFacts(engine);
  const demands = users.map(({ replicas, database }) => ({ ...database, replicas: replicas.max }));
  return defaultConnections(connectionBudget, demands, usualConnections);
}

/** An account for each service, with a pool that fits when all have their most replicas. */
function databaseClients(engine: ChosenEngine, users: readonly DatabaseUser[]): DatabaseClient[] {
  const pool = defaultPool(engine, users);
  return users.map(({ name, replicas, bulkhead, database }) => ({
    ...database,
    connectionsPerReplica: database.connectionsPerReplica ?? pool,
    service: name,
    replicas: replicas.max,
    bulkhead,
  }));
}

/** The database's arguments as far as they are known before anything is created. */
export function databaseShape(database: DatabaseModel): DatabaseShape {
  const { settings, users } = database;
  const keyspaces = settings.keyspaces.map((keyspace) => ({ ...keyspace, tables: tablesOf(keyspace, database) }));
  return { ...settings, keyspaces, clients: databaseClients(settings, users) };
}

/** The tables that the library needs for the events and sagas of these services. */
const libraryTables = (users: readonly DatabaseUser[]): TableDefinition[] => [
  ...(users.some((user) => user.usesEvents === true) ? [outboxTable, inboxTable] : []),
  ...(users.some((user) => user.coordinatesSaga === true) ? [sagaTable] : []),
];

/** The declared tables, and those that the library needs. */
function tablesOf({ name, tables }: Keyspace, database: DatabaseModel): TableDefinition[] {
  const { users, hasEventTables, furtherTables } = database;
  const needed = hasEventTables ? libraryTables(users.filter((user) => user.database.keyspace === name)) : [];
  const undeclared = needed.filter((each) => !tables.some((table) => table.name === each.name));
  return [...tables, ...undeclared, ...(Object.hasOwn(furtherTables, name) ? (furtherTables[name] ?? []) : [])];
}

export interface RegionDatabase {
  model: DatabaseModel;
  shape: DatabaseShape;
  namespace: DataNamespace;
  component: ShardedDatabase;
  /** Engine aurora only. */
  aurora?: AuroraConnection;
  /** The service must be one of its users. */
  connectionOf(service: string): StoreConnection;
}

/** Creates a database in the namespace that its engine needs. */
export function buildDatabase(database: DatabaseModel, site: StoreSite): RegionDatabase {
  const { model, placement, operators, namespaces, authority } = site;
  const { name, clientsNamespace, bucketKey } = database;
  const { protectData, labels, runbooksUrl } = model;
  const shape = databaseShape(database);
  const place = placement.ofDatabase(database);
  const cloud = cloudAt(placement, place);
  const { hasData, ...allowed } = engineFacts({ engine: shape.engine }, cloud !== undefined).namespace;
  const retainOnDelete = protectData && hasData;
  const namespaceArgs = { name: database.namespace, labels, protectData, retainOnDelete, metricsPorts: [], ...allowed };
  const namespace = new DataNamespace(database.namespace, namespaceArgs, inCluster(placement, place));
  const users = new Map(database.users.map((user) => [user.name, user]));
  const clients = storeClients(model).filter((client) => users.has(client.name));
  const hasCurrentVitess = shape.engine === DatabaseEngine.Vitess && model.defaults.currentVitess;
  // Without sidecars a service has no limits.
  const limited = model.inMesh ? shape.clients.map((client) => withLoginLimit(client, database)) : shape.clients;
  const common: ShardedDatabaseArgs = {
    ...shape,
    clients: [...limited, ...(database.formerClients ?? []).map(withoutPool)],
    namespace: database.namespace,
    clientsNamespace,
    clientNamespaces: namespacesElsewhere(clients, model.namespace),
    unlistedClients: existingNames(model),
    inMesh: model.inMesh,
    protectData,
    isMonitored: operators.isMonitored,
    priorityClassName: criticalPriority(model),
    runbooksUrl,
    image: hasCurrentVitess ? images.vitess : shape.image,
    issuer: authority?.reference,
    vitess: shape.vitess && reachBucket(name, shape.vitess, bucketKey, namespace),
  };
  const ofAws = cloud && buildOnAws(database, common, namespace, cloud);
  const { certManager, prometheus, cloudNativePg, barmanCloud } = operators;
  const before = [
    namespace,
    authority ?? [],
    namespaces.resources,
    certManager,
    prometheus,
    cloudNativePg,
    barmanCloud,
  ];
  const options = inCluster(placement, place, [...before, operators.vitess, ofAws?.server ?? []].flat());
  const component = new ShardedDatabase(name, { ...common, ...ofAws?.args }, options);
  const connectionOf = (service: string): StoreConnection =>
    forUser(component.connectionOf(service), users.get(service), database);
  return { model: database, shape, namespace, component, aurora: ofAws?.args.aurora, connectionOf };
}

function withLoginLimit(client: DatabaseClient, database: DatabaseModel): DatabaseClient {
  const { replicas, connectionsPerReplica = 0 } = client;
  return { ...client, connectionLimit: loginLimit(database, replicas, connectionsPerReplica) };
}

/** Its pods end, so they don't count for the database's connections. */
const withoutPool = (client: Pick<DatabaseClient, "service" | "keyspace" | "consistency">): DatabaseClient => ({
  ...client,
  replicas: 0,
  connectionsPerReplica: 1,
  bulkhead: Bulkhead.Standard,
});

/** Creates what the engine needs from AWS. Returns the arguments that follow from that. */
function buildOnAws(
  { name, namespace, settings, aurora, rds }: DatabaseModel,
  args: ShardedDatabaseArgs,
  component: DataNamespace,
  cloud: RegionCloud,
): { args: Partial<ShardedDatabaseArgs>; server?: pulumi.Resource } {
  if (aurora !== undefined) {
    const { size, instanceClass } = settings;
    const { connectionBudget = 0 } = engineFacts(settings);
    const server = buildAurora(name, { ...aurora, size, instanceClass, connectionBudget }, namespace, cloud);
    return { args: { aurora: server.connection }, server };
  }
  if (rds !== undefined) {
    const server = buildRds(name, rds, cloud);
    return { args: { rds: server.connection }, server };
  }
  return {
    args: { vitess: args.vitess && buildVitessOnAws(name, args.vitess, { name: namespace, component }, cloud) },
  };
}

function forUser(
  connection: StoreConnection,
  user: DatabaseUser | undefined,
  database: DatabaseModel,
): StoreConnection {
  const { DATABASE_POOL_BY_TIER: byTier, ...common } = connection.environment;
  const isDivided = byTier !== undefined && user?.hasOneTier !== true;
  const environment = { ...common, ...(isDivided ? { DATABASE_POOL_BY_TIER: byTier } : {}), ...user?.environment };
  const connectionsPerProxy = user && databaseLimit(database, user, connection.connectionsPerReplica);
  return { ...connection, environment, connectionsPerProxy };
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
    new kubernetes.networking.v1.NetworkPolicy(metadata.name, { metadata, spec }, { parent, ...disposable });
  }
  if (key === undefined) return vitess;
  const secretName = `${name}-bucket-key`;
  const file = pulumi.interpolate`[default]\naws_access_key_id = ${key.accessKeyId}\naws_secret_access_key = ${key.secretAccessKey}\n`;
  new ClusterSecret(secretName, { namespace, secretName, data: { credentials: file } }, { parent });
  return { ...vitess, backups: { ...vitess.backups, credentials: { name: secretName, key: "credentials" } } };
}
