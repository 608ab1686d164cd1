/** The six components, which connect when a program passes one to another. docs/reference/api.md is made from this file. */

export { Mesh, type MeshArgs } from "./mesh";
export { Service, type ServiceArgs, type ServiceUse } from "./service";
export { ApiGateway, type ApiGatewayArgs, type GatewayAcme, type ServiceRoute } from "./api-gateway";
export { Edge, type EdgeArgs } from "./edge";
export { EventStream, type EventStreamArgs } from "./event-stream";
export {
  Database,
  type DatabaseArgs,
  type DatabaseBackups,
  type DatabaseKeyspace,
  type DatabaseVitess,
} from "./database";
export { TieredCache, type TieredCacheArgs } from "./tiered-cache";
export type { DatabaseUse, EventUse, Use } from "./uses";
export type { BucketKey } from "../database/backups";
