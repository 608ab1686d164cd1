import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Browser, launch, type Page } from "puppeteer-core";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { provideTools } from "../../harness/tools";
import { Customer, type OrderAnswer } from "./customer";
import { meshTests } from "./mesh";
import { testDisturbedOrders } from "./orders";
import { testPurge, testStaticFiles } from "./releases";
import { RunningShop } from "./running-shop";

// `make shop` as its users have it: all services in pods, and a browser before them. All tests of the platform on real nodes share it.

jest.setTimeout(1_800_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("the shop in pods", inPods);
else test.skip(`the shop in pods: ${obstacle}`, () => undefined);

function inPods(): void {
  const shop = new RunningShop();
  const profile = mkdtempSync(join(tmpdir(), "omega-shop-browser-"));
  let browser: Browser | undefined;
  let customer: Customer;
  const openPages: Page[] = [];

  beforeAll(async () => {
    await shop.start();
    customer = await new Customer(shop.address).signIn();
    const { chromium } = await provideTools(["chromium"]);
    browser = await launch({
      executablePath: join(chromium, "chromium"),
      env: { ...process.env, LD_LIBRARY_PATH: join(chromium, "lib") },
      userDataDir: profile,
      headless: "shell",
      args: ["--no-sandbox", "--no-zygote", "--disable-gpu", "--disable-dev-shm-usage"],
    });
  });

  // An open page polls the shop and the API server, which would slow the later tests.
  afterEach(async () => {
    for (const page of openPages.splice(0)) await page.close();
  });

  afterAll(async () => {
    await browser?.close();
    await shop.stop();
    rmSync(profile, { recursive: true, force: true });
  });

  /** A page of the shop, and what must be on it at some time. */
  async function open(path: string) {
    const page = await browser?.newPage();
    if (page === undefined) throw new Error("There is no browser.");
    openPages.push(page);
    await page.goto(shop.address + path);
    const text = (selector: string) => page.$eval(selector, ({ textContent }) => textContent ?? "");
    const until = (selector: string, pattern: RegExp) =>
      waitFor(`${String(pattern)} in ${selector}`, async () => pattern.test(await text(selector)), 120);
    return { page, until };
  }

  test("a customer orders in a browser. The other page shows the order's events, its trace and all pods", async () => {
    const { page, until } = await open("/");
    await until("#products", /Kettle/);
    await until("#release", /Catalog 1\.0\.0/);
    await until("#delivery", /Express delivery: it arrives on (Mon|Tues|Wednes|Thurs|Fri)day/);
    await page.click('button[aria-label="Add Kettle to the cart"]');
    await page.click("#order");
    await until("#orders", /On its way to you/);
    const platform = await open("/platform/");
    for (const type of ["order.created", "inventory.reserved", "payment.completed", "shipment.dispatched"]) {
      await platform.until("#way", new RegExp(type.replace(".", "\\.")));
    }
    for (const service of ["gateway", "cart", "inventory", "order", "payment", "shipping"]) {
      await platform.until("#trace", new RegExp(`${service}: `));
      if (service !== "gateway") await platform.until("#services", new RegExp(`${service}\\w+: ready`));
    }
  });

  test("a payment that fails cancels the order", async () => {
    const order = await customer.order({ "espresso-machine": 1 });
    await customer.until(order.id, "cancelled");
  });

  test.each([
    ["no JSON", "{", "JSON"],
    ["no cart", {}, "cartId"],
    ["a cart that is empty", { cartId: "nobodys" }, "is empty"],
  ])("an order with %s is refused with the reason", async (_, body, reason) => {
    const { status, answer } = await customer.ask<{ error: string }>("/orders", { method: "POST", body });
    expect([status, answer.error]).toEqual([400, expect.stringContaining(reason)]);
  });

  test("the edge's module answers by the tenant's flag, and only with a token", async () => {
    const other = await new Customer(shop.address).signIn("globex");
    expect((await other.ask("/delivery")).answer).toMatchObject({ tenant: "globex", isExpress: false });
    expect((await fetch(`${shop.address}/delivery`)).status).toBe(401);
  });

  test("nobody orders without a token", async () => {
    const { status } = await new Customer(shop.address).ask("/orders", { method: "POST", body: {} });
    expect([401, 403]).toContain(status);
  });

  test("a customer of an unknown tenant is refused with the reason", async () => {
    const stranger = await new Customer(shop.address).signIn("nobody");
    const { status, answer } = await stranger.ask<{ detail: string }>("/carts/wishes");
    expect([status, answer.detail]).toEqual([403, "The token's tenant is none of this platform's."]);
  });

  test("an order that is sent three times is one order", async () => {
    const [cart, id] = [await customer.fill({ kettle: 1 }), randomUUID()];
    const answers = await Promise.all([1, 2, 3].map(() => customer.submit(cart, id)));
    expect([...answers, await customer.submit(cart, id)].filter(({ status }) => status === 201)).toHaveLength(1);
    await customer.until(id, "dispatched");
  });

  test("a customer doesn't get another's order by naming them in a header", async () => {
    const { id } = await customer.order({ cup: 1 });
    const other = await new Customer(shop.address).signIn(undefined, "customer-2");
    const { status } = await other.ask(`/orders/${id}`, { headers: { "x-omega-user": "customer-1" } });
    expect(status).toBe(404);
  });

  test("one tenant's payment doesn't pay another tenant's order with the same id", async () => {
    const { id } = await customer.order({ cup: 1 });
    await customer.until(id, "dispatched");
    const other = await new Customer(shop.address).signIn("globex");
    await other.submit(await other.fill({ "espresso-machine": 1 }), id);
    const status = async () => (await other.ask<OrderAnswer>(`/orders/${id}`)).answer.status;
    await waitFor("the payment", async () => ["paid", "dispatched", "cancelled"].includes(await status()), 120);
    expect(await status()).toBe("cancelled");
  });

  describe("its mesh", () => meshTests(shop));
  testStaticFiles(shop);

  test("orders go on while pods are killed, and Kubernetes replaces these", async () => {
    const killed = ["inventory", "payment"];
    const before = await Promise.all(killed.map((service) => shop.podsOf(service)));
    const { page } = await open("/platform/");
    const orders: string[] = [];
    for (const service of killed) {
      const button = await page.waitForSelector(`button[aria-label="Kill a pod of ${service}"]`);
      await button?.click();
      orders.push((await customer.order({ tea: 1 })).id, (await customer.order({ cup: 1 })).id);
    }
    for (const id of orders) await customer.until(id, "dispatched");
    for (const [index, service] of killed.entries()) {
      const gone = before[index] ?? [];
      const isReplaced = async () => {
        const pods = await shop.podsOf(service);
        return pods.length >= gone.length && !gone.every((name) => pods.includes(name));
      };
      await waitFor(`another pod of ${service}`, isReplaced, 60);
    }
  });

  testPurge(shop);
  testDisturbedOrders(shop);
}
