import { UserError } from "../shared/errors";
import { selectorOf, workloadNamed } from "./deployed";
import type { Target } from "./targets";

/** kubectl's own, by their names. */
export type LogFlags = Partial<Record<string, string | true>>;

/** `kubectl logs` on all pods of a service or job. */
export async function logs(target: Target, [name, ...rest]: string[], flags: LogFlags): Promise<void> {
  const workload = workloadNamed(name, target.workloads);
  if (rest.length > 0) throw new UserError(`logs takes one service or job, and got also "${rest.join(" ")}"`);
  if (target.withoutContainers !== undefined) throw new UserError(target.withoutContainers);
  const given = Object.entries(flags).filter(([, value]) => value !== undefined);
  const all = {
    selector: selectorOf(workload),
    container: workload.name,
    prefix: true,
    // With a selector kubectl would show 10 lines, follow at most 5 pods, and stop at one that hasn't started.
    tail: "-1",
    "max-log-requests": "1000",
    "ignore-errors": true,
    ...Object.fromEntries(given),
  };
  const argv = Object.entries(all).map(([flag, value]) => `--${flag}=${value}`);
  // Ctrl-C ends kubectl. This process must end by itself, to remove its copy of the kubeconfig.
  process.once("SIGINT", () => process.exit(130));
  const code = await target.kubectl.in(workload.namespace).show(["logs", ...argv]);
  process.exitCode = code === 0 ? 0 : 1;
}
