const { default: circus } = require("jest-circus/runner");

/** Jest's runner without its last argument, with which a worker would report each test's start and end. A file's result has them all. */
module.exports = (globalConfig, config, environment, runtime, path) =>
  circus(globalConfig, config, environment, runtime, path);
