/* eslint-disable @typescript-eslint/consistent-type-assertions -- zod types its definitions for each class apart */
import { z } from "zod";

type Schema = z.core.$ZodType;
type Definition = z.core.$ZodTypeDef & {
  shape: Record<string, Schema>;
  catchall?: Schema;
  element: Schema;
  in: Schema;
  innerType: Schema;
  valueType: Schema;
  defaultValue: unknown;
};

/**
 * A schema that accepts any value. Values of the wrong form are left out, or stay as they are. So rules between sections can
 * report together with errors of form, and not only after them.
 */
export function lenient<Output>(schema: z.ZodType<Output>): z.ZodType<Output> {
  return takingAnything(schema) as z.ZodType<Output>;
}

/** @param fallback replaces a value that can't be read */
function takingAnything(schema: Schema, fallback?: unknown): z.ZodType {
  const definition = schema._zod.def as Definition;
  switch (definition.type) {
    case "object": {
      const shape = Object.entries(definition.shape).map(([key, value]) => [key, takingAnything(value)] as const);
      const isOpen = definition.catchall?._zod.def.type === "unknown";
      const object = (isOpen ? z.looseObject : z.object)(Object.fromEntries(shape));
      return object.catch(() => object.parse({}));
    }
    case "array":
      return z.array(takingAnything(definition.element)).catch([]);
    case "record":
      return z.record(z.string(), takingAnything(definition.valueType)).catch({});
    case "default":
    case "prefault": {
      const { defaultValue } = definition;
      return z.preprocess((value) => value ?? defaultValue, takingAnything(definition.innerType, defaultValue));
    }
    case "optional":
      return takingAnything(definition.innerType).optional();
    case "string":
      return z.string().catch((fallback as string | undefined) ?? "");
    case "number":
      return z.number().catch((fallback as number | undefined) ?? NaN);
    case "pipe": {
      // There are several ways to write it. Rules check the result.
      const empty = definition.in._zod.def.type === "array" ? [] : "";
      return (schema as z.ZodType).catch(fallback ?? empty);
    }
    default:
      // For an unknown word there is nothing to check.
      return (schema as z.ZodType).catch(fallback);
  }
}
