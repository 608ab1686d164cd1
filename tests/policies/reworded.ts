import { partsOf } from "../../policies/pack/policy";
import { alone } from "./cases";
import { one } from "./defects";
import { evaluate } from "./evaluate";

interface Reworded {
  type: string;
  props: Record<string, unknown>;
  /** A part of today's reason. */
  words: string;
  /** What version 0.4.0 wrote into a baseline. */
  fingerprint: string;
}

/** A reason that has changed since its release must still match the baselines of that release. */
export function testReworded(policy: string, { type, props, words, fingerprint }: Reworded): void {
  test(`${policy} says "${words}" of a ${type}, with the fingerprint of 0.4.0`, () => {
    const resource = { ...one(type, "app", props), isProtected: false };
    const parts = evaluate([resource], alone(policy)).flatMap(partsOf);
    const reworded = parts.filter(({ message }) => message.includes(words));
    expect(reworded).toMatchObject([{ fingerprint }]);
  });
}
