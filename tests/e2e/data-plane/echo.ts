/** A service that records what it gets, and generated requests for it. */

import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import fc from "fast-check";

export interface Message {
  method: string;
  target: string;
  headers: IncomingHttpHeaders;
  /** In base64. */
  body: string;
}

const page = Buffer.from("Grüße ".repeat(200));

/** A request chooses one with its query parameter `answer`. */
const answers: Record<string, [status: number, headers: object, body?: Buffer]> = {
  page: [200, { "content-type": "text/html", etag: '"1"', "server-timing": "db;dur=1", "x-powered-by": "PHP" }, page],
  zipped: [200, { "content-type": "text/plain", "content-encoding": "gzip" }, gzipSync(page)],
  login: [
    303,
    { location: "../home?a=%20b", "set-cookie": ["a=1; HttpOnly", "b=2; Expires=Fri, 01 Jan 2100 00:00:00 GMT"] },
  ],
  away: [302, { location: "https://login.example.org/?next=%2F" }],
  part: [206, { "content-range": `bytes 0-9/${page.length}` }, page.subarray(0, 10)],
  unchanged: [304, { etag: '"1"' }],
  empty: [204, {}],
  challenge: [401, { "www-authenticate": 'Basic realm="git"' }, page],
  denied: [403, { server: "nginx" }, page],
  large: [413, { "content-type": "application/json" }, Buffer.from("{}")],
};

export const echoServer = (seen: Message[]): Server =>
  createServer({ keepAliveTimeout: 0 }, (request, response) => {
    const { method = "", url: target = "", headers } = request;
    void buffer(request).then((received) => {
      seen.push({ method, target, headers, body: received.toString("base64") });
      const [status, sent, body] = answers[/answer=(\w+)/.exec(target)?.[1] ?? ""] ?? [200, {}];
      response.writeHead(status, { ...sent }).end(body);
    });
  });

const segments = [
  "a",
  "A.txt",
  ".well-known",
  "a%20b",
  "%C3%A4",
  "%c3%a4",
  "50%25-off",
  "a+b",
  "@me",
  "a:b,c=d",
  "(1)",
  "%3F",
];
const fields = ["b=2", "a=1", "a=0", "q=a+b%26c", "list[]=1", "flag", "next=%2F..%2F", "utm_source=mail", "s=1;2"];

/** @param credentials values of `Authorization` */
export function ordinaryRequests(prefixes: string[], credentials: string[]): fc.Arbitrary<Message> {
  const headers = fc.record(
    {
      authorization: fc.constantFrom(...credentials),
      cookie: fc.constantFrom("a=1", 'a="b c"; d=e=='),
      range: fc.constantFrom("bytes=0-9", "bytes=-5, 20-"),
      "accept-encoding": fc.constantFrom("gzip", "gzip, br"),
      "accept-language": fc.constant("de, en;q=0.5"),
      "content-type": fc.constantFrom("application/json", "multipart/form-data; boundary=x"),
      "content-encoding": fc.constant("gzip"),
      "if-none-match": fc.constant('W/"0"'),
      origin: fc.constant("https://app.example.org"),
      "x-hub-signature": fc.constant("sha256=1a"),
      "x-http-method-override": fc.constant("PUT"),
      api_key: fc.constant("1"),
    },
    { requiredKeys: [] },
  );
  const parts = fc.record({
    method: fc.constantFrom("GET", "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "PROPFIND"),
    prefix: fc.constantFrom(...prefixes),
    path: fc.array(fc.constantFrom(...segments), { maxLength: 3 }),
    query: fc.array(fc.constantFrom(...fields), { maxLength: 3 }),
    answer: fc.constantFrom(...Object.keys(answers)),
    headers,
    body: fc.uint8Array({ maxLength: 2000, size: "max" }),
  });
  return parts.map(({ method, prefix, path, query, answer, body, ...rest }) => ({
    method,
    target: `${prefix}/${path.join("/")}?${[...query, `answer=${answer}`].join("&")}`,
    headers: rest.headers,
    body: ["GET", "HEAD"].includes(method) ? "" : Buffer.from(body).toString("base64"),
  }));
}
