import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { planProgram } from "../../cli/plan/plan";
import { readStackFile, stackIn } from "../../cli/plan/stack-file";
import { platform } from "../../stacks";

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true })));

type Sections = Record<string, unknown>;

/** A folder with stack files: each from its sections, or as a text. */
export function project(stacks: Record<string, Sections | string>) {
  const folder = mkdtempSync(join(tmpdir(), "omega-stacks-"));
  folders.push(folder);
  for (const [stack, sections] of Object.entries(stacks)) {
    const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
    const file = stack === "" ? "Pulumi.yaml" : `Pulumi.${stack}.yaml`;
    writeFileSync(join(folder, file), typeof sections === "string" ? sections : stringify({ config }));
  }
  /** @param outputs of the last updates, by stack */
  async function plan(stack: string, outputs: Record<string, Sections> = {}, isPreview = true) {
    const warnings: string[] = [];
    const warn = jest.spyOn(console, "warn").mockImplementation((text) => void warnings.push(String(text)));
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    try {
      const program = async () => ({ ...(await platform(folder)) });
      const file = readStackFile(folder, stack);
      const made = await planProgram(program, stack, file, isPreview, (other) => outputs[other]);
      const objects = (kind: string) =>
        made.resources
          .filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`))
          .map(({ props }) => props);
      return { ...made, objects, warnings: warnings.join("\n") };
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
      warn.mockRestore();
    }
  }
  return { folder, plan };
}

/** A stack with these sections, as the commands read it. */
export const writtenStack = (stack: string, sections: Sections) =>
  stackIn(project({ [stack]: sections }).folder, stack);
