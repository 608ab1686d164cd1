// Ends the process if Node is too old. Any Node must be able to read this file.
const least = require("../package.json").engines.node.replace(">=", "");

if (process.versions.node.localeCompare(least, "en", { numeric: true }) < 0) {
  console.error(`This is Node ${process.versions.node}, and omega-platform needs ${least} or later.`);
  console.error("Install Node 24: https://nodejs.org/en/download");
  process.exit(1);
}
