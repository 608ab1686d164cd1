import type { ServiceDatabase } from "../../../runtime/service/database";
import { neverAborted, withScope } from "../../../runtime/service/scope";
import { TenantStorage } from "../../../runtime/service/storage";

/** A replica in which acme has deleted 500 bytes since the last round. */
async function afterDeletion() {
  const run = jest.fn<Promise<object>, unknown[]>(async () => ({ rows: [] }));
  const transaction = (work: () => Promise<unknown>) => work();
  const storage = new TenantStorage({
    database: { transaction, run, selectForAll: async () => [] } as unknown as ServiceDatabase,
    settings: async () => ({ isEnforced: true, tiers: { acme: "free" }, keyspace: "shop", tables: [] }),
    gibibytes: { free: 1 },
    log: () => undefined,
  });
  await storage.round();
  const committed: (() => Promise<void>)[] = [];
  const scope = { tenant: "acme", bulkhead: "standard", correlationId: "1", signal: neverAborted, committed };
  withScope(scope, () => storage.grow("notes", -500));
  for (const after of committed) await after();
  return { storage, run: run.mockClear() };
}

test("a replica that stops first adds its last writes to the ledger", async () => {
  const { storage, run } = await afterDeletion();
  await storage.stop();
  const update = [expect.stringMatching(/^UPDATE omega_storage/), [expect.any(Number), -500, "acme", "notes"]];
  expect(run.mock.calls.map(([, ...statement]) => statement)).toContainEqual(update);
});

test("it stops also if the database fails", async () => {
  const { storage, run } = await afterDeletion();
  run.mockRejectedValue(new Error("down"));
  await expect(storage.stop()).resolves.toBeUndefined();
});
