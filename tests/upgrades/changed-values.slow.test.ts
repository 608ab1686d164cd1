import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { Answers } from "../../cli/plan/answers";
import { type Plan, planProgram } from "../../cli/plan/plan";
import { parseStackFile } from "../../stack-file/project";
import { type ReleasedPlans, readReleasedPlans, storedOf } from "../../scripts/upgrades/released-plans";
import { platform } from "../../stacks";

const folder = mkdtempSync(join(tmpdir(), "omega-changed-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => jest.restoreAllMocks());

const awkwardOf = (release: string) =>
  readReleasedPlans(release).find((project) => project.folder === "awkward") as ReleasedPlans[number];
const [before020, of020] = [awkwardOf("d1222cd"), awkwardOf("d5e7cdf")];

/**
 * Plans a stack of tests/upgrades/stack-files whose state has what a release made of it.
 *
 * @param edits of the files since then, by stack
 */
function upgraded(
  stack: string,
  last: ReleasedPlans[number] | undefined,
  edits: Record<string, (text: string) => string> = {},
): Promise<Plan> {
  const textOf = (name: string, text = before020.files[`Pulumi.${name}.yaml`] ?? "") => edits[name]?.(text) ?? text;
  for (const file of Object.keys(before020.files)) writeFileSync(join(folder, file), textOf(file.split(".")[1] ?? ""));
  const resources = Object.entries(storedOf(last?.plans[stack] ?? { refusal: "" }));
  const outputs = Object.fromEntries(resources.map(([urn, each]) => [urn, { outputs: each }]));
  jest.spyOn(pulumi.log, "warn").mockResolvedValue();
  jest.spyOn(Answers.prototype, "ofFunction").mockImplementation((token) => ({
    outputs: token === "pulumi:pulumi:readStackResourceOutputs" ? outputs : {},
  }));
  return planProgram(() => platform(folder), stack, parseStackFile(stack, textOf(stack)));
}

const adding = (line: string) => (text: string) => `${text}  ${line}\n`;
const accepting = adding("omega:acceptChangedValues: true");
const propsOf = ({ resources }: Plan, name: string) => resources.find((each) => each.name === name)?.props;

test.each([
  ["chain", [/jobs: was not set, and would be .*send-invoices.* \(Pulumi.top.yaml:\d+\)/, /`omega:jobs: \[\]`/]],
  [
    "numbers",
    [
      /services\[0\].configuration.ZIP: was 1234, and would be 668 \(Pulumi.numbers-parent.yaml:\d+\)/,
      /UMASK: was 27, and would be 23/,
      /LIMIT: was "1_000", and would be 1000/,
      /OPENS: was "2027-01-04", and would be "2027-01-04 00:00:00 \+0000 UTC"/,
    ],
  ],
  ["dollars", [/TEMPLATE: was "\$\$\(date\)", and would be "\$\(date\)" \(Pulumi.dollars.yaml:6\)\n +To keep/]],
])("%s is stopped if its last update was before 0.2.0, until its own file accepts", async (stack, lines) => {
  const refusal = await upgraded(stack, before020).then(() => "", String);
  for (const line of lines) expect(refusal).toMatch(line);
  expect(refusal).toContain(`omega:acceptChangedValues: true in Pulumi.${stack}.yaml`);

  const { resources } = await upgraded(stack, undefined);
  expect((await upgraded(stack, of020)).resources).toHaveLength(resources.length);
  expect((await upgraded(stack, before020, { [stack]: accepting })).resources).toHaveLength(resources.length);
});

test("a parent's file doesn't accept for its heirs", async () => {
  await expect(upgraded("chain", before020, { middle: accepting })).rejects.toThrow("send-invoices");
});

test("a stack that inherits nothing doubtful goes on", async () => {
  expect(propsOf(await upgraded("middle", before020), "send-invoices-schedule")).toBeDefined();
});

describe("the way to keep the old", () => {
  test("of a chain leaves the grandparent's job out", async () => {
    const plan = await upgraded("chain", before020, { chain: adding("omega:jobs: []") });
    expect(plan.resources.map(({ name }) => name)).not.toContain("send-invoices");
  });

  const old = '{ UMASK: "27", LIMIT: "1_000", OPENS: "2027-01-04", ZIP: "1234" }';
  test.each([
    ["in the parent's file", { "numbers-parent": (text: string) => text.replace(/\{ UMASK.*?\}/, old) }],
    ["in the stack's own file", { numbers: adding(`omega:servicePatches: { web: { configuration: ${old} } }`) }],
  ])("of numbers, %s, gives the values of the release", async (_, edits) => {
    const released = Object.entries(storedOf(before020.plans.numbers ?? { refusal: "" }));
    const [, { data } = {}] = released.find(([urn]) => urn.endsWith("::web-configuration")) ?? [];
    expect(propsOf(await upgraded("numbers", before020, edits), "web-configuration")?.data).toEqual(data);
  });

  test("of dollars gives the container a variable that Kubernetes unescapes", async () => {
    const pod = 'pod: { spec: { containers: [{ name: web, env: [{ name: TEMPLATE, value: "$$$$(date)" }] }] } }';
    const dollars = (text: string) =>
      text.replace('configuration: { TEMPLATE: "$$(date)",', () => `${pod}, configuration: {`);
    const deployment = propsOf(await upgraded("dollars", before020, { dollars }), "web-deployment");
    expect(JSON.stringify(deployment)).toContain('{"name":"TEMPLATE","value":"$$$$(date)"}');
  });
});
