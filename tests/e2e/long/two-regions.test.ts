import { setTimeout as sleep } from "node:timers/promises";
import type { Assessment } from "../../../cli/assess/assessment";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { provideTools } from "../../harness/tools";
import { Bed } from "./two-regions/bed";
import { latencies, rateOf, type Round, round } from "./two-regions/benchmark";
import { checksums, faultsIn } from "./two-regions/books";
import type { DataCentre } from "./two-regions/edge";
import { roundTripMilliseconds } from "./two-regions/link";
import { Load } from "./two-regions/load";
import { addProducts, buyCup, merchant, PriceWatch, type Purchase } from "./two-regions/prices";
import { Project } from "./two-regions/project";
import { blocksUnder, Terminal } from "./two-regions/runbook";
import { Site, toolNames } from "./two-regions/site";
import { type Receipts, Visitor, withCart } from "./two-regions/visitor";

// The shop's services run as processes with production's variables, on real PostgreSQL with streaming standbys, Kafka, MirrorMaker
// 2, Redis and workerd. docs/reference/untested.md lists the stand-ins for AWS, the gateway and the network.

jest.setTimeout(900_000);

const cups = [{ productId: "cup", quantity: 1 }];
/** The saga's consumers from last to first, each with the rows whose events it gets. */
const consumers = { shipping: "payments", payment: "reservations", inventory: "orders" } as const;
const receipts: Receipts = new Map();
let site: Site;
let bed: Bed;
let terminal: Terminal;
let load: Load | undefined;
/** Orders a second of ten far callers. */
let farRate = NaN;
/** Milliseconds of a far order. */
const farLatency = { whole: NaN, forwarded: NaN };

const report = (line: string) => process.stderr.write(`${line}\n`);
const customer = (centre: DataCentre, items = cups) => withCart(new Visitor(centre, receipts), items);
const customers = (centre: DataCentre, count: number) =>
  Promise.all(Array.from({ length: count }, () => customer(centre)));
const isEdgeDeadLetter = (id: string) => bed.centres.some(({ deadLetters }) => deadLetters.has(id));
const withStatus = (all: Receipts, ...statuses: number[]) =>
  [...all].filter(([, status]) => statuses.includes(status)).map(([id]) => id);

/** Waits until the list is empty. A failure shows what is left. */
async function expectNone(list: () => Promise<string[]>, seconds = 180): Promise<void> {
  const deadline = Date.now() + 1_000 * seconds;
  let left = await list();
  while (left.length > 0 && Date.now() < deadline) {
    await sleep(500);
    left = await list();
  }
  expect(left).toEqual([]);
}

const expectSettled = () => expectNone(async () => faultsIn(await bed.books()));

/** Orders a second. The consumers pause meanwhile: no caller waits for them, and in production they have cores of their own. */
async function placingRate(visitors: readonly Visitor[]): Promise<number> {
  const signal = (name: "SIGSTOP" | "SIGCONT") => {
    for (const region of bed.regions) for (const service of Object.keys(consumers)) region.signal(service, name);
  };
  signal("SIGSTOP");
  return rateOf([await round(visitors, 6).finally(() => signal("SIGCONT"))]);
}

beforeAll(async () => {
  site = new Site(await provideTools(toolNames));
  bed = new Bed(site);
  bed.project.set(["omega:servicePatches", "catalog", "configuration"], { MERCHANTS: merchant });
  await bed.start();
  terminal = await new Terminal(bed).open();
});

afterEach(() => load?.stop());

afterAll(async () => {
  await site.stop();
});

