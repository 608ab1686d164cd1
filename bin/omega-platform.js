#!/usr/bin/env node
const { join } = require("node:path");
const { compile } = require("../plan/compile");

const script = join(__dirname, "../dist/omega-platform.js");
process.setSourceMapsEnabled(true);
void compile(join(__dirname, "../cli/main.ts"), script).then(() => require(script));
