/** A failure that another try wouldn't change. */
export class Refusal extends Error {}

/** Exit code after a refusal. */
export const refusalCode = 3;

/** The errors of `fetch` have their reason in `cause`. */
export function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
}
