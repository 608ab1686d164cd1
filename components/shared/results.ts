import type { Leaf, Pending } from "./inputs";

// Types of results that repeat an argument: plain values give plain results, and an Output gives Inputs. An argument whose type
// allows both counts as plain. So does a component whose type is written without its arguments, as in `bus: EventBus`.

/** The default of `Given`. Only `any` lets every component of a class be assigned to the class's name. */
// oxlint-disable-next-line typescript/no-explicit-any
export type Unstated = any;

/** `Args`, from which the compiler also infers `Given`. A parameter of the type `Given` would accept misspelt keys. */
export type Inferring<Args, Given> = [Given] extends [never] ? Given & Args : Args;

/** `Type` with plain values in the fields of these names, at any depth. */
export type PlainAt<Type, Keys extends string> = Type extends Leaf
  ? Type
  : { [Key in keyof Type]: PlainAt<Key extends Keys ? Exclude<Type[Key], Pending<unknown>> : Type[Key], Keys> };

type HasOutputAt<Given, Path> = unknown extends Given
  ? false
  : [NonNullable<Given>] extends [never]
    ? false
    : [NonNullable<Given>] extends [Pending<unknown>]
      ? true
      : Path extends `${infer Key extends keyof NonNullable<Given> & string}.${infer Rest}`
        ? HasOutputAt<NonNullable<Given>[Key], Rest>
        : Path extends keyof NonNullable<Given>
          ? HasOutputAt<NonNullable<Given>[Path], "">
          : false;

/**
 * `PlainAt<Type, Keys>`, unless the arguments have an Output or a promise on one of the paths, such as `placement.region`. Because of the
 * mapped type `Readonly`, the compiler compares two components by their results, and not by their arguments.
 */
export type Result<Type, Keys extends string, Given, Paths extends string> = [
  HasOutputAt<Readonly<Given>, Paths>,
] extends [false]
  ? PlainAt<Type, Keys>
  : Type;

/** Gives a value its `Result` type, which the compiler can't follow. tests/components/conventions/results.test.ts checks the values. */
export function asResult<Type, Keys extends string, Given, Paths extends string>(
  value: NoInfer<Type>,
): Result<Type, Keys, Given, Paths>;
export function asResult(value: unknown): unknown {
  return value;
}
