import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as k8s from "@pulumi/kubernetes";
import type { Stack } from "@pulumi/pulumi/automation";
import { AgenticService, PriorityClasses, ReleaseAnalysis } from "../../../components";
import { indicators } from "../../../components/observability/recording-rules";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { provideTools } from "../../harness/tools";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { release, rolloutsController } from "../../components/observability/scraped";
import { notExported } from "../exported";
import { Prometheus } from "../chaos/prometheus";
import { addressesOf } from "../controllers";
import { TestRehearsal } from "../support";

jest.setTimeout(900_000);

/** The engine, the API server, Argo Rollouts' controller and Prometheus are real. Pods are KWOK's, and take no requests. */
const rehearsal = new TestRehearsal();
const { paths } = rehearsal;
const kubectl = (command: string) => rehearsal.kubectl(command);
const replicas = 4;
let controller: RunningProgram;
let prometheus: Prometheus;
let stack: Stack;
let metricsPort: number;

function cluster() {
  const kubeconfig = readFileSync(paths.kubeconfig, "utf8");
  return { providers: { kubernetes: new k8s.Provider("one", { kubeconfig, context: "one" }) } };
}

const update = (version: number, isReleased = true) =>
  stack.up({
    program: async () => {
      const options = cluster();
      const priorities = new PriorityClasses("priorities", {}, options);
      const prometheusUrl = `http://127.0.0.1:${prometheus.port}`;
      const analysis = new ReleaseAnalysis("release-analysis", { prometheusUrl }, options);
      const contract = { version: "1.0.0", capabilities: [], owns: [], publishes: [], consumes: [], dependencies: [] };
      new AgenticService(
        "catalog",
        {
          ...{ namespace: "default", image: `catalog:${version}`, contract: { ...contract, name: "catalog" } },
          ...{ inMesh: false, replicas: { min: replicas, max: 10 } },
          ...(isReleased ? { release: { steps: [25, 50], minutes: 1 } } : {}),
        },
        { ...options, dependsOn: [priorities, analysis] },
      );
    },
  });

/** How many ready pods each version has. */
function running(): Record<string, number> {
  const { items } = JSON.parse(kubectl("get pods -l app.kubernetes.io/name=catalog -o json")) as { items: Pod[] };
  const found: Record<string, number> = {};
  for (const { metadata, spec, status } of items) {
    const isReady = status.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True") === true;
    const [{ image } = { image: "" }] = spec.containers;
    if (isReady && metadata.deletionTimestamp === undefined) found[image] = (found[image] ?? 0) + 1;
  }
  return found;
}

const podsOf = (image: string): Pod[] =>
  (JSON.parse(kubectl("get pods -l app.kubernetes.io/name=catalog -o json")) as { items: Pod[] }).items.filter(
    ({ spec }) => spec.containers[0]?.image === image,
  );

/** As kube-state-metrics reports it. */
function ownerOf({ metadata: { name: pod, ownerReferences } }: Pod) {
  const [{ kind: owner_kind, name: owner_name }] = ownerReferences;
  return { namespace: "default", labels: { pod, owner_kind, owner_name }, series: { kube_pod_owner: 1 } };
}

interface Pod {
  metadata: { name: string; deletionTimestamp?: string; ownerReferences: [{ kind: string; name: string }] };
  spec: { containers: { image: string }[] };
  status: { conditions?: { type: string; status: string }[] };
}

/** Each ready pod gets the same number of requests, ten a second in all. @param failing share that each version fails */
async function measure(failing: Record<string, number>): Promise<void> {
  const versions = Object.entries(running());
  const all = versions.reduce((sum, [, pods]) => sum + pods, 0);
  const errorRatio = versions.reduce((sum, [image, pods]) => sum + (pods / all) * (failing[image] ?? 0), 0);
  const { bad, budget, ratio } = indicators.availability;
  const series = { [ratio("5m")]: errorRatio, [bad]: 10 * errorRatio, [budget]: 0.001 };
  await prometheus.show({ services: [{ namespace: "default", service: "catalog", series }] });
}

