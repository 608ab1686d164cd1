import { Database, type EventDatabase, ownedBy, type SqlConnection, type SqlPool } from "./database";
import type { EventEnvelope } from "./envelope";
import type { OpenSagas } from "./saga";

/**
 * Open sagas as rows of the coordinator's own database.
 *
 * @example
 * const open = new SagaTable({ pool });
 * const began = await open.oldest("order");
 */
export class SagaTable<Pool extends SqlPool = SqlPool> implements Pick<OpenSagas, "oldest"> {
  private readonly database: Database<Pool>;

  constructor(database: EventDatabase<Pool>) {
    this.database = new Database(database);
  }

  /** For the handler of an event: changes are committed with the connection's open transaction. */
  within(connection: SqlConnection, event: EventEnvelope): OpenSagas {
    const { condition, column, mark, values } = ownedBy(this.database.tenantOf(event));
    const [ignore, otherwise] = this.database.isPostgreSql ? ["", " ON CONFLICT DO NOTHING"] : ["IGNORE ", ""];
    return {
      begin: async (saga, correlationId, at) => {
        await this.database.run(
          connection,
          `INSERT ${ignore}INTO omega_sagas (${column}saga, correlation_id, began_at) VALUES (${mark}?, ?, ?)${otherwise}`,
          [...values, saga, correlationId, at.getTime()],
        );
      },
      end: async (saga, correlationId) => {
        const ended = [...values, saga, correlationId];
        await this.database.run(
          connection,
          `DELETE FROM omega_sagas WHERE ${condition}saga = ? AND correlation_id = ?`,
          ended,
        );
      },
      oldest: (saga) => this.oldest(saga),
    };
  }

  async oldest(saga: string): Promise<Date | undefined> {
    const rows = await this.database.selectForAll(await this.database.tenants(), {
      columns: "MIN(began_at) AS began_at",
      table: "omega_sagas",
      condition: ["saga = ?", [saga]],
    });
    const oldest = rows.reduce((least, row) => Math.min(least, Number(row.began_at ?? Infinity)), Infinity);
    return oldest === Infinity ? undefined : new Date(oldest);
  }
}
