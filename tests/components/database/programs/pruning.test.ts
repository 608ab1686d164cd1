import fc from "fast-check";
import { chooseExpired } from "../../../../components/database/vitess/programs/pruning";
import { fakeSystem } from "./fake-system";

const now = Date.parse("2026-06-01T12:00:00Z");

const backup = fc.record({
  shard: fc.constantFrom("shop/-80", "shop/80-", "other/-80"),
  age: fc.nat(40),
  isComplete: fc.boolean(),
});

function folderOf({ shard, age }: { shard: string; age: number }): string {
  const day = new Date(now - age * 86_400_000).toISOString().slice(0, 10);
  return `database/${shard}/${day}.120000.cell-1/`;
}

test("a backup is chosen exactly if it has expired, and its shard has two newer complete ones", async () => {
  const lists = fc.uniqueArray(backup, { selector: folderOf, maxLength: 30, size: "max" });
  const property = fc.asyncProperty(lists, fc.nat(30), async (backups, days) => {
    const complete = backups.filter(({ isComplete }) => isComplete);
    const folders = [...backups.map(folderOf), "database/shop/-80/kept-by-hand/"];
    const manifests = complete.map((each) => `${folderOf(each)}MANIFEST`);
    const listing = [{ folders }, { manifests }, { isLast: true }].map((page) => JSON.stringify(page)).join("\n");
    const env = { HOME: "/tmp", OMEGA_BACKUP_RETENTION_DAYS: String(days) };
    const writeFile = jest.fn<void, [string, string]>();
    await chooseExpired(fakeSystem({ env, readFile: () => listing, writeFile }, now / 1000));

    const expected = backups.filter(({ shard, age }) => {
      const newer = complete.filter((each) => each.shard === shard && each.age < age);
      return age > days && newer.length >= 2;
    });
    expect(writeFile.mock.lastCall?.[1].split("\n").filter(Boolean).sort()).toEqual(expected.map(folderOf).sort());
  });
  await fc.assert(property, { seed: 1 });
});
