/**
 * The six components, with their arguments and outputs. `docs/guides/reuse.md` shows how they connect. An argument of the type `Input`
 * takes Outputs, and one of an enum takes its values as strings. Generated from the types by TypeDoc.
 *
 * @module
 */

export * from "../../components/connected";
export type {
  AdaptiveArgs,
  Bulkhead,
  Protocol,
  LoadBalancer,
  RequestLimits,
  ResourceArgs,
  SecretVariable,
  ServiceExceptions,
  ServiceFile,
  Snapshots,
  Autoscaling,
  BreakerArgs,
  Brokers,
  CacheUse,
  ClientCertificate,
  ColumnDefinition,
  ColumnType,
  CrossOriginAccess,
  ExternalDependency,
  ExternalSettings,
  HealthCheck,
  IndexDefinition,
  PlatformZone,
  PostgresBackups,
  PostgresSettings,
  Replicas,
  RouteModule,
  ServiceVolume,
  TableDefinition,
  TierSettings,
  TokenAuthentication,
  TopicDeclaration,
} from "../../components";
