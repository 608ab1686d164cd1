/** A Deployment counts as rolled out while its old pods still answer their last requests, and a canary goes on after the update. */

import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import { ofKind } from "../../kubernetes/live";
import { runLabel } from "../../kubernetes/names";
import { rolloutHealth } from "../../kubernetes/rollouts";
import { gracePeriodSeconds } from "../../service/pod";
import { runError } from "../../shared/run-error";
import { listAt, textAt, valueAt } from "../../shared/stored-state";
import type { ClusterAccess } from "../../updates/cluster-access";
import { reportProgress } from "../../updates/engine";

/** A service whose Deployment this update has applied. */
export interface Release {
  name: string;
  namespace: string;
  /** Of the Deployment. */
  generation: number;
  /** Whether this update has changed the Deployment. */
  isChanged: boolean;
  hasCanary: boolean;
  /** Of its old pods. */
  gracePeriodSeconds?: number;
}

const pollMilliseconds = 1000;
const canaryPollMilliseconds = 5000;

/** @throws pulumi.RunError if its canary doesn't succeed, because the old pods then stay */
export async function untilOldPodsAreGone(release: Release, cluster: ClusterAccess): Promise<void> {
  const { name, isChanged, hasCanary } = release;
  const graceSeconds = release.gracePeriodSeconds ?? gracePeriodSeconds;
  try {
    if (hasCanary) await untilPromoted(release, cluster);
    await untilNoneTerminates(release, graceSeconds, cluster);
  } catch (error) {
    if (pulumi.RunError.isInstance(error)) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    if (hasCanary)
      await pulumi.log.warn(`The update can't wait for the canary of "${name}" before it revokes: ${reason}`);
    if (!isChanged) return;
    await reportProgress(`Waiting ${graceSeconds} s for the old pods of "${name}", which can't be listed: ${reason}`);
    await sleep(1000 * graceSeconds);
  }
}

/** The kubelet kills a pod at the end of its grace period. One on a lost node stays longer, but serves nothing. */
async function untilNoneTerminates(
  { name, namespace }: Release,
  graceSeconds: number,
  cluster: ClusterAccess,
): Promise<void> {
  const deadline = Date.now() + 1000 * graceSeconds;
  const isTerminating = async (): Promise<boolean> => {
    const pods = await cluster.get(namespace, "pods", `--selector=app.kubernetes.io/name=${name},!${runLabel}`);
    return ofKind("Pod", pods).some(({ metadata }) => metadata?.deletionTimestamp !== undefined);
  };
  if (!(await isTerminating())) return;
  await reportProgress(`Waiting for the old pods of "${name}" to end, before their rights are revoked`);
  do await sleep(pollMilliseconds);
  while (Date.now() < deadline && (await isTerminating()));
}

async function untilPromoted({ name, namespace, generation }: Release, cluster: ClusterAccess): Promise<void> {
  const started = Date.now();
  const kept = "Its old pods keep their rights, and the update deletes nothing";
  for (let isFirst = true; ; isFirst = false) {
    const rollout: unknown = JSON.parse(
      await cluster.kubectl(namespace, "get", "rollouts.argoproj.io", name, "--output=json"),
    );
    const health = rolloutHealth(stateOf(rollout), { metadata: { generation } });
    if (health === "healthy") return;
    if (health === "failed") {
      throw runError(`The canary of "${name}" was rolled back. ${kept}: mend the release, or revert it.`);
    }
    if (Date.now() - started > 1000 * longestCanarySeconds(rollout)) {
      throw runError(`The canary of "${name}" hasn't ended in time. ${kept}: run pulumi up again when it has.`);
    }
    if (isFirst) await reportProgress(`Waiting for the canary of "${name}", before its old pods' rights are revoked`);
    await sleep(canaryPollMilliseconds);
  }
}

function stateOf(rollout: unknown): Parameters<typeof rolloutHealth>[0] {
  const status = {
    phase: textAt(rollout, "status", "phase"),
    observedGeneration: textAt(rollout, "status", "observedGeneration"),
    workloadObservedGeneration: textAt(rollout, "status", "workloadObservedGeneration"),
  };
  return { metadata: { generation: Number(valueAt(rollout, "metadata", "generation")) }, status };
}

/** Each step is a pause in minutes, or a rollout with a deadline. The promotion is one more. */
function longestCanarySeconds(rollout: unknown): number {
  const deadline = Number(valueAt(rollout, "spec", "progressDeadlineSeconds") ?? 0);
  const steps = listAt(rollout, "spec", "strategy", "canary", "steps").map((step) => {
    const pause = textAt(step, "pause", "duration");
    return pause === undefined ? deadline : 60 * Number.parseFloat(pause);
  });
  return steps.reduce((sum, seconds) => sum + seconds, deadline);
}
