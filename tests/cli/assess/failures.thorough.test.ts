import { assessState, type Entry } from "./fixture";
import { pairs } from "./single-points";

const singlePoints = (entries: readonly Entry[]): string[] =>
  assessState(entries)
    .losses.filter(({ singlePoint }) => singlePoint !== undefined)
    .map(({ id }) => id);

test.each(pairs)("$what is found, and nothing once it is repaired", ({ id, planted, repaired }) => {
  expect(singlePoints(planted)).toEqual([id]);
  expect(singlePoints(repaired)).toEqual([]);
});
