/**
 * The rule for paths, for the gateway and the edge. A path decides on access, so no server behind them may read it as another one.
 * The patterns are for RE2 and JavaScript alike.
 */

/** Control characters, and dots and slashes for servers that decode twice. */
export const neverInPaths = "%[01][0-9a-fA-F]|%7[fF]|%25(2[eEfF]|5[cC])";

/** Some servers drop what follows a semicolon in a segment. */
export const parameters = ";|%3[bB]";

export const encodedSlash = "%2[fF]";

/** A way to leave a folder, also for a server that decodes slashes or drops parameters. */
export const traversal = String.raw`%5[cC]|(/|${encodedSlash})\.\.?(/|${encodedSlash}|${parameters}|$)`;

/** How the paths below one of `rawPaths` begin. */
export const rawPrefix = (path: string): string => (path === "/" ? path : `${path}/`);

export const pathRefusal = "The path can be read in more than one way. gateway.rawPaths allows %2F and semicolons.";
