import { type DataSchema, DataType } from "../../../components/events/data-schema";
import { unreadable } from "../../../components/events/schema-compatibility";
import { reads } from "./data-of-schemas";

const { Object: object, Array: array, String: string, Integer: integer, Number: number, Boolean: boolean } = DataType;

const record = (properties: Record<string, DataSchema>, required: string[] = []): DataSchema => ({
  ...{ type: object, properties, required },
});
const id: DataSchema = { type: string };

describe("what a reader can't read is named, and there are data that show it", () => {
  test.each<[string, DataSchema, DataSchema, unknown, string]>([
    ["another type", record({ id }), record({ id: { type: integer } }), { id: "x" }, "properties.id.type"],
    ["a fraction", { type: number }, { type: integer }, 0.5, "type"],
    ["a required property", record({ id }), record({ id }, ["id"]), {}, "required"],
    ["a value of a list", { type: string, enum: ["a", "b"] }, { type: string, enum: ["a"] }, "b", "enum"],
    ["any value", { type: string }, { type: string, enum: ["a"] }, "b", "enum"],
    ["a shorter text", { type: string }, { type: string, minLength: 1 }, "", "minLength"],
    ["a longer text", { type: string, maxLength: 2 }, { type: string, maxLength: 1 }, "xy", "maxLength"],
    ["another pattern", { type: string, pattern: "^.$" }, { type: string, pattern: "^a$" }, "b", "pattern"],
    ["another format", { type: string }, { type: string, format: "date-time" }, "today", "format"],
    ["a smaller number", { type: integer, minimum: 0 }, { type: integer, minimum: 1 }, 0, "minimum"],
    ["a larger number", { type: number }, { type: number, maximum: 1 }, 2, "maximum"],
    ["an empty list", { type: array, items: id }, { type: array, items: id, minItems: 1 }, [], "minItems"],
    ["a longer list", { type: array, items: id }, { type: array, items: id, maxItems: 0 }, ["x"], "maxItems"],
    ["another item", { type: array, items: id }, { type: array, items: { type: boolean } }, ["x"], "items.type"],
    [
      "another value of a map",
      { type: object, additionalProperties: id },
      { type: object, additionalProperties: { type: integer } },
      { any: "x" },
      "additionalProperties.type",
    ],
    [
      "a property that the map of the reader has otherwise",
      record({ id }),
      { type: object, additionalProperties: { type: integer } },
      { id: "x" },
      "properties.id.type",
    ],
    [
      "a key of a map that is the reader's property",
      { type: object, additionalProperties: id },
      record({ id: { type: integer } }),
      { id: "x" },
      "properties.id.type",
    ],
  ])("%s", (_, writer, reader, data, path) => {
    expect(reads(writer, data)).toBe(true);
    expect(reads(reader, data)).toBe(false);
    expect(unreadable(writer, reader).map((problem) => problem.path)).toEqual([path]);
  });
});

describe("what a reader takes more of is readable", () => {
  test.each<[string, DataSchema, DataSchema]>([
    ["whole numbers as numbers", { type: integer }, { type: number }],
    ["wider bounds", { type: integer, minimum: 1, maximum: 2 }, { type: integer, minimum: 0 }],
    ["no format", { type: string, format: "uuid" }, { type: string }],
    ["no pattern", { type: string, pattern: "^a$" }, { type: string }],
    ["more values", { type: string, enum: ["a"] }, { type: string, enum: ["a", "b"] }],
    ["any value", { type: string, enum: ["a"] }, { type: string }],
    ["fewer required properties", record({ id }, ["id"]), record({ id })],
    ["a record as a map", record({ id }), { type: object, additionalProperties: id }],
  ])("%s", (_, writer, reader) => {
    expect(unreadable(writer, reader)).toEqual([]);
  });
});

test("a property may come and go as long as it is not required", () => {
  const [without, having] = [record({ id }, ["id"]), record({ id, note: { type: string } }, ["id"])];
  expect([...unreadable(without, having), ...unreadable(having, without)]).toEqual([]);
});
