/** Plans of generated stacks. The charts of each API group are listed here, so that the check shares no code with the builder. */

import * as fc from "fast-check";
import { latestDefaultsVersion } from "../../../components/shared/dated-defaults";
import {
  createSource,
  type FeatureName,
  forms,
  type GeneratedStack,
  listFeatures,
  stackArbitrary,
} from "./generated-stacks";
import { type Update, updateOf } from "./next-update";

const builtInGroup = /^(core|apps|batch|policy|(?!gateway\.)[\w.]+\.k8s\.io)$/;

/** The Helm release that serves each API group. */
const releasesByGroup: Record<string, string> = {
  "argoproj.io": "argo-rollouts",
  // An autoscaler is built in, but its metrics aren't.
  autoscaling: "metrics-server",
  "barmancloud.cnpg.io": "plugin-barman-cloud",
  "cert-manager.io": "cert-manager",
  "chaos-mesh.org": "chaos-mesh",
  "dragonflydb.io": "dragonfly-operator",
  "gateway.networking.k8s.io": "gateway-api-crds",
  "kafka.strimzi.io": "strimzi-kafka-operator",
  "karpenter.k8s.aws": "karpenter",
  "karpenter.sh": "karpenter",
  "keda.sh": "keda",
  "monitoring.coreos.com": "kube-prometheus-stack",
  "networking.istio.io": "istio-base",
  "planetscale.com": "vitess-operator",
  "postgresql.cnpg.io": "cloudnative-pg",
  "security.istio.io": "istio-base",
  "telemetry.istio.io": "istio-base",
};

function listReleases({ resources }: Update): unknown[] {
  return resources.filter(({ type }) => type === "kubernetes:helm.sh/v3:Release").map(({ props }) => props.name);
}

/** Returns the types of the planned objects whose operator the plan doesn't install. */
function findUnservedTypes(update: Update): string[] {
  const releases = listReleases(update);
  const types = new Set(update.resources.map(({ type }) => type));
  return [...types].filter((type) => {
    const group = /^kubernetes:([^/:]+)\//.exec(type)?.[1];
    if (group === undefined || group === "helm.sh" || builtInGroup.test(group)) return false;
    return !releases.includes(releasesByGroup[group]);
  });
}

const planStack = (stack: GeneratedStack, last?: Update): Promise<Update> => updateOf(createSource(stack), last);

describe("the operators of a stack", () => {
  const singleFeatures = forms.flatMap((form) =>
    ["0.5.0", latestDefaultsVersion].flatMap((defaultsVersion) =>
      listFeatures(form).map((feature) => ({ form, defaultsVersion, features: [feature] })),
    ),
  );

  it.each(singleFeatures)("serve all objects of $features in $form with defaults $defaultsVersion", async (stack) => {
    const update = await planStack(stack);
    expect(findUnservedTypes(update)).toEqual([]);
  });

  it("serve all objects of any combination of features, front end, cluster and defaults", async () => {
    const property = fc.asyncProperty(stackArbitrary, async (stack) => {
      const update = await planStack(stack);
      expect(findUnservedTypes(update)).toEqual([]);
    });
    await fc.assert(property, { numRuns: 100 });
  }, 180_000);
});

describe.each(forms.filter(({ cluster }) => cluster === "eks"))("the stores' CA of a $frontEnd on EKS", (form) => {
  const createStack = (features: FeatureName[], operators?: Record<string, boolean>): GeneratedStack => ({
    form,
    defaultsVersion: "0.7.0",
    features,
    operators,
  });
  const listIssuers = ({ resources }: Update): string[] =>
    resources.filter(({ type }) => type.endsWith(":ClusterIssuer")).map(({ urn }) => urn);

  it("isn't created for RDS alone, and neither is cert-manager", async () => {
    const update = await planStack(createStack(["postgres"]));
    expect(listIssuers(update)).toEqual([]);
    expect(listReleases(update)).not.toContain("cert-manager");
  });

  it("stays with the stack's cert-manager when the cache is removed, also in later updates", async () => {
    const first = await planStack(createStack(["postgres", "elasticache"]));
    const second = await planStack(createStack(["postgres"]), first);
    const third = await planStack(createStack(["postgres"]), second);
    expect(listIssuers(first)).toHaveLength(2);
    expect(listIssuers(third)).toEqual(listIssuers(first));
    expect(findUnservedTypes(third)).toEqual([]);
  });

  it("stays on the user's cert-manager, and no second one is installed", async () => {
    const first = await planStack(createStack(["postgres", "elasticache"], { certManager: false }));
    const second = await planStack(createStack(["postgres"]), first);
    expect(findUnservedTypes(first).filter((type) => !type.includes("cert-manager.io"))).toEqual([]);
    expect(listIssuers(second)).toHaveLength(2);
    expect(listReleases(second)).not.toContain("cert-manager");
  });

  it("isn't created after an update that failed for lack of cert-manager", async () => {
    const first = await planStack(createStack(["postgres", "elasticache"], { certManager: false }));
    const entries = Object.entries(first.state).filter(([urn]) => !urn.includes("cert-manager.io"));
    const second = await planStack(createStack(["postgres"]), { ...first, state: Object.fromEntries(entries) });
    expect(listIssuers(second)).toEqual([]);
  });
});
