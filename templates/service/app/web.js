// GET / lists the newest notes. POST / adds its body as a note, and needs API_TOKEN as a bearer token.
import { createHash, timingSafeEqual } from "node:crypto";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { database } from "./database.js";

const greeting = "Hello";

async function answer(request) {
  // Without the database: its outage shouldn't restart the pods.
  if (request.url === "/health") return [200, {}];
  if (request.url !== "/") return [404, { error: "not found" }];
  if (request.method !== "POST") {
    const { rows } = await database.query("select text, words from notes order by id desc limit 20");
    return [200, { greeting, notes: rows }];
  }
  if (!hasToken(request)) return [401, { error: "this needs API_TOKEN as a bearer token" }];
  const { rows } = await database.query("insert into notes (text) values ($1) returning id", [await text(request)]);
  return [201, rows[0]];
}

function hasToken({ headers: { authorization = "" } }) {
  const token = process.env.API_TOKEN;
  const digest = (value) => createHash("sha256").update(value).digest();
  return Boolean(token) && timingSafeEqual(digest(authorization), digest(`Bearer ${token}`));
}

const server = createServer(async (request, response) => {
  const [status, body] = await answer(request).catch((error) => {
    console.error(error.message);
    return [500, { error: "see the log" }];
  });
  if (!server.listening) response.setHeader("connection", "close");
  response.writeHead(status, { "content-type": "application/json" }).end(`${JSON.stringify(body)}\n`);
});
// Proxies must close idle connections first, or a request may meet one that is closing.
server.keepAliveTimeout = 0;
server.listen(8080, () => console.log("listening on port 8080"));

// Graceful shutdown: requests in flight get their answers.
process.once("SIGTERM", () => server.close(() => database.end()));
