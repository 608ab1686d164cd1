import { isObject, type Properties } from "../../cli/shared/properties";

export type Path = (string | number)[];

/** The path of each text, number and boolean. */
export function leavesOf(value: unknown, path: Path = []): Path[] {
  if (Array.isArray(value)) return value.flatMap((each, index) => leavesOf(each, [...path, index]));
  if (isObject(value)) return Object.entries(value).flatMap(([key, each]) => leavesOf(each, [...path, key]));
  return value === undefined ? [] : [path];
}

/** A copy with another value at a path. */
export function changed(value: unknown, [step, ...rest]: Path, otherText: (text: string) => string): unknown {
  if (step === undefined) {
    return typeof value === "number" ? value + 1 : typeof value === "boolean" ? !value : otherText(String(value));
  }
  if (Array.isArray(value)) return value.map((each, index) => (index === step ? changed(each, rest, otherText) : each));
  return { ...(value as Properties), [step]: changed((value as Properties)[step], rest, otherText) };
}
