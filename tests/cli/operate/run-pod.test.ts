import { runPod, type Template } from "../../../cli/operate/run-pod";
import { AgenticService } from "../../../components";
import { planProgram } from "../../../cli/plan/plan";
import { valueAtPath } from "../../../cli/shared/property-path";
import { selects } from "../../../policies/resources/kubernetes";

type Selector = Parameters<typeof selects>[0];

const owner = { kind: "ServiceAccount", name: "web", uid: "1" } as const;
const args = { podName: "web-run-1", container: "web", owner, busybox: "busybox:1" };

async function objectsOf(further: object) {
  const program = async () => {
    const image = "registry.example.com/web:1.0.0";
    new AgenticService("web", { namespace: "shop", image, secretConfiguration: { PIN: "1" }, ...further });
  };
  const { resources } = await planProgram(program, "dev", { config: {}, secrets: [] });
  const at = (name: string, path: string) => valueAtPath(resources.find((each) => each.name === name)?.props, path);
  return { at, template: at("web-deployment", "spec.template") as Template };
}

test("the pod has its service's variables and network rules, but no traffic and no place in its budget", async () => {
  const { at, template } = await objectsOf({});
  const { metadata = {}, spec = {} } = runPod(template, args);
  const [{ image, envFrom, securityContext } = {}] = template.spec?.containers ?? [];
  expect(spec.containers).toMatchObject([{ image, envFrom, securityContext, ports: undefined }]);
  expect(spec).toMatchObject({ securityContext: template.spec?.securityContext, serviceAccountName: "web" });
  expect(spec.readinessGates).toHaveLength(1);
  expect(selects(at("web-network-policy", "spec.podSelector") as Selector, metadata.labels)).toBe(true);
  const budget = at("web-disruption-budget", "spec.selector") as Selector;
  expect([selects(budget, template.metadata?.labels), selects(budget, metadata.labels)]).toEqual([true, false]);
  expect(metadata.annotations).not.toHaveProperty(["prometheus.io/scrape"]);
});

test("it doesn't open the service's volumes", async () => {
  const { template } = await objectsOf({ replicas: { min: 1, max: 1 }, volumes: [{ path: "/data", gibibytes: 1 }] });
  expect(JSON.stringify(template)).toContain("volume-data");
  expect(JSON.stringify(runPod(template, args))).not.toContain("volume-data");
});

test("no Job adopts it", () => {
  const labels = { "app.kubernetes.io/name": "web", "batch.kubernetes.io/controller-uid": "2", "controller-uid": "2" };
  const template: Template = { metadata: { labels } };
  expect(valueAtPath(runPod(template, args), "metadata.labels")).toEqual({
    "app.kubernetes.io/name": "web",
    "omega-platform/run": "true",
  });
});

test("an image needs no shell: a container as restricted as its own copies one, before the others start", async () => {
  const { template } = await objectsOf({});
  const { securityContext, resources } = template.spec?.containers?.[0] ?? {};
  const withWait = { ...template, spec: { ...template.spec, initContainers: [{ name: "wait" }] } };
  const { initContainers = [], containers: [{ command = [], volumeMounts } = {}] = [] } =
    runPod(withWait, args).spec ?? {};
  expect(initContainers).toMatchObject([{ image: "busybox:1", securityContext, resources }, { name: "wait" }]);
  expect(command[0]).toBe(initContainers[0]?.command?.at(-1));
  expect(volumeMounts).toContainEqual(initContainers[0]?.volumeMounts?.[0]);
  // Kubernetes makes one $ of two.
  expect(command.at(-1)).toContain('"$$$$" = 1');
  expect(JSON.stringify(runPod(template, { ...args, busybox: undefined }))).not.toContain("busybox");
});
