/** Schedules as Kubernetes reads them, with the parser of github.com/robfig/cron. */

import type { ArgumentProblem } from "../shared/arguments";

interface Field {
  title: string;
  least: number;
  most: number;
  /** Of the numbers, from the least one on. */
  names?: string[];
}

const fields: Field[] = [
  { title: "minute", least: 0, most: 59 },
  { title: "hour", least: 0, most: 23 },
  { title: "day of the month", least: 1, most: 31 },
  { title: "month", least: 1, most: 12, names: "jan feb mar apr may jun jul aug sep oct nov dec".split(" ") },
  { title: "day of the week", least: 0, most: 6, names: "sun mon tue wed thu fri sat".split(" ") },
];

const macro = /^@(yearly|annually|monthly|weekly|daily|midnight|hourly|every (\d+(\.\d+)?[hms])+)$/;

/** Checks a schedule, unless it is left out. */
export function scheduleProblems(path: string, schedule: string | undefined): ArgumentProblem[] {
  if (schedule === undefined || macro.test(schedule)) return [];
  const texts = schedule.trim().split(/\s+/);
  if (texts.length !== fields.length) {
    const reason = `"${schedule}" must have cron's five fields, such as "0 3 * * *", or be a macro such as "@daily"`;
    return [{ path, reason }];
  }
  const reasons = fields.flatMap((field, index) =>
    (texts[index] ?? "").split(",").flatMap((item) => (item === "" ? [] : (itemReason(item, field) ?? []))),
  );
  return reasons.length === 0 ? [] : [{ path, reason: `in "${schedule}", ${reasons.join("; ")}` }];
}

function itemReason(item: string, { title, least, most, names }: Field): string | undefined {
  const numberOf = (text: string): number => {
    const named = names?.indexOf(text.toLowerCase()) ?? -1;
    return named === -1 ? (/^\d+$/.test(text) ? Number(text) : NaN) : least + named;
  };
  const [, first = "", last = first, step = "1"] = /^([^/-]+)(?:-([^/-]+))?(?:\/(\d+))?$/.exec(item) ?? [];
  if (Number(step) === 0) return `the step of the ${title} must be at least 1`;
  if (first === "*" || first === "?") return undefined;
  const [from, to] = [numberOf(first), numberOf(last)];
  if (![from, to].every((number) => number >= least && number <= most)) {
    const named = names === undefined ? "" : `, or from ${names[0]} to ${names.at(-1)}`;
    return `the ${title} ${item} must be from ${least} to ${most}${named}`;
  }
  return from <= to ? undefined : `the range ${item} must ascend: write ${from}-${most},${least}-${to}`;
}

export function timeZoneProblems(path: string, timeZone: string | undefined): ArgumentProblem[] {
  if (timeZone === undefined || isTimeZone(timeZone)) return [];
  return [{ path, reason: `"${timeZone}" must be a name of the tz database, such as Europe/Berlin` }];
}

function isTimeZone(timeZone: string): boolean {
  // Unlike Kubernetes, Intl also takes offsets, and names in small letters.
  if (!timeZone.split("/").every((word) => /^[A-Z]/.test(word))) return false;
  try {
    new Intl.DateTimeFormat("en", { timeZone });
    return true;
  } catch {
    return false;
  }
}
