// Runs the tests of jest projects, with commas between their names (by default those of CI), and further options for jest. Ends
// with the time of each file, the names of failed tests and one line that counts all tests.
const { spawnSync } = require("node:child_process");
const { existsSync, mkdtempSync, readFileSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join, relative } = require("node:path");
const { stripVTControlCharacters } = require("node:util");

// No test asserts a time: what a busy machine takes long for is no failure.
const projects = {
  // A worker keeps the modules and plans of its files: a new one takes over before Node's heap is full.
  unit: ["--maxWorkers=100%", "--testTimeout=60000", "--workerIdleMemoryLimit=2GB"],
  e2e: ["--maxWorkers=2", `--testSequencer=${join(__dirname, "e2e/longest-first.js")}`],
  week: ["--runInBand"],
  shop: ["--runInBand"],
  long: ["--runInBand"],
};
const [only = "unit,e2e,week", ...further] = process.argv.slice(2);
// Jest takes an option that comes twice for a list.
const optionsOf = (project) =>
  projects[project].filter((option) => !further.some((other) => other.split("=")[0] === option.split("=")[0]));
const results = mkdtempSync(join(tmpdir(), "omega-results-"));
// In MiB. A plan makes many objects that are gone at its end: with Node's own 16, a fifth of its time goes into them.
const youngSpace = "--max-semi-space-size=128";
// No test uses the machine's Docker.
const ownBuilder = { OMEGA_BUILDER: "buildah", OMEGA_BUILDAH_DIR: join(results, "buildah") };
const times = [];
const failures = [];
let passed = 0;
let failed = 0;
for (const project of only.split(",")) {
  const file = join(results, `${project}.json`);
  const { signal, status } = spawnSync(
    process.execPath,
    [
      youngSpace,
      require.resolve("jest/bin/jest"),
      "--selectProjects",
      project,
      "--json",
      `--outputFile=${file}`,
      ...optionsOf(project),
      ...further,
    ],
    // The folder also has what the tests of one run share.
    { stdio: ["inherit", "ignore", "inherit"], env: { ...process.env, ...ownBuilder, OMEGA_TEST_FOLDER: results } },
  );
  if (!existsSync(file)) {
    console.log(`Jest ended before its tests did, with ${signal ?? `exit code ${status}`}.`);
    failed += 1;
    continue;
  }
  const { numPassedTests, numFailedTests, numFailedTestSuites, testResults } = JSON.parse(readFileSync(file, "utf8"));
  passed += numPassedTests;
  // A file that doesn't load has no tests that could fail.
  failed += Math.max(numFailedTests, numFailedTestSuites, status === 0 ? 0 : 1);
  for (const { name, startTime, endTime, status: result, assertionResults, message } of testResults) {
    const file = relative(__dirname, name);
    times.push([Math.max(0, endTime - startTime) / 1000, file]);
    const failed = assertionResults.filter(({ status }) => status === "failed").map(({ fullName }) => fullName);
    const outside = /Test suite failed to run\s+(.*)/.exec(stripVTControlCharacters(message))?.[1];
    if (outside !== undefined || failed.length === 0) failed.push(`outside its tests: ${outside ?? "no reason given"}`);
    if (result === "failed") failures.push(...failed.map((test) => `${file}: ${test}`));
  }
}
rmSync(results, { recursive: true });
times.sort(([one], [other]) => other - one);
for (const [seconds, name] of times) console.log(`${seconds.toFixed(1).padStart(7)} s  ${name}`);
for (const failure of failures) console.log(`failed: ${failure}`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
