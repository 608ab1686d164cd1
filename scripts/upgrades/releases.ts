/** Released commits, oldest first. After adding one, run `npm run released-programs`. */
export const releases = ["a1d2663", "0bb1381", "d1222cd"];
