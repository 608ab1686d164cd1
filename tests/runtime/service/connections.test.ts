import { Connections } from "../../../runtime/service/connections";

/** As `mysql2` does: the end of a pool closes all its connections, also those in use. */
class Pool {
  isEnded = false;

  async getConnection() {
    let isClosed = false;
    const query = async () => {
      if (isClosed || this.isEnded) throw new Error("closed");
    };
    const destroy = () => {
      isClosed = true;
    };
    return { query, destroy, release: () => undefined };
  }

  async end() {
    this.isEnded = true;
  }
}

const lend = async ({ pool }: Connections) => {
  if ("getConnection" in pool) return pool.getConnection();
  throw new Error("This is no pool of MySQL.");
};

function pools() {
  const opened: Pool[] = [];
  const open = async () => {
    const pool = new Pool();
    opened.push(pool);
    return pool;
  };
  return { opened, open };
}

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

const settled = () => jest.advanceTimersByTimeAsync(20);

test("a replaced connection works until its user returns it", async () => {
  const { opened, open } = pools();
  const connections = new Connections(false, open);
  const old = await lend(connections);
  connections.renew();
  const next = await lend(connections);
  await settled();
  await old.query("SELECT 1");
  expect(opened.map(({ isEnded }) => isEnded)).toEqual([false, false]);
  old.release();
  await settled();
  expect(opened.map(({ isEnded }) => isEnded)).toEqual([true, false]);
  await next.query("SELECT 1");
});

test("connections that nobody returns are closed after the grace period, and only two pools are open at a time", async () => {
  const { opened, open } = pools();
  const connections = new Connections(false, open, 100);
  const kept = await lend(connections);
  for (let attempt = 0; attempt < 5; attempt += 1) {
    connections.renew();
    (await lend(connections)).release();
  }
  expect(opened).toHaveLength(2);
  await jest.advanceTimersByTimeAsync(200);
  await expect(kept.query("SELECT 1")).rejects.toThrow("closed");
  expect(opened.map(({ isEnded }) => isEnded)).toEqual([true, false]);
});

test("whoever waits for a connection of the old pool still gets one", async () => {
  const { opened, open } = pools();
  const connections = new Connections(false, open);
  const waiting = lend(connections);
  connections.renew();
  const connection = await waiting;
  await settled();
  await connection.query("SELECT 1");
  connection.release();
  await settled();
  expect(opened.map(({ isEnded }) => isEnded)).toEqual([true]);
});

test("a pool that could not be opened is replaced by the next one", async () => {
  const { open } = pools();
  let attempts = 0;
  const connections = new Connections(false, async () => {
    attempts += 1;
    if (attempts === 1) throw new Error("no password");
    return open();
  });
  await expect(lend(connections)).rejects.toThrow("no password");
  connections.renew();
  await (await lend(connections)).query("SELECT 1");
});

test("a connection of PostgreSQL that nobody returns is closed too", async () => {
  const end = jest.fn(async () => undefined);
  const client = { query: async () => undefined, release: () => undefined, end };
  const connections = new Connections(
    true,
    async () => ({ connect: async () => client, end: async () => undefined }),
    50,
  );
  if (!("connect" in connections.pool)) throw new Error("This is no pool of PostgreSQL.");
  await connections.pool.connect();
  connections.renew();
  await jest.advanceTimersByTimeAsync(100);
  expect(end).toHaveBeenCalledTimes(1);
});
