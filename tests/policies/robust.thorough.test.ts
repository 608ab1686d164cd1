import * as fc from "fast-check";
import { evaluate, type ResourceUnderTest } from "../../policies/rules";
import { one, subjects } from "./defects";
import { compliant } from "./fixture";

const stack: readonly ResourceUnderTest[] = [
  ...compliant,
  ...subjects.map(({ type, good }, index) => one(type, `subject-${index}`, good)),
];

const secret = (value: unknown) => ({ "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", value });
/** What no provider would take, and what the engine puts where it doesn't know. */
const odd = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    undefined,
    "",
    0,
    -1,
    Number.NaN,
    true,
    [],
    {},
    [null],
    { toString: 1 },
    "{",
    "(",
    "*",
  ),
  fc.constantFrom<unknown>(
    "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
    { __pulumiUnknown: true },
    secret(null),
    secret([{}]),
  ),
  fc.jsonValue({ maxDepth: 2 }),
);

/** A copy with something else at one place, which the numbers lead to. */
function spoilt(value: unknown, [turn = 0, ...others]: readonly number[], next: unknown): unknown {
  const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
  if (entries.length === 0 || others.length === 0) return next;
  const at = turn % entries.length;
  const changed = entries.map(([key, item], index) => [key, index === at ? spoilt(item, others, next) : item] as const);
  return Array.isArray(value) ? changed.map(([, item]) => item) : Object.fromEntries(changed);
}

test("no rule throws, whatever it is given", () => {
  const change = fc.tuple(fc.nat(stack.length - 1), fc.array(fc.nat(20), { minLength: 1, maxLength: 9 }), odd);
  fc.assert(
    fc.property(fc.array(change, { minLength: 20, maxLength: 60 }), (changes) => {
      const resources = [...stack];
      for (const [index, turns, next] of changes) {
        const before = resources[index];
        if (before) resources[index] = { ...before, props: Object(spoilt(before.props, turns, next)) };
      }
      expect(() => evaluate(resources)).not.toThrow();
    }),
    { numRuns: 40, seed: 20_300_101 },
  );
});
