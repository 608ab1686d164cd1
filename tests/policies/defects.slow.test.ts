import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ResourceUnderTest } from "../../policies/rules";
import { evaluate } from "./evaluate";
import { one, type Subject, subjects } from "./defects";
import { leaves, mutant } from "./fixture";

/** As the engine sends a value that it doesn't know yet. */
const unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

const stackOf = ({ type, good, beside = [] }: Subject): ResourceUnderTest[] => [one(type, "subject", good), ...beside];
const targetOf = ({ type }: Subject): string => `${type.split(":").at(-1)}/subject`;
const changed = (subject: Subject, path: string, value: unknown): ResourceUnderTest[] =>
  path === "" ? stackOf({ ...subject, good: Object(value) }) : mutant(targetOf(subject), path, value, stackOf(subject));

/** A new policy is tried only on its own subjects. */
const check = (subject: Subject, stack = stackOf(subject)) =>
  evaluate(stack, {
    // Old versions of an API are subjects too.
    "supported-apis": "disabled",
    ...Object.fromEntries(subject.defects.map(([policy]) => [policy, "mandatory" as const])),
  });

const tried = subjects.flatMap((subject) =>
  subject.defects.flatMap(([policy, path, ...values]) => values.map((value) => ({ subject, policy, path, value }))),
);
const accepted = subjects.flatMap((subject) =>
  (subject.benign ?? []).map(([path, value]) => ({ subject, path, value })),
);

test("there are enough of them", () => {
  expect(tried.length).toBeGreaterThanOrEqual(300);
  expect(accepted.length).toBeGreaterThanOrEqual(80);
});

test.each(subjects.map((subject) => [subject.type, subject] as const))("a good %s passes", (_, subject) => {
  expect(check(subject).map(({ message }) => message)).toEqual([]);
});

test.each(tried.map((each) => [each.policy, each.subject.type, each.path, each] as const))(
  "%s catches %s %s",
  (policy, _, path, { subject, value }) => {
    const found = check(subject, changed(subject, path, value)).filter(({ resource }) => resource === "subject");
    expect([JSON.stringify(value), ...new Set(found.map((each) => each.policy))]).toEqual([
      JSON.stringify(value),
      policy,
    ]);
  },
);

test.each(accepted.map((each) => [each.subject.type, each.path, each] as const))(
  "%s may have another %s",
  (_, path, { subject, value }) => {
    expect(check(subject, changed(subject, path, value)).map(({ message }) => message)).toEqual([]);
  },
);

test.each(subjects.map((subject) => [subject.type, subject] as const))(
  "an unknown of %s breaks no rule",
  (_, subject) => {
    const hidden = leaves([one(subject.type, "subject", subject.good)]).filter(
      ([target, path]) => check(subject, mutant(target, path, unknown, stackOf(subject))).length > 0,
    );
    expect(hidden).toEqual([]);
  },
);

test("every property is one that the provider knows", () => {
  const strangers = subjects.flatMap(({ type, good, defects }) => {
    const [, file] = /^aws:([\w/]+):/.exec(type) ?? [];
    if (file === undefined) return [];
    const declared = readFileSync(join(__dirname, `../../node_modules/@pulumi/aws/${file}.d.ts`), "utf8");
    const names = [...Object.keys(good), ...defects.map(([, path]) => path.split(/[.[]/)[0] ?? "")];
    return names.filter((name) => !new RegExp(`\\b${name}\\??: `).test(declared)).map((name) => `${type} ${name}`);
  });
  expect(strangers).toEqual([]);
});
