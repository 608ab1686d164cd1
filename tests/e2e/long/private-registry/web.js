const { createServer } = require("node:http");

process.on("SIGTERM", () => process.exit());
createServer((_, response) => response.end("pulled")).listen(8080);
