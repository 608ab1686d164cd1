/** How hosts and paths cover each other. */

/** Whether a path is the same as the other, or below it. */
export const isWithin = (path: string, parent: string): boolean =>
  path === parent || parent === "/" || path.startsWith(`${parent}/`);

/** Whether a host is the same as the other, or matches its wildcard. */
export const isHostOf = (host: string, pattern: string): boolean =>
  host === pattern || (pattern.startsWith("*.") && host.endsWith(pattern.slice(1)));
