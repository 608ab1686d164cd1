import * as pulumi from "@pulumi/pulumi";
import { holdsData, isReplacedByUpdates } from "./protection";
import { type Registered, registered, revealed, unknown } from "./run";
import { Because, type Mark } from "./sample";
import { components } from "./samples";

jest.setTimeout(300_000);

const plain: Mark = (value) => value;
const known: Mark = (value) => pulumi.output(value) as never;
const secret: Mark = (value) => pulumi.secret(value) as never;

const withInputs = (all: Registered[]) => Object.fromEntries(all.map(({ urn, inputs }) => [urn, revealed(inputs)]));
const urnsOf = (all: Registered[]) => all.map(({ urn }) => urn);
const outline = (all: Registered[]) =>
  JSON.stringify(
    all.map(({ urn, inputs, protect, retainOnDelete }) => [urn, inputs.metadata?.name, protect, retainOnDelete]),
  );

const isChild = (value: unknown) => pulumi.Resource.isInstance(value);
const hasChild = (value: unknown) =>
  isChild(value) || (typeof value === "object" && value !== null && Object.values(value).some(isChild));

const sampled = components.flatMap(({ name, sample }) => (sample === undefined ? [] : [[name, sample] as const]));

describe.each(sampled)("%s", (name, { component, variants, others }) => {
  const make = (args: () => object, isPreview = false) =>
    registered(() => new component("one", args() as never), isPreview);
  const baselines = new Map<object, Promise<Registered[]>>();
  const baseline = (variant: (mark: Mark) => object) => {
    if (!baselines.has(variant))
      baselines.set(
        variant,
        make(() => variant(plain)),
      );
    return baselines.get(variant)!;
  };

  test("can be made twice, has children as properties, and `protect` reaches its data but stops no release", async () => {
    const made: object[] = [];
    for (const variant of variants) {
      const all = await registered(() => {
        const args = variant(plain) as never;
        for (const each of ["one", "two"]) made.push(new component(each, args, { protect: true }));
      });
      expect(urnsOf(all).filter((urn, index, urns) => urn === urns[index - 1])).toEqual([]);
      const own = all.filter(({ urn }) => urn.startsWith(`omega:index:${name}$`));
      expect(own).not.toEqual([]);
      // Only resources among its arguments are elsewhere. This finds a child without a parent.
      const isOwn = ({ urn }: Registered) =>
        urn.startsWith(`omega:index:${name}$`) || urn.startsWith(`omega:index:${name}::`);
      const elsewhere = (list: Registered[]) => urnsOf(list.filter((each) => !isOwn(each)));
      expect(elsewhere(all)).toEqual(elsewhere(await registered(() => variant(plain))));
      expect(urnsOf(own.filter((each) => holdsData(each) && !each.protect))).toEqual([]);
      expect(urnsOf(own.filter(({ type, protect }) => isReplacedByUpdates(type) && protect))).toEqual([]);
    }
    // Pulumi's own fields begin with two underscores.
    const properties = made
      .flatMap((each) => Object.entries(each))
      .filter(([key]) => !key.startsWith("__") && key !== "args");
    expect(properties.some(([, value]) => hasChild(value))).toBe(true);
  });

  test("makes the same of known, secret and unknown Outputs as of plain values", async () => {
    for (const variant of variants) {
      const expected = await baseline(variant);
      const whole = (mark: Mark) =>
        Object.fromEntries(
          Object.entries(variant(plain)).map(([key, value]) => {
            if (key in others || value === undefined || pulumi.Resource.isInstance(value)) return [key, value];
            // Secret variables move to a Secret: see service/outputs.test.ts.
            return [key, key === "configuration" && mark === secret ? known(value) : mark(value)];
          }),
        );
      for (const args of variant.length === 0 ? [whole] : [whole, variant]) {
        for (const mark of [known, secret])
          expect(withInputs(await make(() => args(mark)))).toEqual(withInputs(expected));
        expect(urnsOf(await make(() => args(unknown), true))).toEqual(urnsOf(expected));
      }
    }
  });

  const shown = Object.entries(others).filter(([, other]) => !(other instanceof Because));
  if (shown.length === 0) return;
  test("has no plain argument that leaves its children as they are", async () => {
    const changes = async (change: object) => {
      for (const variant of variants) {
        // The value may be wrong in some variants.
        const changed = await make(() => ({ ...variant(plain), ...change })).catch(() => undefined);
        if (changed !== undefined && outline(changed) !== outline(await baseline(variant))) return true;
      }
      return false;
    };
    const idle = [];
    for (const [key, other] of shown) if (!(await changes({ [key]: other }))) idle.push(key);
    expect(idle).toEqual([]);
  });
});
