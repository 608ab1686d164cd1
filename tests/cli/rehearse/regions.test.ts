import { conclude } from "../../../cli/rehearse/regions";

const done = (stack: string) => ({ stack, succeeded: true, error: "" });
const failed = (stack: string) => ({ stack, succeeded: false, error: "the API server doesn't answer" });

beforeEach(() => {
  jest.spyOn(console, "log").mockImplementation(() => undefined);
});
afterEach(() => {
  jest.restoreAllMocks();
});

test("a command that fails in one region says that the others are done", () => {
  expect(() => conclude("up", [failed("eu"), done("us")])).toThrow(/^up failed for eu; the others are done$/);
});

test("a command that fails in every region calls none done", () => {
  expect(() => conclude("up", [failed("eu"), failed("us")])).toThrow(/^up failed for eu, us$/);
});
