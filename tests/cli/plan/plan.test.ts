import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { planProgram } from "../../../cli/plan/plan";
import { planReport } from "../../../cli/plan/report";

const config = { "pulumi:disable-default-providers": ["aws"] };
const plan = (options: () => { provider?: aws.Provider }) =>
  planProgram(
    () => {
      const given = options();
      new aws.s3.Bucket("logs", {}, given);
      new aws.iam.Role("writer", { assumeRolePolicy: "{}" }, given);
      return Promise.resolve({});
    },
    "dev",
    { config, secrets: [] },
  );

test("resources without a provider are refused where the engine would, all of them at once", async () => {
  await expect(plan(() => ({}))).rejects.toThrow(
    "Bucket logs: has no aws provider, and the default one is disabled\n" +
      "Role writer: has no aws provider, and the default one is disabled",
  );
});

test("resources with one are planned", async () => {
  const { resources } = await plan(() => ({ provider: new aws.Provider("own", { region: "eu-west-1" }) }));
  expect(resources.map(({ name }) => name)).toEqual(expect.arrayContaining(["logs", "writer"]));
});

test("a star disables all default providers, and explicit ones need none themselves", async () => {
  const program = () => {
    const provider = new aws.Provider("own", { region: "eu-west-1" });
    new aws.s3.Bucket("files", {}, { provider });
    new aws.s3.Bucket("logs");
    return Promise.resolve({});
  };
  const file = { config: { "pulumi:disable-default-providers": ["*"] }, secrets: [] };
  await expect(planProgram(program, "dev", file)).rejects.toThrow(/^Bucket logs: has no aws provider, .* disabled$/);
});

test("warnings read as with an engine", async () => {
  const warn = jest.spyOn(console, "warn").mockImplementation(() => undefined);
  await planProgram(async () => void (await pulumi.log.warn("careful")), "dev", { config: {}, secrets: [] });
  expect(warn.mock.calls).toEqual([["warning: careful"]]);
  warn.mockRestore();
});

test("the fingerprint tells options apart that a preview doesn't show", async () => {
  const fingerprint = async (protect: boolean, needs: string, output = "same") => {
    const program = async () => {
      const first = new aws.s3.Bucket("first", {}, { protect });
      const second = new aws.s3.Bucket("second");
      new aws.s3.Bucket("third", {}, { dependsOn: needs === "first" ? first : second });
      return { output };
    };
    return (await planProgram(program, "dev", { config: {}, secrets: [] })).fingerprint();
  };
  const usual = await fingerprint(false, "first");
  expect(await fingerprint(false, "first")).toBe(usual);
  const others = [await fingerprint(true, "first"), await fingerprint(false, "second")];
  expect(new Set([usual, ...others, await fingerprint(false, "first", "other")]).size).toBe(4);
});

test("a report has a line for each item of an output, and leaves out what mocks invent", () => {
  const outputs = {
    operators: ["KEDA", "Istio"],
    services: { cart: "cart.shop" },
    region: "default",
    gateway: "192.0.2.1",
  };
  const report = planReport(
    "dev",
    { resources: [], shownOutputs: outputs, unchecked: [] },
    { own: 3, inherited: 0 },
    { verdicts: [], policies: 1, unseen: [] },
  );
  expect(report).toContain(
    "  operators:\n    KEDA\n    Istio\n  services:\n    cart: cart.shop\n  region: default\n\ndev: 0 resources",
  );
});

test("a report's tree has no providers", async () => {
  const planned = await plan(() => ({ provider: new aws.Provider("own", { region: "eu-west-1" }) }));
  const report = planReport("dev", planned, { own: 3, inherited: 0 }, { verdicts: [], policies: 1, unseen: [] });
  expect(report).toContain("  Bucket logs\n");
  expect(report).not.toContain("aws own");
});
