import { exemptionDays, fromCompose } from "../compose/stack";
import { type Files, jsonFile } from "./files";

export const notesFile = "compose-notes.txt";

/** Replaces the template's application by that of Compose files. Returns what the user must read. */
export function addCompose(files: Files, from: string[], folder: string, now: Date): string {
  const { stackFile, exemptions, report } = fromCompose(
    from,
    String(files.get("Pulumi.dev.yaml")),
    folder,
    process.env,
  );
  for (const path of files.keys()) if (path.startsWith("app/")) files.delete(path);
  files.set("Pulumi.dev.yaml", Buffer.from(stackFile)).set(notesFile, Buffer.from(report));

  const expires = new Date(now.getTime() + exemptionDays * 86_400_000).toISOString().slice(0, 10);
  const policies = JSON.parse(String(files.get("omega-policies.json"))) as Record<string, { exemptions: object[] }>;
  for (const { policy, resource, reason } of exemptions) {
    policies[policy] ??= { exemptions: [] };
    policies[policy].exemptions.push({ resource, reason, expires });
  }
  files.set("omega-policies.json", jsonFile(policies));
  return `${report}\n`;
}
