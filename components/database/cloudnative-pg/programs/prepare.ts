import { accepted, Rejection } from "../../programs/kubernetes-api";
import { Obstacle, waitFor } from "../../programs/wait";
import { type Context, timeouts } from "./context";
import { type Cluster, nameOf } from "./objects";
import { amountOf, clusterObstacle, growthFix } from "./ready";

const fieldManager = "omega-platform";

/**
 * Runs before the Cluster changes. It refuses a size that the volumes can't get, because a Cluster's size can't be lowered again.
 * And it adds replicas, because with quorum commit every write would wait for the first copy.
 */
export async function prepare(context: Context, wanted: { instances: number; size: string }): Promise<void> {
  const cluster = await context.api.find<Cluster>(context.clusterPath);
  if (cluster === undefined) return;
  await checkGrowth(context, cluster, wanted.size);
  if (wanted.instances === 1 || cluster.spec.postgresql?.synchronous !== undefined) return;
  const isSingle = cluster.spec.instances === 1;
  try {
    if (isSingle) await scale(context, wanted.instances);
    await waitFor(context.system, () => clusterObstacle(context));
  } catch (error) {
    // Pulumi's state still has one instance.
    if (isSingle) await scale(context, 1);
    throw error;
  }
}

async function checkGrowth(context: Context, cluster: Cluster, size: string): Promise<void> {
  const presentBytes = amountOf(cluster.spec.storage.size);
  if (amountOf(size) <= presentBytes) return;
  for (const claim of await context.resizedClaims(cluster)) {
    if (claim.status?.phase !== "Bound") continue;
    const path = context.corePath(`persistentvolumeclaims/${nameOf(claim)}?dryRun=All`);
    const answer = await context.api.patch(path, [
      { op: "replace", path: "/spec/resources/requests/storage", value: size },
    ]);
    if (answer instanceof Rejection) {
      const fix = `Set database.gibibytes back to ${presentBytes / 2 ** 30}. ${growthFix}`;
      throw new Error(`the volume ${nameOf(claim)} can't grow to ${size}: ${answer.message}. ${fix}`);
    }
  }
}

async function scale(context: Context, instances: number): Promise<void> {
  const path = `${context.clusterPath}?fieldManager=${fieldManager}`;
  accepted(await context.api.patch(path, [{ op: "replace", path: "/spec/instances", value: instances }]));
  // The Job gives the field up again, or a later update of it would be a conflict.
  await waitFor(context.system, async () => {
    const { metadata } = await context.cluster();
    const index = metadata.managedFields.findIndex(({ manager }) => manager === fieldManager);
    if (index === -1) return undefined;
    const entry = `/metadata/managedFields/${index}`;
    const answer = await context.api.patch(path, [
      { op: "test", path: `${entry}/manager`, value: fieldManager },
      { op: "remove", path: entry },
    ]);
    return answer instanceof Rejection ? new Obstacle(answer.message, timeouts.operator) : undefined;
  });
}
