/** The shop's seven services as plain processes, with the variables of their Deployments. */

import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { databaseSettings, databaseVariables } from "../../e2e/runtime/database-settings";
import { bundleWith, type Library, sourceOf } from "../../harness/libraries";
import type { Bed } from "./bed";
import type { Counts } from "./meter";
import { shopSchemas } from "./shop-plan";

const agent = new Agent({ keepAlive: true });

export const ask = (port: number | undefined, method: string, path: string, body?: object) =>
  new Promise<{ status: number; text: string }>((resolve) => {
    const options = {
      host: "127.0.0.1",
      port,
      method,
      path,
      agent,
      headers: { "x-omega-tenant": "acme", "x-omega-user": "ann" },
    };
    const sent = request(options, (answer) => {
      let text = "";
      answer.on("data", (chunk) => (text += chunk)).on("end", () => resolve({ status: answer.statusCode ?? 0, text }));
    });
    sent.on("error", () => resolve({ status: 0, text: "" })).end(body && JSON.stringify(body));
  });

/** So many callers work for so many seconds. */
export async function load(callers: number, seconds: number, work: () => Promise<unknown>): Promise<void> {
  const end = performance.now() + 1_000 * seconds;
  const caller = async () => {
    while (performance.now() < end) await work();
  };
  await Promise.all(Array.from({ length: callers }, caller));
}

/**
 * @param hasAllEvents whether entities also publish the events that the shop has switched off
 * @returns what the services did, for each number of customers
 */
export async function runShop(
  bed: Bed,
  library: Library,
  customers: readonly number[],
  hasAllEvents: boolean,
): Promise<Counts[]> {
  const ports = new Map<string, number>();
  for (const name of bed.shop.variables.keys()) ports.set(name, await freePort());
  const tenants = bed.place.file("shop/tenants.json", '["acme", "globex"]');
  // Today's shop needs a library that knows the user. That of 0.6.0 doesn't, and takes `customerId` from the body.
  const shopFolder = sourceOf(library === "current" ? library : "0.6.0", "examples/shop");
  const environments = [...bed.shop.variables].map(([name, given]) => {
    const { healthPort: _, flagsUrl: __, telemetryUrl: ___, ...settings } = JSON.parse(given.OMEGA_SERVICE ?? "");
    if (hasAllEvents) delete settings.unpublishedEvents;
    const calls = (settings.calls as { service: string }[])
      .filter(({ service }) => ports.has(service))
      .map((call) => ({ ...call, urls: [`http://127.0.0.1:${ports.get(call.service)}`] }));
    const kept = Object.entries(given).filter(([key]) =>
      /^(OMEGA_SAGAS|DATABASE_POOL_|CACHE_(?!CA_|USER|PASS))/.test(key),
    );
    const cache = { CACHE_HOST: "127.0.0.1", CACHE_PORT: bed.redisPort, CACHE_TLS: "false", CACHE_CLUSTERED: "false" };
    return {
      ...bed.services.environmentOf(name, bed.place.root),
      ...databaseVariables(databaseSettings(bed.shared)),
      ...Object.fromEntries(kept),
      ...("CACHE_HOST" in given ? cache : {}),
      OMEGA_SERVICE: JSON.stringify({ ...settings, port: ports.get(name), calls }),
      ...{ OMEGA_TENANTS_FILE: tenants, EVENT_SCHEMAS: shopSchemas },
      SHOP_SERVICE: bundleWith(library, join(shopFolder, name, "index.ts")),
    };
  });
  const services = await bed.start("shop", library, environments);
  for (const port of ports.values()) while ((await ask(port, "GET", "/health/ready")).status !== 200) await sleep(200);
  const products = (JSON.parse((await ask(ports.get("catalog"), "GET", "/products")).text) as { id: string }[]).map(
    ({ id }) => id,
  );
  let [done, failed] = [0, 0];

  /** As examples/shop/load.ts, which asks twice a second whether the order is settled. */
  async function order(): Promise<unknown> {
    const cartId = randomUUID();
    const items = [{ productId: products[Math.floor(Math.random() * products.length)], quantity: 1 }];
    await ask(ports.get("cart"), "PUT", `/carts/${cartId}`, { items });
    const placed = await ask(ports.get("order"), "POST", "/orders", { cartId, customerId: "ann" });
    for (let times = 0; placed.status === 201 && times < 120; times += 1) {
      const { text } = await ask(ports.get("order"), "GET", `/orders/${JSON.parse(placed.text).id}`);
      if (/dispatched|cancelled/.test(text)) return (done += 1);
      await sleep(500);
    }
    failed += 1;
    return sleep(200);
  }

  await load(10, 15, order);
  const results: Counts[] = [];
  for (const number of customers) {
    [done, failed] = [0, 0];
    results.push({ ...(await services.during(() => load(number, 20, order))), done, failed });
  }
  await sleep(3_000);
  results.push(await services.during(() => sleep(5_000)));
  await services.stop();
  return results;
}
