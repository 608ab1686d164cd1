import { messageOf, Refusal } from "../../programs/errors";
import type { System } from "../../programs/system";

const mostTries = 5;

/**
 * Starts the work again after a failure, but not after a refusal. Its Job needs `retries: 0`. A `FailJob` rule wouldn't do: Pulumi
 * doesn't see that such a Job has failed, and waits until its timeout.
 */
export async function withTries(system: System, work: () => Promise<void>): Promise<void> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Refusal || tries === mostTries) throw error;
      system.log(`Trying again after: ${messageOf(error)}`);
      await system.pause(10 * tries);
    }
  }
}
