import { gateFor } from "../../policies/in-program/gate";
import { withNameOf } from "../../policies/pack/preview-names";
import { demandsOf, unmetDemands } from "../../policies/pack/running-packs";
import { evaluate, type PackConfig, policies, type ResourceUnderTest } from "../../policies/rules";
import { one } from "./defects";
import { changedStack, replicated, workloadDefects } from "./workload-samples";

const three: PackConfig = {
  all: "disabled",
  pack: { enforceVersion: "latest" },
  "minimum-replicas": "mandatory",
  "health-probes": "mandatory",
  "bulkhead-limits": "mandatory",
};
const deployment = replicated("apps/v1:Deployment");
const lambda = one("aws:lambda/function:Function", "app", { runtime: "nodejs22.x" });

const refusalsOf = (stack: ResourceUnderTest[], config = three): string[] =>
  stack.flatMap(gateFor(config, undefined)).map(({ message }) => message);

test.each(workloadDefects)("what is refused first for $promise of $sample.type fails the whole stack too", (each) => {
  const stack = changedStack(each.sample, each.defect);
  expect(evaluate(stack, three).map(({ message }) => message)).toEqual(expect.arrayContaining(refusalsOf(stack)));
});

test.each<[what: string, refusals: number, stack: ResourceUnderTest[]]>([
  ["one replica", 1, changedStack(deployment, ["spec.replicas", 1])],
  ["no limit on a function's calls", 1, [lambda]],
  ["no replicas, which an autoscaler may set", 0, changedStack(deployment, ["spec.replicas", undefined])],
  [
    "no limit, which a LimitRange may set",
    0,
    changedStack(deployment, ["spec.template.spec.containers[0].resources", undefined]),
  ],
])("a workload with %s has %i refusals before it is created", (_, refusals, stack) => {
  expect(refusalsOf(stack)).toHaveLength(refusals);
});

test.each<PackConfig>([
  { "bulkhead-limits": "advisory" },
  { pack: { enforceVersion: "0.3.0" } },
  {
    "bulkhead-limits": {
      enforcementLevel: "mandatory",
      exemptions: [{ resource: "app", reason: "old", expires: "2999-01-01" }],
    },
  },
])("with %j a function without a limit isn't refused", (change) => {
  expect(refusalsOf([lambda], { ...three, ...change })).toEqual([]);
});

test.each<[ofPack: PackConfig, unmet: string[]]>([
  [{}, []],
  [{ "ending-logs": "mandatory" }, []],
  [{ "minimum-replicas": { enforcementLevel: "mandatory", minReplicas: 2, exemptions: [] } }, []],
  [{ "minimum-replicas": { enforcementLevel: "mandatory", minReplicas: 1 } }, ["minimum-replicas"]],
  [{ "health-probes": "advisory" }, ["health-probes"]],
  [{ pack: { enforceVersion: "0.1.0" } }, ["pack"]],
])("a pack whose configuration differs by %j leaves %j to the program", (ofPack, unmet) => {
  expect(unmetDemands(demandsOf(three, policies), demandsOf({ ...three, ...ofPack }, policies))).toEqual(unmet);
});

test("inputs without a name get the one that the provider chose, and others keep theirs", () => {
  const named = (metadata?: object): ResourceUnderTest => one(deployment.type, "app", { metadata });
  const outputs = named({ name: "app-1f2e" });
  expect(withNameOf(outputs, named()).props).toEqual({ metadata: { name: "app-1f2e" } });
  expect(withNameOf(outputs, named({ name: "app" })).props).toEqual({ metadata: { name: "app" } });
});