describe("a new price", () => {
  let watch: PriceWatch;

  beforeAll(async () => {
    watch = new PriceWatch(bed, ["cup", ...(await addProducts(bed, 19))]);
  });

  afterAll(() => watch.stop());

  const untilCopiesLast = () => waitFor("lasting copies", async () => watch.hasLastingCopies, 300);

  test("is a merchant's to set", async () => {
    expect(await new Visitor(bed.far, receipts).changePrice("cup", 1)).toMatchObject({ status: 403 });
  });

  test("shows in each tier and never changes back, 100 times, and nobody pays a price that they haven't seen", async () => {
    const buyer = new Visitor(bed.far, receipts);
    const purchases: Purchase[] = [];
    const buyUntilSettled = async (): Promise<boolean> => {
      purchases.push(await buyCup(bed.far, buyer));
      await sleep(1_000);
      return watch.isSettled;
    };
    for (const amountMinor of [1_000, 1_050, 1_100, 1_150, 1_200]) {
      await untilCopiesLast();
      await Promise.all([watch.raiseAll(amountMinor), waitFor("the new prices", buyUntilSettled, 300)]);
      await waitFor("the last price", async () => watch.isSettled, 300);
    }
    await untilCopiesLast();

    for (const place of watch.places) {
      const times = watch.changes.map(({ seconds }) => seconds.get(place) ?? NaN).sort((one, other) => one - other);
      report(`A new price, ${place}: median ${times[50]?.toFixed(1)} s, at most ${times.at(-1)?.toFixed(1)} s`);
    }
    const quick = watch.changes.filter(({ seconds }) => Math.max(...seconds.values()) <= 30);
    const accepted = purchases.filter(({ charged }) => charged !== undefined);
    report(
      `Everywhere within 30 s: ${quick.length} of ${watch.changes.length}, by ${bed.purgeApi.purged.length} purges`,
    );
    report(`Orders meanwhile: ${accepted.length} accepted, ${purchases.length - accepted.length} refused`);
    expect([watch.changes.length, watch.relapses, bed.purgeApi.refused]).toEqual([100, [], []]);
    expect(accepted.filter(({ seen, charged }) => seen !== charged)).toEqual([]);
    // Otherwise the run has tried too little.
    expect(Math.min(accepted.length, purchases.length - accepted.length)).toBeGreaterThan(0);
  });

  test("reaches a region that was away for a minute, although Cloudflare answers 429 at first", async () => {
    const { south, purgeApi } = bed;
    const { link } = bed.keyspaces.shop.primary;
    const { gateway } = south;
    link.cut();
    south.gateway = undefined;
    purgeApi.busyUntil = Date.now() + 20_000;
    await watch.raiseAll(1_250);
    await sleep(60_000);
    // It answers again before its database has caught up, so the far edge gets the old prices for a whole TTL.
    south.gateway = gateway;
    await (await bed.far.fetch("/products/cup?while=behind", {})).text();
    link.reset();
    await waitFor("the new prices", async () => watch.isSettled, 300);
    const isNew = async () => (await (await bed.far.fetch("/products/cup?while=behind", {})).text()).includes("1250");
    await waitFor("the copy from the lagging region", isNew, 300);
    expect(purgeApi.refused.map(({ status }) => status)).toContain(429);
  });

  test("shows everywhere after 10,000 changes that reach the replicas at once, within Cloudflare's limits", async () => {
    const { purgeApi } = bed;
    const refused = [...purgeApi.refused];
    await bed.keyspaces.shop.holdingBack(async () => {
      await watch.raiseAllByCents(1_250, 1_750);
      // The writes' own purges are over then, and the edges have taken the replicas' old prices again.
      await untilCopiesLast();
      expect(watch.isSettled).toBe(false);
    });
    const released = performance.now();
    await waitFor("the last prices", async () => watch.isSettled, 240);
    report(
      `10,000 changes: everywhere ${((performance.now() - released) / 1_000).toFixed(1)} s after the replicas went on`,
    );
    expect(purgeApi.refused).toEqual(refused);
  });
});

describe("while us-east writes", () => {
  test("orders settle from both regions, and declined ones give their stock back", async () => {
    for (const centre of bed.centres) {
      const paid = await (await customer(centre)).order();
      const declined = await (await customer(centre, [{ productId: "espresso-machine", quantity: 1 }])).order();
      expect([paid, declined]).toMatchObject([{ status: 201 }, { status: 201 }]);
      await expectSettled();
      const { orders } = await bed.books();
      expect([paid, declined].map(({ id }) => orders.get(id)?.status)).toEqual(["dispatched", "cancelled"]);
    }
  });

  test("a visitor reads their own cart and order while all replicas are behind, and other browsers read the replica", async () => {
    await bed.keyspaces.shop.holdingBack(async () => {
      for (const centre of bed.centres) {
        const visitor = await customer(centre);
        const cart = `/carts/${visitor.cartId}`;
        expect(await visitor.read(cart)).toMatchObject({ status: 200, body: { items: cups } });
        const { id } = await visitor.order();
        expect(await visitor.read(`/orders/${id}`)).toMatchObject({ status: 200, body: { id, items: cups } });
        const other = visitor.inAnotherBrowser();
        expect(await other.read(cart)).toMatchObject({ status: 200, body: { items: [] } });
      }
      // Nor do handlers need a replica.
      await expectSettled();
    });
  });

  test("a far order takes at most 1.5 long round trips more than a near one", async () => {
    const visitors = [await customer(bed.near), await customer(bed.far)];
    // So that the services' code is compiled.
    await round(visitors, 3, expectSettled);
    const [near = NaN, far = NaN] = await latencies(visitors, 15);
    farLatency.whole = far;
    const trips = (far - near) / roundTripMilliseconds;
    report(`An order: near ${near.toFixed(0)} ms, far ${far.toFixed(0)} ms, ${trips.toFixed(2)} round trips more`);
    expect(trips).toBeLessThanOrEqual(1.5);
  });

  test("with far orders for one product, both regions keep 80 % of the near one's rate", async () => {
    const [near, far] = [await customers(bed.near, 4), await customers(bed.far, 4)];
    const alone: Round[] = [];
    const together: Round[] = [];
    for (const rounds of [alone, together, together, alone, alone, together]) {
      rounds.push(await round(rounds === alone ? near : [...near, ...far], 2, expectSettled));
    }
    const [one, both] = [rateOf(alone), rateOf(together)];
    report(`Settled orders of one product: near ${one.toFixed(1)}/s, both regions ${both.toFixed(1)}/s`);
    expect(both / one).toBeGreaterThanOrEqual(0.8);
  });

  test("ten far callers order without a failure", async () => {
    farRate = await placingRate(await customers(bed.far, 10));
    await expectSettled();
  });

  test("ap-south has copies of the events, and publishes none", async () => {
    const own = await bed.east.broker.counts(/^(orders|payments|inventory|shipments)$/);
    const copies = Object.entries(own).map(([topic, count]) => [`us-east.${topic}`, count]);
    const read = () => bed.south.broker.counts(/^(us-east\.)?(carts|orders|payments|inventory|shipments)$/);
    const isCopied = async () => {
      const counts = await read();
      return copies.every(([topic = "", count]) => counts[topic] === count);
    };
    await waitFor("the mirror", isCopied, 180);
    expect(copies).toHaveLength(4);
    expect(await read()).toEqual(Object.fromEntries(copies));
  });
});

