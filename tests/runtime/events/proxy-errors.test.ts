import { isReadOnly, isUnavailable } from "../../../runtime/events/database-errors";

test.each([
  "The target group doesn't have any associated read/write instances",
  "Target group doesnt have any associated read/write instances.",
  "ERROR: Target group does not have any associated read-write instances",
])("RDS Proxy has no writer: %s", (message) => {
  expect(isReadOnly(new Error(message))).toBe(true);
});

test("RDS Proxy without a reader is an outage, and says nothing about the writer", () => {
  const error = new Error("Target group doesnt have any associated read-only instances.");
  expect([isUnavailable(error), isReadOnly(error)]).toEqual([true, false]);
});

test.each([
  'invalid input syntax for type uuid: "target group without read/write instances"',
  "Duplicate entry 'target group with read-only instances' for key 'PRIMARY'",
])("a statement's data is no outage: %s", (message) => {
  expect(isUnavailable(new Error(message))).toBe(false);
});
