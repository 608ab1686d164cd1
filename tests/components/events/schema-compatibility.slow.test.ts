import fc from "fast-check";
import { type DataSchema, dataSchemaProblems, DataType } from "../../../components/events/data-schema";
import { unreadable } from "../../../components/events/schema-compatibility";
import { dataOf, reads } from "./data-of-schemas";

const { Object: object, Array: array, String: string, Integer: integer, Number: number, Boolean: boolean } = DataType;

const names = ["alpha", "beta", "gamma", "delta"];

/** Any schema of the subset. */
function schemas(depth: number): fc.Arbitrary<DataSchema> {
  const range = (least: string, most: string) =>
    fc
      .tuple(fc.option(fc.nat(3), { nil: undefined }), fc.option(fc.nat(3), { nil: undefined }))
      .map(([from, to]) => given({ [least]: from, [most]: to === undefined ? undefined : (from ?? 0) + to }));
  const texts: fc.Arbitrary<DataSchema> = fc
    .oneof(
      range("minLength", "maxLength"),
      fc.record({ enum: fc.uniqueArray(fc.constantFrom("a", "b", "c"), { minLength: 1 }) }),
      fc.record({ pattern: fc.constantFrom("^[a-z]{1,3}$", "^[A-Z]{3}$") }),
      fc.record({ format: fc.constantFrom("date-time", "uuid", "email") }),
    )
    .map((rest) => ({ ...rest, type: string }));
  const numbers = fc
    .tuple(fc.constantFrom(integer, number), range("minimum", "maximum"))
    .map(([type, rest]): DataSchema => ({ ...rest, type }));
  const leaves = fc.oneof(texts, numbers, fc.constant<DataSchema>({ type: boolean }));
  if (depth === 0) return leaves;
  const part = schemas(depth - 1);
  const lists = fc
    .tuple(part, range("minItems", "maxItems"))
    .map(([items, rest]): DataSchema => ({ ...rest, type: array, items }));
  const records = fc
    .tuple(
      fc.dictionary(fc.constantFrom(...names), part, { minKeys: 1 }),
      fc.subarray(names),
      fc.option(part, { nil: undefined }),
    )
    .map(([properties, required, additionalProperties]): DataSchema => ({
      ...{ type: object, properties },
      required: required.filter((name) => name in properties),
      ...given({ additionalProperties }),
    }));
  return fc.oneof({ weight: 1, arbitrary: leaves }, { weight: 1, arbitrary: lists }, { weight: 3, arbitrary: records });
}

const given = (fields: Record<string, unknown>): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));

/** The schema with a few things changed, as a next version would have. */
function nextVersions(schema: DataSchema, depth: number): fc.Arbitrary<DataSchema> {
  const { properties, required = [], items } = schema;
  const mostly = <Value>(value: Value, other: fc.Arbitrary<Value>) =>
    fc.oneof({ weight: 6, arbitrary: fc.constant(value) }, { weight: 1, arbitrary: other });
  if (properties !== undefined) {
    const kept = Object.entries(properties).map(([name, property]) =>
      mostly(name, fc.constant("")).chain((key) =>
        nextVersions(property, depth - 1).map((next) => [key, next] as const),
      ),
    );
    const added = fc.option(fc.tuple(fc.constantFrom(...names), schemas(0)), { nil: undefined });
    return fc.tuple(fc.tuple(...kept), added, fc.boolean()).map(([old, one, isRequired]) => {
      const next = Object.fromEntries([...(one === undefined ? [] : [one]), ...old].filter(([name]) => name !== ""));
      const still = required.filter((name) => name in next);
      const demanded = one !== undefined && isRequired && !still.includes(one[0]) ? [...still, one[0]] : still;
      return { ...schema, properties: next, required: demanded };
    });
  }
  if (items !== undefined) return nextVersions(items, depth - 1).map((next) => ({ ...schema, items: next }));
  const bounds = (["minLength", "maxLength", "minimum", "maximum"] as const).filter((key) => schema[key] !== undefined);
  const moved = fc.tuple(fc.subarray(bounds), fc.integer({ min: -1, max: 1 })).map(([keys, by]) => ({
    ...schema,
    ...Object.fromEntries(keys.map((key) => [key, Math.max(0, Number(schema[key]) + by)])),
  }));
  return mostly(schema, fc.oneof(moved, schemas(0), fc.constant<DataSchema>({ type: schema.type })));
}

test("whatever is called readable is read: data of the one schema are valid under the other", () => {
  let readable = 0;
  const pairs = schemas(2).chain((writer) =>
    nextVersions(writer, 2).chain((reader) => dataOf(writer).map((data) => ({ writer, reader, data }))),
  );
  fc.assert(
    fc.property(pairs, ({ writer, reader, data }) => {
      fc.pre(dataSchemaProblems(reader, "").length === 0);
      if (unreadable(writer, reader).length > 0) return;
      readable++;
      expect(reads(reader, data)).toBe(true);
    }),
    { numRuns: 200 },
  );
  expect(readable).toBeGreaterThan(25);
});

test("every schema reads what it writes", () => {
  const written = schemas(2).chain((schema) => dataOf(schema).map((data) => ({ schema, data })));
  fc.assert(
    fc.property(written, ({ schema, data }) => {
      expect(unreadable(schema, schema)).toEqual([]);
      expect(reads(schema, data)).toBe(true);
    }),
  );
});
