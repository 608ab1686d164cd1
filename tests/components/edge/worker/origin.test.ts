import { Breaker } from "../../../../components/edge/worker/breaker";
import { askRegions } from "../../../../components/edge/worker/origin";

const timeouts = { regionMilliseconds: 1000, deadlineMilliseconds: 10_000 };
const regions = ["us-east", "eu-west", "ap-south", "ap-north"].map((name) => ({
  ...{ name, latitude: 0, longitude: 0 },
  origin: `https://${name}.test`,
}));
const request = { method: "GET", target: "/", headers: new Headers(), circuit: "/", body: null };
const newBreaker = () => new Breaker({ consecutiveFailures: 1, openSeconds: 30 });

type Behaviour = { after: number; status?: number };
const hangs: Behaviour = { after: Infinity };

/** Regions answer as said, those that aren't named like the first one. */
async function ask(behaviours: [Behaviour, ...Behaviour[]], breaker = newBreaker(), repeats = true, isWrite = false) {
  const asked: string[] = [];
  jest.spyOn(globalThis, "fetch").mockImplementation((url, init) => {
    const place = regions.findIndex(({ origin }) => String(url).startsWith(origin));
    const { after, status = 200 } = behaviours[place] ?? behaviours[0];
    asked.push(regions[place]?.name ?? "");
    return new Promise((resolve, reject) => {
      if (after !== Infinity) setTimeout(() => resolve(new Response("", { status })), after);
      init?.signal?.addEventListener("abort", () => reject(new Error("aborted")));
    });
  });
  const answer = askRegions({ ...request, isWrite }, regions, timeouts, breaker, repeats);
  await jest.advanceTimersByTimeAsync(timeouts.deadlineMilliseconds);
  const { answered, failed } = await answer;
  return { region: answered?.region, failed, asked };
}

beforeEach(() => jest.useFakeTimers());
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

test.each([4500, 9900])(
  "a service that takes %i ms everywhere answers, and no region is held to have failed",
  async (after) => {
    const breaker = newBreaker();
    expect(await ask([{ after }], breaker)).toMatchObject({ region: "us-east", failed: [] });
    expect(regions.filter(({ name }) => !breaker.admits(`${name} /`, "/", Date.now()))).toEqual([]);
  },
);

test("a region that hangs is overtaken by the next, and left out afterwards", async () => {
  const breaker = newBreaker();
  const first = await ask([hangs, { after: 100 }], breaker);
  expect(first).toEqual({ region: "eu-west", failed: ["us-east"], asked: ["us-east", "eu-west"] });
  expect((await ask([hangs, { after: 100 }], breaker)).asked).toEqual(["eu-west"]);
});

test("after a failure the next region gets the request at once, each one once", async () => {
  const down = { after: 10, status: 503 };
  const { region, failed, asked } = await ask([down, down, { after: 900 }, down]);
  expect([region, failed, asked]).toEqual(["ap-south", ["us-east", "eu-west"], ["us-east", "eu-west", "ap-south"]]);
  const names = regions.map(({ name }) => name);
  expect(await ask([down])).toEqual({ region: undefined, failed: names, asked: names });
});

test("what may not be repeated goes to one region, which has all of the time", async () => {
  expect(await ask([{ after: 9900 }], newBreaker(), false)).toEqual({
    region: "us-east",
    failed: [],
    asked: ["us-east"],
  });
  expect(await ask([hangs], newBreaker(), false)).toEqual({
    region: undefined,
    failed: ["us-east"],
    asked: ["us-east"],
  });
});

test("a write goes to the next region after a failure, but never because one is slow", async () => {
  const write = (...behaviours: [Behaviour, Behaviour]) => ask(behaviours, newBreaker(), true, true);
  expect((await write({ after: 9900 }, { after: 10 })).asked).toEqual(["us-east"]);
  expect((await write(hangs, { after: 10 })).asked).toEqual(["us-east"]);
  expect((await write({ after: 10, status: 503 }, { after: 10 })).region).toBe("eu-west");
});

test("slow reads don't open the circuit of writes", async () => {
  const breaker = newBreaker();
  await ask([{ after: 2000 }, { after: 10 }], breaker);
  expect((await ask([{ after: 2000 }, { after: 10 }], breaker, true, true)).region).toBe("us-east");
});
