import { setTimeout as sleep } from "node:timers/promises";
import { Request } from "miniflare";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import type { Money } from "../../../../examples/shop/items";
import type { Bed } from "./bed";
import type { DataCentre } from "./edge";
import type { Region } from "./region";
import { Visitor } from "./visitor";

export const merchant = "merchant";

interface Shown {
  id: string;
  price: Money;
}

/** A price only rises, so a lower one than before is an older one. */
interface PriceChange {
  id: string;
  amountMinor: number;
  at: number;
  /** By place, the seconds until it showed the new price. */
  seconds: Map<string, number>;
}

const pauseMilliseconds = 700;

/** Adds copies of the cup to the catalog's table. @returns their ids */
export async function addProducts({ keyspaces }: Bed, count: number): Promise<string[]> {
  const sql = `INSERT INTO products (id, type, version, created_at, updated_at, data)
    SELECT 'cup-' || number, type, version, created_at, updated_at, data FROM products, generate_series(1, ${count}) number
    WHERE id = 'cup' RETURNING id`;
  // A catalog whose database is slow at its start writes its samples later.
  const isAdded = async () => (await keyspaces.shop.primary.main.query(sql, "shop")).length === count;
  await waitFor("the catalog's cup", isAdded, 120);
  await keyspaces.shop.replicated();
  return Array.from({ length: count }, (_, index) => `cup-${index + 1}`);
}

/** Changes prices, while anonymous visitors read them at each place that has a copy. */
export class PriceWatch {
  readonly changes: PriceChange[] = [];
  /** Each time that a place showed an older price than before. */
  readonly relapses: string[] = [];
  readonly places: string[] = [];
  /** By place of the edge, the `Age` of its last answer. */
  private readonly ages = new Map<string, number>();
  private readonly highest = new Map<string, number>();
  private readonly loops: Promise<void>[] = [];
  private readonly merchant: Visitor;
  private isStopped = false;

  constructor(
    bed: Bed,
    private readonly ids: readonly string[],
  ) {
    this.merchant = new Visitor(bed.near, new Map(), merchant);
    for (const region of bed.regions) this.watch(`catalog in ${region.name}`, () => listIn(region));
    for (const centre of bed.centres) {
      const list = `list at the edge of ${centre.name}`;
      const page = `page at the edge of ${centre.name}`;
      this.watch(list, () => this.atEdge(centre, list, "/products"));
      this.watch(page, async () =>
        (await Promise.all(ids.map((id) => this.atEdge(centre, page, `/products/${id}`)))).flat(),
      );
    }
  }

  /** Whether each place has shown each change. */
  get isSettled(): boolean {
    return this.changes.every(({ seconds }) => seconds.size === this.places.length);
  }

  /** Whether the edge's copies have outlived any hold-off, so that only a purge ends them. */
  get hasLastingCopies(): boolean {
    return this.ages.size > 0 && [...this.ages.values()].every((age) => age > 16);
  }

  /** One product after the other. */
  async raiseAll(amountMinor: number): Promise<void> {
    for (const id of this.ids) {
      await this.raiseWatched(id, amountMinor);
      await sleep(200);
    }
  }

  /** Four products at a time, without a pause. So their last changes, which are watched, are spread among the others. */
  async raiseAllByCents(from: number, to: number): Promise<void> {
    const waiting = [...this.ids];
    const work = async (): Promise<void> => {
      for (let id = waiting.pop(); id !== undefined; id = waiting.pop()) {
        for (let amountMinor = from + 1; amountMinor < to; amountMinor += 1) await this.raise(id, amountMinor);
        await this.raiseWatched(id, to);
      }
    };
    await Promise.all(Array.from({ length: 4 }, work));
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.loops);
  }

  private raiseWatched(id: string, amountMinor: number): Promise<void> {
    this.changes.push({ id, amountMinor, at: performance.now(), seconds: new Map() });
    return this.raise(id, amountMinor);
  }

  private async raise(id: string, amountMinor: number): Promise<void> {
    const answer = await this.merchant.changePrice(id, amountMinor);
    if (answer.status !== 200) throw new Error(`The price isn't changed: ${JSON.stringify(answer)}`);
  }

  private watch(place: string, read: () => Promise<Shown[]>): void {
    const loop = async (): Promise<void> => {
      while (!this.isStopped) {
        for (const shown of await read()) this.note(place, shown);
        await sleep(pauseMilliseconds);
      }
    };
    this.places.push(place);
    this.loops.push(loop());
  }

  private note(place: string, { id, price: { amountMinor } }: Shown): void {
    const key = `${id} in the ${place}`;
    const highest = this.highest.get(key) ?? 0;
    if (amountMinor < highest) this.relapses.push(`${key}: ${amountMinor} after ${highest}`);
    this.highest.set(key, Math.max(highest, amountMinor));
    const change = this.changes.find((each) => each.id === id && each.amountMinor === amountMinor);
    if (change?.seconds.has(place) === false) change.seconds.set(place, (performance.now() - change.at) / 1_000);
  }

  private async atEdge(centre: DataCentre, place: string, path: string): Promise<Shown[]> {
    const response = await centre.fetch(path, {});
    const shown = (await response.json()) as Shown | Shown[];
    this.ages.set(`${place} ${path}`, Number(response.headers.get("age")));
    return response.ok ? [shown].flat() : [];
  }
}

async function listIn({ gateway }: Region): Promise<Shown[]> {
  const response = await gateway?.answer(new Request("https://api.shop.example/products"), Buffer.alloc(0));
  return response?.ok === true ? ((await response.json()) as Shown[]) : [];
}

export interface Purchase {
  /** On the product's page. */
  seen: number;
  /** Undefined if the shop refused the cart, because the price has changed. */
  charged: number | undefined;
}

/** As the shop's page does: with the price that the customer has seen. */
export async function buyCup(centre: DataCentre, visitor: Visitor): Promise<Purchase> {
  const { price } = (await (await centre.fetch("/products/cup", {})).json()) as Shown;
  const cart = await visitor.fillCart([{ productId: "cup", quantity: 1, unitPrice: price }]);
  if (cart.status === 409) return { seen: price.amountMinor, charged: undefined };
  const order = await visitor.order();
  if (cart.status !== 200 || order.status !== 201) throw new Error(`No order: ${JSON.stringify([cart, order])}`);
  return { seen: price.amountMinor, charged: (order.body as { total: Money }).total.amountMinor };
}
