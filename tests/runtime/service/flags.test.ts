import { answerOfrep } from "../../../components/flags/ofrep";
import { flagSet } from "../../../components/flags/flag-set";
import { connectFlags } from "../../../runtime/service/flags";
import { scopeOf, Servers } from "./fixture";

const servers = new Servers();
afterEach(async () => {
  jest.restoreAllMocks();
  await servers.stop();
});

/** How long the edge has, in the place of a clock. */
const patience = (signal: () => AbortSignal) => jest.spyOn(AbortSignal, "timeout").mockImplementation(signal);
const endless = () => new AbortController().signal;

const set = flagSet({ checkout: { tenants: { acme: "on" } } });

async function edge() {
  const seen = { requests: 0 };
  const url = await servers.start((message, response) => {
    seen.requests += 1;
    const chunks: Buffer[] = [];
    message.on("data", (chunk: Buffer) => chunks.push(chunk));
    message.on("end", () => {
      const headers = { "content-type": message.headers["content-type"] ?? "" };
      const request = new Request(`http://flags.test${message.url}`, {
        ...{ method: "POST", headers },
        body: Buffer.concat(chunks),
      });
      void answerOfrep(request, set).then(async (answer) => {
        response.writeHead(answer.status, Object.fromEntries(answer.headers));
        response.end(Buffer.from(await answer.arrayBuffer()));
      });
    });
  });
  return { seen, flags: await connectFlags(url, undefined) };
}

const acme = scopeOf({ tenant: "acme", user: "ann" });
const globex = scopeOf({ tenant: "globex", user: "ann" });

test("an answer is used again for a while, for the same tenant and user", async () => {
  jest.spyOn(Date, "now").mockReturnValue(Date.now());
  patience(endless);
  const { seen, flags } = await edge();
  for (let index = 0; index < 3; index += 1) {
    expect(await flags.value("checkout", false, acme)).toBe(true);
    expect(await flags.value("checkout", true, globex)).toBe(false);
    expect(await flags.value("unknown", "otherwise", acme)).toBe("otherwise");
  }
  expect(seen.requests).toBe(3);
});

test("an edge that hangs delays few requests, which get the last answer or the default", async () => {
  patience(endless);
  const { flags } = await edge();
  expect(await flags.value("checkout", false, acme)).toBe(true);
  const over = patience(() => AbortSignal.abort());
  over.mockClear();
  jest.spyOn(Date, "now").mockReturnValue(Date.now() + 60_000);
  for (let index = 0; index < 20; index += 1) {
    expect(await flags.value("checkout", false, acme)).toBe(true);
    expect(await flags.value("checkout", false, scopeOf({ user: `user-${index}` }))).toBe(false);
  }
  // Then the breaker is open.
  expect(over).toHaveBeenCalledTimes(5);
});
