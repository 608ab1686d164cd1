import { spawnSync } from "node:child_process";
import { errorLine } from "../../../components/kubernetes/error-line";

test("of Node's crash it is the error, not the version", () => {
  const { stderr } = spawnSync(process.execPath, ["--eval", 'throw new TypeError("broken")'], { encoding: "utf8" });
  expect(errorLine(stderr)).toBe("TypeError: broken");
});

test("without an error it is the last line", () => {
  expect(["starting\nno such table\n", ""].map(errorLine)).toEqual(["no such table", ""]);
});
