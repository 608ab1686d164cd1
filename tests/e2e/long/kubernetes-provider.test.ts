import { join } from "node:path";
import { ProjectCopy, succeeded } from "../support";
import { realProvider } from "../../harness/real-provider";

// The real pulumi-kubernetes runs the same scenarios as our simulated provider. Its build is older than 4.29.

jest.setTimeout(3_600_000);

interface Item {
  apiVersion: string;
  kind: string;
  metadata: Record<"labels" | "annotations", Record<string, string>> & { name: string; namespace?: string };
  data?: Record<string, string>;
  status?: { conditions?: { type: string; status: string }[] };
}

/** What one provider did with the dev stack. */
interface Course {
  /** The steps of each command, in order of their names, without their times. */
  steps: Record<string, string[]>;
  /** Each object of the cluster, by kind, namespace and name, after the first update and after the last. */
  objects: Record<string, Record<string, object>>;
  /** The steps that failed for a service that fits on no node. */
  failures: string[];
}

/** What the cluster makes by itself, anew and under names of its own, and the rehearsal's stages for KWOK. */
const transient =
  /^(events|pods|podmetrics|leases|endpoints|endpointslices|replicasets|controllerrevisions|nodes|csinodes|componentstatuses|ipaddresses|clustertrustbundles|stages)\b/;

/** What each cluster chooses for itself: addresses, ports, identities, authorities. Autoscalers choose `replicas`, some time later. */
const chosen = new Set([
  ...["clusterIP", "clusterIPs", "nodePort", "healthCheckNodePort", "targetPort", "replicas"],
  ...["controller-uid", "batch.kubernetes.io/controller-uid", "ca.crt"],
]);

/** An autoscaler may just have added a pod. */
const settled = (project: ProjectCopy): Promise<string> =>
  project.kubectl("wait", "deployments", "--all", "-A", "--for=condition=Available", "--timeout=120s");

async function objects(project: ProjectCopy): Promise<Record<string, object>> {
  const kinds = (await project.kubectl("api-resources", "--verbs=list", "-o", "name")).trim().split("\n");
  const listed = kinds.filter((kind) => !transient.test(kind)).join(",");
  const { items } = await project.json<{ items: Item[] }>("get", listed, "-A");
  const entries = withoutRandomSuffixes(items).map((item) => [keyOf(item), comparable(item)]);
  const byKey = Object.fromEntries(entries);
  // Else a left-over object could hide behind its replacement.
  expect(Object.keys(byKey)).toHaveLength(items.length);
  return byKey;
}

/** Renames auto-named objects, also where others refer to them. A reference to a missing object keeps its suffix. */
function withoutRandomSuffixes(items: Item[]): Item[] {
  const autonamed = items.filter(({ metadata }) => metadata.annotations?.["pulumi.com/autonamed"] === "true");
  let text = JSON.stringify(items);
  for (const { metadata } of autonamed) {
    text = text.replaceAll(metadata.name, metadata.name.replace(/-[0-9a-f]{8}$/, "-suffix"));
  }
  return JSON.parse(text) as Item[];
}

const keyOf = ({ kind, metadata: { namespace = "", name } }: Item): string => `${kind} ${namespace}/${name}`;

/** Without what differs between two clusters, such as times. Of secrets, which are random, the names are left. */
function comparable({ metadata: { labels, annotations }, status, data, ...item }: Item): object {
  const awaited = item.kind === "Deployment" || annotations?.["pulumi.com/waitFor"] !== undefined;
  const conditions = status?.conditions?.map((condition) => `${condition.type}=${condition.status}`).sort();
  const object = {
    ...item,
    metadata: { labels, annotations },
    data: item.kind === "Secret" ? Object.keys(data ?? {}) : data,
    ...(awaited ? { conditions } : {}),
  };
  return JSON.parse(JSON.stringify(object, (key, value: unknown) => (chosen.has(key) ? undefined : value))) as object;
}

/** `update Deployment catalog-deployment: spec.template…` for each step that an output tells of. */
function stepsOf(output: string): string[] {
  const told = output.match(/^ {2}(create|update|replace|delete|drifted|gone|retain|failed)\b.*$/gm) ?? [];
  return told.map((line) => line.trim().replace(/ \(\d+\.\d s\)/, "")).sort();
}

async function follow(environment: Record<string, string>): Promise<Course> {
  const project = new ProjectCopy();
  const steps: Course["steps"] = {};
  const run = async (what: string, command: string): Promise<void> => {
    steps[what] = stepsOf(await succeeded(project.omega(command, { environment })));
  };
  try {
    await run("the first update", "up");
    await settled(project);
    const first = await objects(project);
    await run("a second one", "up");

    await project.kubectl("-n", "shop", "patch", "hpa", "catalog", "--type=merge", "-p", '{"spec":{"maxReplicas":50}}');
    await run("a refresh after somebody's change", "refresh");
    project.edit("Pulumi.shop.yaml", /version: 1\.0\.0/, "version: 1.0.1");
    project.edit(
      "components/service/objects.ts",
      '"app.kubernetes.io/name": serviceName }',
      '"app.kubernetes.io/name": serviceName, "app.kubernetes.io/component": "api" }',
    );
    await run("a preview of changes and replacements", "preview");
    await run("their update", "up");
    await settled(project);
    const last = await objects(project);

    const undo = project.edit("components/service/size.ts", 'cpu: "4"', 'cpu: "64"');
    project.edit(
      "Pulumi.shop.yaml",
      "- name: catalog\n",
      "- name: catalog\n      size: large\n      rolloutSeconds: 5\n",
    );
    const { output } = await project.omega("up", { environment });
    undo();
    const failures = stepsOf(output).filter((step) => step.startsWith("failed"));

    await run("the end", "down");
    return { steps, objects: { first, last, end: await objects(project) }, failures };
  } finally {
    await project.remove();
  }
}

describe("the dev stack by our stand-in and by Pulumi's real Kubernetes provider", () => {
  let ours: Course;
  let real: Course;
  beforeAll(async () => {
    const folder = new ProjectCopy();
    ours = await follow({});
    // The version that can be built is older than the setting `enablePatchForce` of our stacks. It also creates by server-side apply,
    // which takes over an existing object where the stand-in, like 4.29 and later, refuses it. No step here meets one.
    real = await follow({ ...(await realProvider(join(folder.root, "real"))), PULUMI_K8S_ENABLE_PATCH_FORCE: "true" });
    await folder.remove();
  });

  test("takes the same steps, over the same properties", () => {
    expect(ours.steps).toEqual(real.steps);
  });

  test("is the same objects, as ready", () => {
    expect(ours.objects).toEqual(real.objects);
  });

  test("fails at the same object if a service fits on no node", () => {
    expect(ours.failures).toEqual(["failed Deployment catalog-deployment"]);
    expect(real.failures).toEqual(ours.failures);
  });
});
