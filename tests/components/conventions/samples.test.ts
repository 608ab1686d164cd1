import { components } from "./samples";

test("each public component has a sample", () => {
  expect(components).not.toEqual([]);
  expect(components.filter(({ sample }) => sample === undefined).map(({ name }) => name)).toEqual([]);
});
