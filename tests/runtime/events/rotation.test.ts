import fc from "fast-check";
import { Rotation } from "../../../runtime/events/rotation";

test("after a first check of all, each reads a few tenants and the active one, and none is left out", () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), fc.integer({ min: 1, max: 10 }), fc.nat(), (count, size, pick) => {
      const all = Array.from({ length: count }, (_, index) => index);
      const rotation = new Rotation<number>(size);
      expect(rotation.choose(all)).toEqual(all);
      const checks = Array.from({ length: Math.ceil(count / size) }, () => rotation.choose(all));
      expect(checks.map(({ length }) => length)).toEqual(checks.map(() => Math.min(size, count)));
      expect(new Set(checks.flat()).size).toBe(count);
      rotation.include(pick % count);
      expect(rotation.choose(all)).toContain(pick % count);
    }),
  );
});
