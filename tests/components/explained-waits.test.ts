import type { Event, Live, LiveObject, Pod } from "../../components/kubernetes/live";
import { reasonOf } from "../../components/kubernetes/reasons";
import { type DeclaredObject, helmRelease, podSelector } from "../../components/updates/declared-object";
import { type Entrance, noticeOf } from "../../components/updates/entrance";
import { evidenceOf, loggedObstacle, withoutOldPulls } from "../../components/updates/evidence";
import { headlineOf, obstaclesOf, progressOf } from "../../components/updates/explanations";
import { WaitReport } from "../../components/updates/wait-report";

const declared = (kind: string, name: string, namespace = "shop"): DeclaredObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace },
});

/** @param answers by the kind that kubectl is asked for. An error is thrown */
function clusterWith(answers: Record<string, LiveObject[] | Error>, printed = "") {
  const get = async (_: unknown, reference = ""): Promise<LiveObject[]> => {
    const answer = answers[reference.replace(/[./].*/, "")] ?? [];
    if (answer instanceof Error) throw answer;
    return answer;
  };
  return { get, kubectl: jest.fn(async () => printed) };
}
const forbidden = new Error("Forbidden");

const warning = (reason: string, kind: string, name: string): Live<Event> => ({
  kind: "Event",
  type: "Warning",
  reason,
  message: "no",
  involvedObject: { kind, name, uid: name, fieldPath: "spec.containers{web}" },
  lastTimestamp: "2026-01-02",
});

describe("a failed probe", () => {
  const labels = { "app.kubernetes.io/name": "web", "app.kubernetes.io/version": "1.0.0" };
  const events = [{ ...warning("Unhealthy", "Pod", "web-1"), message: "Startup probe failed" }];
  const podWith = (startupProbe: object): Live<Pod> => ({
    metadata: { uid: "web-1", labels },
    spec: { containers: [{ name: "web", ports: [{ name: "http", containerPort: 3000 }], startupProbe }] },
  });
  const tcp = podWith({ tcpSocket: { port: "http" } });

  test.each([
    [
      { httpGet: { path: "/up?key=secret", port: "http" } },
      "asks for /up at port 3000. If that is wrong, set health.path",
    ],
    [{ tcpSocket: { port: "http" } }, "connects to port 3000. If that is wrong, set port"],
    [{ grpc: { port: 9000 } }, "health service at port 9000. If that is wrong, set port or health.tcp"],
    [{ exec: { command: ["check", "secret"] } }, "runs a command. If that is wrong, set health.command"],
  ])("%j names what it asks for, and the key", (probe, expected) => {
    const reason = reasonOf(podWith(probe), events);
    expect(reason).toContain(expected);
    expect(reason).not.toContain("secret");
  });

  test("with status 500 may be the sidecar's, but only in the mesh", () => {
    const declared = { httpGet: { path: "/up", port: 3000 } };
    const failed = [{ ...events[0], message: "Startup probe failed: HTTP probe failed with statuscode: 500" }];
    const inMesh = podWith({ httpGet: { path: "/app-health/web/startupz", port: 15020 } });
    const value = JSON.stringify({ "/app-health/web/startupz": declared });
    inMesh.spec!.initContainers = [{ name: "istio-proxy", env: [{ name: "ISTIO_KUBE_APP_PROBERS", value }] }];
    expect(reasonOf(inMesh, failed)).toContain("also answers 500 while nothing listens. The probe asks for /up");
    expect(reasonOf(podWith(declared), failed)).not.toContain("sidecar");
  });

  test("names no key for a chart's pod", () => {
    const metadata = { uid: "web-1", labels: { ...labels, "app.kubernetes.io/instance": "web" } };
    expect(reasonOf({ ...tcp, metadata }, events)).toMatch(/connects to port 3000$/);
  });

  test.each([
    [143, "Error", true],
    [137, "OOMKilled", false],
    [1, "Error", false],
  ])("is named between two restarts after exit code %d (%s): %s", (exitCode, reason, isNamed) => {
    const container = {
      state: { waiting: { reason: "CrashLoopBackOff" } },
      lastState: { terminated: { exitCode, reason } },
    };
    const pod = { ...tcp, status: { containerStatuses: [container] } };
    expect(reasonOf(pod, events).includes("port 3000")).toBe(isNamed);
  });
});

