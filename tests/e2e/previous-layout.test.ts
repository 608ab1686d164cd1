import { join } from "node:path";
import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { projectRoot } from "../../cli/shared/paths";
import { readReleasedPlans, storedOf } from "../../scripts/upgrades/released-plans";
import { refuseChangedValues } from "../../stacks/configuration/changed-values";
import { layoutOutput, previousLayout } from "../../stacks/configuration/previous";
import { currentStack } from "../../stacks/read";
import { TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
afterAll(() => rehearsal.remove());

test("a stack knows what its last update made, in previews too, and nothing before the first", async () => {
  const seen: unknown[] = [];
  let partitions = 6;
  const stack = await rehearsal.stack("layout", async () => {
    seen.push(await previousLayout());
    return { [layoutOutput]: { partitions: { orders: partitions }, shards: {} } };
  });
  const nothing = { partitions: {}, shards: {}, tenants: {} };
  const six = { ...nothing, partitions: { orders: 6 } };

  await stack.preview();
  await stack.up();
  partitions = 12;
  await stack.preview();
  await stack.up();
  expect(seen).toEqual([nothing, nothing, six, six]);

  const { changeSummary } = await stack.previewRefresh({ expectNoChanges: true });
  expect(Object.keys(changeSummary)).toEqual(["same"]);

  await stack.destroy();
  await stack.preview();
  expect(seen.at(-1)).toEqual(nothing);
});

/** A user's component with a resource among its outputs. */
class Holder extends pulumi.ComponentResource {
  constructor(held: pulumi.Resource) {
    super("test:index:Holder", "holder");
    this.registerOutputs({ held });
  }
}

test("files that are now read differently stop a stack only if its state is from before 0.2.0", async () => {
  const folder = join(projectRoot, "tests/upgrades/stack-files/awkward");
  const providerOf = (release: string) => () => {
    const plan = readReleasedPlans(release).find((project) => project.folder === "awkward")?.plans.chain;
    const [, inputs] =
      Object.entries(storedOf(plan ?? { refusal: "" })).find(([urn]) => urn.endsWith("::kubernetes")) ?? [];
    return new Holder(new kubernetes.Provider("kubernetes", inputs));
  };
  // Thrown in this process, a refusal would also fail the test file.
  let refusal: unknown;
  const check = async () => (refusal = await refuseChangedValues(currentStack(folder)).catch(String));
  let program: () => unknown = check;
  const stack = await rehearsal.stack("chain", async () => void (await program()));
  await stack.setConfig("omega:inherits", { value: "middle" });
  const refusalAfter = async (release?: string) => {
    if (release !== undefined) {
      program = providerOf(release);
      await stack.up();
    }
    [program, refusal] = [check, "not checked"];
    await stack.preview();
    return refusal;
  };

  expect(await refusalAfter()).toBeUndefined();
  expect(await refusalAfter("d1222cd")).toContain("jobs: was not set");
  expect(await refusalAfter("d5e7cdf")).toBeUndefined();
});
