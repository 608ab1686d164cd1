import { entryForKind } from "./kubernetes";
import type { Finding, Resource } from "./resource";
import { type Answer, at, empty, isMissing, list, numberOf, stepsOf, textOf, unknown, type Value } from "./values";

/**
 * A requirement for a property: its path, a condition, and the reason, which follows the current value in the message ("is not set, so …").
 * `spec.cells[].name` means the name of every cell. Quote a key that has dots: `spec.config["a.b"]`.
 * A reason that was released in other words has those last, because baselines store their hash.
 */
export type Requirement = [path: string, fits: Expectation, why: string, formerWhy?: string];

/** A condition for a value, and the fix for a property that doesn't meet it. */
export interface Expectation {
  (value: Value): boolean;
  fix: (path: string) => string;
}

/** Requirements by kind of resource. */
export type Requirements = Record<string, readonly Requirement[]>;

/** Reports the properties that don't meet their requirements. Unknown values aren't reported. */
export function checkRequirements(resource: Resource, requirements: Requirements, alternative?: string): Finding[] {
  return (entryForKind(requirements, resource) ?? []).flatMap(([path, fits, why, formerWhy]) =>
    valuesAt(resource.props, path)
      .filter(({ value }) => value !== unknown && !fits(value))
      .map((place) => ({
        resource,
        path: place.path,
        reason: `${describeValue(place.value)}, ${why}`,
        formerReason: formerWhy && `${describeValue(place.value)}, ${formerWhy}`,
        fix: withAlternative(fits.fix(place.path), alternative),
        // The reason says only that it is set.
        extent: Array.isArray(place.value) && isSet(place.value) ? place.value : undefined,
      })),
  );
}

/** Adds an alternative to a fix, e.g. "to delete it on purpose, …". */
export const withAlternative = (fix: string, alternative?: string): string =>
  alternative === undefined ? fix : `${fix}; ${alternative}`;

export interface Located {
  path: string;
  value: Value;
}

/** All values at a path with lists, with the path of each. */
export function valuesAt(props: Value, path: string): Located[] {
  const [first = "", ...rest] = path.split("[]");
  return rest.reduce<Located[]>(
    (found, step) =>
      found.flatMap((place) =>
        list(place.value).map((item, index) => ({
          path: `${place.path}[${index}]${step}`,
          value: at(item, ...stepsOf(step)),
        })),
      ),
    [{ path: first, value: at(props, ...stepsOf(first)) }],
  );
}

/** A key as a path's next step. */
export function pathStep(key: string): string {
  return key.includes(".") ? `["${key}"]` : `.${key}`;
}

export function describeValue(value: Value): string {
  if (!isSet(value)) return "is not set";
  return typeof value === "object" ? "is set" : `is ${textOf(value)}`;
}

/** Whether a value is set. Providers write an empty string for properties without a value. */
export function isSet(value: Value): boolean {
  return value !== "" && empty(value) !== true;
}

/** Like isSet, but unknown for unknown values. */
export function isFilled(value: Value): Answer {
  return value === unknown ? unknown : isSet(value);
}

export function expectation(fits: (value: Value) => boolean, fix: (path: string) => string): Expectation {
  return Object.assign((value: Value) => fits(value), { fix });
}

/** A condition whose fix has an example. */
export function isLike(example: string | number | boolean, fits: (value: Value) => boolean): Expectation {
  return expectation(fits, (path) => `set ${path}: ${example}`);
}

/** A condition whose fix describes the value, because only its owner knows it. */
export function isSetTo(what: string, fits: (value: Value) => boolean = isSet): Expectation {
  return expectation(fits, (path) => `set ${path} to ${what}`);
}

export const isAbsent = expectation(
  (value) => !isSet(value),
  (path) => `leave ${path} out`,
);

export const isTrue = isLike(true, (value) => value === true || value === "true");

/** For properties whose default is true. */
export const isNotFalse = isLike(true, (value) => value !== false && value !== "false");

/** For properties that must be set to false, because the default is true. */
export const isFalse = isLike(false, (value) => value === false);

export const isNotTrue = isLike(false, (value) => !isTrue(value));

export const isAtLeast = (minimum: number): Expectation =>
  isLike(minimum, (value) => {
    const number = numberOf(value);
    return typeof number === "number" && number >= minimum;
  });

export const isOneOf = (first: string, ...others: string[]): Expectation =>
  isLike(first, (value) => value === first || others.some((other) => value === other));

/** For properties with a good default. */
export const isMissingOr = (fits: Expectation): Expectation =>
  expectation((value) => isMissing(value) || fits(value), fits.fix);

/** Your own key, instead of AWS's default key. */
export const isKmsKey = isSetTo("the ARN of a KMS key");

/** Whether a quantity of Kubernetes is zero, e.g. `0`, `0m` or `0Gi`. */
export const isZeroQuantity = (value: Value): boolean =>
  value === 0 || (typeof value === "string" && /^0+(\.0*)?[a-z]{0,2}$/i.test(value));
