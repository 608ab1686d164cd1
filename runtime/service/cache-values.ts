import type { CacheSettings } from "./settings";

/** A value in a replica's memory. It has either `json` or `object`. */
export interface HeldValue {
  /** Each caller gets its own value from this text. */
  json?: string;
  /** All callers get this same object. */
  object?: unknown;
  /** The length of the value's JSON. */
  characters: number;
}

/** @throws if JSON can't hold the value */
export function hold(value: unknown, { CACHE_JSON_VALUES: isJson }: CacheSettings): HeldValue {
  // The value `undefined` has no JSON.
  const json = JSON.stringify(value) as string | undefined;
  const characters = json?.length ?? 0;
  return isJson === true ? { json, characters } : { object: value, characters };
}

export const valueOf = ({ json, object }: HeldValue): unknown => (json === undefined ? object : JSON.parse(json));

export const jsonOf = ({ json, object }: HeldValue): string | undefined => json ?? JSON.stringify(object);

/** Gives a value that bypasses the cache the form of a cached one. */
export const asIfCached = <Value>(value: Value, settings: CacheSettings | undefined): Value =>
  settings?.CACHE_JSON_VALUES === true ? (valueOf(hold(value, settings)) as Value) : value;
