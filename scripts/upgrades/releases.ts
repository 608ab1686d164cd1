/** Released commits, oldest first. The first three were all called 0.1.0. After adding one, run `npm run released-programs`. */
export const releases = ["a1d2663", "0bb1381", "d1222cd"];
