export interface Money {
  /** In the currency's smallest unit, e.g. cents. */
  amountMinor: number;
  currency: string;
}

export interface Item {
  productId: string;
  quantity: number;
  unitPrice: Money;
}

export function totalOf(items: readonly Item[]): Money {
  const amountMinor = items.reduce((sum, { quantity, unitPrice }) => sum + quantity * unitPrice.amountMinor, 0);
  return { amountMinor, currency: items[0]?.unitPrice.currency ?? "EUR" };
}

/** Folder that `omega-platform event-schemas` has written. */
export const schemas = process.env.EVENT_SCHEMAS ?? "event-schemas";
