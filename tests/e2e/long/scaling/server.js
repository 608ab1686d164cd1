// Answers with its pod's name. A request to /slow ends only 70 seconds after SIGTERM, which the usual grace period wouldn't allow.
const { createServer } = require("node:http");
const { hostname } = require("node:os");

const slow = [];
// At first it answers every path, /metrics too, as a single-page application does.
let hasMetricsPage = true;

const server = createServer((request, response) => {
  if (request.url === "/slow") {
    console.log("holding a request");
    slow.push(response);
  } else if (request.url === "/remove-metrics-page") {
    hasMetricsPage = false;
    response.end();
  } else if (request.url === "/metrics" && !hasMetricsPage) {
    response.writeHead(404).end();
  } else {
    response.end(hostname());
  }
});

function answerAll() {
  for (const response of slow) response.end(hostname());
}

server.listen(8080);
process.on("SIGTERM", () => {
  server.close();
  setTimeout(answerAll, 70_000);
});
