import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Kubectl } from "../../../cli/operate/kubectl";
import { reasonOf } from "../../../components/kubernetes/reasons";
import { liveWorkloadRows, workloadRows, workloadTable } from "../../../cli/operate/workload-status";
import { storeRows, storeTable } from "../../../cli/operate/store-status";
import { storesIn } from "../../../cli/operate/stores";
import { UserError } from "../../../cli/shared/errors";
import type { StoredResource } from "../../../cli/plan/stored-state";

// From `kubectl get` in a rehearsal with real nodes, Kubernetes 1.34. Fields that nothing reads are left out.
const recorded = (name: string) =>
  readFileSync(join(__dirname, `${name}-objects.jsonl`), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
const objects = recorded("failing");
const workload = (name: string, isJob = false) => ({ name, namespace: "dev", isJob, uid: "", provider: undefined });
const now = Date.parse("2026-12-26T08:00:00Z");

test("each service and job has a line, and under it why it isn't ready", () => {
  const workloads = [
    ...["kv", "crashing", "waiting", "unready", "large", "paused"].map((name) => workload(name)),
    ...["migrate", "nightly", "stranger"].map((name) => workload(name, true)),
  ];
  expect(workloadTable(workloadRows(workloads, objects, now)).split("\n")).toEqual(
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

const podinfo = [{ ...workload("podinfo"), namespace: "try" }];

test("a failed release says so first, also if its image is the same as before", () => {
  const failed = JSON.stringify(recorded("failed-release")).replaceAll(
    '"status":"True","reason":"ReplicaSetUpdated"',
    '"status":"False","reason":"ProgressDeadlineExceeded"',
  );
  expect(workloadTable(workloadRows(podinfo, JSON.parse(failed), now))).toMatch(
    /^podinfo +try +rollout failed: 0\/1 new ready, 1 old /m,
  );
});

test("after a rollback the old pods are the new ones, whichever ReplicaSet the condition names", () => {
  const [{ status }] = recorded("failed-release");
  const [deployment, ...others] = recorded("rolled-back");
  expect(workloadTable(workloadRows(podinfo, [{ ...deployment, status }, ...others], now))).toMatch(
    /^podinfo +try +1\/1 ready /m,
  );
});

describe("pods of a Rollout that the stack doesn't declare", () => {
  const ofRollout = recorded("failing");
  for (const { metadata } of ofRollout.filter(({ kind }) => kind === "Pod")) {
    metadata.labels["rollouts-pod-template-hash"] = "5d4f";
  }

  async function rowsIfListingFails(message: string): Promise<unknown[]> {
    const kubectl = new Kubectl("kubectl", []);
    kubectl.in = () => kubectl;
    kubectl.get = async <Found>(kind = "") => {
      if (kind.startsWith("rollouts")) throw new UserError(message);
      return (kind === "events" ? [] : ofRollout) as Found[];
    };
    const workloads = [workload("kv")];
    const target = { resources: [], workloads, kubectl, isRehearsed: false, platformImage: async () => "" };
    return liveWorkloadRows(workloads, target);
  }

  test.each(["Error from server (Forbidden)", 'error: the server doesn\'t have a resource type "rollouts"'])(
    "get their row if the list of Rollouts gets: %s",
    async (message) => {
      expect(await rowsIfListingFails(message)).toMatchObject([{ cells: expect.arrayContaining(["1/1 ready"]) }]);
    },
  );

  test("fail the command if the cluster doesn't answer", async () => {
    await expect(rowsIfListingFails("connection refused")).rejects.toThrow("connection refused");
  });
});

describe("stores", () => {
  const [cluster, pod, claim] = recorded("postgres");
  const stored = (type: string, outputs: Record<string, unknown>) => ({ urn: "", custom: true, type, outputs });
  const postgres = stored("kubernetes:postgresql.cnpg.io/v1:Cluster", cluster);

  /** @param answers by the first word of what kubectl is asked for. Others are forbidden */
  function answering(answers: Record<string, object[]>): Kubectl {
    const kubectl = new Kubectl("kubectl", []);
    kubectl.in = () => kubectl;
    kubectl.get = async <Found>(kind = "") => {
      const found = answers[kind.replace(/\..*/, "")];
      if (found === undefined) throw new UserError("Forbidden");
      return found as Found[];
    };
    return kubectl;
  }

  async function report(resource: StoredResource, answers: Record<string, object[]>): Promise<string[]> {
    const rows = await storeRows(storesIn([resource]), { kubectl: answering(answers) }, now);
    return storeTable(rows).split("\n").slice(1);
  }

  const running = { pods: [pod], persistentvolumeclaims: [claim] };

  test("a database has its instances and its disk, and says that it has no backups", async () => {
    expect(await report(postgres, { ...running, Cluster: [cluster] })).toEqual([
      "database  try-database  PostgreSQL  1/1 ready  1Gi   no backups",
    ]);
  });

  test("what hasn't come is named: instances, a size, and a backup in the new folder", async () => {
    const plugins = [{ isWALArchiver: true, parameters: { barmanObjectName: "database", serverName: "second" } }];
    const wanted = { ...cluster, spec: { instances: 3, storage: { size: "2Gi" }, plugins } };
    const withBackupIn = (folder: string) => {
      const serverRecoveryWindow = { [folder]: { lastSuccessfulBackupTime: "2026-12-26T03:17:00Z" } };
      return report(postgres, { ...running, Cluster: [wanted], objectstores: [{ status: { serverRecoveryWindow } }] });
    };
    expect(await withBackupIn("first")).toEqual([
      expect.stringMatching(/ 1\/3 ready +1Gi, 2Gi wanted +none yet$/),
      "  the volume database-1 has 1Gi, not 2Gi: its StorageClass must allow expansion",
    ]);
    expect((await withBackupIn("second"))[0]).toMatch(/ 4h ago$/);
  });

  test("a store that the user may not read is unknown", async () => {
    expect(await report(postgres, {})).toEqual([expect.stringMatching(/PostgreSQL +unknown$/), "  Forbidden"]);
  });

  test("Vitess counts the tablets of all shards, and its last backup is the oldest shard's", async () => {
    const partitionings = [{ equal: { parts: 2, shardTemplate: { tabletPools: [{ replicas: 2 }, { replicas: 1 }] } } }];
    const vitess = { metadata: cluster.metadata, spec: { keyspaces: [{ partitionings }] } };
    const vitessshards = ["2026-12-26T07:00:00Z", "2026-12-26T02:00:00Z"].map((latestCompleteBackupTime) => ({
      status: { backupLocations: [{ latestCompleteBackupTime }] },
    }));
    const resource = stored("kubernetes:planetscale.com/v2:VitessCluster", vitess);
    expect((await report(resource, { ...running, VitessCluster: [vitess], vitessshards }))[0]).toMatch(
      /Vitess +1\/6 ready +1Gi +6h ago$/,
    );
  });

  const oneShard = { equal: { parts: 1, shardTemplate: { tabletPools: [{ replicas: 3 }] } } };
  test.each([
    ["dragonflydb.io/v1alpha1", "Dragonfly", { replicas: 2 }, [pod]],
    ["planetscale.com/v2", "VitessCluster", { keyspaces: [{ partitionings: [oneShard] }] }, [pod]],
    ["kafka.strimzi.io/v1", "KafkaNodePool", { replicas: 3, roles: ["controller"] }, []],
  ])("a rehearsal doesn't wait for pods that its emulated operator never starts: %s", async (api, kind, spec, pods) => {
    const object = { metadata: cluster.metadata, spec, status: { phase: "Ready" } };
    const stores = storesIn([stored(`kubernetes:${api}:${kind}`, object)]);
    const kubectl = answering({ ...running, pods, [kind]: [object] });
    const healthOf = async (hasEmulatedOperators: boolean) => {
      const rows = await storeRows(stores, { kubectl, hasEmulatedOperators }, now);
      return rows.map(({ health }) => health);
    };
    expect(await healthOf(true)).toEqual(["healthy"]);
    expect(await healthOf(false)).toEqual(["pending"]);
  });

  test("one that AWS manages has what the state knows", async () => {
    const outputs = { identifier: "shop", allocatedStorage: 20, backupRetentionPeriod: 14 };
    expect((await report(stored("aws:rds/instance:Instance", outputs), {}))[0]).toMatch(
      /^shop +- +RDS +managed by AWS +20Gi +continuous, for 14d$/,
    );
  });
});

test("a program's last words can't control the terminal", () => {
  const terminated = { exitCode: 137, reason: "OOMKilled", message: "first\n\u001B[2Jlast\rword\n" };
  expect(reasonOf({ status: { containerStatuses: [{ name: "web", state: { terminated } }] } })).toBe(
    "web ended with exit code 137 (OOMKilled): last word",
  );
});
