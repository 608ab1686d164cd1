import { setTimeout as sleep } from "node:timers/promises";
import type { Connection, QueryError, ResultSetHeader, RowDataPacket } from "mysql2/promise";

/** The rows in any order, the number of affected rows, or the error. */
async function outcomeOf(connection: Connection, statement: string): Promise<unknown> {
  try {
    const [result] = await connection.query<RowDataPacket[] | ResultSetHeader>(statement);
    return Array.isArray(result) ? result.map((row) => JSON.stringify(row)).sort() : result.affectedRows;
  } catch (error) {
    const { code, message } = error as QueryError;
    return code === "ER_DUP_ENTRY" ? code : message;
  }
}

const insert = "INSERT INTO users (id, team, email, badge, phone) VALUES (?)";

/** Vitess and one plain MySQL, which get the same statements on the table `users`. */
export class Twins {
  private differences: object[] = [];
  private serial = 0;
  private isEditing = false;

  constructor(
    readonly sharded: Connection,
    readonly plain: Connection,
  ) {}

  async run(template: string, ...values: unknown[]): Promise<unknown> {
    const statement = this.plain.format(template, values);
    const found = await this.outcomeOnVitess(statement);
    const expected = await outcomeOf(this.plain, statement);
    if (JSON.stringify(found) !== JSON.stringify(expected)) this.differences.push({ statement, found, expected });
    return found;
  }

  /** Vitess deadlocks on a unique value that a fill hasn't reached yet, and rolls the statement back. The manual says to retry it. */
  private async outcomeOnVitess(statement: string): Promise<unknown> {
    const outcome = await outcomeOf(this.sharded, statement);
    const isDeadlocked = statement.startsWith("UPDATE") && /^lookup.Create: .*Lock wait timeout/.test(String(outcome));
    return isDeadlocked && this.isEditing ? outcomeOf(this.sharded, statement) : outcome;
  }

  /** A row with values of its own, except the given ones. */
  newRow(given: object = {}): Record<string, unknown> {
    const serial = (this.serial += 1);
    const email = serial % 7 === 0 ? null : `zoë.o'neil.${"x".repeat(serial % 40)}${serial}@example.com`;
    return {
      id: `user-${serial}`,
      team: `team-${serial % 5}`,
      email,
      badge: String(serial),
      phone: `+${serial}`,
      ...given,
    };
  }

  insert(row = this.newRow(), connection?: Connection): Promise<unknown> {
    return connection?.query(insert, [Object.values(row)]) ?? this.run(insert, Object.values(row));
  }

  /** Inserts, changes, deletes and reads until the work has ended. */
  async writeDuring<Result>(work: Promise<Result>): Promise<Result> {
    const ended = Promise.allSettled([work]).then(() => true);
    this.isEditing = true;
    do {
      const rows = await this.rows();
      const { id, email, badge } = rows[(this.serial * 31) % rows.length]!;
      await this.run("SELECT id FROM users WHERE email = ?", email);
      await this.run("UPDATE users SET email = ? WHERE id = ?", this.newRow().email, id);
      // The old value goes to a new row, which is often in the other shard.
      await this.insert(this.newRow({ email }));
      await this.run("DELETE FROM users WHERE badge = ?", badge);
    } while (!(await Promise.race([ended, sleep(700, false)])));
    this.isEditing = false;
    return work;
  }

  /** Searches each row by each column, and tries duplicates in the unique ones. No statement so far may have had two results. */
  async expectSame(unique: string[]): Promise<void> {
    this.expectNoDifferences();
    const rows = await this.rows();
    expect(rows.length).toBeGreaterThan(50);
    await this.run("SELECT * FROM users");
    for (const column of ["id", "email", "badge", "phone"]) {
      const values = rows.map((row): unknown => row[column]).filter((value) => value !== null);
      for (const value of values) await this.run("SELECT * FROM users WHERE ?? = ?", column, value);
      if (!unique.includes(column)) continue;
      for (const value of values) expect(await this.insert(this.newRow({ [column]: value }))).toBe("ER_DUP_ENTRY");
    }
    this.expectNoDifferences();
  }

  private expectNoDifferences(): void {
    expect(this.differences.splice(0).slice(0, 5)).toEqual([]);
  }

  private async rows(): Promise<RowDataPacket[]> {
    const [rows] = await this.plain.query<RowDataPacket[]>("SELECT * FROM users ORDER BY id");
    return rows;
  }
}
