import { type ColumnDefinition, ColumnType, type TableDefinition } from "../../../components/database/tables";
import type { Sketch } from "./front-ends";
import { frontEnds, sketchCheck, sketchUpdate, type Update } from "./next-update";

const users: TableDefinition = {
  name: "users",
  columns: [
    { name: "id", type: ColumnType.Identifier },
    { name: "team", type: ColumnType.Identifier },
    { name: "email", type: ColumnType.Text },
    { name: "credit", type: ColumnType.Decimal, isNullable: true },
  ],
  primaryKey: ["id", "team"],
  indexes: [{ columns: ["email"], isUnique: true }],
};

const column = (name: string, change: Partial<ColumnDefinition>): Partial<TableDefinition> => ({
  columns: users.columns.map((each) => (each.name === name ? { ...each, ...change } : each)),
});
const without = (name: string) => ({ columns: users.columns.filter((each) => each.name !== name) });
const alsoUnique = (name: string) => ({ indexes: [...users.indexes!, { columns: [name], isUnique: true }] });

type Engine = "vitess" | "postgres";

/** Each edit, with the refusal of the engines that refuse it. */
const edits: [Partial<TableDefinition>, Partial<Record<Engine, string>>][] = [
  [alsoUnique("team"), {}],
  [without("credit"), {}],
  [alsoUnique("credit"), { vitess: "credit is a decimal, which has several spellings" }],
  [{ indexes: [] }, { postgres: "would keep the unique index (email)" }],
  [{ ...without("email"), indexes: [] }, { postgres: "would keep the column email" }],
  [{ shardingColumn: "team" }, { vitess: "a search by team would miss rows" }],
  [{ primaryKey: ["team", "id"] }, { vitess: "a search by team would miss rows", postgres: "the primary key" }],
  [{ primaryKey: ["id"] }, { postgres: "would keep the primary key (id, team)" }],
  [column("email", { length: 300 }), { postgres: "email as VARCHAR(255) NOT NULL" }],
  [column("email", { isNullable: true }), { postgres: "email as VARCHAR(255) NOT NULL" }],
  [column("email", { length: 769 }), { vitess: "longer than MySQL's 3072 bytes", postgres: "the column email" }],
  [column("email", { length: 20 }), { vitess: "email was VARCHAR(255)", postgres: "the column email" }],
  [column("credit", { type: ColumnType.Integer }), { vitess: "BIGINT may round", postgres: "the column credit" }],
  [column("credit", { name: "balance" }), { vitess: "balance replaces credit", postgres: "balance replaces credit" }],
  [{ name: "people" }, { vitess: "people replaces users", postgres: "people replaces users" }],
];

function sketchOf(engine: Engine, changes: Partial<TableDefinition>[], shards = engine === "vitess" ? 2 : 1): Sketch {
  // One plan tries all edits, each in a keyspace of its own.
  const keyspaces = changes.map((change, index) => ({
    name: `app${index}`,
    shards,
    tables: [{ ...users, ...change }],
  }));
  const services = [{ name: "web", keyspace: "app0" }];
  return { namespace: "shop", defaultsVersion: "0.6.0", database: { engine, keyspaces }, services };
}

describe.each(frontEnds)("in a %s", (frontEnd) => {
  test.each<Engine>(["vitess", "postgres"])("%s refuses only the edits that it can't follow", async (engine) => {
    const first = await sketchUpdate(
      frontEnd,
      sketchOf(
        engine,
        edits.map(() => ({})),
      ),
    );
    const edited = sketchOf(
      engine,
      edits.map(([change]) => change),
    );
    const lines = (await sketchUpdate(frontEnd, edited, first).then(() => "", String)).split("\n");
    const found = edits.map((_, index) => lines.filter((line) => line.includes(`keyspaces[${index}].tables`)).join());
    expect(found).toEqual(edits.map(([, { [engine]: refusal }]) => (refusal ? expect.stringContaining(refusal) : "")));
  });
});

describe("on Vitess", () => {
  const resharded = sketchOf("vitess", [{ shardingColumn: "team" }]);
  let first: Update;
  beforeAll(async () => {
    first = await sketchUpdate("program", sketchOf("vitess", [{}]));
  });

  test.each([undefined, false])(
    "older defaults refuse only another sharding column, with allowDataRenames %s",
    async (allowDataRenames) => {
      const older = (sketch: Sketch) =>
        sketchCheck("program", { ...sketch, defaultsVersion: "0.5.0", allowDataRenames }, first);
      await expect(older(resharded)).rejects.toThrow("would miss rows");
      const { warnings } = await older(
        sketchOf("vitess", [{ ...alsoUnique("credit"), ...column("email", { length: 20 }) }]),
      );
      expect(warnings).toMatch(/email was VARCHAR[^]*several spellings/);
    },
  );

  test("an edit goes on with allowDataRenames, and may be undone after its Job has failed", async () => {
    const failed = await sketchUpdate("program", { ...resharded, allowDataRenames: true }, first);
    expect(failed.warnings).toContain("would miss rows");
    Object.assign(failed.state[failed.named("database-migration-job")!.urn]!, { status: { failed: 5 } });
    expect((await sketchCheck("program", sketchOf("vitess", [{}]), failed)).warnings).toContain("would miss rows");
  });
});
