import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import type { Stack, UpOptions } from "@pulumi/pulumi/automation";
import { workloadsIn } from "../../../cli/operate/deployed";
import { Kubectl } from "../../../cli/operate/kubectl";
import { awaitHealth } from "../../../cli/operate/status";
import { storedResources } from "../../../cli/plan/stored-state";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../../cli/rehearsal/cluster/definitions";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { projectRoot } from "../../../cli/shared/paths";
import { credentialsAnnotation } from "../../../components/shared/secret-version";
import { platform } from "../../../stacks";
import type { Inputs } from "../../components/service/made";
import { realProvider } from "../../harness/real-provider";
import { provideTools } from "../../harness/tools";
import { filesWith, formsOf } from "../leaks";
import { TestRehearsal } from "../support";

// The engine, Pulumi's Kubernetes provider, the API server and Argo Rollouts' controller are real. Pods and the other operators are
// simulated. The tests end each canary themselves: releases.test.ts has the analysis.

jest.setTimeout(900_000);

const rehearsal = new TestRehearsal();
const { paths } = rehearsal;
const kubectl = (command: string) => rehearsal.kubectl(`-n shop ${command}`);
const get = (what: string): Inputs => JSON.parse(kubectl(`get ${what} -o json`));
const list = (what: string): Inputs[] => get(what).items;
let controller: RunningProgram;
let stack: Stack;

const region = {
  scope: "single",
  environment: "test",
  namespace: "shop",
  regions: [{ name: "one" }],
  observability: { backend: { host: "otlp.example.com" } },
};
const stores = { database: { engine: "postgres" }, cache: {} };

/** A stack file in which all that `web` reads has this value. */
function sectionsOf(value: string, further: object = {}) {
  const web = {
    name: "web",
    image: "registry.example.com/web:1.0.0",
    replicas: { min: 2, max: 4 },
    release: { steps: [50], minutes: 60 },
    configuration: { MODE: value },
    files: [{ path: "/etc/web.conf", text: value }],
    secrets: [
      { variable: "REMOTE", remoteRef: { key: value } },
      { variable: "SHARED", secretName: "psp", key: "key" },
    ],
    ...further,
  };
  const withoutAnalysis = { kind: "Rollout", patch: [{ op: "remove", path: "/spec/strategy/canary/analysis" }] };
  return {
    ...region,
    secretStore: { name: "aws" },
    services: [web],
    secrets: { web: { TOKEN: `token-${value}` } },
    serviceSecrets: { psp: { key: `shared-${value}` } },
    patches: [
      { kind: "ConfigMap", name: "web", patch: { data: { PATCHED: value } } },
      ...(web.release === undefined ? [] : [withoutAnalysis]),
    ],
  };
}

const programOf = (sections: object) => async () => {
  const config = Object.entries(sections).map(([key, value]) => [
    `omega:${key}`,
    typeof value === "string" ? value : JSON.stringify(value),
  ]);
  pulumi.runtime.setAllConfig(Object.fromEntries(config));
  return { ...(await platform(projectRoot)) };
};
const update = (sections: object, options: UpOptions = {}) => stack.up({ ...options, program: programOf(sections) });

const decoded = (text = ""): string => Buffer.from(text, "base64").toString();

/** What a pod of this ReplicaSet would read if it started now. */
function readBy(replicaSet: Inputs) {
  const objects = list("configmaps,secrets,externalsecrets");
  const find = (kind: string, { name }: Inputs) =>
    objects.find((each) => each.kind === kind && each.metadata.name === name);
  const { containers, volumes } = replicaSet.spec.template.spec;
  const [{ env, envFrom }] = containers;
  const secretOf = (variable: string) => env.find(({ name }: Inputs) => name === variable).valueFrom.secretKeyRef;
  const [file] = volumes.find(({ name }: Inputs) => name === "files").projected.sources;
  return {
    configuration: find("ConfigMap", envFrom[0].configMapRef)?.data,
    file: find("ConfigMap", file.configMap)?.data["0-web.conf"],
    token: decoded(find("Secret", envFrom[1].secretRef)?.data.TOKEN),
    shared: decoded(find("Secret", secretOf("SHARED"))?.data.key),
    remoteKey: find("ExternalSecret", secretOf("REMOTE"))?.spec.data[0].remoteRef.key,
  };
}

const allOf = (value: string): ReturnType<typeof readBy> => ({
  configuration: { MODE: value, PATCHED: value },
  file: value,
  token: `token-${value}`,
  shared: `shared-${value}`,
  remoteKey: value,
});

const status = (): Inputs => get("rollout web").status ?? {};
const stable = () => get(`replicaset web-${status().stableRS}`);
const canary = () => get(`replicaset web-${status().currentPodHash}`);
const sources = () => kubectl("get configmaps,secrets,externalsecrets -o name").match(/\S+\/web\.\S+/g) ?? [];

function untilPhase(phase: string): Promise<unknown> {
  const isReached = async () => {
    const [rollout, deployment] = list("rollout/web deployment/web");
    return (
      rollout?.status?.phase === phase &&
      Number(rollout.status.workloadObservedGeneration) === deployment?.metadata.generation
    );
  };
  return waitFor(`the phase ${phase}`, isReached, 180);
}

