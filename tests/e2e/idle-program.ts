// A program whose update never ends. It makes no call to the engine, and its timer writes the file `idle` beside it.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";

export = (): void => {
  if (pulumi.runtime.isDryRun()) return;
  setInterval(() => writeFileSync(join(__dirname, "idle"), ""), 3000);
};
