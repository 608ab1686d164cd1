import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { eventSchemasFolder, schemaPath } from "../../components/events/event-schemas";
import { schemaDocument } from "../../components/events/registry/registrations";
import { sections } from "../schema";
import { platformSchemas } from "./schemas";

const ofEvents = z.object({ entities: sections.entities, events: sections.events });

/**
 * Writes the schemas of all events that a stack can have to a folder, as services read it with `readEventSchemas`.
 *
 * @param written the stack's sections, with those that it inherits
 * @returns the files of their data, e.g. `order.created/1.json`
 */
export function writeSchemaFiles(written: Record<string, unknown>, folder: string): string[] {
  const schemas = platformSchemas(ofEvents.parse(written));
  mkdirSync(folder, { recursive: true });
  cpSync(join(eventSchemasFolder, "envelope.json"), join(folder, "envelope.json"));
  return schemas.map((schema) => {
    const file = schemaPath(schema.type, schema.version);
    mkdirSync(join(folder, schema.type), { recursive: true });
    writeFileSync(join(folder, file), `${JSON.stringify(schemaDocument(schema), undefined, 2)}\n`);
    return file;
  });
}
