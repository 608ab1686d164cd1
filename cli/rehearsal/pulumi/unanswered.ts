import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { StateResource } from "../../shared/pending-operations";
import type { Session } from "./session";

/**
 * Creates with a lost answer. The engine keeps them in the state if it is killed itself. It forgets them if a provider is killed,
 * and each time a state is imported.
 */
export function readUnanswered({ workDirectory }: Session): StateResource[] {
  const file = fileIn(workDirectory);
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as StateResource[]) : [];
}

export function writeUnanswered({ workDirectory }: Session, creates: StateResource[]): void {
  const file = fileIn(workDirectory);
  if (creates.length === 0) rmSync(file, { force: true });
  else writeFileSync(file, JSON.stringify(creates, undefined, 2), { mode: 0o600 });
}

export function addUnanswered(session: Session, creates: StateResource[]): void {
  if (creates.length > 0) writeUnanswered(session, [...readUnanswered(session), ...creates]);
}

const fileIn = (workDirectory: string): string => join(workDirectory, "unanswered.json");
