import { fromCompose } from "../compose/stack";
import { type Files, jsonFile } from "./files";

export const notesFile = "compose-notes.txt";

/** Replaces the template's application by that of Compose files. Returns what the user must read. */
export function addCompose(files: Files, from: string[], folder: string, now: Date): string {
  const { stackFile, unpinned, report } = fromCompose(from, String(files.get("Pulumi.dev.yaml")), folder, process.env);
  for (const path of files.keys()) if (path.startsWith("app/")) files.delete(path);
  files.set("Pulumi.dev.yaml", Buffer.from(stackFile)).set(notesFile, Buffer.from(report));

  const expires = new Date(now.getTime() + 30 * 86_400_000).toISOString().slice(0, 10);
  const exemptions = unpinned.map((resource) => ({ resource, reason: "had no version in Compose", expires }));
  const policies = JSON.parse(String(files.get("omega-policies.json"))) as object;
  if (unpinned.length > 0) files.set("omega-policies.json", jsonFile({ ...policies, "pinned-images": { exemptions } }));
  return `${report}\n`;
}
