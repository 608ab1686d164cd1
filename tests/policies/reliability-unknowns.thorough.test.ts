import * as fc from "fast-check";
import { type ResourceUnderTest } from "../../policies/rules";
import { evaluate } from "./evaluate";
import { leaves, mutant } from "./fixture";
import { shop } from "./reliability-fixture";

type Stack = readonly ResourceUnderTest[];

type Change = readonly [target: string, path: string, value: unknown];

const changed = (changes: readonly Change[], stack: Stack = shop): Stack =>
  changes.reduce((current, [target, path, value]) => mutant(target, path, value, current), stack);

test("no unknown value of the shop makes a violation", () => {
  const unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
  const some = fc.subarray(leaves(shop), { minLength: 1, maxLength: 8 });
  fc.assert(
    fc.property(some, (hidden) => {
      const stack = changed(hidden.map(([target, path]) => [target, path, unknown]));
      expect(evaluate(stack).map(({ message }) => message)).toEqual([]);
    }),
    { numRuns: 150, seed: 20_300_101 },
  );
});
