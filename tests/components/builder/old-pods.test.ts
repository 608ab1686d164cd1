import { untilOldPodsAreGone } from "../../../components/builder/order/old-pods";
import { ClusterAccess } from "../../../components/updates/cluster-access";

const release = { name: "web", namespace: "shop", generation: 2, isChanged: true, hasCanary: true };

/** Its Rollout has seen the release, and no pod terminates. */
function clusterWith(phase: string): ClusterAccess {
  const status = { phase, observedGeneration: "1", workloadObservedGeneration: "2" };
  const rollout = JSON.stringify({ metadata: { generation: 1 }, status });
  const cluster = new ClusterAccess(undefined);
  cluster.kubectl = async (_namespace, _verb, kind) => (kind === "pods" ? "" : rollout);
  return cluster;
}

test("a promoted canary ends the wait before a revocation", async () => {
  await expect(untilOldPodsAreGone(release, clusterWith("Healthy"))).resolves.toBeUndefined();
});

test("a rolled-back canary fails the update, so that its old pods keep their rights", async () => {
  await expect(untilOldPodsAreGone(release, clusterWith("Degraded"))).rejects.toThrow(
    'canary of "web" was rolled back',
  );
});
