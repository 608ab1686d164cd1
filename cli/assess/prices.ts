import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../shared/paths";
import { isRecord, numberAt, textAt } from "./values";

export interface Price {
  usd: number;
  /** Unit, e.g. hour, GB or million requests. */
  per: string;
  source: string;
  date: string;
  /** Whether the price is for the size `large`, and proportional for others. */
  bySize?: boolean;
  /** Free amount each month. */
  included?: number;
  /** Other prices from a monthly quantity on, in rising order. */
  above?: { quantity: number; usd: number }[];
  /** Whether no second source confirms it. */
  unconfirmed?: boolean;
}

/** A price as it applies to one resource. */
export interface FoundPrice extends Price {
  /** Region of the price, if the resource's own region has none. */
  priceOfRegion?: string;
}

const tableRegion = "us-east-1";

export class PriceTable {
  constructor(private readonly prices: ReadonlyMap<string, Price>) {}

  /**
   * Price of a key such as `aws.ec2.m7g.2xlarge`: its own, or its family's by size. The region's own price (`<key>@<region>`)
   * comes before that of us-east-1.
   */
  find(key: string, region: string): FoundPrice | undefined {
    const own = this.sized(key, `@${region}`);
    if (own !== undefined) return own;
    const usual = this.sized(key, "");
    const isElsewhere = /^[a-z]{2}-[a-z-]+-\d$/.test(region) && region !== tableRegion && key.startsWith("aws.");
    return usual && (isElsewhere ? { ...usual, priceOfRegion: tableRegion } : usual);
  }

  private sized(key: string, suffix: string): Price | undefined {
    const exact = this.prices.get(key + suffix);
    if (exact !== undefined) return exact;
    const end = key.lastIndexOf(".");
    const family = this.prices.get(key.slice(0, end) + suffix);
    const factor = sizeFactor(key.slice(end + 1));
    if (family?.bySize !== true || factor === undefined) return undefined;
    return { ...family, usd: Number((family.usd * factor).toPrecision(10)), per: family.per };
  }

  with(own: ReadonlyMap<string, Price | null>): PriceTable {
    const prices = new Map(this.prices);
    for (const [key, price] of own) {
      if (price === null) prices.delete(key);
      else prices.set(key, price);
    }
    return new PriceTable(prices);
  }
}

const smallSizes: Record<string, number> = { nano: 1 / 16, micro: 1 / 8, small: 1 / 4, medium: 1 / 2, large: 1 };

/** Ratio of an instance size to `large`. */
export function sizeFactor(size: string): number | undefined {
  const [, multiple] = /^(\d*)xlarge$/.exec(size) ?? [];
  return multiple === undefined ? smallSizes[size] : 2 * Number(multiple || 1);
}

/** Cost of a monthly quantity. */
export function costOf({ usd, included = 0, above = [] }: Price, quantity: number): number {
  const steps = [{ quantity: included, usd }, ...above];
  return steps.reduce((total, step, index) => {
    const end = steps[index + 1]?.quantity ?? Infinity;
    return total + step.usd * Math.max(0, Math.min(quantity, end) - step.quantity);
  }, 0);
}

export function publicPrices(): PriceTable {
  const { sources, prices } = JSON.parse(readFileSync(join(packageRoot, "cli/assess/prices.json"), "utf8")) as {
    sources: Record<string, string>;
    prices: Record<string, Omit<Price, "source"> & { source: string }>;
  };
  const named = Object.entries(prices).map(([key, price]) => {
    return [key, { ...price, source: sources[price.source] ?? price.source }] as const;
  });
  return new PriceTable(new Map(named));
}

/** Reads a user's price file. A price is a number, or usd with per, source and date. null removes a price. */
export function readOwnPrices(file: unknown, where: string): { prices: Map<string, Price | null>; errors: string[] } {
  const errors: string[] = [];
  const prices = new Map<string, Price | null>();
  const known = publicPrices();
  if (!isRecord(file)) return { prices, errors: [`${where} has no prices. Write e.g. aws.ec2.m7g.large: 0.07`] };
  for (const [key, value] of Object.entries(file)) {
    const usd = isRecord(value) ? numberAt(value, "usd") : typeof value === "number" ? value : undefined;
    if (value === null) prices.set(key, null);
    else if (usd === undefined || usd < 0)
      errors.push(`${where}: ${key} must be a price in USD that isn't negative, or null for none`);
    else {
      prices.set(key, {
        usd,
        per: textAt(value, "per") ?? known.find(key, tableRegion)?.per ?? "month",
        source: textAt(value, "source") ?? where,
        date: textAt(value, "date") ?? "undated",
      });
    }
  }
  return { prices, errors };
}
