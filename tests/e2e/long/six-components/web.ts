import { randomUUID } from "node:crypto";
import { createService } from "omega-platform/runtime";
import { answerBy } from "../../../../examples/shop/routes";

const service = createService({ schemas: "event-schemas" });

async function read(id: string): Promise<object> {
  const request = randomUUID();
  // Only the replica's memory can answer within one turn of the event loop.
  let tier = "memory";
  setImmediate(() => (tier = "region"));
  const value = await service.cached(id, async () => ({
    loadedBy: request,
    book: await service.entities.get("book", id),
  }));
  return { request, book: value.book, source: value.loadedBy === request ? "database" : tier };
}

async function create(id: string): Promise<object> {
  const answer = await service.call("stock", "/");
  const book = await service.entities.create("book", { title: `Title of ${id}` }, id);
  return { id: book.id, stock: await answer.json() };
}

void service.start(
  answerBy({
    "GET /books/:id": async ({ id }) => ({ headers: service.cacheHeaders(), body: await read(id) }),
    "POST /books/:id": async ({ id }) => ({ status: 201, body: await create(id) }),
  }),
);
