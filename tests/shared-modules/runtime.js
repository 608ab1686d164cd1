const { dirname, join, resolve } = require("node:path");
const { default: Runtime } = require("jest-runtime");
const runningTest = require("./running-test");

const tests = join(__dirname, "..");
let keeper;

/**
 * Loads what is tested, with its packages, once for all files of a worker: Pulumi's SDKs take seconds, longer than most files'
 * tests. What else is below tests/ is loaded anew for each.
 */
module.exports = class SharedModules extends Runtime {
  constructor(...options) {
    super(...options);
    keeper ??= new Runtime(...options);
  }

  requireModuleOrMock(from, name) {
    const path = name.startsWith(".") ? resolve(dirname(from), name) : name;
    const isAnew = path.startsWith("@jest/") || path.startsWith(`${tests}/`);
    return isAnew ? super.requireModuleOrMock(from, name) : keeper.requireModuleOrMock(from, name);
  }

  /** Of jest's own modules, only the test runner has a file's state. It comes as a path, and its packages by their names. */
  requireInternalModule(from, name) {
    if (name === "node:async_hooks") return runningTest;
    return name === undefined ? super.requireInternalModule(from) : keeper.requireInternalModule(from, name);
  }
};
