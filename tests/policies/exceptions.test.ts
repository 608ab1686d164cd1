import { exceptionsIn, misplacedExceptionWarnings } from "../../policies/pack/exceptions";
import type { ResourceUnderTest } from "../../policies/rules";
import { one } from "./defects";

const metadataWith = (names: string[]): object => ({
  annotations: Object.fromEntries(names.map((name) => [`omega-policies/${name}`, "it is meant"])),
});

function deployment(own: string[], ofPod: string[]): ResourceUnderTest[] {
  const spec = { template: { metadata: metadataWith(ofPod) } };
  return [one("kubernetes:apps/v1:Deployment", "web", { metadata: metadataWith(own), spec })];
}

test("an exception in the wrong annotations isn't counted, and a warning names the right ones", () => {
  const stack = deployment(["runs-as-root"], ["unprobed"]);
  expect(exceptionsIn(stack)).toEqual([]);
  expect(misplacedExceptionWarnings(stack)).toEqual([
    "omega-policies/runs-as-root has no effect in metadata.annotations of web. Fix: move it to spec.template.metadata.annotations",
    "omega-policies/unprobed has no effect in spec.template.metadata.annotations of web. Fix: move it to metadata.annotations",
  ]);
});

const both = ["unprobed", "runs-as-root"];

test.each([
  ["in their own places", deployment(["unprobed"], ["runs-as-root"])],
  ["in both places", deployment(both, both)],
  ["at a Pod", [one("kubernetes:core/v1:Pod", "web", { metadata: metadataWith(both) })]],
])("exceptions %s count once, without a warning", (_, stack) => {
  expect(exceptionsIn(stack).map(({ name }) => name)).toEqual(both);
  expect(misplacedExceptionWarnings(stack)).toEqual([]);
});
