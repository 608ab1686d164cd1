import { Refusal } from "../../programs/errors";
import type { System } from "../../programs/system";
import { listVariable } from "../../programs/variables";
import { Control } from "./control";
import { LiveKeyspace } from "./tables/keyspace";
import { duplicatesReason, LookupCheck } from "./tables/lookup-check";
import { hasMisplacedRows } from "./tables/placement";
import { lookupsIn, ownTablesIn, shardingColumnIn, type VSchema } from "./tables/vschema";

/** Fails unless the gateways find every row by its sharding column and by each unique column. It changes nothing. */
export async function checkTables(system: System): Promise<void> {
  const control = new Control(system);
  const faults: string[] = [];
  for (const name of listVariable(system, "KEYSPACES")) {
    const keyspace = await LiveKeyspace.read(control, name);
    const vschema = await keyspace.vschema();
    const found = [...(await placementFaults(keyspace, vschema)), ...(await lookupFaults(keyspace, vschema))];
    if (found.length === 0) keyspace.log("every row is found by its keys");
    faults.push(...found.map((fault) => `${name}: ${fault}`));
  }
  if (faults.length === 0) return;
  throw new Refusal([...faults, "See docs/components/vitess.md#find-and-repair-hidden-rows"].join("\n"));
}

async function placementFaults(keyspace: LiveKeyspace, vschema: VSchema): Promise<string[]> {
  if (keyspace.serving.length === 1) return [];
  const routed = ownTablesIn(vschema);
  const faults: string[] = [];
  for (const [shard, tables] of await keyspace.tables()) {
    for (const table of tables.filter(({ name }) => routed.includes(name))) {
      const column = shardingColumnIn(vschema, table.name);
      if (!(await hasMisplacedRows(keyspace, shard, table, column))) continue;
      faults.push(`${table.name} has rows in the wrong shard, ${shard}, which a search by ${column} misses`);
    }
  }
  return faults;
}

async function lookupFaults(keyspace: LiveKeyspace, vschema: VSchema): Promise<string[]> {
  const faults: string[] = [];
  for (const lookup of lookupsIn(vschema)) {
    const check = new LookupCheck(keyspace, vschema, lookup);
    const misses = await check.misses();
    if (misses === 0) continue;
    faults.push(`the lookup of ${lookup.owner}.${lookup.column} misses ${misses} of its values`);
    const duplicates = await check.duplicates();
    if (duplicates > 0) faults.push(duplicatesReason(lookup, duplicates));
  }
  return faults;
}