describe("when us-east is lost", () => {
  const blocks = blocksUnder("A region is lost");
  const [settings = "", drain = "", promote = "", redirect = "", list = ""] = blocks;
  const during: Receipts = new Map();
  /** Orders that had reached ap-south before the replication stalled. */
  let replicated: string[] = [];
  let lost: string[] = [];

  async function openSagas(): Promise<string[]> {
    const { formattedRecords } = JSON.parse(await terminal.run(list)) as { formattedRecords: string };
    return (JSON.parse(formattedRecords) as { correlation_id: string }[]).map((saga) => saga.correlation_id);
  }

  test("the runbook's four steps let ap-south take orders, and public reads answer throughout", async () => {
    expect(blocks).toHaveLength(5);
    const { east, south } = bed;
    load = await new Load(bed.centres, during).start();
    await load.answered(20, 201);
    replicated = withStatus(during, 201);
    await bed.replicated();
    // The region fails bit by bit. So orders are lost, and its Kafka keeps events of them for each consumer.
    east.stallReplication();
    for (const [service, rowsBefore] of Object.entries(consumers)) {
      east.signal(service, "SIGSTOP");
      const earlier = new Set((await bed.books()).orders.keys());
      const waiting = async () => [...(await bed.books())[rowsBefore].keys()].filter((id) => !earlier.has(id));
      await waitFor(`events for ${service}`, async () => (await waiting()).length >= 4, 180);
    }
    await east.kill();
    // So that the last step has something to list.
    south.signal("payment", "SIGSTOP");
    await load.answered(2, 202);
    for (const block of [settings, drain, promote, redirect]) await terminal.run(block);
    const began = performance.now();
    await load.answered(1, 201);
    report(`The first order after step 3: ${((performance.now() - began) / 1_000).toFixed(0)} s`);
    await load.answered(12, 201);
    const waiting = withStatus(during, 201).slice(-12);
    await expectNone(async () => {
      const open = await openSagas();
      return waiting.filter((id) => !open.includes(id));
    });
    south.signal("payment", "SIGCONT");
    await load.stop();
    report(`Public reads during the loss: ${JSON.stringify(load.reads)}`);
    expect(load.reads).toEqual({ 200: expect.any(Number) });
  });

  test("each acknowledged order is settled, a dead letter of the edge, or was lost in the replication lag", async () => {
    const queued = withStatus(during, 202);
    const stored = withStatus(during, 200, 201);
    await expectNone(async () => {
      const { orders } = await bed.books();
      return queued.filter((id) => !orders.has(id) && !isEdgeDeadLetter(id));
    }, 400);
    await expectSettled();
    expect(await openSagas()).toEqual([]);
    const [books, old] = [await bed.books(), await bed.lostBooks()];
    lost = stored.filter((id) => !books.orders.has(id));
    const dead = queued.filter((id) => !books.orders.has(id));
    const charges = [...old.payments].filter(([id, { status }]) => status === "taken" && !books.orders.has(id));
    report(`Orders with 201: ${stored.length}, settled ${stored.length - lost.length}, lost ${lost.length}`);
    report(`Orders with 202: ${queued.length}, settled ${queued.length - dead.length}, dead letters ${dead.length}`);
    report(`Orders with other answers: ${during.size - stored.length - queued.length}`);
    report(`Charges of lost orders, which only the old primary has: ${charges.length}`);
    expect(lost.filter((id) => !old.orders.has(id))).toEqual([]);
    expect(lost.filter((id) => replicated.includes(id))).toEqual([]);
    expect(withStatus(receipts, 201).filter((id) => !books.orders.has(id))).toEqual([]);
    // Otherwise the run has tried too little.
    expect(Math.min(lost.length, dead.length, queued.length - dead.length)).toBeGreaterThan(0);
  });

  test("the way back loses nothing, and the stale events of us-east have no effect", async () => {
    const back: Receipts = new Map();
    await bed.bringEastBack();
    await bed.replicated();
    load = await new Load(bed.centres, back).start();
    await load.answered(6, 201);
    const [stop = "", ...rest] = blocksUnder("The way back");
    await terminal.run(stop);
    await load.queuedEverywhere();
    for (const block of rest) await terminal.run(block);
    await load.answered(20, 201);
    await load.stop();
    expect(new Set(back.values())).toEqual(new Set([201, 202]));
    await expectNone(async () => {
      const { orders } = await bed.books();
      return [...back.keys()].filter((id) => !orders.has(id));
    }, 400);
    await waitFor("us-east to read its events", async () => (await bed.east.lag()) === 0, 180);
    await expectSettled();
    const deadLetters = await bed.east.broker.counts(/dead-letter$/);
    report(`Orders on the way back: ${back.size}, all settled, ${withStatus(back, 202).length} after a 202`);
    report(`Public reads on the way back: ${JSON.stringify(load.reads)}`);
    report(`Stale events, now dead letters: ${JSON.stringify(deadLetters)}`);
    const { orders } = await bed.books();
    expect(lost.filter((id) => orders.has(id))).toEqual([]);
    const owners = Object.keys(deadLetters).map((topic) => topic.split(".")[1]);
    expect(owners).toEqual(expect.arrayContaining(Object.keys(consumers)));
    expect(await bed.south.broker.counts(/dead-letter$/)).toEqual({});
    expect(load.reads).toEqual({ 200: expect.any(Number) });
    expect(bed.regions.flatMap(({ crashed }) => crashed)).toEqual([]);
  });

  test("then us-east writes again, and both regions have the same rows", async () => {
    for (const [keyspace, database] of Object.entries(bed.keyspaces)) {
      const { primary, secondary } = database;
      expect(bed.east.clusters).toContain(primary);
      // The services delete old events meanwhile.
      await expectNone(async () => {
        const written = await checksums(primary.main, keyspace);
        await database.replicated();
        const copied = await checksums(secondary.main, keyspace);
        return Object.keys(written).filter((table) => JSON.stringify(written[table]) !== JSON.stringify(copied[table]));
      });
    }
  });
});

