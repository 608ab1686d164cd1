import { platformSchemas, schemaWarnings } from "../../../stacks/events/schemas";
import { validate } from "../../../stacks/validation";

const text = { type: "string" };
const first = { type: "object", required: ["id"], properties: { id: text } };
const second = { ...first, properties: { id: text, note: text } };
const validated = (schemas: object, services: object[] = []) =>
  validate(
    {
      ...{ scope: "single", environment: "dev", regions: [{ name: "us-east" }] },
      services,
      events: { topics: [{ name: "all", events: ["invoice.*", "order.*"] }], schemas },
    },
    [],
  );

test("a stack's own types are added to the samples, and replace one of the same name", () => {
  const { sections, errors } = validated({ "invoice.sent": [first, second], "order.created": [first] });
  expect(errors).toEqual([]);
  const of = (type: string) => sections && platformSchemas(sections).filter((schema) => schema.type === type);
  expect(of("invoice.sent")).toEqual([
    { type: "invoice.sent", version: 1, schema: first },
    { type: "invoice.sent", version: 2, schema: second },
  ]);
  expect(of("order.created")).toEqual([{ type: "order.created", version: 1, schema: first }]);
  expect(of("order.cancelled")).not.toEqual([]);
});

test("all mistakes in them are reported at once, each at its version", () => {
  const { errors } = validated({
    "invoice.*": [first],
    "invioce.sent": [first],
    "invoice.paid": [text, { ...first, oneOf: [] }],
    "invoice.sent": [first, { ...second, required: ["id", "note"] }],
  });
  expect(errors.map(({ path, reason }) => `${path}: ${reason}`)).toEqual([
    'events.schemas.invoice.*: must be an event type such as "order.created"',
    "events.schemas.invioce.sent: is in no topic: add it to the events of one in events.topics",
    "events.schemas.invoice.paid[0].type: must be object",
    expect.stringContaining("events.schemas.invoice.paid[1].oneOf: is not among the keywords"),
    expect.stringContaining("events.schemas.invoice.sent[1]: breaks the reading of events of version 1: required"),
  ]);
});

test("a file's name is no schema, and the message doesn't suggest it as a type", () => {
  expect(validated({ "invoice.sent": ["./invoice.json"] }).errors).toMatchObject([
    { reason: expect.stringMatching(/^must be a map/) },
  ]);
});

test("a type without a schema gets a warning, once the stack has schemas of its own", () => {
  const billing = { name: "billing", image: "billing:1", publishes: ["invoice.sent", "order.*"] };
  const warningsOf = (schemas: object) => schemaWarnings(validated(schemas, [billing]).sections!);
  expect(warningsOf({ "invoice.snet": [first] })).toEqual([expect.stringContaining('lacks "invoice.sent"')]);
  expect([warningsOf({ "invoice.sent": [first] }), warningsOf({})]).toEqual([[], []]);
});
