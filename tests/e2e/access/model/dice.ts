import { createHash } from "node:crypto";

/** Another one gives other tables and requests. */
export const seed = process.env.ACCESS_SEED ?? "1";

/** Random choices that a seed repeats. */
export class Dice {
  private throws = 0;

  constructor(private readonly seed: string) {}

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.next() * items.length)] as Item;
  }

  private next(): number {
    const digest = createHash("sha256")
      .update(`${this.seed} ${this.throws++}`)
      .digest();
    return digest.readUInt32BE() / 2 ** 32;
  }
}
