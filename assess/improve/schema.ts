import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../plan/shared/paths";

/** A part of the JSON schema of stack files. */
interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
  anyOf?: Schema[];
  default?: unknown;
  minimum?: number;
  maximum?: number;
}

export type Key = string | number;

/** Where a setting is in the file: `services[1].replicas.max` is at config, omega:services, 1, replicas, max. */
export function keysOf(path: string): Key[] {
  const [section = "", ...rest] = path.split(/[.[\]]+/).filter((key) => key !== "");
  return ["config", `omega:${section}`, ...rest.map((key) => (/^\d+$/.test(key) ? Number(key) : key))];
}

const file = join(packageRoot, "stacks/stack-file.schema.json");
let whole: Schema | undefined;

/** If both a number and a map are allowed, a value with keys is a map. */
const asMap = (schema: Schema): Schema => schema.anyOf?.find(({ properties }) => properties !== undefined) ?? schema;

/** Keys that a map may have, in the documentation's order. */
export const keysIn = (place: readonly Key[]): string[] => Object.keys(asMap(schemaAt(place)).properties ?? {});

function schemaAt(keys: readonly Key[]): Schema {
  whole ??= JSON.parse(readFileSync(file, "utf8")) as Schema;
  return keys.reduce<Schema>((schema, key) => {
    const inside = typeof key === "number" ? schema.items : asMap(schema).properties?.[key];
    if (inside === undefined) throw new Error(`The schema of stack files has no ${keys.join(".")}`);
    return inside;
  }, whole);
}

export const settingSchema = (path: string): Schema => schemaAt(keysOf(path));

export function withinBounds(path: string, value: number): number {
  const { minimum = -Infinity, maximum = Infinity } = settingSchema(path);
  return Math.min(Math.max(value, minimum), maximum);
}
