import fc from "fast-check";
import { type Claimant, claimProblem, followOwners, type Found } from "../../../components/builder/owners/claims";
import { installations, isInstallationKey, switchesOff } from "../../../components/builder/owners/installations";
import { StoredState } from "../../../components/shared/stored-state";

// tests/e2e/long/three-stacks asks a real cluster.

const namespaceUrn = "urn:pulumi:staging::notes::kubernetes:core/v1:Namespace::own";
const ownNamespace = { [namespaceUrn]: { metadata: { name: "cert-manager" } } };
const ownRelease = {
  "urn:pulumi:staging::notes::kubernetes:helm.sh/v3:Release::own": { namespace: "cert-manager", name: "cert-manager" },
};
const staging: Claimant = {
  name: "notes/staging",
  installed: ["certManager"],
  used: [],
  state: StoredState.of({}),
  needsOwnCluster: false,
};
const release = "cert-manager/cert-manager";
const cluster = (owner: string, ...releases: string[]): Found => ({
  objects: new Map([["Namespace/cert-manager", owner]]),
  releases,
});

test.each<[string, Found, boolean, string]>([
  ["another stack's namespace", cluster("notes/dev"), true, "the stack notes/dev has installed cert-manager"],
  ["a release without an owner", cluster("", release), true, "from another stack or tool"],
  ["a namespace without an owner or a release", cluster(""), false, "from another stack or tool"],
])("%s: the key is named", (_, found, isRefused, text) => {
  const problem = claimProblem(staging, found);
  expect(problem).toEqual({ path: "operators", isRefused, reason: expect.stringContaining(text) });
  expect(problem?.reason).toContain("set operators to { install: false }");
});

test.each<[string, Found, object]>([
  ["an empty or unreadable cluster", { objects: new Map(), releases: [] }, {}],
  ["what the stack's own killed update has left", cluster("notes/staging", release), {}],
  ["its own namespace from 0.4.0, without the release", cluster(""), ownNamespace],
  ["its own namespace from before it was renamed, without the release", cluster("notes/old"), ownNamespace],
  ["what it installed before it was renamed", cluster("notes/old", release), { ...ownNamespace, ...ownRelease }],
])("%s is no problem", (_, found, state) => {
  expect(claimProblem({ ...staging, state: StoredState.of({ ...state }) }, found)).toBeUndefined();
});

test("a stack that has adopted another's namespace is told to give it back before it switches the operator off", () => {
  const problem = claimProblem({ ...staging, state: StoredState.of(ownNamespace) }, cluster("", release));
  expect(problem?.reason).toContain(`Before that, run pulumi state delete '${namespaceUrn}'`);
});

test("metrics-server is found by its release, and the setting keeps what is switched off or the stack's own", () => {
  const claimant: Claimant = { ...staging, installed: ["metricsServer", "keda"], used: ["istio"] };
  const problem = claimProblem(claimant, { objects: new Map(), releases: ["kube-system/metrics-server"] });
  expect(problem?.reason).toContain("set operators to { istio: false, metricsServer: false }");
});

test("another's priority classes: a mesh gets the key, and a stack without that key another cluster", () => {
  const objects = new Map(installations.priorityClasses.objects.map((object) => [object, "notes/dev"]));
  const reasonFor = (needsOwnCluster: boolean) =>
    claimProblem({ ...staging, installed: ["priorityClasses", "keda"], needsOwnCluster }, { objects, releases: [] })
      ?.reason;
  expect(reasonFor(false)).toContain("{ priorityClasses: false }");
  expect(reasonFor(true)).toContain("needs a cluster of its own");
});

test("the advised setting switches off all that is shared, and nothing that the stack alone installs", () => {
  const keys = Object.keys(installations).filter(isInstallationKey);
  fc.assert(
    fc.property(fc.subarray(keys, { minLength: 1 }), fc.subarray(keys), (shared, further) => {
      const installed = [...new Set([...shared, ...further])];
      const setting = switchesOff(shared, { installed, used: [] });
      const off = installed.filter((key) => setting.includes(` ${key}: `) || setting.includes(" install: "));
      expect(off).toEqual(shared);
    }),
  );
});

test("an operator whose owner was seen is missed until it is back, and one without an owner never", () => {
  const seen = followOwners(["certManager"], {}, cluster("notes/dev").objects);
  expect(seen).toEqual({ owners: { certManager: "notes/dev" }, problems: [] });
  const gone = followOwners(["certManager"], seen.owners, new Map());
  expect(gone.owners).toEqual(seen.owners);
  expect(gone.problems[0]?.reason).toContain("the stack notes/dev has removed cert-manager");
  expect(followOwners(["certManager"], gone.owners, cluster("").objects)).toEqual({ owners: {}, problems: [] });
  expect(followOwners(["certManager", "metricsServer"], {}, new Map())).toEqual({ owners: {}, problems: [] });
});

test("Vitess' operator is found without Helm, in whichever namespace", () => {
  const objects = new Map([["PriorityClass/vitess-operator-control-plane", ""]]);
  const problem = claimProblem({ ...staging, installed: ["certManager", "vitess"] }, { objects, releases: [] });
  expect(problem).toMatchObject({ isRefused: true, reason: expect.stringContaining("{ vitess: false }") });
});
