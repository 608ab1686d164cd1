import { createHash, randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { Customer } from "./customer";
import type { RunningShop } from "./running-shop";

const orders = Number(process.env.ORDERS ?? 1_000);
const customers = 10;
const seed = Number(process.env.SEED ?? randomInt(2 ** 31));

/** The same for the same seed. */
const chosen = (what: string, count: number): number =>
  createHash("sha256").update(`${seed} ${what}`).digest().readUInt32BE() % count;

const quantities: Record<string, number>[] = [{ cup: 1 }, { tea: 2 }, { kettle: 1, cup: 2 }, { "espresso-machine": 1 }];

/** As a customer does who wants it: what gets no answer is sent again, with the same id. */
async function order(customer: Customer, id: string): Promise<void> {
  for (;;) {
    try {
      const cart = await customer.fill(quantities[chosen(id, quantities.length)] ?? {});
      const { status } = await customer.submit(cart, id);
      // 202: the edge keeps it, and sends it when the region is back.
      if ([200, 201, 202].includes(status)) return;
    } catch {
      // The cart or the catalog is away.
    }
    await sleep(200);
  }
}

interface Event {
  id: string;
  type: string;
}

/** By order, each event once: what is sent twice has the same id. */
async function settledEvents(shop: RunningShop): Promise<Map<string, Map<string, Event>>> {
  const records = JSON.parse(await shop.inside("records", "orders", "payments", "shipments")) as StoredRecord[];
  const events = new Map<string, Map<string, Event>>();
  for (const { key, value } of records) {
    const event = JSON.parse(value) as Event;
    events.set(key, (events.get(key) ?? new Map<string, Event>()).set(event.id, event));
  }
  return events;
}

interface StoredRecord {
  key: string;
  value: string;
}

interface Progress {
  placed: number;
  isOver: boolean;
}

const services = ["account", "cart", "catalog", "inventory", "order", "payment", "shipping"];

/** A pod of each service and a broker, in an order that the seed gives. */
async function killEach(shop: RunningShop, progress: Progress): Promise<void> {
  const victims = [...services, "broker"].sort((one, other) => chosen(one, 1e9) - chosen(other, 1e9));
  for (const [index, victim] of victims.entries()) {
    await waitFor("orders", async () => progress.placed >= ((index + 1) * orders) / (victims.length + 2), 1_800);
    console.log(`killing a pod of ${victim}`);
    if (victim !== "broker") await shop.kill(victim);
    else await shop.kubectl("-n", "kafka", "delete", "pod", "omega-broker-1", "--grace-period=0", "--force");
  }
}

interface Deployment {
  spec: { template: { spec: { containers: { env?: { name: string; value?: string }[] }[] } } };
}

/** Groups of consumers with their topics, as the services are told. */
async function subscriptions(shop: RunningShop): Promise<string[]> {
  const listed = JSON.parse(await shop.kubectl("get", "deployments", "--all-namespaces", "-o", "json")) as {
    items: Deployment[];
  };
  return listed.items
    .flatMap(({ spec }) => spec.template.spec.containers.flatMap(({ env = [] }) => env))
    .filter(({ name }) => name === "OMEGA_EVENTS")
    .flatMap(({ value = "{}" }) => (JSON.parse(value) as { subscriptions?: Subscription[] }).subscriptions ?? [])
    .map(({ group, topic }) => `${group}=${topic}`);
}

/** Every few seconds another member joins each group of consumers, and leaves again. */
async function rebalance(shop: RunningShop, progress: Progress): Promise<void> {
  const all = await subscriptions(shop);
  for (; !progress.isOver; await sleep(5_000)) await shop.inside("join", ...all);
}

interface Subscription {
  group: string;
  topic: string;
}

export function testDisturbedOrders(shop: RunningShop): void {
  test.each([
    ["a pod of each service and a broker are killed", killEach],
    ["all groups rebalance again and again", rebalance],
  ])("orders are settled while %s: none is lost and none charged twice", async (_, disturb) => {
    const ids = Array.from({ length: orders }, (__, index) => `${disturb.name}-${seed}-${index}`);
    const progress: Progress = { placed: 0, isOver: false };
    const started = Date.now();
    const ordering = Array.from({ length: customers }, async () => {
      const customer = await new Customer(shop.address).signIn();
      for (let id = ids[progress.placed++]; id !== undefined; id = ids[progress.placed++]) await order(customer, id);
    });
    const disturbing = disturb(shop, progress);
    await Promise.all(ordering);

    const typesOf = (events?: Map<string, Event>) => [...(events?.values() ?? [])].map(({ type }) => type);
    const ends = ["shipment.dispatched", "order.cancelled"];
    let events = new Map<string, Map<string, Event>>();
    const areSettled = async () => {
      events = await settledEvents(shop);
      return ids.every((id) => typesOf(events.get(id)).some((type) => ends.includes(type)));
    };
    await waitFor("all orders to be settled", areSettled, 900);
    progress.isOver = true;
    await disturbing;
    const count = (type: string) => ids.filter((id) => typesOf(events.get(id)).includes(type)).length;
    const dispatched = count("shipment.dispatched");
    const cancelled = count("order.cancelled");
    const seconds = Math.round((Date.now() - started) / 1_000);
    console.log(`SEED=${seed}: ${dispatched} dispatched, ${cancelled} cancelled in ${seconds} s`);

    expect(dispatched + cancelled).toBe(orders);
    for (const id of ids) {
      const types = typesOf(events.get(id));
      expect(types.filter((type) => ["payment.completed", "payment.failed"].includes(type))).toHaveLength(1);
      expect(types.includes("payment.completed")).toBe(types.includes("shipment.dispatched"));
    }
  });
}
