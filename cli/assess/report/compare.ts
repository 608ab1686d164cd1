import type { Assessment, Subtotal } from "../assessment";
import type { Table } from "./sections";
import { detectionOf, markOf } from "./sections";
import { dollars, multiple, percent } from "../text";
import { compareTexts, unique } from "../values";

/** "+12.00", "-3.10", "same" */
const difference = (one: number, other: number): string =>
  Math.abs(one - other) < 0.005 ? "same" : `${one > other ? "+" : "-"}${dollars(Math.abs(one - other))}`;

/** Compares two designs: cost, limits and failures. Only differences are listed by name. */
export function comparisonTables(one: Assessment, other: Assessment): Table[] {
  const names = one.name === other.name ? [`${one.name}, new`, `${other.name}, old`] : [one.name, other.name];
  return [
    costs(one, other, names),
    services(one, other, names),
    limits(one, other, names),
    failures(one, other, names),
    principles(one, other, names),
  ].filter(({ rows }) => rows.length > 0);
}

const costs = (one: Assessment, other: Assessment, names: string[]): Table => ({
  title: "USD a month",
  header: ["load", ...names, "difference"],
  rows: one.levels.map((level, column) => {
    const [own, others] = [one.totals.monthly[column] ?? 0, other.totals.monthly[column] ?? 0];
    return [multiple(level), dollars(own), dollars(others), difference(own, others)];
  }),
});

function services(one: Assessment, other: Assessment, names: string[]): Table {
  const costOf = (parts: readonly Subtotal[], name: string) =>
    parts.find((part) => part.name === name)?.monthly[0] ?? 0;
  const all = unique([...one.byService, ...other.byService].map(({ name }) => name));
  return {
    title: "Services that cost something else, USD a month at 1×",
    header: ["service", ...names, "difference"],
    rows: all
      .map((name) => ({ name, own: costOf(one.byService, name), others: costOf(other.byService, name) }))
      .filter(({ own, others }) => difference(own, others) !== "same")
      .sort((a, b) => Math.abs(b.own - b.others) - Math.abs(a.own - a.others) || compareTexts(a.name, b.name))
      .map(({ name, own, others }) => [name, dollars(own), dollars(others), difference(own, others)]),
  };
}

/** Limits in the order in which a growing load reaches them. The first ones matter most. */
function limits(one: Assessment, other: Assessment, names: string[]): Table {
  const first = ({ limits: all }: Assessment) =>
    all.slice(0, 3).map(({ what, reachedAt }) => `${what}, at ${multiple(reachedAt)}`);
  const [own, others] = [first(one), first(other)];
  return {
    title: "First limits",
    header: ["", ...names],
    rows: ["first", "second", "third"]
      .map((place, index) => [place, own[index] ?? "none", others[index] ?? "none"])
      .filter((_, index) => index < Math.max(1, own.length, others.length)),
  };
}

function failures(one: Assessment, other: Assessment, names: string[]): Table {
  const summary = ({ losses }: Assessment, id: string): string => {
    const loss = losses.find((each) => each.id === id);
    if (loss === undefined) return "not there";
    return [`${percent(loss.share)} of the requests`, markOf(loss), detectionOf(loss)]
      .filter((text) => text !== "")
      .join("; ");
  };
  const all = unique([...one.losses, ...other.losses].map(({ id }) => id));
  return {
    title: "Failures that differ",
    header: ["lost", ...names],
    rows: all.map((id) => [id, summary(one, id), summary(other, id)]).filter(([, own, others]) => own !== others),
  };
}

const principles = (one: Assessment, other: Assessment, names: string[]): Table => ({
  title: "Principles",
  header: ["principle", ...names],
  rows: one.principles.map(({ name, evidence }) => [
    name,
    evidence,
    other.principles.find((each) => each.name === name)?.evidence ?? "",
  ]),
});
