const multiples: Record<string, number> = {
  ...{ Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30, Ti: 2 ** 40 },
  ...{ k: 1e3, M: 1e6, G: 1e9, T: 1e12, m: 1e-3, "": 1 },
};

/** A Kubernetes quantity: `250m`, `2Gi`, 1. */
export function quantity(value: unknown): number | undefined {
  const [, number, unit = ""] = /^([0-9.]+)([A-Za-z]*)$/.exec(String(value)) ?? [];
  const multiple = multiples[unit];
  return number === undefined || multiple === undefined ? undefined : Number(number) * multiple;
}
