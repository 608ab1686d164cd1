import { rolloutHealth } from "../../components/kubernetes/rollouts";
import { secondsOf } from "../../cli/operate/status";
import { workloadRows } from "../../cli/operate/workload-status";

test.each([
  ["Healthy", "7", "healthy"],
  ["Paused", "7", "pending"],
  ["Degraded", "7", "failed"],
  ["Healthy", "6", "pending"],
  ["Degraded", "6", "pending"],
])(
  "a Rollout that is %s with generation %s of 7 of its Deployment is %s",
  (phase, workloadObservedGeneration, health) => {
    const rollout = {
      metadata: { name: "web", namespace: "dev", generation: 2 },
      status: { phase, observedGeneration: "2", workloadObservedGeneration },
    };
    expect(rolloutHealth(rollout, { metadata: { generation: 7 } })).toBe(health);
  },
);

test("a service without a Deployment has failed, unless the stack has stopped it", () => {
  const web = { name: "web", namespace: "dev", isJob: false, uid: "1", provider: undefined };
  expect(workloadRows([web], [], 0)[0]?.health).toBe("healthy");
  expect(workloadRows([web], [], 0, { deployments: [web] })[0]?.health).toBe("failed");
});

test("--timeout takes durations with their unit", () => {
  expect(["0", "90s", "10m", "1h30m"].map(secondsOf)).toEqual([0, 90, 600, 5400]);
  expect(() => secondsOf("10")).toThrow("must be a duration such as 90s");
});