describe("the obstacles of an object", () => {
  const obstacles = async (object: DeclaredObject, answers: Parameters<typeof clusterWith>[0]) =>
    obstaclesOf(await evidenceOf(clusterWith(answers), object));
  const volumes = [{ persistentVolumeClaim: { claimName: "data" } }, { secret: { secretName: "tls" } }];
  const pending: Live<Pod> = { kind: "Pod", metadata: { uid: "1" }, spec: { volumes }, status: { phase: "Pending" } };

  test("include its own refused pods, but not those of a Deployment with a longer name", async () => {
    const events = ["web-5b9d", "web-api-7c4f"].map((name) => warning("FailedCreate", "ReplicaSet", name));
    expect(await obstacles(declared("Deployment", "web"), { events })).toEqual([
      "ReplicaSet web-5b9d: FailedCreate: no",
    ]);
  });

  test("don't include the refused pods of a cache with a longer name", async () => {
    const events = [warning("FailedCreate", "StatefulSet", "cache-counters")];
    expect(await obstacles(declared("Dragonfly", "cache"), { events })).toEqual([]);
  });

  test("don't include a refusal after which a pod was made", async () => {
    const events = [warning("FailedCreate", "StatefulSet", "cache")];
    const pods = [{ ...pending, metadata: { creationTimestamp: "2026-01-03", ownerReferences: [{ uid: "cache" }] } }];
    expect(await obstacles(declared("Dragonfly", "cache"), { events, pods })).toEqual([]);
  });

  test("include the volumes and certificates of its pending pods, and no others", async () => {
    const events = ["data", "other"].map((name) => warning("ProvisioningFailed", "PersistentVolumeClaim", name));
    const certificates = ["tls", "other"].map((name): LiveObject => ({
      kind: "Certificate",
      metadata: { name },
      spec: { secretName: name },
    }));
    expect(await obstacles(declared("Kafka", "events"), { events, certificates, pods: [pending] })).toEqual([
      "PersistentVolumeClaim data: ProvisioningFailed: no",
      "the Certificate tls isn't issued: cert-manager hasn't reported on it",
    ]);
  });

  test("are only its pods without the right to read events and certificates", async () => {
    const cluster = clusterWith({ pods: [pending], events: forbidden, certificates: forbidden });
    expect(await evidenceOf(cluster, declared("VitessCluster", "database"))).toEqual([pending]);
  });
});

describe("a Helm release", () => {
  const release = declared(helmRelease, "metrics-server", "kube-system");

  test("in kube-system isn't blamed for the cluster's own pods", () => {
    expect(podSelector(release)).toBe("app.kubernetes.io/instance=metrics-server");
  });

  test.each([
    ["release a failed, and has been rolled back due to atomic being set: context deadline exceeded", true],
    ["looks like it is not a valid chart repository: context deadline exceeded", false],
    ["invalid ownership metadata", false],
  ])("has waited in vain after %j: %s", (error, hasWaited) => {
    expect(headlineOf(release, error) !== undefined).toBe(hasWaited);
  });

  test("shows the failed pulls of each of its Deployments", () => {
    const pods = ["webhook", "controller"].map((name, hash): Live<Pod> => ({
      metadata: { generateName: `${name}-${hash}-`, labels: { "pod-template-hash": String(hash) } },
      status: { containerStatuses: [{ state: { waiting: { reason: "ErrImagePull" } } }] },
    }));
    expect(withoutOldPulls(pods)).toEqual(pods);
  });
});

test("a route says why its Gateway refuses it", () => {
  const conditions = [{ type: "Accepted", status: "False", reason: "NotAllowedByListeners" }];
  const live: object = { kind: "HTTPRoute", status: { parents: [{ conditions }] } };
  expect(progressOf(declared("HTTPRoute", "web"), [live])).toMatch(/^NotAllowedByListeners\. For more/);
});

test.each([
  ["Waiting: 1 of 2 instances is ready\n", "1 of 2 instances is ready"],
  ["CREATE ROLE\n", undefined],
])("of the line %j in a Job's log, the update shows %j", async (line, shown) => {
  expect(await loggedObstacle(clusterWith({}, line), declared("Job", "ready"))).toBe(shown);
});

test.each([
  ["DatabaseMigration", 1],
  ["ServiceJob", 0],
])("the log of a %s is read %d times", async (parent, times) => {
  const cluster = clusterWith({});
  const urn = `urn:pulumi:dev::shop::omega:index:${parent}$kubernetes:batch/v1:Job::job`;
  const report = new WaitReport(cluster, urn, declared("Job", "job"));
  await report.end();
  await report.examine(true);
  expect(cluster.kubectl).toHaveBeenCalledTimes(times);
});

describe("the notice of an entrance", () => {
  const place = { namespace: "shop", name: "gateway" };
  const entrance: Entrance = { title: "it", source: { ...place, kind: "service" } };

  test.each([
    [2, "info"],
    [1, "warn"],
  ])("whose certificate was ready in generation %d of 2 is a case for %s", async (observedGeneration, severity) => {
    const status = { conditions: [{ type: "Ready", status: "True", observedGeneration }] };
    const cluster = clusterWith({ certificates: [{ kind: "Certificate", metadata: { generation: 2 }, status }] });
    expect(await noticeOf(cluster, { ...entrance, address: "192.0.2.1", certificate: place })).toMatchObject({
      severity,
    });
  });

  test.each([
    [{ status: { addresses: [{ value: "192.0.2.1" }] } }, "is 192.0.2.1."],
    [{ spec: { type: "NodePort", ports: [{ port: 443, nodePort: 31000 }] } }, "(port 31000 for 443)"],
    [{}, "isn't known yet"],
  ])("%j has %j", async (live, expected) => {
    const { message } = await noticeOf(clusterWith({}, JSON.stringify(live)), entrance);
    expect(message).toContain(expected);
  });
});
