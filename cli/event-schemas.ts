import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { loadOwn } from "./plan/load";
import { planStack } from "./plan/plan";
import { counted } from "./plan/report";
import { messageOf, UserError } from "./shared/errors";
import { projectRoot } from "./shared/paths";
import { checkedStack } from "./plan/stack-checks";

interface SchemaFiles {
  writeSchemaFiles(written: Record<string, unknown>, folder: string): string[];
}

/** Writes the schemas of a stack's events to a folder, for the images of its services. */
export async function eventSchemas(stack: string, folder: string): Promise<void> {
  const { events, entities, platform: region } = (await checkedStack(projectRoot, stack)).sections;
  if (events === undefined) {
    const fix =
      region === undefined
        ? "add it as in docs/components/events.md"
        : `run this command for the region's stack, ${String(region)}`;
    throw new UserError(`${stack} has no omega:events: ${fix}`);
  }
  // The plan reports all mistakes of the stack file, those in schemas too.
  await planStack(projectRoot, stack, true);
  const files = (await loadOwn("stacks/events/schema-files.ts", "dist/stacks/events/schema-files.js")) as SchemaFiles;
  try {
    const written = files.writeSchemaFiles({ events, entities }, folder);
    removeFormer(folder, written);
    console.log([`${counted(written.length, "schema")} in ${folder}:`, ...written].join("\n  "));
  } catch (error) {
    throw new UserError(`Can't write to ${folder}: ${messageOf(error)}. Choose another folder with --out`);
  }
}

/** Schemas that an earlier run wrote would hide that the stack lacks them now. Other files have no such id, and stay. */
function removeFormer(folder: string, written: readonly string[]): void {
  const types = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const files = types.flatMap(({ name }) => readdirSync(join(folder, name)).map((file) => `${name}/${file}`));
  for (const file of files.filter((each) => /\/\d+\.json$/.test(each) && !written.includes(each))) {
    if (readFileSync(join(folder, file), "utf8").includes('"$id": "urn:omega:event:')) rmSync(join(folder, file));
  }
}
