/** How a database is divided. Each update records that, because no store can remove a part that is in use. */

import * as pulumi from "@pulumi/pulumi";
import { textDigest } from "../service/configuration-digest";
import type { ArgumentProblem } from "../shared/arguments";
import { isRecord } from "../shared/records";
import { textAt, valueAt } from "../shared/stored-state";
import type { Keyspace } from "./engine";
import { type FormerPartitions, movingSteps, ReshardStep } from "./shards";
import { databasesOf } from "./tenancy";

/** A resharding that updates take step by step. */
export interface Resharding {
  /** Missing if the update went on after the step had failed. */
  step?: ReshardStep;
  /** Digest of the keyspace's tables and databases, which must not change while rows move. Missing if no update has recorded it. */
  content?: string;
}

export interface ShardLayout {
  /** Shards by keyspace. */
  shards: Record<string, number>;
  /** By keyspace. Missing if no keyspace has `reshardStep`. */
  reshardings?: Record<string, Resharding>;
}

/** The steps of an update, as an output. */
export type ReshardingOutputs = Record<string, { step: pulumi.Input<ReshardStep>; content: string }>;

/** The layout in an output of an earlier update. What is malformed is left out. */
export function shardLayoutIn(recorded: unknown): ShardLayout {
  const entriesAt = (key: string): [string, unknown][] => {
    const value = valueAt(recorded, key);
    return isRecord(value) ? Object.entries(value) : [];
  };
  const shards = entriesAt("shards").filter((entry): entry is [string, number] => typeof entry[1] === "number");
  const reshardings = entriesAt("reshardings").map(([keyspace, resharding]) => {
    const step = Object.values(ReshardStep).find((each) => each === textAt(resharding, "step"));
    return [keyspace, { step, content: textAt(resharding, "content") }] as const;
  });
  return {
    shards: Object.fromEntries(shards),
    reshardings: reshardings.length === 0 ? undefined : Object.fromEntries(reshardings),
  };
}

/** Name of a resharding's target in the layout. No keyspace can have it. */
const moving = (keyspace: string) => `${keyspace}/next`;

export const shardLayout = (
  keyspaces: readonly Pick<Keyspace, "name" | "shards" | "reshardTo">[],
): ShardLayout["shards"] =>
  Object.fromEntries(
    keyspaces.flatMap(({ name, shards = 1, reshardTo }) => [
      [name, shards],
      ...(reshardTo === undefined ? [] : [[moving(name), reshardTo]]),
    ]),
  );

/** Keyspaces as the last update divided them. */
export function keyspacesOf({ shards, reshardings = {} }: ShardLayout): FormerPartitions[] {
  return Object.entries(shards)
    .filter(([name]) => !name.includes("/"))
    .map(([name, count]) => {
      const reshardTo = shards[moving(name)];
      const resharding = Object.hasOwn(reshardings, name) ? reshardings[name] : undefined;
      const hasFailedStep = resharding !== undefined && resharding.step === undefined;
      return { name, shards: count, reshardTo, reshardStep: resharding?.step, hasFailedStep };
    });
}

interface Content {
  keyspaces: readonly Keyspace[];
  tenants?: readonly string[];
}

const digestOf = (keyspace: Keyspace, tenants: readonly string[] = []): string =>
  textDigest(JSON.stringify([keyspace.tables, keyspace.tenantIsolation, databasesOf(keyspace, tenants)]));

/** The steps of a database's keyspaces. They are known only after its Jobs and its cluster, so a failed update records none. */
export function reshardingsOf(
  { keyspaces, tenants }: Content,
  { cluster, reshardJobs }: { cluster?: pulumi.CustomResource; reshardJobs: readonly pulumi.CustomResource[] },
): ReshardingOutputs {
  return Object.fromEntries(
    keyspaces.flatMap((keyspace) => {
      const { name, reshardStep } = keyspace;
      if (reshardStep === undefined) return [];
      const step = pulumi.all([cluster?.id, ...reshardJobs.map(({ id }) => id)]).apply(() => reshardStep);
      return [[name, { step, content: digestOf(keyspace, tenants) }]];
    }),
  );
}

/**
 * Vitess would change a table on both sets of shards while one replicates from the other. A new tenant's database would start
 * with both, and any of them could serve.
 */
export function contentProblems({ reshardings = {} }: ShardLayout, { keyspaces, tenants }: Content): ArgumentProblem[] {
  return keyspaces.flatMap((keyspace, index) => {
    const before = Object.hasOwn(reshardings, keyspace.name) ? reshardings[keyspace.name] : undefined;
    if (before === undefined || (before.step !== undefined && !movingSteps.includes(before.step))) return [];
    if (before.content === undefined || before.content === digestOf(keyspace, tenants)) return [];
    const reason =
      "its tables, and its tenants with databases of their own, can't change during a resharding: " +
      "undo that change until an update with reshardStep: complete or cancel has succeeded";
    return [{ path: `keyspaces[${index}]`, reason }];
  });
}
