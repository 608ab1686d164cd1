import * as pulumi from "@pulumi/pulumi";
import { isPending, isPlain, pendingIn, type Plain, withValues } from "./inputs";
import { runError, withoutSdkFrames } from "./run-error";

export interface ArgumentProblem {
  /** Path inside the component's arguments, e.g. `replicas.min`. */
  path: string;
  /** What is wrong and what would be right. */
  reason: string;
}

/** Reports all problems of a component's arguments at once. Throws InputPropertiesError; does nothing without any. */
export function assertNoProblems(component: string, problems: ArgumentProblem[]): void {
  if (problems.length === 0) return;
  const error = new pulumi.InputPropertiesError({
    message: messageOf(component, problems),
    errors: problems.map(({ path, reason }) => ({ propertyPath: path, reason })),
  });
  throw withoutSdkFrames(error);
}

const messageOf = (component: string, problems: ArgumentProblem[]): string =>
  `${component} has invalid arguments: ${problems.map(({ path, reason }) => `${path}: ${reason}`).join("; ")}`;

/** The Outputs that the checks of `checked` have met, while these run. */
let awaited: Set<unknown> | undefined;

/** A check of Inputs. It finds nothing while one of them is an Output: `checked` runs it again with the values. */
export function ifKnown<const Inputs>(
  inputs: Inputs,
  check: (values: Plain<Inputs>) => ArgumentProblem[],
): ArgumentProblem[];
export function ifKnown(inputs: unknown, check: (values: unknown) => ArgumentProblem[]): ArgumentProblem[] {
  if (isPlain(inputs)) return check(inputs);
  for (const pending of pendingIn(inputs)) awaited?.add(pending);
  return [];
}

/** Like `ifKnown`, for a check that takes Outputs in the fields and entries of its input. */
export function ifUnwrapped<Value>(
  input: pulumi.Input<Value>,
  check: (value: Value) => ArgumentProblem[],
): ArgumentProblem[];
export function ifUnwrapped(input: unknown, check: (value: unknown) => ArgumentProblem[]): ArgumentProblem[] {
  return isPending(input) ? ifKnown(input, check) : check(input);
}

/**
 * Checks a component's arguments, and returns its options. Problems of plain values throw at once. Outputs are checked when they
 * have values. The component waits for that, and so do its children.
 */
export function checked<Args>(
  component: string,
  args: Args,
  problemsOf: (args: Args) => ArgumentProblem[],
  options: pulumi.ComponentResourceOptions | undefined,
): pulumi.ComponentResourceOptions | undefined {
  const met = (awaited = new Set());
  try {
    assertNoProblems(component, problemsOf(args));
  } finally {
    awaited = undefined;
  }
  if (met.size === 0) return options;
  const pending = [...met];
  const all = pulumi.all(pending);
  const passed = all.apply(async (values) => {
    const problems = problemsOf(withValues(args, new Map(pending.map((each, index) => [each, values[index]]))));
    if (problems.length === 0) return;
    // A reason quotes the value.
    const hidden = problems.map(({ path }) => ({ path, reason: "is invalid; pass it without secrets to see why" }));
    throw runError(messageOf(component, (await pulumi.isSecret(all)) ? hidden : problems));
  });
  return {
    ...options,
    dependsOn: passed.apply(() => pulumi.output(options?.dependsOn ?? []).apply((each) => [each].flat())),
  };
}

/** Place of an argument. Settings that aren't in `only` have no path of their own there. */
export type Place = string | { at: string; only: readonly string[] };
export type Places = Readonly<Record<string, Place>>;

/**
 * The problems of a part at its place in the whole, e.g. in a stack file.
 *
 * @param places the place of the whole part, or of each beginning of a path. The longest one counts, and "" is for all others
 */
export function placed(places: string | Places, problems: readonly ArgumentProblem[]): ArgumentProblem[] {
  const known: Places = typeof places === "string" ? { "": places } : places;
  return problems.map(({ path, reason }) => ({
    path: placeOf(path, known),
    reason: reason.replace(/\b\w+\[\d+\]/g, (part) => (Object.hasOwn(known, part) ? placeOf(part, known) : part)),
  }));
}

export function placeOf(path: string, places: Places): string {
  const parts = path.split(/(?=[.[])/);
  for (let length = parts.length; length > 0; length--) {
    const place = places[parts.slice(0, length).join("")];
    const rest = parts.slice(length);
    if (typeof place === "string") return `${place}${rest.join("")}`;
    if (place !== undefined)
      return place.only.includes(rest[0]?.slice(1) ?? "") ? `${place.at}${rest.join("")}` : place.at;
  }
  const { "": whole = "" } = places;
  if (typeof whole !== "string") return whole.at;
  return whole === "" || /^(\[|$)/.test(path) ? `${whole}${path}` : `${whole}.${path}`;
}

/** The places of a list's entries, for `placed`. */
export const listPlaces = (list: string, places: readonly Place[]): Places =>
  Object.fromEntries(places.map((place, index) => [`${list}[${index}]`, place]));

/** Lowest and highest valid number. */
export type Bounds = readonly [least: number, most: number];

/** Checks that a number is whole and within its bounds, unless it is left out. */
export function wholeNumberProblems(
  path: string,
  input: pulumi.Input<number | undefined>,
  least: number,
  most: number,
): ArgumentProblem[] {
  return ifKnown(input, (value) =>
    value === undefined || (Number.isInteger(value) && value >= least && value <= most)
      ? []
      : [{ path, reason: `is ${value}, must be a whole number from ${least} to ${most}` }],
  );
}

export const emptyProblems = (path: string, list: readonly unknown[]): ArgumentProblem[] =>
  list.length === 0 ? [{ path, reason: "must have at least one entry" }] : [];

/** Checks each number that has bounds. `at` is what comes before its name in the path, e.g. `brokers.`. */
export function boundsProblems<Key extends string>(
  at: string,
  numbers: pulumi.Input<{ readonly [key in NoInfer<Key>]?: pulumi.Input<number | undefined> }>,
  bounds: Readonly<Record<Key, Bounds>>,
): ArgumentProblem[];
export function boundsProblems(
  at: string,
  numbers: pulumi.Input<Record<string, pulumi.Input<number | undefined>>>,
  bounds: Readonly<Record<string, Bounds>>,
): ArgumentProblem[] {
  return ifUnwrapped(numbers, (values) =>
    Object.entries(bounds).flatMap(([key, [least, most]]) =>
      wholeNumberProblems(`${at}${key}`, values[key], least, most),
    ),
  );
}

/** The given values, and the default of each one that is left out or undefined. */
export function applyDefaults<Given extends object, Defaults extends Partial<Given>>(
  defaults: Defaults,
  given: Given,
): Given & Required<Pick<Given, keyof Defaults & keyof Given>>;
export function applyDefaults(defaults: object, given: object): object {
  return { ...defaults, ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) };
}
