import type * as pulumi from "@pulumi/pulumi";
import { z } from "zod";
import { TenantIsolation } from "../../components";
import { type History, historyOfStack } from "../../components/builder/history/history";
import { type ReshardingOutputs, type ShardLayout, shardLayoutIn } from "../../components/database/shard-layout";
import { type StoredState, textAt } from "../../components/shared/stored-state";
import { ownName, readOutputs } from "../references";

/** Steps of a tenant that leaves. */
export enum TenantStage {
  Active = "active",
  /** All its requests get 403, so its data doesn't change and can be exported. */
  Suspended = "suspended",
  /** Its data is still there, and its entry says where a copy is. */
  Offboarding = "offboarding",
  /** Its data is deleted, and its entry may be removed. */
  Deleted = "deleted",
}

/** Where a tenant's data is. */
export interface TenantPlace {
  isolation: TenantIsolation;
  dataRegion: string;
  stage: TenantStage;
  /** Where a copy of its data is, for a tenant that leaves. Missing in layouts of older stacks. */
  keptAt?: string;
}

/** How data is divided. No store can remove a part that is in use. */
export interface DataLayout extends ShardLayout {
  /** Namespace of the services. */
  namespace?: string;
  /** Partitions by topic. */
  partitions: Record<string, number>;
  /** Databases that were created for one region, and can't replicate to others later. Missing if there are none. */
  singleRegion?: string[];
  /** Tenants with data, by id. */
  tenants: Record<string, TenantPlace>;
}

/** Layout of a stack that was never updated. */
export const emptyLayout: DataLayout = { partitions: {}, shards: {}, tenants: {} };

const counts = z.record(z.string(), z.number()).catch({});
const place = z.object({
  isolation: z.enum(TenantIsolation),
  dataRegion: z.string(),
  stage: z.enum(TenantStage),
  keptAt: z.string().exactOptional(),
});
const layoutSchema = z
  .object({
    partitions: counts,
    singleRegion: z.array(z.string()).exactOptional(),
    tenants: z.record(z.string(), place).catch({}),
  })
  .catch(emptyLayout);

/** Output of the stack with the layout, for the next update. */
export const layoutOutput = "layout";

/**
 * The layout as an output. Tenants that leave are known only after their jobs, and without tenants there is no entry for them.
 */
export interface LayoutOutput extends Omit<DataLayout, "tenants" | "reshardings" | "namespace"> {
  reshardings?: ReshardingOutputs;
  tenants?: Record<string, pulumi.Input<TenantPlace>>;
}

/**
 * The layout after this stack's last update, or an empty one. It is read before any resource is registered, also in previews, so
 * that impossible changes are reported together with all other errors. A `StackReference` would be in the state with the outputs of
 * the update before, so the next refresh would report a change.
 */
export async function previousLayout(): Promise<DataLayout> {
  const outputs = await readOutputs(ownName());
  if (outputs === undefined) return emptyLayout;
  const recorded = outputs[layoutOutput];
  return {
    ...layoutSchema.parse(recorded),
    ...shardLayoutIn(recorded),
    namespace: textAt(outputs, "namespace"),
  };
}

export const stackHistory = (previous: DataLayout, state: StoredState): History =>
  historyOfStack(state, { namespace: previous.namespace, layout: previous });
