import { readFileSync } from "node:fs";
import { join } from "node:path";
import { reasonOf } from "../../../cli/operate/reasons";
import { statusReport } from "../../../cli/operate/status";

// From `kubectl get` in a rehearsal with real nodes, Kubernetes 1.34. Fields that nothing reads are left out.
const objects = readFileSync(join(__dirname, "failing-objects.jsonl"), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
const workload = (name: string, isJob = false) => ({ name, namespace: "dev", isJob, uid: "", provider: undefined });
const now = Date.parse("2026-12-26T08:00:00Z");

test("each service and job has a line, and under it why it isn't ready", () => {
  const workloads = [
    ...["kv", "crashing", "waiting", "unready", "large", "paused"].map((name) => workload(name)),
    ...["migrate", "nightly", "stranger"].map((name) => workload(name, true)),
  ];
  expect(statusReport(workloads, objects, now).split("\n")).toEqual(
    [
      /^NAME +NAMESPACE +STATUS +IMAGE$/,
      /^kv +dev +1\/1 ready +\S+valkey:9$/,
      /^crashing +dev +0\/1 ready, 3 restarts +\S+valkey:9$/,
      /^ {2}crashing-\S+: CrashLoopBackOff: crashing ended with exit code 1: Could not connect/,
      /^waiting +dev +0\/1 ready /,
      /^ {2}waiting-\S+: CreateContainerConfigError: secret "psp" not found$/,
      /^unready +dev +0\/1 ready /,
      /^ {2}unready-\S+: Unhealthy: Readiness probe failed: /,
      /^large +dev +rollout incomplete: 0\/1 new ready, 1 old +\S+valkey:10$/,
      /^ {2}1 ready with the image \S+valkey:9$/,
      /^ {2}large-\S+: Unschedulable: .* Insufficient cpu/,
      /^paused +dev +stopped +-$/,
      /^migrate +dev +succeeded 2h ago +\S+valkey:9$/,
      /^nightly +dev +failed 2h ago /,
      /^ {2}BackoffLimitExceeded: /,
      /^ {2}nightly-\S+ and 1 more: nightly ended with exit code 1: Could not connect/,
      /^stranger +dev +not run yet +\S+valkey:9$/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

test("a failed release says so first, also if its image is the same as before", () => {
  const failed = JSON.stringify(objects)
    .replaceAll("valkey:10", "valkey:9")
    .replaceAll('"status":"True","reason":"ReplicaSetUpdated"', '"status":"False","reason":"ProgressDeadlineExceeded"');
  const [, row] = statusReport([workload("large")], JSON.parse(failed), now).split("\n");
  expect(row).toMatch(/^large +dev +rollout failed: 0\/1 new ready, 1 old /);
});

test("a program's last words can't control the terminal", () => {
  const terminated = { exitCode: 137, reason: "OOMKilled", message: "first\n\u001B[2Jlast\rword\n" };
  expect(reasonOf({ status: { containerStatuses: [{ name: "web", state: { terminated } }] } })).toBe(
    "web ended with exit code 137 (OOMKilled): last word",
  );
});
