import { succeeded } from "../support";
import { eventually } from "../week/project";
import { asksForSecondUpdate, type Harm, type ObservedUpdate, RunningStack } from "./update-order/running-stack";
import type { Service, Services } from "./update-order/stack-file";

// An update never takes away what the running release needs. Each update here runs under traffic through the gateway.
// Real: Pulumi, pods, NetworkPolicies, Istio and Kafka. Emulated: Strimzi's operators and Pulumi's Kubernetes provider.

jest.setTimeout(1_800_000);

const web: Service = { release: "2", path: "/", calls: ["ledger"] };
const till: Service = { release: "2", path: "/till", publishes: ["sale.made", "refund.made", "receipt.made"] };
const ledger: Service = { release: "2", path: "/ledger", consumes: ["sale.made", "refund.made"] };
const notes: Service = { release: "2", path: "/notes", publishes: ["sale.made"] };
const api: Service = { release: "2", path: "/api" };

// Each test begins with the stack that the one before it ends with, which saves an update.
const first: Services = {
  web: { ...web, release: "1" },
  till: { ...till, release: "1" },
  ledger: { ...ledger, release: "1" },
  notes: { ...notes, release: "1" },
};
const released: Services = { web, till, ledger, notes };
const withApi: Services = { ...released, api };
const renamed: Services = { web, till, ledger, api, memos: notes };
const withFewerEvents = (release: Service["release"]): Services => ({
  ...renamed,
  till: { ...till, release, publishes: ["sale.made", "refund.made"] },
  ledger: { ...ledger, release, consumes: ["sale.made"] },
});
const narrowed: Services = withFewerEvents("3");
const withoutCall: Services = { ...narrowed, web: { ...web, release: "3", calls: [] } };
const withoutKafka: Services = { ...withoutCall, memos: { ...notes, release: "3", publishes: [] } };

const stack = new RunningStack();

beforeAll(() => stack.create(first));
afterAll(() => stack.remove());

const noHarm: Harm = { failedRequests: {}, crashedPods: {} };

function expectNoHarm({ failedRequests, crashedPods }: ObservedUpdate): void {
  expect({ failedRequests, crashedPods }).toEqual(noHarm);
}

function expectHarmlessSuccess(update: ObservedUpdate): void {
  if (update.code !== 0) throw new Error(update.output);
  expectNoHarm(update);
}

/** The update must fail for the service's pods, and not for a mistake in the stack file. */
function expectHarmlessFailure(update: ObservedUpdate, service: RegExp): void {
  expect(update.code).not.toBe(0);
  expect(update.output).toMatch(new RegExp(`failed Deployment .*(${service.source})`));
  expectNoHarm(update);
}

/** The first update keeps a service's rights and says so. The second revokes them, and leaves nothing to do. */
async function expectRevocationInTwoUpdates(services: Services, service: string): Promise<void> {
  expect(await stack.grantedTo(service)).toEqual(["sales"]);
  const keeping = await stack.updateAsUser(services);
  expectHarmlessSuccess(keeping);
  expect(asksForSecondUpdate(keeping)).toBe(true);

  const revoking = await stack.updateAsUser(services);
  expectHarmlessSuccess(revoking);
  expect(asksForSecondUpdate(revoking)).toBe(false);
  expect(await stack.grantedTo(service)).toEqual([]);
  await succeeded(stack.previewWithoutChanges());
}

test("each service gets a new image", async () => {
  await stack.restore(first);
  expectHarmlessSuccess(await stack.update(released));
  for (const [service, { path }] of Object.entries(released)) {
    expect(await stack.ask(path)).toMatchObject({ service, release: "2" });
  }
});

test("a new service takes over a path only when its pods serve", async () => {
  await stack.restore(released);
  expectHarmlessFailure(await stack.update({ ...released, api: { ...api, release: "crashing" } }), /api/);
  expect(await stack.ask("/api")).toMatchObject({ service: "web" });

  expectHarmlessSuccess(await stack.update(withApi));
  expect(await stack.ask("/api")).toMatchObject({ service: "api" });
});

test("a routed publisher is renamed", async () => {
  await stack.restore(withApi);
  await expectRevocationInTwoUpdates(renamed, "notes");
  expect(await stack.ask("/notes")).toMatchObject({ service: "memos" });
});

test("old pods keep consuming and publishing what a crashing release would give up", async () => {
  await stack.restore(renamed);
  expectHarmlessFailure(await stack.update(withFewerEvents("crashing")), /till|ledger/);

  const refunds = async (): Promise<number> => (await stack.ask("/ledger")).handled["refund.made"] ?? 0;
  const before = await refunds();
  expect(await stack.ask("/till")).toMatchObject({ release: "2" });
  await eventually("a further refund in the old ledger", async () => (await refunds()) > before);
});

test("one update with a good release revokes a subscription and a topic", async () => {
  await stack.restore(renamed);
  expect(await stack.grantedTo("till")).toEqual(["receipts", "refunds", "sales"]);
  expect(await stack.grantedTo("ledger")).toContain("refunds");
  expectHarmlessSuccess(await stack.update(narrowed));

  expect(await stack.grantedTo("till")).toEqual(["refunds", "sales"]);
  const ofLedger = await stack.grantedTo("ledger");
  expect(ofLedger).toContain("sales");
  expect(ofLedger.filter((name) => name.includes("refunds"))).toEqual([]);
});

test("a call is refused after the release that made it has gone", async () => {
  await stack.restore(narrowed);
  expect(await stack.call("web", "ledger")).toBe("200");
  expectHarmlessSuccess(await stack.update(withoutCall));
  expect(await stack.call("web", "ledger")).toMatch(/^(403|502|no connection)$/);
});

test("a service stops using Kafka", async () => {
  await stack.restore(withoutCall);
  await expectRevocationInTwoUpdates(withoutKafka, "memos");
  expect(await stack.ask("/notes")).toMatchObject({ service: "memos", release: "3" });
});
