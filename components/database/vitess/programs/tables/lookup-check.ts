import type { LiveKeyspace } from "./keyspace";
import { belongsIn, keyspaceIdOf } from "./keyspace-id";
import { bytesOf, literalOf, pageRows, quoted } from "./pages";
import { type Lookup, shardingColumnIn, typeIn, type VSchema } from "./vschema";

/** Shards are read one after another, so a write in between looks like a fault. A real fault is in each of these readings. */
const readings = 3;

/** Reads all values of a unique column on the primaries. */
export class LookupCheck {
  constructor(
    private readonly keyspace: LiveKeyspace,
    private readonly vschema: VSchema,
    private readonly lookup: Lookup,
  ) {}

  /** Counts the values that several rows have. */
  duplicates(): Promise<number> {
    return this.count(async (page) => {
      const seen = new Set<string>();
      const repeated = new Set<string>();
      for (const [value = ""] of await this.rowsIn(page)) {
        if (seen.has(value)) repeated.add(value);
        seen.add(value);
      }
      return repeated;
    });
  }

  /** Counts the values by which the lookup doesn't find each row. An entry without a row does no harm. */
  misses(): Promise<number> {
    return this.count(async (page) => {
      const rows = await this.rowsIn(page);
      const entries = await this.entriesIn(page);
      const missed = rows.filter(([value = "", key = ""]) => entries.get(value) !== keyspaceIdOf(key));
      return new Set(missed.map(([value = ""]) => value));
    });
  }

  private async count(faultsIn: (page: string) => Promise<Set<string>>): Promise<number> {
    let total = 0;
    for await (const page of this.pages()) {
      let faults = [...(await faultsIn(page))];
      for (let reading = 1; reading < readings && faults.length > 0; reading += 1) {
        const again = await faultsIn(page);
        faults = faults.filter((value) => again.has(value));
      }
      total += faults.length;
    }
    return total;
  }

  /** Conditions that divide the values. Each shard shortens a page until its own share fits. */
  private async *pages(): AsyncGenerator<string> {
    const { keyspace, lookup } = this;
    const column = quoted(lookup.column);
    const type = typeIn(this.vschema, lookup.owner, lookup.column);
    const share = Math.ceil(pageRows(keyspace.control.system) / keyspace.serving.length);
    const select = `SELECT ${bytesOf(lookup.column)} FROM ${quoted(lookup.owner)}`;
    let rest = `${column} IS NOT NULL`;
    for (;;) {
      await keyspace.findPrimaries();
      let page = rest;
      let end: string | undefined;
      for (const shard of keyspace.serving) {
        const [row] = await keyspace.select(shard, `${select} WHERE ${page} ORDER BY ${column} LIMIT ${share}, 1`);
        if (row?.[0] === undefined) continue;
        end = literalOf(row[0], type);
        page = `${rest} AND ${column} <= ${end}`;
      }
      yield page;
      if (end === undefined) return;
      rest = `${column} > ${end}`;
    }
  }

  /** The unique column and the sharding column. */
  private async rowsIn(page: string): Promise<string[][]> {
    const { owner, column } = this.lookup;
    const columns = [column, shardingColumnIn(this.vschema, owner)].map(bytesOf).join(", ");
    const query = `SELECT ${columns} FROM ${quoted(owner)} WHERE ${page}`;
    const results: string[][][] = [];
    for (const shard of this.keyspace.serving) results.push(await this.keyspace.select(shard, query));
    return results.flat();
  }

  /** Keyspace ids by value, as a gateway would find them. */
  private async entriesIn(page: string): Promise<Map<string, string>> {
    const { name, column } = this.lookup;
    const query = `SELECT ${bytesOf(column)}, ${bytesOf("keyspace_id")} FROM ${quoted(name)} WHERE ${page}`;
    const entries = new Map<string, string>();
    for (const shard of this.keyspace.serving) {
      for (const [value = "", id = ""] of await this.keyspace.select(shard, query)) {
        if (belongsIn(value, shard)) entries.set(value, id);
      }
    }
    return entries;
  }
}

/** The values themselves don't belong in a log. */
export function duplicatesReason({ owner, column }: Lookup, count: number): string {
  const query = `SELECT ${quoted(column)} FROM ${quoted(owner)} GROUP BY 1 HAVING COUNT(${quoted(column)}) > 1`;
  return `${owner}.${column} has duplicates: several rows share ${count} of its values. List them with ${query}`;
}
