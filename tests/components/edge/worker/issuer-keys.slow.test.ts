import { Tokens } from "../../../../components/edge/worker/tokens";
import { TokenIssuer } from "../../../../examples/shop/run/tokens";

// The clock moves only when a test moves it, so a request that waited for a hanging issuer would never end.

const name = "https://issuer.test";
const first = new TokenIssuer(name);
const second = new TokenIssuer(name);

let tokens: Tokens;
/** The Worker's fetches, each as the function that answers it. */
let fetches: ((response: Response) => void)[];
let background: Promise<unknown>[];

beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ["nextTick", "queueMicrotask", "setImmediate"] });
  jest.spyOn(console, "error").mockImplementation(() => undefined);
  jest.spyOn(globalThis, "fetch").mockImplementation(() => new Promise((resolve) => fetches.push(resolve)));
  fetches = [];
  background = [];
  tokens = new Tokens({ issuer: name, audiences: ["shop"], tenantClaim: "tenant", jwksUri: `${name}/keys` });
});

afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

async function verdict(signer: TokenIssuer, isPatient = false): Promise<string> {
  const demand = { waitUntil: (work: Promise<unknown>) => background.push(work), isPatient };
  const identity = await tokens.check(signer.sign({ aud: "shop" }), demand);
  if (identity === undefined) return "refused";
  return identity.isVerified ? "verified" : "unverified";
}

const pass = (seconds: number): Promise<void> => jest.advanceTimersByTimeAsync(1000 * seconds);

async function answerFetch(body: string, status = 200): Promise<void> {
  await pass(0);
  fetches.at(-1)?.(new Response(body, { status }));
  await background.at(-1);
}

async function warmUp(): Promise<void> {
  await Promise.all([verdict(first), answerFetch(first.jwks)]);
}

test("a new Worker's requests share one fetch, and only patient ones wait for a slow issuer", async () => {
  const hasty = verdict(first);
  const patient = verdict(first, true);
  await pass(2);
  expect(await hasty).toBe("unverified");
  expect(await verdict(first)).toBe("unverified");
  await answerFetch(first.jwks);
  expect(await patient).toBe("verified");
  expect(fetches).toHaveLength(1);
});

test.each([
  ["", 503],
  ["<html>", 200],
  ["{}", 200],
])("after the answer '%s' with %d nobody waits, and the keys count once they arrive", async (body, status) => {
  await Promise.all([verdict(first), answerFetch(body, status)]);
  await pass(6);
  expect(await verdict(first, true)).toBe("unverified");
  await answerFetch(first.jwks);
  expect(await verdict(first)).toBe("verified");
});

test("in an outage a warm Worker uses its keys without waiting, but not for ever", async () => {
  await warmUp();
  await pass(590);
  expect(await verdict(first)).toBe("verified");
  await answerFetch("", 503);
  expect(await verdict(second)).toBe("unverified");
  await pass(20);
  expect(await verdict(first)).toBe("unverified");
});

test("a withdrawn key ends although no token names a new one", async () => {
  await warmUp();
  await pass(61);
  await verdict(first);
  await answerFetch(second.jwks);
  expect(await verdict(first)).toBe("refused");
});

test("unknown keys don't flood the issuer, and a new one counts for the request that fetches it", async () => {
  await warmUp();
  expect(await verdict(second)).toBe("refused");
  expect(fetches).toHaveLength(1);
  await pass(6);
  const waiting = verdict(second);
  await answerFetch(second.jwks);
  expect(await waiting).toBe("verified");
});

test("a fetch that the runtime has ended silently is replaced", async () => {
  await Promise.all([verdict(first), pass(6)]);
  await warmUp();
  expect(await verdict(first)).toBe("verified");
});
