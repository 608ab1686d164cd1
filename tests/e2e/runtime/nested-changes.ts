import { AsyncLocalStorage } from "node:async_hooks";
import fc from "fast-check";
import { ServiceDatabase } from "../../../runtime/service/database";
import { Entities, type EntityRecord } from "../../../runtime/service/entities";
import { withScope } from "../../../runtime/service/scope";
import type { DatabaseSettings } from "../../../runtime/service/settings";
import { scopeOf } from "../../runtime/service/fixture";
import { pageSchemas } from "./storage";

type Page = { text: string };

/** An update that appends a mark of its own to a page, and makes further updates on its way. */
interface Update {
  page: string;
  place: "callback" | "before" | "after";
  inner: Updates;
}

interface Updates {
  manner: "in turn" | "together" | "catching errors" | "awaiting only the first to end";
  list: Update[];
}

const pages = ["a", "b", "c"];
const none: Updates = { manner: "in turn", list: [] };

function updates(depth: number): fc.Arbitrary<Updates> {
  if (depth === 0) return fc.constant(none);
  const update = fc.record({
    page: fc.constantFrom(...pages),
    place: fc.constantFrom("callback", "before", "after"),
    inner: fc.oneof(fc.constant(none), updates(depth - 1)),
  });
  return fc.record({
    manner: fc.constantFrom("in turn", "together", "catching errors", "awaiting only the first to end"),
    list: fc.array(update, { minLength: 1, maxLength: 3 }),
  });
}

/** One transaction on pages of its own. Its events are rows of `effects`, so that they commit with it. */
class Trial {
  /** The model: marks of the updates that were reported as written. */
  readonly marks = new Map(pages.map((page) => [page, [] as string[]]));
  private readonly prefix = crypto.randomUUID().slice(0, 8);
  private readonly current = new AsyncLocalStorage<Update & { mark: string }>();
  private readonly started: Promise<unknown>[] = [];
  private readonly published: EntityRecord<Page>[] = [];
  private readonly entities: Entities;
  private count = 0;

  constructor(private readonly database: ServiceDatabase) {
    const after = async (): Promise<void> => {
      const update = this.current.getStore();
      if (update !== undefined) this.marks.get(update.page)?.push(update.mark);
      await this.at("after");
    };
    this.entities = new Entities({
      service: "pages",
      tables: { page: "pages" },
      database,
      schemas: pageSchemas,
      hooks: { page: { before: (data) => this.at("before").then(() => data), after } },
      publish: ({ aggregateId, data }) => {
        const number = this.published.push(data as EntityRecord<Page>);
        const sql = "INSERT INTO effects (tenant_id, id, event_id) VALUES ('acme', ?, ?)";
        return database.transaction((connection) => database.run(connection, sql, [this.prefix + number, aggregateId]));
      },
    });
  }

  /** @returns `committed`, or the error */
  async run(all: Updates): Promise<string> {
    await this.database.transaction(() =>
      Promise.all(pages.map((page) => this.entities.create("page", { text: "" }, this.prefix + page))),
    );
    const outcome = await this.database.transaction(() => this.apply(all)).then(() => "committed", String);
    for (const update of this.started) await update.catch(() => undefined);
    return outcome;
  }

  async stored(page: string): Promise<{ row: EntityRecord<Page> | undefined; events: EntityRecord<Page>[] }> {
    const id = this.prefix + page;
    const kept = (await this.database.read("SELECT id FROM effects WHERE event_id = ?", [id])).map((row) => row.id);
    const events = this.published.filter((_, index) => kept.includes(this.prefix + (index + 1)));
    return { row: await this.entities.get<Page>("page", id), events };
  }

  private async at(place: Update["place"]): Promise<void> {
    const update = this.current.getStore();
    if (update?.place === place) await this.apply(update.inner);
  }

  private async apply({ manner, list }: Updates): Promise<void> {
    const startAll = () => list.map((update) => this.start(update));
    if (manner === "in turn") for (const update of list) await this.start(update);
    else if (manner === "together") await Promise.all(startAll());
    else if (manner === "catching errors") await Promise.allSettled(startAll());
    else await Promise.race(startAll());
  }

  private start(update: Update): Promise<unknown> {
    this.count += 1;
    const mark = `${this.count};`;
    const append = ({ text }: Page) => this.at("callback").then(() => ({ text: text + mark }));
    const result = this.current.run({ ...update, mark }, () =>
      this.entities.update("page", this.prefix + update.page, append),
    );
    this.started.push(result);
    return result;
  }
}

const only = (page: string, place: Update["place"], inner = none): Updates => ({
  manner: "in turn",
  list: [{ page, place, inner }],
});

/** @param settingsOf a database with `storageTables` and `serviceTables` */
export function testNestedChanges(settingsOf: () => DatabaseSettings): void {
  let database: ServiceDatabase;
  beforeAll(() => void (database = new ServiceDatabase(settingsOf(), () => ["acme"])));
  afterAll(() => database.stop());

  const checked = (all: Updates): Promise<string> =>
    withScope(scopeOf(), async () => {
      const trial = new Trial(database);
      const outcome = await trial.run(all);
      for (const [page, reported] of trial.marks) {
        const marks = ["", ...(outcome === "committed" ? reported : [])];
        const history = marks.map((_, index) => ({
          version: index + 1,
          data: { text: marks.slice(0, index + 1).join("") },
        }));
        expect(await trial.stored(page)).toMatchObject({ row: history.at(-1), events: history });
      }
      return outcome;
    });

  test("an update is refused if a hook has changed its entity meanwhile", async () => {
    expect(await checked(only("a", "callback", only("b", "after", only("a", "after"))))).toContain("would be lost");
    expect(await checked(only("a", "after", only("b", "after", only("a", "after"))))).toBe("committed");
  });

  test("however updates nest, rows and events have exactly those that were reported", async () => {
    let commits = 0;
    const property = fc.asyncProperty(updates(3), async (all) => {
      const outcome = await checked(all);
      expect(outcome).toMatch(/^committed$|would be lost|Deadlock within|without its event/);
      if (outcome === "committed") commits += 1;
    });
    await fc.assert(property, { seed: Number(process.env.SEED ?? 1), numRuns: 100 });
    expect(commits).toBeGreaterThan(30);
  });
}
