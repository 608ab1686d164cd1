/** Tenants on four plans with names of their own: one stack file's Worker in workerd, and its rate limits in real Envoy. */

import { type Miniflare, Response } from "miniflare";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { TokenIssuer } from "../../../examples/shop/run/tokens";
import { startWorker } from "../../../examples/shop/run/worker";
import { type Update, updateOf } from "../../components/builder/next-update";
import type { MeshObject } from "../../harness/mesh/mesh";
import { host, planSections, rates, tenants } from "../../stacks/tenancy/plans";
import { GatewayFixture, gatewayNamespace, type GatewayReplica } from "../data-plane/gateway-fixture";
import { limiterAmong, limiterWorkloads, type Restartable, startLimiter, startStore } from "../data-plane/limiter";

jest.setTimeout(600_000);

const tokens = new TokenIssuer("https://id.plans.example");
const authentication = { issuer: tokens.name, audiences: ["api"], jwks: tokens.jwks };
const tokenOf = (tenant: string, tier: string): string => tokens.sign({ aud: "api", tenant, tier });
const plans = Object.entries(rates);

/** Three requests past the rate. */
const statusesFor = (rate: number): number[] => [...Array<number>(rate).fill(200), 429, 429, 429];

/** Both limiters count by the clock's minutes, so the requests begin early in one. */
async function inOneMinute<Answer>(count: number, send: () => Promise<Answer>): Promise<Answer[]> {
  await waitFor("the next minute", async () => new Date().getSeconds() < 45, 60);
  const answers: Answer[] = [];
  while (answers.length < count) answers.push(await send());
  return answers;
}

let update: Update;
beforeAll(async () => {
  update = await updateOf(planSections(authentication));
});

describe("at the edge", () => {
  let worker: Miniflare;
  beforeAll(async () => {
    worker = await startWorker(
      update.resources,
      undefined,
      async ({ headers }) => new Response(headers.get("x-omega-edge-tier")),
    );
  });
  afterAll(() => worker.dispose());

  test.each(plans)("a tenant on %s gets %d requests a minute", async (tier, rate) => {
    const { id } = tenants.find((tenant) => tenant.tier === tier)!;
    const headers = { authorization: `Bearer ${tokenOf(id, tier)}` };
    const expected = statusesFor(rate);
    const answers = await inOneMinute(expected.length, async () => {
      const answer = await worker.dispatchFetch(`https://${host}/`, { headers });
      return { status: answer.status, text: await answer.text() };
    });
    expect(answers[0]?.text).toBe(tier);
    expect(answers.map(({ status }) => status)).toEqual(expected);
  });
});

describe("at the gateway", () => {
  const fixture = new GatewayFixture();
  const running: Restartable[] = [];
  let gateway: GatewayReplica;

  beforeAll(async () => {
    const { mesh } = fixture;
    await fixture.start(["api"]);
    const planned = update.resources.filter(
      ({ urn, isComponent }) => !isComponent && /:(RateLimiter|CounterStore)\$/.test(urn),
    );
    const objects = limiterAmong(planned.map(({ props }) => props as unknown as MeshObject));
    const storePort = await freePort();
    running.push(await startStore(mesh, objects, storePort));
    const { replica, port } = await startLimiter(mesh, objects, storePort);
    running.push(replica);
    mesh.apply([...objects.mesh, limiterWorkloads(gatewayNamespace, [port])]);
    const routes = [{ name: "api", path: "/", backends: [{ service: "api" }] }];
    gateway = await fixture.gateway("gateway", { hosts: [host], routes, authentication });
  });
  afterAll(async () => {
    await Promise.all(running.map((each) => each.stop()));
    await fixture.stop();
  });

  // The stack has no tier enterprise, so that one gets the lowest rate.
  test.each<[string, number]>([...plans, ["enterprise", rates.hobby]])(
    "a tenant on %s gets %d requests a minute",
    async (tier, rate) => {
      const expected = statusesFor(rate);
      let statuses: number[] = [];
      let tries = 0;
      // A request passes if the limiter is late, as on a busy machine. Then a new tenant tries again.
      const isDecided = async (): Promise<boolean> => {
        tries += 1;
        const token = tokenOf(`tenant-${rate}-${tries}`, tier);
        const answers = await inOneMinute(expected.length, () => gateway.client.send({ path: "/", token }));
        statuses = answers.map(({ status }) => status);
        return answers.every(({ headers }) => "x-ratelimit-limit" in headers);
      };
      await waitFor("the limiter to decide all requests", isDecided, 120);
      expect(statuses).toEqual(expected);
    },
  );
});
