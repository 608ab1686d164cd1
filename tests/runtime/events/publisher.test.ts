import { createHash } from "node:crypto";
import { EventOutbox, EventPublisher, InvalidEventError, type SqlConnection } from "../../../runtime/events";

const publisherWith = (maxMessageBytes?: Record<string, number>) =>
  new EventPublisher({
    service: "notes",
    schemas: { envelope: { type: "object" }, data: { "note.saved/1": { type: "object" } } },
    // It never connects.
    connection: { brokers: ["127.0.0.1:1"], authentication: { username: "a", password: "a" } },
    routes: { publishes: { "note.*": "notes" }, maxMessageBytes, subscriptions: [] },
  });

const note = (text: string) => ({ type: "note.saved", version: 1, aggregateId: "n-1", data: { text } });
/** Text that has so many bytes after compression, at least. */
const noise = (outputLength: number) => createHash("shake256", { outputLength }).update("seed").digest("base64");

test("an outbox refuses an event that its topic would, and writes nothing", async () => {
  const query = jest.fn<ReturnType<SqlConnection["query"]>, []>(async () => [[]]);
  const pool = { getConnection: () => Promise.reject(new Error("not used")) };
  const outbox = new EventOutbox({ publisher: publisherWith({ notes: 65_536 }), database: { pool } });
  const added = outbox.add({ query }, note(noise(65_536)));
  await expect(added).rejects.toThrow(InvalidEventError);
  await expect(added).rejects.toThrow(/note\.saved has \d+ bytes after compression, and the topic notes takes 65536/);
  expect(query).not.toHaveBeenCalled();
});

test("the limit is on the compressed event, as the brokers' is", () => {
  const publisher = publisherWith({ notes: 65_536 });
  for (const text of ["a".repeat(1_000_000), noise(60_000)])
    expect(publisher.envelope(note(text)).data).toEqual({ text });
});

test("settings of a stack that names no limit refuse nothing", () => {
  expect(publisherWith().envelope(note(noise(2_000_000))).type).toBe("note.saved");
});
