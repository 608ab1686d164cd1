import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../shared/paths";
import { segments } from "../../shared/property-path";
import type { Key } from "../../../stack-file/edit";
import { prefix } from "../../../stack-file/project";

/** A part of the JSON schema of stack files. */
interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
  anyOf?: Schema[];
  default?: unknown;
  minimum?: number;
  maximum?: number;
}

const file = join(packageRoot, "stacks/stack-file.schema.json");
let whole: Schema | undefined;

/** If both a number and a map are allowed, a value with keys is a map. */
const asMap = (schema: Schema): Schema => schema.anyOf?.find(({ properties }) => properties !== undefined) ?? schema;

function schemaAt(keys: readonly Key[]): Schema {
  whole ??= JSON.parse(readFileSync(file, "utf8")) as Schema;
  return keys.reduce<Schema>((schema, key) => {
    const inside = typeof key === "number" ? schema.items : asMap(schema).properties?.[key];
    if (inside === undefined) throw new Error(`The schema of stack files has no ${keys.join(".")}`);
    return inside;
  }, whole);
}

export const settingSchema = (path: string): Schema => {
  const [section, ...rest] = segments(path);
  return schemaAt(["config", prefix + String(section), ...rest]);
};

export function withinBounds(path: string, value: number): number {
  const { minimum = -Infinity, maximum = Infinity } = settingSchema(path);
  return Math.min(Math.max(value, minimum), maximum);
}
