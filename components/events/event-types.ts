import { append } from "../shared/grouping";

const words = String.raw`[A-Za-z][\w-]*(\.[\w-]+)*`;

/** Words with dots between them, e.g. `invoice.payment_failed` or `OrderCreated`. The first word is the type's subject. */
export const eventTypeForm = new RegExp(`^${words}$`);
/** A type, or `<words>.*` for all types that begin with these words. */
export const eventPatternForm = new RegExp(String.raw`^${words}(\.\*)?$`);

export const isEventPattern = (text: string): boolean => eventPatternForm.test(text);

export const covers = (wide: string, narrow: string): boolean =>
  wide === narrow || (wide.endsWith(".*") && narrow.startsWith(wide.slice(0, -1)));

/** The narrower of two patterns, which covers the types that both have. Undefined if they have none in common. */
export function common(one: string, other: string): string | undefined {
  if (covers(one, other)) return other;
  return covers(other, one) ? one : undefined;
}

/** The types that are in both lists of patterns, without those that another pattern covers. */
export function commonTypes(some: readonly string[], others: readonly string[]): string[] {
  const found = some.flatMap((one) => others.flatMap((other) => common(one, other) ?? []));
  const distinct = [...new Set(found)];
  return distinct.filter((type) => !distinct.some((other) => other !== type && covers(other, type)));
}

/** Only patterns of the same subject can have types in common. */
const subjectOf = (type: string): string => type.split(".")[0] ?? "";

/** An index of items by the subject of their patterns, so that not all have to be compared with each other. */
export class BySubject<Item> {
  private readonly items = new Map<string, Item[]>();

  /** @param patternsOf returns an item's patterns, by which it is found */
  constructor(items: readonly Item[] = [], patternsOf: (item: Item) => readonly string[] = () => []) {
    for (const item of items) this.add(item, patternsOf(item));
  }

  add(item: Item, patterns: readonly string[]): void {
    for (const subject of new Set(patterns.map(subjectOf))) append(this.items, subject, item);
  }

  /** Items that may have a type in common with a pattern, in their original order. */
  near(type: string): readonly Item[] {
    return this.items.get(subjectOf(type)) ?? [];
  }
}
