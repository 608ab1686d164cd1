/** A part that is optional in a region, and that this program has declared. */
export function present<Part>(part: Part | undefined): Part {
  if (part === undefined) throw new Error("The builder and the program's classes disagree on a part of the region.");
  return part;
}
