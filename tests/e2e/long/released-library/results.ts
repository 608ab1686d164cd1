import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

export const log = (): void => undefined;

export async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(50);
}

export const failureOf = ({ name, status }: Error & { status?: number }): object => ({ thrown: name, status });

/** Runs the cases in turn, and prints their results without ids and times. A case that throws fails the program. */
export async function printResults(cases: Record<string, () => Promise<unknown>>): Promise<void> {
  const results: Record<string, unknown> = {};
  for (const [name, run] of Object.entries(cases)) results[name] = await run();
  const text = JSON.stringify(results)
    .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, "<id>")
    .replace(/00-[0-9a-f]{32}-[0-9a-f]{16}/g, "<trace>")
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "<time>");
  writeSync(1, text);
  process.exit();
}
