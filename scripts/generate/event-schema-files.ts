import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { eventSchemasFolder } from "../../components/events/event-schemas";
import { schemaDocument } from "../../components/events/registry/registrations";
import { sectionsOfStack } from "../../stacks/read";
import { platformSchemas } from "../../stacks/events/schemas";
import { sections } from "../../stacks/schema";

const root = join(__dirname, "../..");

const ofEvents = z.object({ entities: sections.entities, events: sections.events });

/**
 * Writes the schemas of all events that a stack can have to a folder, as services read it with `readEventSchemas`.
 *
 * @param project folder of the stack file. Default: this project's
 */
export function writeEventSchemas(stack: string, folder: string, project = root): void {
  const { entities, events } = ofEvents.parse(sectionsOfStack(project, stack));
  mkdirSync(folder, { recursive: true });
  cpSync(join(eventSchemasFolder, "envelope.json"), join(folder, "envelope.json"));
  for (const schema of platformSchemas({ entities, events })) {
    const ofType = join(folder, schema.type);
    mkdirSync(ofType, { recursive: true });
    writeFileSync(join(ofType, `${schema.version}.json`), `${JSON.stringify(schemaDocument(schema), undefined, 2)}\n`);
  }
}

if (require.main === module) {
  const [stack, folder, project] = process.argv.slice(2);
  if (stack === undefined || folder === undefined) throw new Error("Usage: npm run event-schemas -- <stack> <folder>");
  writeEventSchemas(stack, folder, project);
}
