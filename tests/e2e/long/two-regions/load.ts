import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import type { DataCentre } from "./edge";
import { type Receipts, Visitor, type Wanted, withCart } from "./visitor";

/** The card declines the last one. */
const baskets: Wanted[][] = [
  [{ productId: "cup", quantity: 2 }],
  [
    { productId: "tea", quantity: 3 },
    { productId: "cup", quantity: 1 },
  ],
  [{ productId: "espresso-machine", quantity: 1 }],
];

/** Visitors who order and read at each data centre, until they are stopped. */
export class Load {
  /** Public reads, by their status. A good one without the products is `empty`. */
  readonly reads: Record<string, number> = {};
  private readonly loops: Promise<void>[] = [];
  /** Of each visitor's last order. */
  private readonly statuses = new Map<Visitor, number>();
  private isStopped = false;

  constructor(
    private readonly centres: readonly DataCentre[],
    private readonly receipts: Receipts,
  ) {}

  async start(): Promise<this> {
    for (const centre of this.centres) {
      for (const [index, items] of baskets.entries()) {
        const visitor = await withCart(new Visitor(centre, this.receipts), items);
        // The others order one cart again and again.
        const newItems = index === 0 ? items : undefined;
        this.repeat(() => this.shop(visitor, newItems));
      }
      this.repeat(() => this.browse(centre));
    }
    return this;
  }

  /** Waits for so many further orders with that status. */
  async answered(count: number, status: number): Promise<void> {
    const present = () => [...this.receipts.values()].filter((each) => each === status).length;
    const wanted = present() + count;
    await waitFor(`${count} orders with status ${status}`, async () => present() >= wanted, 180);
  }

  /** Waits until each visitor's last order has got 202. */
  async queuedEverywhere(): Promise<void> {
    await waitFor(
      "all orders to be queued",
      async () => [...this.statuses.values()].every((each) => each === 202),
      180,
    );
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.loops);
  }

  private repeat(step: () => Promise<void>): void {
    const loop = async () => {
      while (!this.isStopped) await step();
    };
    this.loops.push(loop());
  }

  private async shop(visitor: Visitor, newItems: Wanted[] | undefined): Promise<void> {
    if (newItems !== undefined) await visitor.fillCart(newItems);
    const { status } = await visitor.order();
    this.statuses.set(visitor, status);
    await sleep(status === 201 ? 300 : 5_000);
  }

  /** No cache of the edge has the answer to a new query, so a region must give it. */
  private async browse(centre: DataCentre): Promise<void> {
    const path = `/products?visit=${randomUUID()}`;
    const response = await centre.fetch(path, {});
    const body = await response.text();
    if (!response.ok) {
      const timing = response.headers.get("server-timing");
      process.stderr.write(`A read at ${centre.name} got ${response.status} (${timing}): ${centre.whyFailed(path)}\n`);
    }
    const hasProducts = body.includes("espresso-machine");
    const status = response.ok && !hasProducts ? "empty" : response.status;
    this.reads[status] = (this.reads[status] ?? 0) + 1;
    await sleep(250);
  }
}
