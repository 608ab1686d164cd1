// Counts the words of new notes.
import { setTimeout as sleep } from "node:timers/promises";
import { database } from "./database.js";

// Graceful shutdown: the note at hand is finished first.
const stop = new AbortController();
process.once("SIGTERM", () => stop.abort());

while (!stop.signal.aborted) {
  const note = await countNext().catch((error) => console.error(error.message));
  if (note) console.log(`note ${note.id} has ${note.words} words`);
  else await sleep(1000);
}
await database.end();

async function countNext() {
  const { rows } = await database.query(`
    update notes set words = regexp_count(text, '\\S+')
    where id = (select id from notes where words is null order by id limit 1 for update skip locked)
    returning id, words`);
  return rows[0];
}