/** `status web --wait` */
async function statusWait(seconds: number): Promise<void> {
  const resources = storedResources(paths, "test/shop");
  const tools = await provideTools(["kubectl"]);
  const target = {
    resources,
    workloads: workloadsIn(resources),
    kubectl: new Kubectl(tools.kubectl, [`--kubeconfig=${paths.kubeconfig}`]),
    isRehearsed: false,
    platformImage: async (image: string) => image,
  };
  await awaitHealth(target, ["web"], seconds);
}

async function startCanary(value: string): Promise<void> {
  const { stdout } = await update(sectionsOf(value));
  expect(stdout).toMatch(/doesn't wait for the canary of "web".*omega-platform status --wait --stack shop/);
  await expect(statusWait(0)).rejects.toThrow("Not healthy after 0 s: web");
  await untilPhase("Paused");
  expect(readBy(canary())).toEqual(allOf(value));
}

/** As `kubectl argo rollouts` does it. */
async function endCanary(decision: "abort" | "promoteFull"): Promise<void> {
  kubectl(`patch rollout web --subresource=status --type=merge -p {"status":{"${decision}":true}}`);
  if (decision === "abort") await expect(statusWait(180)).rejects.toThrow("Failed: web");
  else await statusWait(180);
}

beforeAll(async () => {
  const tools = await provideTools(["rollouts-controller"]);
  await rehearsal.startClusters(["one"], [definitionsOf("argo-rollouts"), definitionsOf("external-secrets")]);
  controller = new RunningProgram({
    command: tools["rollouts-controller"],
    args: [`--kubeconfig=${paths.kubeconfig}`, "--leader-elect=false", "--metricsPort=0", "--healthzPort=-1"],
    folder: paths.root,
    logFile: join(paths.root, "controller.log"),
  });
  const provider = await realProvider(join(paths.root, "real"));
  const settings = { PULUMI_K8S_ENABLE_PATCH_FORCE: "true", PULUMI_SKIP_CHECKPOINTS: "true" };
  stack = await rehearsal.stack("shop", async () => undefined, { ...provider, ...settings });
  await update(sectionsOf("first", { immutableConfiguration: false }));
  await untilPhase("Healthy");
});

afterAll(async () => {
  await controller?.stop();
  await rehearsal.remove();
});

test("stable pods from before the copies keep the originals, except a Secret that services share", async () => {
  await startCanary("bad");
  await endCanary("abort");
  await startCanary("good");
  expect(readBy(stable())).toEqual({ ...allOf("first"), shared: "shared-good" });
  await endCanary("promoteFull");
});

test("stable pods keep all through several failed canaries, whose objects don't pile up", async () => {
  for (const value of ["one", "two", "three"]) {
    await startCanary(value);
    await endCanary("abort");
    expect(readBy(stable())).toEqual(allOf("good"));
  }
  const modes = list("configmaps").flatMap(({ data, immutable }) => (immutable ? (data.MODE ?? []) : []));
  expect(modes.sort()).toEqual(["good", "three", "two"]);
  expect(list("externalsecrets")).toHaveLength(3);
  expect(sources().filter((name) => name.includes(".secrets-"))).toHaveLength(3);
  expect(get("configmap web").data.MODE).toBe("three");
});

test("a revert creates nothing, needs no canary, and leaves nothing for the next update", async () => {
  const { stableRS } = status();
  const { summary } = await update(sectionsOf("good"));
  expect(summary.resourceChanges).not.toHaveProperty("create");
  await untilPhase("Healthy");
  expect(status().currentPodHash).toBe(stableRS);
  await stack.preview({ program: programOf(sectionsOf("good")), expectNoChanges: true });
  expect(filesWith(paths.state, ["token-good", "shared-good", "token-three"].flatMap(formsOf))).toEqual([]);
});

test("new passwords restart the cache and the stable pods, after the database has its own", async () => {
  const sections = { ...sectionsOf("good", { database: {}, cache: {} }), ...stores };
  await update(sections);
  await untilPhase("Paused");
  await endCanary("promoteFull");
  const pods = () => list("pods -l app.kubernetes.io/name=web").map(({ metadata }) => metadata.uid);
  const cachePods = () => list("dragonflies -A")[0]?.spec.podMetadata;
  const before = pods();
  expect(cachePods()).toBeUndefined();

  const replace = ["**:RandomPassword::database-login-web", "**:RandomPassword::cache-password"];
  const { stdout } = await update(sections, { replace });
  expect(stdout).toMatch(/database-setup-job created replacement.*web-deployment updating/s);
  expect(stdout).not.toMatch(/web-deployment updating.*database-setup-job created replacement/s);
  expect(Object.keys(cachePods().annotations)).toEqual([credentialsAnnotation]);
  await endCanary("abort");
  await waitFor("new stable pods", async () => pods().every((uid) => !before.includes(uid)), 240);
  expect(filesWith(paths.state, formsOf(decoded(get("secret database-login-web").data.password)))).toEqual([]);
});

test("the Rollout that stays without `release` keeps its objects, and none outlives the service", async () => {
  const other = { name: "other", image: "registry.example.com/other:1.0.0", database: {}, cache: {} };
  const plain = sectionsOf("plain", { release: undefined });
  await update({ ...plain, ...stores, services: [...plain.services, other] });
  expect(readBy(stable())).toEqual(allOf("good"));
  await update({ ...region, ...stores, services: [other] });
  expect(sources()).toEqual([]);
});
