import type { ShardLayout } from "../../database/shard-layout";
import type { StoredState } from "../../shared/stored-state";
import { type DeployedDefaults, deployedDefaults } from "./defaults";
import type { DatabaseModel } from "../model";

/** What the last update left of a region. The guards compare with it, and it decides the order of an update. */
export interface History {
  /** All resources of the stack, which may have other regions too. */
  stack: StoredState;
  /** The region's services with their children. It may have other resources too, but no service of another region. */
  workloads: StoredState;
  /** A program's components whose outputs name this mesh, also those that it no longer has. Stores do so since 0.7.0. */
  members?: StoredState;
  /** The children of a part. It may have other resources too, but none of another region's part. */
  of(part: "cache" | "events" | "gateway" | "routes" | "edge" | DatabaseModel): StoredState;
  /** The services' namespace. Undefined before the region's first update. */
  namespace: string | undefined;
  /** The versions of the defaults that it was deployed with. Undefined before its first update. */
  defaults?: DeployedDefaults;
  /** How all databases and topics were divided, if the front end keeps a record of that. @default as their resources say */
  layout?: ShardLayout & { partitions: Record<string, number>; singleRegion?: string[] };
}

export { lastState } from "../../updates/last-state";

/** Of a stack file's region. A first update that has failed leaves no outputs, so the components tell whether it is deployed. */
export function defaultsOfStack(stack: StoredState): DeployedDefaults | undefined {
  const isDeployed = ["MeshNamespace", "AgenticService", "ServiceJob", "Operators"].some(
    (kind) => stack.ofKind(kind).length > 0,
  );
  return deployedDefaults(stack, { name: "defaults", isDeployed });
}

/** The history of a stack's only region. */
export const historyOfStack = (stack: StoredState, record: Pick<History, "namespace" | "layout">): History => ({
  ...record,
  defaults: defaultsOfStack(stack),
  stack,
  workloads: stack,
  of: () => stack,
});
