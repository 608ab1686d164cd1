import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { moduleFile } from "../edge/module-stack";
import { Bed } from "./bed";
import { type Front, OidcIssuer, signingKey } from "./oidc-issuer";
import { plan, type Planned, service, stack, tenant } from "./stacks";

// istiod and the Worker fetch a real provider's keys, each at its planned interval. The tests run in their order.

jest.setTimeout(600_000);

const folder = mkdtempSync(join(tmpdir(), "omega-oidc-"));
const bed = new Bed();
const provider = new OidcIssuer(folder);
const oldKey = signingKey("old");
const newKey = signingKey("new");
const measured: string[] = [];

let planned: Planned;
let ofIstiod: Front;
let ofWorker: Front;

function planWith(jwksUri: string): Promise<Planned> {
  const dev = stack({
    gateway: { authentication: { issuer: provider.name, audiences: ["books"], jwksUri } },
    tenants: [tenant("acme"), tenant("paused", { suspended: true })],
    services: [service("order", [{ path: "/orders" }])],
    edge: { modules: [{ path: "/module", file: resolve(moduleFile("caller")) }] },
  });
  return plan({ dev });
}

function istiodVariables({ resources }: Planned): Record<string, string> {
  const release = resources.find(({ name }) => name === "mesh-istiod");
  const values = release?.props.values as { pilot: { env: Record<string, string> } };
  return values.pilot.env;
}

beforeAll(async () => {
  await provider.run([oldKey]);
  // istiod reads its roots when it starts, which is before the bed has an authority.
  ofIstiod = await provider.front(new CertificateAuthority(folder).issue("IP:127.0.0.1"));
  const keysHost = `127.0.0.1:${ofIstiod.port}`;
  planned = await planWith(`https://${keysHost}/jwks`);
  bed.mesh.istiodVariables = { ...istiodVariables(planned), SSL_CERT_FILE: join(folder, "ca.crt") };
  await bed.start();
  ofWorker = await provider.front(bed.certificate);
  bed.others[keysHost] = ofWorker.port;
  await bed.deploy(planned);
});

afterAll(async () => {
  console.log(measured.join("\n"));
  await provider.remove();
  await bed.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** By who verifies the token. */
const ways = {
  both: { path: "/orders", direct: false },
  gateway: { path: "/orders", direct: true },
  worker: { path: "/module", direct: false },
};
type Way = keyof typeof ways;

async function statusAt(way: Way, token: string): Promise<number> {
  const { path, direct } = ways[way];
  // An open connection keeps the gateway's earlier keys while it drains.
  const answer = await bed.ask(path, { token, direct, headers: { connection: "close" } });
  return answer.status;
}

async function untilEverywhere(event: string, token: string, status: number): Promise<void> {
  const start = Date.now();
  async function untilAt(way: Way): Promise<void> {
    while ((await statusAt(way, token)) !== status) await sleep(500);
    measured.push(`${event}, ${way}: ${Date.now() - start} ms`);
  }
  await Promise.all([untilAt("both"), untilAt("gateway"), untilAt("worker")]);
}

/** A request that waited for a fetch to end would leave the next one to start its own. */
async function expectUndelayed(event: string, tokens: string[]): Promise<void> {
  const before = ofWorker.fetches;
  const milliseconds: number[] = [];
  for (const token of tokens) {
    const start = Date.now();
    expect(await statusAt("both", token)).toBe(200);
    milliseconds.push(Date.now() - start);
  }
  const fetches = ofWorker.fetches - before;
  const [first, ...others] = milliseconds;
  measured.push(`${event}: first ${first} ms, others at most ${Math.max(...others)} ms, ${fetches} fetches`);
  expect(fetches).toBeLessThan(tokens.length / 2);
}

test("the provider's token reaches the service as its user and tenant", async () => {
  const { seen } = await bed.ask("/orders", { token: await provider.token() });
  expect(seen?.headers).toMatchObject({ "x-omega-user": "acme", "x-omega-tenant": "acme" });
});

test("in a rotation both keys count, until the old one is withdrawn", async () => {
  const older = await provider.token();
  await provider.run([newKey, oldKey]);
  const newer = await provider.token();
  await untilEverywhere("a new key counts", newer, 200);
  expect(await statusAt("both", older)).toBe(200);
  await provider.run([newKey]);
  await untilEverywhere("a withdrawn key ends", older, 401);
  expect(await statusAt("both", newer)).toBe(200);
});

test.each(["hangs", "is stopped"])("while the provider %s, valid tokens pass without a fetch each", async (state) => {
  const tokens = await Promise.all(Array.from({ length: 30 }, () => provider.token()));
  const valid = await provider.token();
  const suspended = await provider.token("paused");
  const forged = valid.slice(0, valid.lastIndexOf(".")) + suspended.slice(suspended.lastIndexOf("."));
  const before = { istiod: ofIstiod.fetches, worker: ofWorker.fetches };
  if (state === "hangs") provider.hangs = true;
  else await provider.stop();

  // Both must have met the outage. A token that the Worker remembers wouldn't make it fetch.
  while (ofIstiod.fetches === before.istiod || ofWorker.fetches === before.worker) {
    expect(await statusAt("worker", forged)).toBe(401);
    await sleep(500);
  }
  await expectUndelayed(`the provider ${state}, warm Worker`, tokens);
  expect(await statusAt("worker", valid)).toBe(200);

  await bed.startEdge(planned.resources);
  await expectUndelayed(`the provider ${state}, new Worker`, tokens);
  expect(await statusAt("both", forged)).toBe(401);
  expect(await statusAt("both", suspended)).toBe(403);
  expect(await statusAt("worker", valid)).toBe(503);

  await provider.run([newKey]);
  provider.hangs = false;
  await untilEverywhere("the provider is back", valid, 200);
});
