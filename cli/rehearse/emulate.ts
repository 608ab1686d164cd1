import { mkdirSync } from "node:fs";
import { runOperators } from "../rehearsal/operators";
import { operatorsFolder } from "../rehearsal/operators/start";

/** What `rehearse up --nodes real` starts beside the nodes. @param callers blocks of addresses of this process in their network */
export async function emulate(callers: string[]): Promise<void> {
  const folder = operatorsFolder(process.cwd());
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  await runOperators(folder, callers);
}
