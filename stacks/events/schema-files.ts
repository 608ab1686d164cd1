import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { eventSchemasFolder } from "../../components/events/event-schemas";
import { schemaDocument } from "../../components/events/registry/registrations";
import { sections } from "../schema";
import { platformSchemas } from "./schemas";

const ofEvents = z.object({ entities: sections.entities, events: sections.events });

/**
 * Writes the schemas of all events that a stack can have to a folder, as services read it with `readEventSchemas`.
 *
 * @param written the stack's sections, with those that it inherits
 * @returns how many schemas of data it wrote
 */
export function writeSchemaFiles(written: Record<string, unknown>, folder: string): number {
  const schemas = platformSchemas(ofEvents.parse(written));
  mkdirSync(folder, { recursive: true });
  cpSync(join(eventSchemasFolder, "envelope.json"), join(folder, "envelope.json"));
  for (const schema of schemas) {
    const ofType = join(folder, schema.type);
    mkdirSync(ofType, { recursive: true });
    writeFileSync(join(ofType, `${schema.version}.json`), `${JSON.stringify(schemaDocument(schema), undefined, 2)}\n`);
  }
  return schemas.length;
}
