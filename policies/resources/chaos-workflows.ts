/** Reads how the templates of a Chaos Mesh workflow run each other. */

import { secondsOf } from "./istio";
import { type Answer, append, at, equal, every, isMissing, list, some, textOf, unknown, type Value } from "./values";

/**
 * Whether a template runs inside one for which the test is true, directly or in further levels. If several templates run it, the test
 * must be true for each. Every round passes the answers on by one level; if the templates are in order, one round is enough.
 */
export function isInside(templates: readonly Value[], test: (around: Value) => Answer): (template: Value) => Answer {
  const nameOf = (template: Value): Value => at(template, "name");
  const parts = templates.map(childrenOf);
  if (parts.some((each) => each.includes(unknown)) || templates.some((each) => nameOf(each) === unknown)) {
    return () => unknown;
  }
  const parents = new Map<Value, Value[]>();
  templates.forEach((template, index) => {
    for (const part of new Set(parts[index])) append(parents, part, template);
  });
  const holds = new Map<Value, Answer>(templates.map((template) => [template, test(template)]));
  const answers = new Map<Value, Answer>();
  const answer = (name: Value): Answer => {
    const around = parents.get(name) ?? [];
    return (
      around.length > 0 &&
      every(around.map((each) => some([holds.get(each) ?? false, answers.get(nameOf(each)) ?? false])))
    );
  };
  const names = [...new Set(templates.map(nameOf))];
  for (let isSettled = false; !isSettled; names.reverse()) {
    isSettled = true;
    for (const name of names) {
      const next = answer(name);
      if (next !== (answers.get(name) ?? false)) isSettled = false;
      answers.set(name, next);
    }
  }
  return (template): Answer => answers.get(nameOf(template)) ?? false;
}

/** Names of the templates that a template runs. An unknown list becomes one unknown name. */
function childrenOf(template: Value): Value[] {
  const children = at(template, "children");
  const branches = at(template, "conditionalBranches");
  const own: Value[] = children === unknown ? [unknown] : list(children);
  const targets: Value[] = branches === unknown ? [unknown] : list(branches).map((branch) => at(branch, "target"));
  return [...own, ...targets];
}

/** Whether a template runs a status check in parallel that can stop the whole workflow. */
export function hasStatusCheck(templates: readonly Value[]): (template: Value) => Answer {
  const checks = templates
    .map((each): { name: Value; ends: Answer } => ({
      name: at(each, "name"),
      ends: every([
        equal(at(each, "templateType"), "StatusCheck"),
        equal(at(each, "abortWithStatusCheck"), true),
        equal(at(each, "statusCheck", "mode"), "Continuous"),
      ]),
    }))
    .filter(({ ends }) => ends !== false);
  const byName = new Map<Value, Answer>();
  for (const { name, ends } of checks) byName.set(name, some([byName.get(name) ?? false, ends]));
  return (template) =>
    every([
      equal(at(template, "templateType"), "Parallel"),
      some(childrenOf(template).map((child) => (child === unknown ? unknown : (byName.get(child) ?? false)))),
    ]);
}

/** The status checks among the children of a Parallel template. */
export function checksIn(around: Value, templates: readonly Value[]): Value[] {
  if (at(around, "templateType") !== "Parallel") return [];
  const children = childrenOf(around);
  return templates.filter((each) => at(each, "templateType") === "StatusCheck" && children.includes(at(each, "name")));
}

/** The most seconds that a template runs. Infinity without an end, and NaN if it is unknown. */
export function lengthsOf(templates: readonly Value[]): (template: Value) => number {
  const byName = new Map<Value, Value>(templates.map((each) => [at(each, "name"), each]));
  const known = new Map<Value, number>();
  const seconds = (duration: Value): number => (isMissing(duration) ? Infinity : (secondsOf(textOf(duration)) ?? NaN));
  const lengthOf = (template: Value): number => {
    const before = template === undefined ? NaN : known.get(template);
    if (before !== undefined) return before;
    // This ends a cycle.
    known.set(template, NaN);
    const parts = childrenOf(template).map((name) => lengthOf(byName.get(name)));
    const isSerial = at(template, "templateType") === "Serial";
    const ofParts = isSerial ? parts.reduce((sum, part) => sum + part, 0) : Math.max(...parts);
    const own = parts.length > 0 ? ofParts : seconds(at(template, "statusCheck", "duration"));
    const length = Math.min(own, seconds(at(template, "deadline")));
    known.set(template, length);
    return length;
  };
  return lengthOf;
}
