/**
 * Released commits, oldest first. The first three were all called 0.1.0, d5e7cdf is 0.2.0, and each later one is the next minor version.
 * After adding one, run `npm run released-programs` and `npm run released-plans -- <commit>`.
 * In tests/upgrades/differences.txt it takes over the reasons of `[unreleased]`.
 */
export const releases = [
  "a1d2663",
  "0bb1381",
  "d1222cd",
  "d5e7cdf",
  "e4d1193",
  "78ea29ac",
  "98244575",
  "3cc27a64",
  "3214982a",
];
