import { componentExamples } from "./component-examples";

test("the examples that are compiled and judged by the pack include those of the classes", () => {
  const classes = componentExamples().filter(({ file }) => file.startsWith("connected/"));
  expect(classes.map(({ name }) => name)).toEqual(expect.arrayContaining(["Mesh", "Service", "Job", "Edge"]));
});
