// Runs before each release, while the last one still serves: keep the tables fit for both.
import { setTimeout as sleep } from "node:timers/promises";
import { database } from "./database.js";

// A cluster's network policies may admit a new pod only after some seconds.
for (let tries = 30; ; tries--) {
  try {
    await database.query("select 1");
    break;
  } catch (error) {
    if (tries === 1) throw error;
    await sleep(1_000);
  }
}

await database.query(`
  create table if not exists notes (
    id integer generated always as identity primary key,
    text text not null,
    words integer
  )`);
console.log("migrated");
await database.end();
