// Pulumi starts the pack with this file. A clone compiles the sources when they have changed, and a package has them compiled.
const { existsSync } = require("node:fs");
const { join } = require("node:path");

const source = join(__dirname, "index.ts");

async function startClone() {
  const { compile } = require("../cli/plan/compile");
  const script = join(__dirname, "../dist/policies.js");
  await compile(source, script);
  require(script);
}

if (existsSync(source)) void startClone();
else require("./bin/index.js");
