import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ArgumentProblem } from "../shared/arguments";
import { sourceFolder } from "../shared/sources";
import { type DataSchema, dataSchemaProblems, DataType, isDataSchema } from "./data-schema";
import { eventTypeForm } from "./event-types";
import { unreadable } from "./schema-compatibility";

/** Schema of an event type's data, in one version. */
export interface EventSchema {
  /** E.g. `order.created`. */
  type: string;
  /** Version in the envelope. Versions count from 1 without gaps. */
  version: number;
  schema: DataSchema;
}

export interface EventSchemas {
  schemas: EventSchema[];
  /** Problems of files. Paths are `<type>/<version>.json`. */
  problems: ArgumentProblem[];
}

export const eventSchemasFolder = join(sourceFolder, "events/schemas");

/** The registry has the envelope's schema under this name, beside those of the types. */
export const envelopeName = "envelope";

export const isEventType = (name: string): boolean => eventTypeForm.test(name) && name !== envelopeName;
const fileName = /^([1-9]\d{0,3})\.json$/;

let packaged: EventSchemas | undefined;

/** The package's own schemas, read only once, because each plan needs them several times. */
export const packagedSchemas = (): EventSchemas => (packaged ??= eventSchemas(eventSchemasFolder));

/** Reads the schemas of a folder, `<type>/<version>.json`, sorted by type and version. */
export function eventSchemas(folder: string): EventSchemas {
  const schemas: EventSchema[] = [];
  const problems: ArgumentProblem[] = [];
  const types = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  for (const { name: type } of types.sort((left, right) => (left.name < right.name ? -1 : 1))) {
    if (!isEventType(type)) problems.push({ path: type, reason: 'must be an event type such as "order.created"' });
    for (const file of readdirSync(join(folder, type))) {
      const [, version] = fileName.exec(file) ?? [];
      const path = `${type}/${file}`;
      if (version === undefined) {
        problems.push({ path, reason: 'must be a version such as "1.json"' });
        continue;
      }
      const schema = parsed(readFileSync(join(folder, type, file), "utf8"));
      problems.push(...dataSchemaProblems(schema, path));
      if (isDataSchema(schema)) schemas.push({ type, version: Number(version), schema });
    }
  }
  schemas.sort((left, right) =>
    left.type < right.type ? -1 : left.type > right.type ? 1 : left.version - right.version,
  );
  return { schemas, problems: [...problems, ...(problems.length === 0 ? eventSchemaProblems(schemas) : [])] };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Problems between versions of each type. Producers and consumers are updated separately, and events are kept forever. So all
 * versions must be able to read each other's data.
 */
export function eventSchemaProblems(schemas: readonly EventSchema[]): ArgumentProblem[] {
  return schemas.flatMap(({ type, version, schema }): ArgumentProblem[] => {
    const path = schemaPath(type, version);
    const own: ArgumentProblem[] = [];
    if (schema.type !== DataType.Object) own.push({ path: `${path}.type`, reason: "must be object" });
    const same = schemas.find((other) => other.type === type && other.version === version);
    if (same?.schema !== schema) own.push({ path, reason: "is in the list twice" });
    const others = schemas.filter((other) => other.type === type && other.version < version);
    if (others.length !== version - 1) {
      own.push({ path, reason: "must follow the version before it: versions are numbered from 1 without a gap" });
    }
    return [
      ...own,
      ...others.flatMap((earlier) => [
        ...breaks(path, `breaks consumers that know version ${earlier.version}`, unreadable(schema, earlier.schema)),
        ...breaks(
          path,
          `breaks the reading of events of version ${earlier.version}`,
          unreadable(earlier.schema, schema),
        ),
      ]),
    ];
  });
}

/** Problems of one type's versions, the oldest first. Paths begin with `[0]`. */
export function versionProblems(versions: readonly unknown[]): ArgumentProblem[] {
  const own = versions.flatMap((schema, position) => {
    const isOther = isDataSchema(schema) && schema.type !== DataType.Object;
    return isOther
      ? [{ path: `[${position}].type`, reason: "must be object" }]
      : dataSchemaProblems(schema, `[${position}]`);
  });
  if (own.length > 0) return own;
  return eventSchemaProblems(numbered("", versions)).map(({ path, reason }) => ({
    path: path.replace(/^\/(\d+)\.json/, (_, version) => `[${Number(version) - 1}]`),
    reason: `${reason}. Only add or remove optional properties, or use a new event type`,
  }));
}

/** One type's versions, the oldest first, without those that are no schemas. */
export const numbered = (type: string, versions: readonly unknown[]): EventSchema[] =>
  versions.filter(isDataSchema).map((schema, position) => ({ type, version: position + 1, schema }));

/** The newest version of a type. The schemas must be in the order of `eventSchemas`. */
export const latestSchema = (type: string, schemas: readonly EventSchema[]): EventSchema | undefined =>
  schemas.filter((schema) => schema.type === type).at(-1);

export const schemaPath = (type: string, version: number): string => `${type}/${version}.json`;

const breaks = (path: string, what: string, problems: ArgumentProblem[]): ArgumentProblem[] =>
  problems.map((problem) => ({ path, reason: `${what}: ${problem.path} ${problem.reason}` }));
