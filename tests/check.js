// Types, lint and format beside the unit tests, which leave cores idle while they load. What the first three report comes last.
const { spawn } = require("node:child_process");

// The compiler is a Go program. Beside the tests, its threads would only repeat each other's work.
const oneThread = { ...process.env, GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "2GiB" };

function run(script, options, ...argv) {
  const child = spawn("npm", ["run", "--silent", script, "--", ...argv], options);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream?.on("data", (text) => (output += text));
  return new Promise((resolve) => child.on("close", (code) => resolve({ script, code, output })));
}

async function staticChecks() {
  const options = { stdio: ["ignore", "pipe", "pipe"], env: oneThread };
  return [
    await run("quick-types", options, "--singleThreaded"),
    await run("quick-lint", options),
    await run("format", options),
  ];
}

void Promise.all([staticChecks(), run("unit", { stdio: "inherit" })]).then(([checks, unit]) => {
  const failed = checks.filter(({ code }) => code !== 0);
  for (const { script, output } of failed) console.log(`\n${output.trim()}\nnpm run ${script} failed`);
  process.exitCode = failed.length > 0 || unit.code !== 0 ? 1 : 0;
});
