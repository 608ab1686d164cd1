import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { render } from "../../policies/readme";
import { countDefects } from "./count-defects";

/** Pages with tables that are generated from the policies. */
const files = ["README.md", "reference.md"].map((name) => join(__dirname, "../../policies", name));

void countDefects().then((counts) => {
  for (const file of files) writeFileSync(file, render(readFileSync(file, "utf8"), counts));
});
