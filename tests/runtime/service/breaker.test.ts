import { Slots } from "../../../runtime/events/slots";
import { ServiceCalls } from "../../../runtime/service/calls";
import { CallerGoneError, ServiceError } from "../../../runtime/service/errors";
import type { CallSettings } from "../../../runtime/service/settings";
import { callTo, scopeOf } from "./fixture";

// On a simulated clock and network.

type Behaviour = (call: string) => { status?: number; after?: number };

const timeoutMilliseconds = 5_000;
const hangs = { after: 3_600_000 };
const endedByMesh = { status: 504, after: timeoutMilliseconds };

beforeEach(() => jest.useFakeTimers({ doNotFake: ["nextTick", "queueMicrotask"] }));
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

/** Lets the time of one call pass. */
async function ended<Value>(work: Promise<Value>): Promise<Value> {
  await jest.advanceTimersByTimeAsync(timeoutMilliseconds + 200);
  return work;
}

describe.each([false, true])("with adaptiveBreakers: %s", (isAdaptive) => {
  function dependency(behaviour: Behaviour, changes: Partial<CallSettings> = {}) {
    const sent = jest.spyOn(globalThis, "fetch").mockImplementation((url, init) => {
      const { status = 200, after = 1 } = behaviour(`${init?.method} ${(url as URL).pathname}`);
      return new Promise((resolve, reject) => {
        setTimeout(() => resolve(new Response(null, { status })), after);
        init?.signal?.addEventListener("abort", () => reject(init.signal?.reason));
      });
    });
    const settings = callTo(["http://catalog.test"], { inFlight: 10, queued: 50, timeoutMilliseconds, ...changes });
    const calls = new ServiceCalls("cart", [settings], isAdaptive);
    const fallbacks = [async () => new Response(null, { status: 203 })];
    const call = (line: string, scope = scopeOf()): Promise<string> => {
      const [method, path = ""] = line.split(" ");
      return calls.call(scope, "catalog", path, { method, fallbacks }).then(
        ({ status }) => (status === 203 ? "fallback" : "answer"),
        () => "aborted",
      );
    };
    const many = (length: number, line: string, scope = scopeOf()): Promise<string[]> =>
      Promise.all(Array.from({ length }, (_, id) => call(line.replace("{id}", String(id)), scope)));
    return { calls, call, many, sent };
  }

  test.each([
    ["GET /report?id={id}", { status: 500 }],
    ["GET /report/{id}", hangs],
    ["GET /products/broken", { status: 502 }],
    ["PUT /products/{id}", { status: 503 }],
  ])("failures of %s cost other calls nothing", async (broken, failure) => {
    const { calls, call, many } = dependency((line) => (line === "GET /products/1" ? {} : failure));
    await ended(many(6, broken));
    expect(await ended(call("GET /products/1"))).toBe("answer");
    expect(calls.failing).toEqual([]);
  });

  test.each([{ status: 500 }, hangs])("a dependency that is down (%j) gets no more calls", async (failure) => {
    const { calls, call, many, sent } = dependency(() => failure);
    await ended(many(5, "GET /products/{id}"));
    expect(await call("GET /products/new")).toBe("fallback");
    await ended(call("POST /prices"));
    expect(await call("DELETE /anything")).toBe("fallback");
    expect(sent).toHaveBeenCalledTimes(6);
    expect(calls.failing).toEqual(["catalog"]);
  });

  test.each([1, 2, 4, 10].flatMap((pool) => [1, 5, 20].map((failures) => [pool, failures])))(
    "steady calls to a dependency that hangs open the breaker, with a pool of %i and a threshold of %i",
    async (inFlight, consecutiveFailures) => {
      const breaker = { consecutiveFailures, ejectionSeconds: 30 };
      const { calls, call } = dependency(() => hangs, { inFlight, breaker });
      for (let count = 0; count < 80; count += 1) {
        void call("GET /products");
        await jest.advanceTimersByTimeAsync(timeoutMilliseconds / 20);
      }
      expect(calls.failing).toEqual(["catalog"]);
      expect(await call("GET /products")).toBe("fallback");
    },
  );

  test.each([
    [1, 100, "GET /products/{id}", hangs],
    [50, 100, "GET /products/{id}", hangs],
    [1, 5, "GET /products", endedByMesh],
    [4, 20, "POST /products/{id}", endedByMesh],
  ])(
    "also with a pool of %i and a threshold of %i, for %s: %j",
    async (inFlight, consecutiveFailures, line, failure) => {
      const breaker = { consecutiveFailures, ejectionSeconds: 60 };
      const { calls, call } = dependency(() => failure, { inFlight, breaker });
      for (let count = 0; count < 160; count += 1) {
        void call(line.replace("{id}", String(count)));
        await jest.advanceTimersByTimeAsync(timeoutMilliseconds / 20);
      }
      expect(calls.failing).toEqual(["catalog"]);
    },
  );

  test.each([
    ["GET", 503],
    ["POST", 500],
  ])("a framework that answers a failed %s itself finds the status %i", async (method, status) => {
    const { calls } = dependency(() => ({ status: 500 }));
    const scope = scopeOf({ request: { timeoutMilliseconds, mayHaveWritten: false } });
    const failure = calls.call(scope, "catalog", "/products", { method }).catch((error: unknown) => error);
    expect(await ended(failure)).toMatchObject({ status });
  });

  test("time in the caller's own queue isn't the dependency's failure", async () => {
    const { call, many } = dependency(() => ({ after: 3_000 }));
    await ended(many(20, "GET /products"));
    expect(await ended(call("GET /products"))).toBe("answer");
  });

  test.each([
    [100, []],
    [1_900, ["catalog"]],
  ])("requests of 2 s that end %i ms after their calls open the breakers of %j", async (left, failing) => {
    const { calls, many } = dependency(() => hangs);
    const abort = new AbortController();
    setTimeout(() => abort.abort(new ServiceError(504, "late")), left);
    const request = { timeoutMilliseconds: 2_000, mayHaveWritten: false };
    await ended(many(5, "GET /products", scopeOf({ signal: abort.signal, request })));
    expect(calls.failing).toEqual(failing);
  });

  test("a dependency that refuses a part of a burst and answers the rest stays in use", async () => {
    let count = 0;
    const { call, many } = dependency(() => (++count > 5 && count <= 10 ? { status: 503 } : { after: 300 }));
    await ended(many(10, "GET /products"));
    expect(await ended(call("GET /products"))).toBe("answer");
  });

  test("a caller who leaves the queue doesn't hold up those behind", async () => {
    const { call } = dependency(() => ({ after: 100 }), { inFlight: 1 });
    const abort = new AbortController();
    const all = [call("GET /"), call("GET /", scopeOf({ signal: abort.signal })), call("GET /")];
    abort.abort(new CallerGoneError());
    expect(await ended(Promise.all(all))).toEqual(["answer", "aborted", "answer"]);
  });

  test("a caller who leaves just as its turn comes passes the slot on", async () => {
    const { call } = dependency(() => ({ after: 100 }), { inFlight: 1 });
    const abort = new AbortController();
    const { release } = Slots.prototype;
    jest.spyOn(Slots.prototype, "release").mockImplementationOnce(function (this: Slots) {
      release.call(this);
      abort.abort(new CallerGoneError());
    });
    const all = [call("GET /"), call("GET /", scopeOf({ signal: abort.signal })), call("GET /")];
    expect(await ended(Promise.all(all))).toEqual(["answer", "aborted", "answer"]);
  });

  test.each([
    ["GET", false],
    ["head", false],
    ["POST", true],
    ["DELETE", true],
  ])("after a failed %s the request may have written: %p", async (method, mayHaveWritten) => {
    const { call } = dependency(() => ({ status: 500 }));
    const request = { timeoutMilliseconds, mayHaveWritten: false };
    await ended(call(`${method} /`, scopeOf({ request })));
    expect(request.mayHaveWritten).toBe(mayHaveWritten);
  });
});
