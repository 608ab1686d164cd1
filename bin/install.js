// Installs a clone's packages, or ends the process.
const { spawnSync } = require("node:child_process");
const { join } = require("node:path");

console.error("Installing packages: npm ci");
// Standard output is the command's own.
const { error, status } = spawnSync("npm", ["ci", "--include=dev", "--loglevel=error"], {
  cwd: join(__dirname, ".."),
  stdio: [0, 2, 2],
});
if (error !== undefined) console.error("npm is not on PATH. It comes with Node: https://nodejs.org/en/download");
if (status !== 0) process.exit(1);
