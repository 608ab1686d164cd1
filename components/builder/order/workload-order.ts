/** Which services and jobs wait for which others. The usual order gives way where a program's own `dependsOn` says the opposite. */

import { calledServices } from "../../service/contract-graph";
import { append } from "../../shared/grouping";
import { reachedFrom } from "../../shared/reached";
import { isBeforeUpdate, type JobOrder } from "../job-order";
import type { Workload } from "../model";

/** Why one workload waits for another, the strongest first. What a job needs never gives way, because the job would fail. */
const reasons = ["need", "same application", "call", "migration", "caution"] as const;

interface Wait {
  waiter: string;
  awaited: string;
  reason: (typeof reasons)[number];
}

/**
 * By name, the workloads that each one may wait for.
 *
 * @param own by name, the workloads that the program puts before each one
 */
export function workloadOrder(
  workloads: readonly Workload[],
  jobOrder: JobOrder,
  own: ReadonlyMap<string, readonly string[]> = new Map(),
): Map<string, string[]> {
  const order = new Map<string, string[]>();
  const hasOwnOrder = [...own.values()].some((earlier) => earlier.length > 0);
  const edgesOf = (name: string): string[] => [...(own.get(name) ?? []), ...(order.get(name) ?? [])];
  const usual = usualWaits(workloads, jobOrder);
  for (const reason of reasons) {
    for (const { waiter, awaited } of usual.filter((wait) => wait.reason === reason)) {
      const givesWay = hasOwnOrder && reason !== "need" && reachedFrom(awaited, edgesOf).has(waiter);
      if (!givesWay) append(order, waiter, awaited);
    }
  }
  return order;
}

/** First come the services that migrations call, then the migrations, the other services, and the other jobs. */
function usualWaits(workloads: readonly Workload[], jobOrder: JobOrder): Wait[] {
  const { beforeJobs } = jobOrder;
  const services = workloads.filter(({ job }) => job === undefined);
  const ofCalls = services.flatMap((caller) =>
    calledServices(caller)
      .filter((callee) => beforeJobs.has(callee) || !beforeJobs.has(caller.name))
      .map((callee): Wait => ({ waiter: caller.name, awaited: callee, reason: "call" })),
  );
  const ofJobs = workloads.flatMap(({ name, job }) => {
    if (job === undefined || job.isSuspended === true) return [];
    const needed = jobOrder.servicesNeededBy(name);
    return services.map(({ name: service }): Wait => {
      const shared = jobOrder.areOneApplication(name, service) ? "same application" : undefined;
      if (isBeforeUpdate(job) && !beforeJobs.has(service)) {
        return { waiter: service, awaited: name, reason: shared ?? "migration" };
      }
      return { waiter: name, awaited: service, reason: needed.includes(service) ? "need" : (shared ?? "caution") };
    });
  });
  return [...ofCalls, ...ofJobs];
}
