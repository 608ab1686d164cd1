const vm = require("node:vm");
const { TestEnvironment } = require("jest-environment-node");
const compileOnceIn = require("./compile-once");

let kept;

/** Tests have a copy of the worker's environment variables. A file's changes, e.g. to PATH, must not reach the next file. */
function restoreVariables(copy) {
  for (const name of Object.keys(copy)) delete copy[name];
  Object.assign(copy, process.env);
}

class KeptEnvironment extends TestEnvironment {
  constructor(...options) {
    super(...options);
    compileOnceIn(this.getVmContext());
    // Each `expect` takes two stack traces, also when it passes. This is Node's own limit, and jest's is 100.
    this.global.Error.stackTraceLimit = 10;
  }

  async teardown() {
    this.moduleMocker.restoreAllMocks();
    this.fakeTimersModern.useRealTimers();
    restoreVariables(this.global.process.env);
    // Else this file's tests would be reported with those of the next.
    delete this.global[Symbol.for("EVENT_HANDLERS")];
  }
}

/** Jest's own global object is a proxy behind a sandbox, so each use of `Promise` or `Set` is a slow call. */
function withOrdinaryGlobal(create) {
  const { createContext } = vm;
  vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
  try {
    return create();
  } finally {
    vm.createContext = createContext;
  }
}

/** One global object for all files of a worker, so that what shared modules make is of the realm that tests are in. */
module.exports = function environment(...options) {
  kept ??= withOrdinaryGlobal(() => new KeptEnvironment(...options));
  return kept;
};
