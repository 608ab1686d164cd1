import type { Leaf } from "./inputs";
import type { TenantTier } from "./tenant-tier";

/**
 * The type with each enum's values as literals too, at any depth: `"postgres"` fits where `DatabaseEngine` does. Any name fits a `TenantTier`.
 *
 * Only public signatures have it, a constructor or method as an overload. The named types keep their enums, so code that reads them gets an enum.
 */
export type WithLiterals<Type> = unknown extends Type
  ? Type
  : Type extends TenantTier
    ? string
    : Type extends string
      ? Type | `${Type}`
      : Type extends Leaf | ((...given: never) => unknown)
        ? Type
        : { [Key in keyof Type]: WithLiterals<Type[Key]> };

/** For functions, whose overloads can't be wider than they are. At run time a literal is its enum's member. */
export function withEnums<Type>(given: WithLiterals<NoInfer<Type>>): Type;
export function withEnums(given: unknown): unknown {
  return given;
}
