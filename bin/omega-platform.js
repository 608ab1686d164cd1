#!/usr/bin/env node
require("./node-version");

const { existsSync } = require("node:fs");
const { createRequire } = require("node:module");
const { dirname, join } = require("node:path");

const root = dirname(__dirname);
const source = join(root, "cli/main.ts");
// For the stack traces of a project's program.
process.setSourceMapsEnabled(true);

if (existsSync(source)) startClone();
else require(commandOfProject() || "../dist/cli.js");

/** A clone compiles the command line when a source has changed. */
function startClone() {
  if (!existsSync(join(root, "node_modules"))) require("./install");
  const { compile } = require("../cli/plan/compile");
  const script = join(root, "dist/omega-platform.js");
  void compile(source, script).then(() => require(script));
}

/** A global installation hands over to the project's own, which has the project's version and finds its SDKs. */
function commandOfProject() {
  if (process.argv[2] === "init") return undefined;
  try {
    const own = dirname(createRequire(join(process.cwd(), "index.js")).resolve("omega-platform/package.json"));
    return own === root ? undefined : join(own, "bin/omega-platform.js");
  } catch (error) {
    if (error.code === "MODULE_NOT_FOUND") return undefined;
    throw error;
  }
}
