import { Obstacle, waitFor } from "../../programs/wait";
import { type Context, timeouts } from "./context";
import type { Database } from "./objects";

/** The operator tries again after 30 seconds. */
const twoRetriesSeconds = 70;

/** Waits until the operator has applied the Database objects with these names. */
export const extensions = (context: Context, names: string[]): Promise<void> =>
  waitFor(context.system, async () => {
    const databases = await context.api.list<Database>(context.operatorPath("databases"));
    return names.map((name) => databaseObstacle(name, databases)).find(Boolean);
  });

function databaseObstacle(name: string, databases: Database[]): Obstacle | undefined {
  const { metadata, status } = databases.find((each) => each.metadata.name === name) ?? {};
  if (status?.applied && status.observedGeneration === metadata?.generation) return undefined;
  const reason = `the Database ${name} lacks an extension`;
  const fix = 'See "Extensions" in docs/components/postgres.md';
  const failed = status?.extensions?.find(({ applied }) => !applied);
  if (failed !== undefined) {
    return new Obstacle(`${reason}: ${failed.name}`, twoRetriesSeconds, { detail: failed.message, fix });
  }
  const detail = status?.message ?? "CloudNativePG hasn't applied it";
  return new Obstacle(reason, timeouts.operator, { detail, fix });
}
