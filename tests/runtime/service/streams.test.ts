import { once } from "node:events";
import http, { request as httpRequest } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { createService, type Listener, type Service } from "../../../runtime/service";
import { gate, settingsOf } from "./fixture";

const timeoutMilliseconds = 400;
let service: Service;
afterEach(() => service.stop());

/** A service with one place and no queue. */
async function start(listener: Listener, streamPaths?: Record<string, boolean>): Promise<string> {
  const settings = settingsOf({ accepts: { standard: { inFlight: 1, queued: 0, timeoutMilliseconds } }, streamPaths });
  const environment = { HOST: "127.0.0.1", OMEGA_SERVICE: JSON.stringify(settings) };
  service = await createService({ environment, log: () => undefined }).start(listener);
  return `http://127.0.0.1:${service.port}`;
}

const statusOf = async (url: string, init?: RequestInit): Promise<number> => (await fetch(url, init)).status;

test("long polls on a stream's route take no place and have no timeout, unlike the paths beside it", async () => {
  const news = gate();
  const streamPaths = { "/live": true, "/live/settings": false };
  const url = await start((_, response) => news.opened.then(() => response.end()), streamPaths);
  const polls = ["/live", "/live?since=1", "/live/rooms/1"].map((path) => statusOf(url + path));
  const others = [await statusOf(`${url}/lively`), await statusOf(`${url}/live/settings/1`)];
  news.open();
  expect(await Promise.all(polls)).toEqual([200, 200, 200]);
  expect(others).toEqual([504, 504]);
});

test.each([
  ["/answers", 200],
  ["/hangs", 504],
])("a slow upload to %s leaves its place to others, and its time counts from its end", async (path, status) => {
  const begun = gate();
  const url = await start(async (request, response) => {
    begun.open();
    await text(request);
    if (request.url !== "/hangs") response.end();
  });
  const upload = httpRequest(url + path, { method: "POST", agent: false });
  const answered = once(upload, "response");
  upload.write("first");
  await begun.opened;
  await sleep(2 * timeoutMilliseconds);
  expect(await statusOf(url)).toBe(200);
  upload.end("last");
  const [response] = await answered;
  expect(response.resume().statusCode).toBe(status);
  // The place was given back only once.
  const both = await Promise.all([statusOf(`${url}/hangs`), statusOf(`${url}/hangs`)]);
  expect(new Set(both)).toEqual(new Set([503, 504]));
});

test("an upload that the listener doesn't read has the usual timeout", async () => {
  const upload = httpRequest(await start(() => undefined), { method: "POST", agent: false });
  upload.write("first");
  const [response] = await once(upload, "response");
  upload.destroy();
  expect(response.statusCode).toBe(504);
});

test("it accepts the largest headers that a gateway can pass", async () => {
  const url = await start((_, response) => response.end());
  expect(await statusOf(url, { headers: { cookie: "x".repeat(96 * 1024) } })).toBe(200);
});

test("a higher --max-http-header-size still counts", async () => {
  const flag = jest.spyOn(http, "maxHeaderSize", "get").mockReturnValue(256 * 1024);
  const url = await start((_, response) => response.end()).finally(() => flag.mockRestore());
  expect(await statusOf(url, { headers: { cookie: "x".repeat(200 * 1024) } })).toBe(200);
});
