// Asks the agent of Pod Identity for credentials on behalf of an old AWS SDK in the same pod.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";

// EKS sets the first two variables.
const agent = process.env.AWS_CONTAINER_CREDENTIALS_FULL_URI;
const tokenFile = process.env.AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE;
const port = Number(process.env.PORT);
const timeoutMilliseconds = 10_000;

async function askAgent() {
  if (agent === undefined) throw new Error("The pod started before it had an IAM role. Delete the pod.");
  // The kubelet rotates the token.
  const authorization = await readFile(tokenFile, "utf8");
  const answer = await fetch(agent, { headers: { authorization }, signal: AbortSignal.timeout(timeoutMilliseconds) });
  const body = await answer.text();
  if (!answer.ok) throw new Error(`The agent of Pod Identity answers ${answer.status}: ${body}`);
  return body;
}

const server = createServer((_, response) => {
  response.setHeader("content-type", "application/json");
  askAgent().then(
    (credentials) => response.end(credentials),
    ({ message }) => response.writeHead(502).end(JSON.stringify({ code: "PodIdentityFailed", message })),
  );
});
server.listen(port, "127.0.0.1");

// A container's first process has no default handlers for signals.
process.on("SIGTERM", () => process.exit());
