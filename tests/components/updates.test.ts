import fc from "fast-check";
import { deploymentHealth } from "../../components/kubernetes/rollouts";
import { isMet, parseExpectation } from "../../cli/rehearsal/providers/kubernetes/jsonpath";
import { AgenticService } from "../../components";
import type { Live, LiveObject, Pod } from "../../components/kubernetes/live";
import { detailsOf, headlineOf } from "../../components/updates/explanations";
import { isRunning, isRunOf } from "../../components/updates/job";
import { readSource, sourceFiles } from "../source-files";
import { made } from "./service/made";

test("an update and `status --wait` end exactly when all wanted pods are new and available", async () => {
  const resources = await made(() => void new AgenticService("api", { namespace: "shop", image: "example.com/api:1" }));
  const waitFor: string = resources["Deployment/api-deployment"]?.metadata.annotations["pulumi.com/waitFor"];
  const expectation = parseExpectation(waitFor.replace("jsonpath=", ""));
  const pods = fc.array(fc.record({ isNew: fc.boolean(), isAvailable: fc.boolean() }), { maxLength: 3 });
  fc.assert(
    fc.property(fc.nat(2), pods, (replicas, all) => {
      // Kubernetes leaves out counts of 0. Its condition may still describe the release before.
      const status = {
        replicas: all.length || undefined,
        updatedReplicas: all.filter(({ isNew }) => isNew).length || undefined,
        availableReplicas: all.filter(({ isAvailable }) => isAvailable).length || undefined,
        conditions: [{ type: "Available", status: "True" }],
      };
      const live = JSON.parse(JSON.stringify({ spec: { replicas }, status }));
      const isDone = all.length === replicas && all.every(({ isNew, isAvailable }) => isNew && isAvailable);
      // Without wanted pods, new ones that are about to end needn't be awaited.
      fc.pre(replicas > 0 || !all.some(({ isNew }) => isNew));
      expect(isMet(expectation, live)).toBe(isDone);
      expect(deploymentHealth(live) === "healthy").toBe(isDone);
    }),
    { seed: 1, numRuns: 400 },
  );
});

test("no component creates a Deployment without that wait", () => {
  const files = sourceFiles("{components,stacks}/**/*.ts");
  const creating = files.filter((file) => /new .*v1\.Deployment\(/.test(readSource(file)));
  expect(creating).toEqual(["components/updates/deployment.ts"]);
});

const template = { spec: { containers: [{ name: "api" }] } };
const deployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "api", namespace: "shop" },
  spec: { selector: { matchLabels: { app: "api" } }, template },
};
const job = {
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "api-0123456789", namespace: "shop" },
  spec: { template },
};
const pod = (container: object, phase = "Running"): Live<Pod> => ({
  kind: "Pod",
  metadata: { name: "api-1", uid: "1" },
  spec: { nodeName: "one" },
  status: {
    phase,
    initContainerStatuses: [{ name: "istio-proxy", ready: true }],
    containerStatuses: [{ name: "api", ready: false, ...container }],
  },
});
const probe = (second: number, message: string, fieldPath = "spec.containers{api}"): LiveObject => ({
  kind: "Event",
  type: "Warning",
  reason: "Unhealthy",
  message,
  involvedObject: { uid: "1", fieldPath },
  lastTimestamp: `2026-01-01T00:00:0${second}Z`,
});
const terminated = { reason: "Error", exitCode: 1, message: "starting\nUnknown server host 'db'\n" };

test.each([
  ["has ended", { state: { terminated } }, ""],
  ["waits", { state: { waiting: { reason: "CrashLoopBackOff" } }, lastState: { terminated } }, " --previous"],
  ["runs again", { state: { running: {} }, lastState: { terminated } }, " --previous"],
])("a crashing container that %s is explained by its own error and the command for its log", (_, state, flag) => {
  expect(detailsOf(deployment, [pod(state), probe(1, "connection refused")])).toEqual([
    expect.stringMatching(/^api-1: .*exit code 1: Unknown server host 'db'$/),
    `Read its log: kubectl -n shop logs api-1 -c api${flag}`,
  ]);
});

test("a wrong health path is explained by the last failed probe of the container that isn't ready", () => {
  const events = [
    probe(2, "statuscode: 404"),
    probe(1, "refused"),
    probe(3, "starts", "spec.initContainers{istio-proxy}"),
  ];
  expect(detailsOf(deployment, [pod({ state: { running: {} } }), ...events])[0]).toBe(
    "api-1: Unhealthy: statuscode: 404",
  );
});

test("without access to the cluster, a failure still names the command for the log", () => {
  expect(detailsOf(deployment, [])).toEqual(["Read its log: kubectl -n shop logs --selector=app=api -c api"]);
  expect(detailsOf(job, [])).toEqual(["Read its log: kubectl -n shop logs job/api-0123456789 -c api"]);
});

test.each([
  ["[BackoffLimitExceeded] Job has reached the limit", 'The job "api" failed, so what waits for it was not updated.'],
  ["'api-0123456789' timed out waiting to be Ready", `The job "api" didn't end in time.`],
  ['jobs.batch "api-0123456789" already exists', undefined],
  ["Resource operation was cancelled for 'api-0123456789'", undefined],
])("only a Job that has failed is called failed: %s", (error, headline) => {
  expect(headlineOf(job, error)).toBe(headline);
});

test.each([
  ["runs", pod({ state: { running: {} } }), true],
  ["starts", pod({ state: { waiting: { reason: "PodInitializing" } } }, "Pending"), true],
  ["has just succeeded", pod({}, "Succeeded"), true],
  ["has failed", pod({ state: { terminated } }, "Failed"), false],
  ["has no image", pod({ state: { waiting: { reason: "ErrImagePull" } } }, "Pending"), false],
  ["lacks a Secret", pod({ state: { waiting: { reason: "CreateContainerConfigError" } } }, "Pending"), false],
  ["has no node", { status: { phase: "Pending" } }, false],
])("whether an update waits for a Job whose pod %s", (_, its, isAwaited) => {
  expect(isRunning({}, [its])).toBe(isAwaited);
});

test("Jobs with a longer name, and those of a CronJob, aren't runs of a job", () => {
  expect(isRunOf("migrate", { metadata: { name: "migrate-0123456789" } })).toBe(true);
  expect(isRunOf("migrate", { metadata: { name: "migrate-db-0123456789" } })).toBe(false);
  expect(isRunOf("migrate", { metadata: { name: "migrate-29412345", ownerReferences: [{}] } })).toBe(false);
});

test("an HTTPRoute that times out names the switch of its wait", () => {
  const route = { apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute", metadata: { name: "web" } };
  expect(headlineOf(route, "timed out waiting for the condition")).toMatch(/HTTPRoute "web".*pulumi\.com\/skipAwait/);
});