const phase = (): string => kubectl("get rollout catalog -o jsonpath={.status.phase}");
/** Waits until the controller exports the series with which the alerts' scenarios show this phase, and no longer the other. */
async function untilExported(is: "Completed" | "Abort", isNot: "Completed" | "Abort"): Promise<void> {
  const [present, absent] = [is, isNot].map((each) => release(each).replace('"shop"', '"default"')) as [string, string];
  const series = [rolloutsController.replace(/{.*/, ""), present, absent];
  await waitFor(`the phase ${is}`, async () => (await notExported(metricsPort, series)).join() === absent, 60);
}
const onlyRuns = (version: number) => async () =>
  JSON.stringify(running()) === JSON.stringify({ [`catalog:${version}`]: replicas });

beforeAll(async () => {
  const tools = await provideTools(["rollouts-controller"]);
  await rehearsal.startClusters(["one"], [definitionsOf("argo-rollouts")]);
  prometheus = await Prometheus.start(join(paths.root, "prometheus"));
  metricsPort = await freePort();
  controller = new RunningProgram({
    ...{ command: tools["rollouts-controller"], folder: paths.root, logFile: join(paths.root, "controller.log") },
    args: [
      `--kubeconfig=${paths.kubeconfig}`,
      "--leader-elect=false",
      `--metricsPort=${metricsPort}`,
      "--healthzPort=-1",
    ],
  });
  stack = await rehearsal.stack("shop", async () => undefined);
  await update(1);
  await waitFor("the first version", onlyRuns(1), 120);
});

afterAll(async () => {
  await controller?.stop();
  await prometheus?.stop();
  await rehearsal.remove();
});

test("the Rollout takes over from the Deployment, and the controller listens only on loopback", async () => {
  await waitFor("the Rollout", async () => phase() === "Healthy", 60);
  expect(kubectl("get deployment catalog -o jsonpath={.spec.replicas}")).toBe("0");
  await untilExported("Completed", "Abort");
  expect(addressesOf(controller)).toEqual([`127.0.0.1:${metricsPort}`]);
});

test("a version that fails half of its requests goes back by itself", async () => {
  await update(2);
  let most = 0;
  const isAborted = async () => {
    await measure({ "catalog:2": 0.5 });
    most = Math.max(most, running()["catalog:2"] ?? 0);
    return kubectl("get rollout catalog -o jsonpath={.status.abort}") === "true";
  };
  await waitFor("the release to be taken back", isAborted, 300);
  await waitFor("the first version alone", onlyRuns(1), 60);
  expect(most).toBeGreaterThan(0);
  expect(most).toBeLessThan(replicas);
  expect(phase()).toBe("Degraded");
  await untilExported("Abort", "Completed");
});

test("so does one whose pods get ready, and crash again and again", async () => {
  await measure({});
  await update(4);
  const isAborted = async () => {
    const [pod] = podsOf("catalog:4");
    if (pod !== undefined) {
      const series = { kube_pod_container_status_restarts_total: 3 };
      const crashes = { namespace: "default", labels: { pod: pod.metadata.name }, series };
      await prometheus.show({ services: [crashes, ownerOf(pod)] });
    }
    return kubectl("get rollout catalog -o jsonpath={.status.abort}") === "true";
  };
  await waitFor("the release to be taken back", isAborted, 300);
  await waitFor("the first version alone", onlyRuns(1), 60);
});

test("a good version reaches everybody", async () => {
  await measure({});
  await update(3);
  await waitFor("the new version everywhere", onlyRuns(3), 400);
  await waitFor("the end of the release", async () => phase() === "Healthy", 60);
});

test("without its release the service keeps its pods until the Deployment has its own", async () => {
  await update(3, false);
  expect(running()).toEqual({ "catalog:3": replicas });
  kubectl(`scale deployment catalog --replicas=${replicas}`);
  kubectl("wait deployment/catalog --for=condition=Available --timeout=60s");
  kubectl("delete rollout catalog");
  await waitFor("the Deployment's pods alone", onlyRuns(3), 60);
});
