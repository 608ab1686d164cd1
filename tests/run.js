// Runs tests: `node tests/run.js <names, with commas between them> [options for jest]`. A name is a project of jest.config.js, or a
// part or level of parts.ts. Ends with the slowest files, the skipped tests, the failed ones with their reasons, and one line that
// counts all tests. A project or part that runs no test fails.
const { spawnSync } = require("node:child_process");
const { existsSync, mkdtempSync, readFileSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join, relative } = require("node:path");
const typescript = require("tsx/cjs/api");

const { failureLines } = typescript.require("./failure-lines", __filename);

const quiet = `--reporters=${join(__dirname, "failure-reporter.js")}`;
// A worker keeps the modules of its files: a new one takes over before Node's heap is full.
const unit = [quiet, "--maxWorkers=100%", "--workerIdleMemoryLimit=2GB"];
const projects = { unit, slow: unit, thorough: unit, e2e: ["--maxWorkers=2"] };
// In MiB. A plan makes many objects that are gone at its end: with Node's own 16, a fifth of its time goes into them.
const youngSpace = "--max-semi-space-size=128";
// With a worker on each core, the threads of V8's compiler and collector take a third of the time. These flags give them less to do.
const fewerThreads = ["--no-turbo-inlining", "--single-threaded-gc"];
// The loaded SDKs make each full collection expensive. These flags put off the first one, and keep the compiled code through all.
const fewerCollections = ["--initial-old-space-size=1500", "--no-memory-reducer", "--no-flush-bytecode"];
const slowestShown = 10;

const [names = "unit,slow,engines,hello", ...further] = process.argv.slice(2);
const runs = names.split(",").flatMap(runsOf);
// Jest reports the tests that such a filter leaves out as skipped.
const filtersTitles = further.some((option) => /^(-t|--testNamePattern)(=|$)/.test(option));
const times = [];
const durations = [];
const failures = [];
const skips = [];
let passed = 0;
let failed = 0;

function runsOf(name) {
  if (Object.hasOwn(projects, name)) return [{ name, project: name, options: projects[name] }];
  const { ciParts, longParts, levels, filesOf } = typescript.require("./parts", __filename);
  if (name === "long") return runsOf("release");
  if (Object.hasOwn(levels, name)) return levels[name].flatMap(runsOf);
  const part = new Map(Object.entries({ ...ciParts, ...longParts })).get(name);
  if (part === undefined)
    refuse(`There is no part "${name}". The long parts are: ${Object.keys(longParts).join(", ")}.`);
  // Jest would add the path to the part's files.
  if (further[0]?.startsWith("-") === false)
    refuse(`A part runs whole. For some files: node tests/run.js e2e ${further[0]}`);
  const options = [
    ...(part.isSerial ? ["--runInBand"] : projects.e2e),
    `--testSequencer=${join(__dirname, "e2e/in-order.js")}`,
    "--runTestsByPath",
    ...filesOf(part).map((file) => join(__dirname, "e2e", `${file}.test.ts`)),
  ];
  return [{ name, project: "e2e", options, variables: part.variables, isIsolated: part.isIsolated, isPart: true }];
}

function refuse(message) {
  console.error(message);
  process.exit(1);
}

function timed(name, work) {
  const started = Date.now();
  const result = work();
  durations.push(`${name} ${((Date.now() - started) / 60_000).toFixed(1)} min`);
  return result;
}

/** @param folder gets the results, and has what the tests share */
function jest({ name, project, options, variables, isIsolated }, folder) {
  const file = join(folder, `${name}.json`);
  // Jest takes an option that comes twice for a list.
  const own = options.filter((option) => !further.some((other) => other.split("=")[0] === option.split("=")[0]));
  const argv = ["--selectProjects", project, "--json", `--outputFile=${file}`, ...own, ...further];
  // No test uses the machine's Docker.
  const ownBuilder = { OMEGA_BUILDER: "buildah", OMEGA_BUILDAH_DIR: join(folder, "buildah") };
  const flags = project === "e2e" ? [youngSpace] : [youngSpace, ...fewerThreads, ...fewerCollections];
  const isolation = isIsolated && process.getuid() === 0 ? ["sh", join(__dirname, "isolated.sh")] : [];
  const [command, ...args] = [...isolation, process.execPath, ...flags, require.resolve("jest/bin/jest"), ...argv];
  const { signal, status } = spawnSync(command, args, {
    stdio: ["inherit", "ignore", "inherit"],
    env: { ...process.env, ...ownBuilder, ...variables, OMEGA_TEST_FOLDER: folder },
  });
  if (existsSync(file)) return count(name, JSON.parse(readFileSync(file, "utf8")), status);
  failures.push(`${name}: jest ended before its tests did, with ${signal ?? `exit code ${status}`}`);
  failed += 1;
}

function count(run, { numPassedTests, numFailedTests, numFailedTestSuites, testResults }, exitCode) {
  passed += numPassedTests;
  // A file that doesn't load has no tests that could fail.
  failed += Math.max(numFailedTests, numFailedTestSuites, exitCode === 0 ? 0 : 1);
  if (exitCode === 0 && numPassedTests === 0) {
    const advice = filtersTitles ? "Check the pattern of titles" : "The skipped tests say what this machine lacks";
    failures.push(`${run}: no test ran. ${advice}`);
    failed += 1;
  }
  for (const result of testResults) {
    const { name, startTime, endTime, assertionResults } = result;
    const file = relative(__dirname, name);
    times.push([Math.max(0, endTime - startTime) / 1000, file]);
    const notRun = assertionResults.filter(({ status }) => status !== "passed" && status !== "failed");
    skips.push(...notRun.map(({ fullName }) => `${file}: ${fullName}`));
    failures.push(...failureLines(result).map((line) => `${file}: ${line}`));
  }
}

const parts = runs.filter(({ isPart }) => isPart).map(({ name }) => name);
if (parts.length > 0) {
  const argv = ["--require", require.resolve("tsx/cjs"), join(__dirname, "tools.ts"), ...parts];
  if (timed("tools", () => spawnSync(process.execPath, argv, { stdio: "inherit" })).status !== 0) process.exit(1);
}
const folder = mkdtempSync(join(tmpdir(), "omega-results-"));
for (const run of runs) timed(run.name, () => jest(run, folder));
rmSync(folder, { recursive: true });
times.sort(([one], [other]) => other - one);
for (const [seconds, name] of times.slice(0, slowestShown)) console.log(`${seconds.toFixed(1).padStart(7)} s  ${name}`);
console.log(`Time: ${durations.join(", ")}`);
if (!filtersTitles) for (const skip of skips) console.log(`skipped: ${skip}`);
for (const failure of failures) console.log(`failed: ${failure}`);
console.log(`${passed} passed, ${failed} failed, ${skips.length} skipped`);
process.exitCode = failed === 0 ? 0 : 1;