describe("against the same stack with write forwarding", () => {
  test("ten far callers place at least five times as many orders", async () => {
    bed.project.set(["omega:database", "aurora", "writeForwarding"], true);
    await bed.update();
    const visitors = await customers(bed.far, 10);
    await bed.replicated();
    const [latency = NaN] = await latencies(visitors.slice(0, 1), 3);
    farLatency.forwarded = latency;
    const forwarded = await placingRate(visitors);
    const ratio = farRate / forwarded;
    report(`A far order with forwarding: ${latency.toFixed(0)} ms`);
    report(
      `Ten far callers: ${farRate.toFixed(1)}/s, with forwarding ${forwarded.toFixed(1)}/s, ${ratio.toFixed(1)} times`,
    );
    expect(ratio).toBeGreaterThanOrEqual(5);
  });
});

describe("assess", () => {
  let assessment: Assessment;

  beforeAll(async () => {
    assessment = await new Project(site.place.folder("assessed")).assess();
  });

  test("predicts a far order's latency within a factor of two, also with forwarding", () => {
    const predicted = assessment.writeLatencies.find(({ region }) => region === "ap-south-1");
    const { milliseconds = NaN, withForwardingMilliseconds = NaN } = predicted ?? {};
    report(`assess predicts ${milliseconds} ms for a far order, and ${withForwardingMilliseconds} ms with forwarding`);
    for (const ratio of [milliseconds / farLatency.whole, withForwardingMilliseconds / farLatency.forwarded]) {
      expect(Math.max(ratio, 1 / ratio)).toBeLessThanOrEqual(2);
    }
  });

  test("says that writes fail without the writer's region, and only without that", () => {
    const lossOf = (region: string) => assessment.losses.find(({ id }) => id === `region ${region}`);
    expect(lossOf("us-east-1")?.singlePoint).toContain("writes fail");
    expect(lossOf("us-east-1")?.share).toBeGreaterThan(0);
    expect(lossOf("ap-south-1")?.share).toBe(0);
  });
});
