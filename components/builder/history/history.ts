import type { ShardLayout } from "../../database/shard-layout";
import type { StoredState } from "../../shared/stored-state";
import type { DatabaseModel } from "../model";

/** What the last update left of a region. The guards compare with it, and it decides the order of an update. */
export interface History {
  /** All resources of the stack, which may have other regions too. */
  stack: StoredState;
  /** The region's services with their children. It may have other resources too, but no service of another region. */
  workloads: StoredState;
  /** The children of a part. It may have other resources too, but none of another region's part. */
  of(part: "cache" | "events" | "gateway" | "edge" | DatabaseModel): StoredState;
  /** The services' namespace. Undefined before the region's first update. */
  namespace: string | undefined;
  /** How all databases and topics were divided, if the front end keeps a record of that. @default as their resources say */
  layout?: ShardLayout & { partitions: Record<string, number>; singleRegion?: string[] };
}

export { lastState } from "../../updates/last-state";

/** The history of a stack's only region. */
export const historyOfStack = (stack: StoredState, record: Pick<History, "namespace" | "layout">): History => ({
  ...record,
  stack,
  workloads: stack,
  of: () => stack,
});
