const { realpathSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { dirname } = require("node:path");

// So that tests do the same as root. Those of real nodes choose for themselves.
process.env.OMEGA_NODES = "simulated";
// So that a resource type or an input that cli/plan/tables lacks fails a test.
process.env.OMEGA_STRICT_TABLES = "true";
// gRPC and curl would send the tests' connections to the shell's proxy.
const withoutProxy = [process.env.no_proxy || process.env.NO_PROXY, "127.0.0.1", "localhost"];
process.env.no_proxy = withoutProxy.filter(Boolean).join(",");
// A Mac's temporary folder is behind a link, and Node names files by their real paths.
process.env.TMPDIR = realpathSync(tmpdir());

const rootDir = dirname(__dirname);
const compile = (syntax) => ["@swc/jest", { jsc: { target: "es2022", parser: { syntax } } }];
// What a rehearsal keeps here is its own: jest would take an etcd's snapshots for stale ones of tests.
const ignored = ["<rootDir>/.rehearsal/"];
// They are modules alone, which jest's own require doesn't read.
const modules = "/node_modules/(jose|puppeteer-core|@puppeteer)/";
const shared = {
  rootDir,
  transform: { "\\.ts$": compile("typescript"), [`${modules}.+\\.js$`]: compile("ecmascript") },
  transformIgnorePatterns: [modules.replace("(", "(?!(").replace(/\)\/$/, ")/)")],
  modulePathIgnorePatterns: ignored,
  // The provider and the examples name the package, which is this repository.
  moduleNameMapper: {
    "^omega-platform$": "<rootDir>/components/index.ts",
    "^omega-platform/policies/enforce$": "<rootDir>/policies/enforce.ts",
    "/typescript-shim$": "<rootDir>/tests/lazy-typescript.js",
    "^@npmcli/arborist$": "<rootDir>/tests/no-arborist.js",
  },
  runtime: "<rootDir>/tests/shared-modules/runtime.js",
  testEnvironment: "<rootDir>/tests/shared-modules/environment.js",
  testEnvironmentOptions: { globalsCleanup: "off" },
};
const withoutEngines = {
  ...shared,
  moduleNameMapper: { ...shared.moduleNameMapper, "/debuggable$": "<rootDir>/tests/untraced-promises.js" },
  testRunner: "<rootDir>/tests/quiet-runner.js",
  setupFiles: ["<rootDir>/tests/examples-of-properties.js", "<rootDir>/tests/unlisted-links.js"],
};

module.exports = {
  rootDir,
  // No test asserts a time: what a busy machine takes long for is no failure.
  testTimeout: 60_000,
  projects: [
    {
      ...withoutEngines,
      displayName: "unit",
      testMatch: ["<rootDir>/tests/**/*.test.ts"],
      testPathIgnorePatterns: ["/tests/e2e/", "\\.(slow|thorough)\\.test\\.ts$"],
    },
    // Unit tests that plan many whole samples, try thousands of cases or start many processes.
    { ...withoutEngines, displayName: "slow", testMatch: ["<rootDir>/tests/**/*.slow.test.ts"] },
    // Those of them that take longest and rarely break. They are a long part.
    { ...withoutEngines, displayName: "thorough", testMatch: ["<rootDir>/tests/**/*.thorough.test.ts"] },
    // tests/parts.ts divides these between CI and the long tests.
    {
      ...shared,
      displayName: "e2e",
      testMatch: ["<rootDir>/tests/e2e/**/*.test.ts"],
      globalTeardown: "<rootDir>/tests/e2e/teardown.ts",
    },
  ],
};
