import { EventOutbox, type EventPublisher, type SqlConnection } from "../../../runtime/events";

/** A pool of one connection to a database without events, which is never busy for long. */
function smallPool() {
  const waiting: (() => void)[] = [];
  let isLent = false;
  const query: SqlConnection["query"] = async () => [[]];
  const release = () => {
    isLent = false;
    waiting.shift()?.();
  };
  const getConnection = async () => {
    while (isLent) await new Promise<void>((resolve) => waiting.push(resolve));
    isLent = true;
    return { query, release, destroy: release };
  };
  return { getConnection };
}

test("an outbox leaves a service its only connection", async () => {
  const pool = smallPool();
  const outbox = new EventOutbox({ publisher: { service: "order" } as EventPublisher, database: { pool } });
  outbox.start();
  for (let turn = 0; turn < 3; turn += 1) (await pool.getConnection()).release();
  const { release } = await pool.getConnection();
  release();
  await outbox.stop();
});

test("an outbox that stops first publishes what was just written, which no other replica may be there for", async () => {
  let rows: object[] = [];
  const query = async (sql: string) => {
    if (sql.startsWith("DELETE")) rows = [];
    return [sql.includes("written_at >= ?") ? rows : []];
  };
  const pool = { getConnection: async () => ({ query, release: () => undefined, destroy: () => undefined }) };
  const send = jest.fn();
  const publisher = { service: "order", send } as unknown as EventPublisher;
  const outbox = new EventOutbox({ publisher, database: { pool } });
  outbox.start();
  await new Promise((resolve) => setImmediate(resolve));
  rows = [{ id: "event-1", aggregate_id: "order-1", written_at: 1, event: '{"id":"event-1"}' }];
  await outbox.stop();
  expect(send.mock.calls).toEqual([[{ id: "event-1" }, "order-1", {}]]);
});
