import { AgenticService } from "../../../components";
import { isMet, parseExpectation } from "../../../cli/rehearsal/providers/kubernetes/jsonpath";
import { made } from "./made";

/** What Kubernetes' controller reported, once it had seen the change: updatedReplicas, Available, and the reason of Progressing. */
const reports: Record<string, [number | undefined, string, string][]> = {
  release: [
    [undefined, "True", "NewReplicaSetAvailable"],
    [undefined, "False", "NewReplicaSetAvailable"],
    [undefined, "False", "NewReplicaSetCreated"],
    [1, "False", "ReplicaSetUpdated"],
    [1, "True", "NewReplicaSetAvailable"],
  ],
  rollback: [
    [undefined, "True", "NewReplicaSetAvailable"],
    [undefined, "False", "NewReplicaSetAvailable"],
    [1, "False", "NewReplicaSetAvailable"],
    [1, "True", "NewReplicaSetAvailable"],
  ],
};

test.each(Object.entries(reports))("a %s of one replica ends only when the new pod is available", async (_, states) => {
  const args = { namespace: "shop", image: "example.com/api:1", replicas: { min: 1, max: 1 } };
  const resources = await made(() => void new AgenticService("api", args));
  const waitFor: string[] = JSON.parse(
    resources["Deployment/api-deployment"]?.metadata.annotations["pulumi.com/waitFor"],
  );
  const ends = states.map(([updatedReplicas, available, reason]) => {
    const conditions = [
      { type: "Available", status: available },
      { type: "Progressing", reason },
    ];
    const object = { status: { updatedReplicas, conditions } };
    return waitFor.every((each) => isMet(parseExpectation(each.replace("jsonpath=", "")), object));
  });
  expect(ends.indexOf(true)).toBe(states.length - 1);
});
