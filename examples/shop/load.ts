import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

interface Session {
  token: string;
}

/** Number of customers who order at the same time. */
const concurrency = 10;
const patienceMilliseconds = 60_000;

/** Places orders as customers do, and waits until each of them is settled. */
async function main([address = "http://127.0.0.1:4000", wanted = "100"]: string[]): Promise<void> {
  const count = Number(wanted);
  if (!Number.isInteger(count) || count < 1) throw new Error("Usage: npx tsx examples/shop/load.ts <address> <orders>");
  const { token } = (await (await fetch(`${address}/platform/session`)).json()) as Session;
  const ask = (path: string, method = "GET", body?: object, key = randomUUID()) =>
    fetch(address + path, {
      ...{ method, headers: { authorization: `Bearer ${token}`, "idempotency-key": key } },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  const products = (await (await ask("/products")).json()) as { id: string }[];

  /** @returns the order's last status, or why it has none */
  async function order(): Promise<string> {
    const [id, cartId] = [randomUUID(), randomUUID()];
    const { id: productId } = products[randomInt(products.length)] ?? { id: "" };
    const filled = await ask(`/carts/${cartId}`, "PUT", { items: [{ productId, quantity: 1 }] });
    if (!filled.ok) return refusal(filled);
    const placed = await ask("/orders", "POST", { cartId }, id);
    if (!placed.ok) return refusal(placed);
    for (const deadline = Date.now() + patienceMilliseconds; Date.now() < deadline; await sleep(500)) {
      const answer = await ask(`/orders/${id}`);
      const { status } = answer.ok ? ((await answer.json()) as { status: string }) : { status: "" };
      if (status === "dispatched" || status === "cancelled") return status;
    }
    return "not settled";
  }

  const outcomes = new Map<string, number>();
  /** Milliseconds that each settled order took. */
  const times: number[] = [];
  const began = Date.now();
  let begun = 0;
  const customers = Array.from({ length: Math.min(concurrency, count) }, async () => {
    while (begun++ < count) {
      const start = Date.now();
      const outcome = await order();
      if (outcome === "dispatched" || outcome === "cancelled") times.push(Date.now() - start);
      outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
    }
  });
  await Promise.all(customers);
  const seconds = (Date.now() - began) / 1_000;
  for (const [outcome, number] of outcomes) console.log(`${outcome}: ${number}`);
  if (times.length === 0) return;
  times.sort((one, other) => one - other);
  const at = (share: number) => times[Math.min(times.length - 1, Math.floor(share * times.length))] ?? 0;
  console.log(`settled: ${(times.length / seconds).toFixed(1)} orders a second`);
  console.log(`from the cart to the end: median ${at(0.5)} ms, 95 % within ${at(0.95)} ms`);
}

async function refusal(answer: Response): Promise<string> {
  const { error, detail } = (await answer.json().catch(() => ({}))) as { error?: string; detail?: string };
  return `refused with ${answer.status} (${error ?? detail ?? answer.statusText})`;
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
