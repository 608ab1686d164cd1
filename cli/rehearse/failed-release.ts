import type { PlannedResource } from "../plan/plan";
import { commandLine, kubectlLine } from "../shared/command-line";

/** Names of a plan's services and jobs. */
export const workloadNames = (resources: readonly PlannedResource[]): string[] =>
  resources.filter(({ type }) => /^omega:index:(AgenticService|ServiceJob)$/.test(type)).map(({ name }) => name);

const rehearsed = (stack: string, command: string): string => `npx omega-platform rehearse ${command} --stack ${stack}`;

/** Replaces the commands that the components' hooks suggest, which don't reach the rehearsed cluster. */
export const withOwnCommands = (text: string, stack: string, workloads: readonly string[]): string =>
  text
    .replaceAll("omega-platform status", "omega-platform rehearse status")
    .replaceAll("pulumi up again", "the update again")
    .replace(
      /kubectl (-n \S+ logs \S+ -c ([\w-]+)( --previous)?)/g,
      (_, argv: string, container: string, previous: string = "") =>
        workloads.includes(container) ? rehearsed(stack, `logs ${container}${previous}`) : kubectlLine(stack, argv),
    );

/**
 * What to do after a failed update, if services or jobs failed it. Otherwise nothing.
 *
 * @param builds false with `--no-build`
 */
export function releaseAdvice(failure: string, stack: string, workloads: readonly string[], builds: boolean): string[] {
  const failed = workloads.filter((name) =>
    new RegExp(`^ +(Deployment ${name}-deployment|Rollout ${name}-rollout):|The job "${name}" failed`, "m").test(
      failure,
    ),
  );
  if (failed.length === 0) return [];
  const again = builds ? commandLine("rehearse up", { stack }) : rehearsed(stack, "up --no-build");
  return [
    `The release of ${failed.join(", ")} failed, and the update isn't rolled back.`,
    `  What runs now: ${rehearsed(stack, "status")}`,
    `  To roll back, undo the change, e.g. with git revert, and run ${again}`,
  ];
}
