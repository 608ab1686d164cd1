import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as k8s from "@pulumi/kubernetes";
import type { EngineEvent, PulumiFn, Stack } from "@pulumi/pulumi/automation";
import { definitionsOf } from "../../cli/rehearsal/cluster/definitions";
import { provideTools } from "../harness/tools";
import { ownedByCreator, testWaits } from "./provider-waits";
import { TestRehearsal } from "./support";

/** Each step's operation and paths, as `update ConfigMap settings: data.mode`. */
function steps(events: EngineEvent[]): string[] {
  const told = events.flatMap(({ resOutputsEvent, resourcePreEvent }) => {
    const metadata = resOutputsEvent?.metadata ?? resourcePreEvent?.metadata;
    if (metadata === undefined || metadata.op === "same" || metadata.type.startsWith("pulumi:")) {
      return [];
    }
    const name = metadata.urn.split("::").at(-1);
    const paths = Object.keys(metadata.detailedDiff ?? {}).sort();
    return [`${metadata.op} ${metadata.type.split(":").at(-1)} ${name}: ${paths.join(", ")}`];
  });
  return [...new Set(told)];
}

const isTooBig = "Minimum number of live Pods was not attained";

interface Outcome {
  steps: string[];
  summary: Record<string, number>;
}

async function up(stack: Stack, program: PulumiFn): Promise<Outcome> {
  const events: EngineEvent[] = [];
  const { summary } = await stack.up({ program, onEvent: (event) => events.push(event) });
  return { steps: steps(events), summary: summary.resourceChanges ?? {} };
}

async function preview(stack: Stack, program: PulumiFn): Promise<Outcome> {
  const events: EngineEvent[] = [];
  const { changeSummary } = await stack.preview({ program, onEvent: (event) => events.push(event) });
  return { steps: steps(events), summary: { ...changeSummary } };
}

function deployment(name: string, parent: k8s.Provider, cpu: string, annotations: Record<string, string> = {}) {
  return new k8s.apps.v1.Deployment(
    name,
    {
      metadata: { name, annotations },
      spec: {
        replicas: 2,
        selector: { matchLabels: { app: name } },
        template: {
          metadata: { labels: { app: name } },
          spec: { containers: [{ name: "app", image: "app:1", resources: { requests: { cpu } } }] },
        },
      },
    },
    { provider: parent },
  );
}

/**
 * What a Kubernetes provider must do, whichever it is.
 *
 * @param environment of the engine, for a folder of the rehearsal
 * @param alwaysUpserts whether it is older than 4.29, and so takes over each object that exists already
 */
