/** An error that the user can correct. Only its message is shown, and the exit code is 1. */
export class UserError extends Error {}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
