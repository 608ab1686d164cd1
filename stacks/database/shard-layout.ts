import * as pulumi from "@pulumi/pulumi";
import type { Keyspace, ShardedDatabase } from "../../components";
import { type FormerPartitions, movingSteps } from "../../components/database/shards";
import { databasesOf } from "../../components/database/tenancy";
import { textDigest } from "../../components/service/configuration-digest";
import type { ArgumentProblem } from "../../components/shared/arguments";
import type { DataLayout, LayoutOutput } from "../configuration/previous";
import type { DatabaseSection } from "../schema";

/** Name of a resharding's target in the layout. No keyspace can have it. */
const moving = (keyspace: string) => `${keyspace}/next`;

/** Number of shards, for the stack's layout. */
export const shardLayout = ({ keyspaces }: Pick<DatabaseSection, "keyspaces">): DataLayout["shards"] =>
  Object.fromEntries(
    keyspaces.flatMap(({ name, shards, reshardTo }) => [
      [name, shards],
      ...(reshardTo === undefined ? [] : [[moving(name), reshardTo]]),
    ]),
  );

/** Keyspaces as the last update divided them. */
export function keyspacesOf({ shards, reshardings = {} }: DataLayout): FormerPartitions[] {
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
  { cluster, reshardJobs }: ShardedDatabase,
): NonNullable<LayoutOutput["reshardings"]> {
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
export function contentErrors({ reshardings = {} }: DataLayout, { keyspaces, tenants }: Content): ArgumentProblem[] {
  return keyspaces.flatMap((keyspace, index) => {
    const before = Object.hasOwn(reshardings, keyspace.name) ? reshardings[keyspace.name] : undefined;
    if (before === undefined || (before.step !== undefined && !movingSteps.includes(before.step))) return [];
    if (before.content === digestOf(keyspace, tenants)) return [];
    const reason =
      "its tables, and its tenants with databases of their own, can't change during a resharding: " +
      "undo that change until an update with reshardStep: complete or cancel has succeeded";
    return [{ path: `keyspaces[${index}]`, reason }];
  });
}