export function testProvider(
  environment: (folder: string) => Promise<Record<string, string>>,
  alwaysUpserts = false,
): void {
  const rehearsal = new TestRehearsal();
  const { paths } = rehearsal;
  const kubectl = (command: string) => rehearsal.kubectl(command);
  const openStack = async (name: string) =>
    rehearsal.stack(name, async () => undefined, await environment(join(paths.root, "provider")));

  /** As a stack's program makes it: one provider for each region's context. */
  function provider(region: string, args: k8s.ProviderArgs = {}): k8s.Provider {
    return new k8s.Provider(region, { kubeconfig: readFileSync(paths.kubeconfig, "utf8"), context: region, ...args });
  }

  beforeAll(async () => {
    const file = "gateways.gateway.networking.k8s.io.yaml";
    rehearsal.charts = join(paths.root, "crds");
    mkdirSync(join(rehearsal.charts, "istio"), { recursive: true });
    copyFileSync(join(definitionsOf("gateway-api"), file), join(rehearsal.charts, "istio", file));
    await rehearsal.startClusters(["one"]);
    // For the components' hooks.
    process.env.PATH = `${dirname((await provideTools(["kubectl"])).kubectl)}:${process.env.PATH}`;
  });

  afterAll(() => rehearsal.remove());

  test("an update is repeated without a change, drift is named and restored, and nothing is left behind", async () => {
    const stack = await openStack("lifecycle");
    const program =
      (label: string): PulumiFn =>
      async () => {
        const one = provider("one", { enablePatchForce: true });
        const namespace = new k8s.core.v1.Namespace("team", {}, { provider: one });
        const metadata = { namespace: namespace.metadata.name };
        new k8s.core.v1.Secret("key", { metadata, stringData: { token: "s3cr3t" } }, { provider: one });
        const app = deployment("web", one, "1000m");
        const selector = app.spec.selector.matchLabels;
        new k8s.core.v1.Service(
          "web",
          { metadata: { labels: { label } }, spec: { selector, ports: [{ port: 80 }] } },
          { provider: one },
        );
        return { namespace: namespace.metadata.name };
      };
    expect((await preview(stack, program("a"))).summary).toEqual({ create: 6 });
    expect((await up(stack, program("a"))).summary).toEqual({ create: 6 });
    expect((await up(stack, program("a"))).summary).toEqual({ same: 6 });

    kubectl('patch deployment web -p {"spec":{"replicas":3}}');
    kubectl("label deployment web somebody=else");
    const events: EngineEvent[] = [];
    await stack.refresh({ onEvent: (event) => events.push(event) });
    expect(steps(events).filter((step) => step.startsWith("update"))).toEqual(["update Deployment web: spec.replicas"]);
    const { steps: taken } = await up(stack, program("b"));
    expect(taken).toEqual(["update Deployment web: spec.replicas", "update Service web: metadata.labels.label"]);
    expect(kubectl("get deployment web -o jsonpath={.spec.replicas}")).toBe("2");
    const { value: namespace } = (await stack.outputs()).namespace ?? {};
    const state = join(paths.state, ".pulumi/stacks/test/lifecycle.json");
    expect(readFileSync(state, "utf8")).not.toMatch(/s3cr3t|czNjcjN0/);
    expect((await stack.destroy()).summary.resourceChanges).toEqual({ delete: 6 });
    expect(kubectl("get namespaces,deployments,services -A -o name")).not.toMatch(/\/web|team-/);
    expect(namespace).toMatch(/^team-[0-9a-f]{8}$/);
  });

  test("a change that Kubernetes can't make in place replaces the object; what kubectl has set is taken back; fields of other programs are a conflict", async () => {
    const stack = await openStack("replacement");
    const program =
      (app: string, replicas: number, metadata = {}, ignoreChanges: string[] = []): PulumiFn =>
      async () => {
        const labels = { app };
        new k8s.apps.v1.Deployment(
          "fixed",
          {
            metadata: { name: "fixed", ...metadata },
            spec: {
              replicas,
              selector: { matchLabels: labels },
              template: { metadata: { labels }, spec: { containers: [{ name: "app", image: "app:1" }] } },
            },
          },
          { provider: provider("one"), ignoreChanges },
        );
      };
    await up(stack, program("a", 1));
    const names: unknown[] = [];
    const onEvent = ({ resOutputsEvent }: EngineEvent) => {
      const { type = "", new: made } = resOutputsEvent?.metadata ?? {};
      if (type.endsWith(":Deployment")) names.push(made?.outputs.metadata?.name);
    };
    await stack.preview({ program: program("b", 1), onEvent });
    // The policy pack must cope with the name of an upsert's dry run.
    expect(names).toContainEqual(expect.stringMatching(alwaysUpserts ? /^fixed[a-z0-9]{5}$/ : /^fixed$/));
    const replaced = await up(stack, program("b", 1));
    expect(replaced.summary).toMatchObject({ replace: 1 });
    expect(replaced.steps).toContain(
      "replace Deployment fixed: spec.selector.matchLabels.app, spec.template.metadata.labels.app",
    );
    kubectl('patch deployment fixed -p {"spec":{"replicas":3}}');
    expect((await up(stack, program("b", 2))).steps).toEqual(["update Deployment fixed: spec.replicas"]);
    kubectl('patch deployment fixed --field-manager=scaler -p {"spec":{"replicas":3}}');
    await expect(up(stack, program("b", 1))).rejects.toThrow(/conflict with "scaler" using apps\/v1: \.spec\.replicas/);
    const ignoring = await up(stack, program("b", 2, { annotations: { note: "a" } }, ["spec.replicas"]));
    expect(ignoring.summary).toMatchObject({ update: 1 });
    expect(kubectl("get deployment fixed -o jsonpath={.spec.replicas}-{.metadata.annotations.note}")).toBe("3-a");
  });

  test("the API server itself refuses an invalid object, in a preview if its namespace is there", async () => {
    const stack = await openStack("invalid");
    const program =
      (isNew: boolean): PulumiFn =>
      async () => {
        const one = provider("one");
        const later = () => new k8s.core.v1.Namespace("later", { metadata: { name: "later" } }, { provider: one });
        const metadata = isNew ? { namespace: later().metadata.name } : {};
        const spec = { minAvailable: -1, selector: { matchLabels: { app: "web" } } };
        new k8s.policy.v1.PodDisruptionBudget("budget", { metadata, spec }, { provider: one });
      };
    const refusal = /spec\.minAvailable: Invalid value: -1/;
    await expect(preview(stack, program(false))).rejects.toThrow(refusal);
    expect((await preview(stack, program(true))).summary).toEqual({ create: 4 });
    expect(kubectl("get namespaces -o name")).not.toContain("later");
    await expect(up(stack, program(true))).rejects.toThrow(refusal);
  });

  test("pods that fit nowhere fail, and the next update waits again", async () => {
    const stack = await openStack("too-big");
    const program =
      (cpu: string): PulumiFn =>
      async () => {
        deployment("big", provider("one"), cpu, { "pulumi.com/timeoutSeconds": "3" });
      };
    await expect(up(stack, program("1000"))).rejects.toThrow(isTooBig);
    expect(kubectl("get deployment big -o name")).toBe("deployment.apps/big");
    await expect(up(stack, program("1000"))).rejects.toThrow(isTooBig);
    expect((await up(stack, program("1"))).summary).toEqual({ same: 2, update: 1 });
  });

  test("a release installs its chart's kinds, whose objects are simulated and waited for as they ask", async () => {
    const stack = await openStack("release");
    const program =
      (version: string, failure: Record<string, string>): PulumiFn =>
      async () => {
        const one = provider("one");
        const release = new k8s.helm.v3.Release(
          "operator",
          { chart: "base", version, namespace: "operators", createNamespace: true, values: { password: "s3cr3t" } },
          { provider: one },
        );
        const annotations = {
          "pulumi.com/waitFor": 'jsonpath={.status.conditions[?(@.type=="Programmed")].status}=True',
          ...failure,
        };
        const gateway = {
          apiVersion: "gateway.networking.k8s.io/v1",
          kind: "Gateway",
          metadata: { name: "edge", annotations },
        };
        const spec = { gatewayClassName: "istio", listeners: [{ name: "http", port: 80, protocol: "HTTP" }] };
        new k8s.apiextensions.CustomResource("edge", { ...gateway, spec }, { provider: one, dependsOn: release });
        return { status: release.status };
      };
    const failing = program("1.0.0", { "rehearsal.omega.dev/fail": "quota", "pulumi.com/timeoutSeconds": "3" });
    expect((await preview(stack, failing)).summary).toEqual({ create: 4 });
    await expect(up(stack, failing)).rejects.toThrow(/edge.*timed out waiting for the condition/s);
    expect((await up(stack, program("1.1.0", {}))).steps).toContain("update Release operator: version");
    const { value: status } = (await stack.outputs()).status ?? {};
    expect(status).toMatchObject({
      revision: 2,
      status: "deployed",
      chart: "base",
      version: "1.1.0",
      namespace: "operators",
    });
    expect(kubectl("get secrets -n operators -l owner=helm -o name").split("\n")).toHaveLength(1);
    await stack.destroy();
    expect(kubectl("get secrets -n operators -o name")).toBe("");
    expect(kubectl("get customresourcedefinitions -o name")).toContain("gateways.gateway.networking.k8s.io");
  });

  test.each([
    ["spaces", "{.data[?(@==1 && @==2 && @==3)]}"],
    ["unequal", "{.data[?(@!=1)]}=2"],
  ])("a waitFor with %s is refused", async (name, path) => {
    const metadata = { annotations: { "pulumi.com/waitFor": `jsonpath=${path}`, "pulumi.com/timeoutSeconds": "3" } };
    const program = async () => void new k8s.core.v1.ConfigMap(name, { metadata }, { provider: provider("one") });
    await expect(up(await openStack(name), program)).rejects.toThrow(/waitFor: |parsing|format should be/);
  });

  const taking =
    (name: string, mode: string, args: k8s.ProviderArgs = {}): PulumiFn =>
    async () => {
      new k8s.core.v1.ConfigMap(name, { metadata: { name }, data: { mode } }, { provider: provider("one", args) });
    };

  // The real provider that can be built for `make test-long` is older than this refusal.
  (alwaysUpserts ? test.skip : test)("what exists already is refused, but only by the update, and stays", async () => {
    const stack = await openStack("refused");
    kubectl("create configmap refused -n default --from-literal=mode=same");
    expect((await preview(stack, taking("refused", "same"))).summary).toEqual({ create: 3 });
    await expect(up(stack, taking("refused", "same"))).rejects.toThrow(/configmaps "refused" already exists/);
    await stack.destroy();
    expect(kubectl("get configmap refused -o jsonpath={.data.mode}")).toBe("same");
  });

  test("an upsert takes over what exists, unless somebody has set a field to something else", async () => {
    const stack = await openStack("taken");
    kubectl("create configmap taken -n default --from-literal=mode=theirs");
    const program = (mode: string) => taking("taken", mode, alwaysUpserts ? {} : { upsertExistingObjects: true });
    await expect(up(stack, program("ours"))).rejects.toThrow(/conflict with "kubectl-create" using v1: \.data\.mode/);
    expect((await up(stack, program("theirs"))).summary).toMatchObject({ create: 1 });
  });

  test("the first update removes fields of the creation, which its preview can't", async () => {
    const stack = await openStack("first-update");
    const program =
      (port: number): PulumiFn =>
      async () => {
        const metadata = { name: "ports", annotations: { "pulumi.com/skipAwait": "true" } };
        const spec = { ports: [{ name: "http", port }] };
        new k8s.core.v1.Service("ports", { metadata, spec }, { provider: provider("one") });
      };
    await up(stack, program(80));
    ownedByCreator(kubectl, "service/ports");
    await expect(preview(stack, program(70_000))).rejects.toThrow(/must be between 1 and 65535/);
    await expect(preview(stack, program(81))).rejects.toThrow('Duplicate value: "http"');
    await up(stack, program(81));
    expect(kubectl("get service ports -o jsonpath={.spec.ports[*].port}")).toBe("81");
  });

  describe("components", () => testWaits({ openStack, provider: () => provider("one"), kubectl }));
}
