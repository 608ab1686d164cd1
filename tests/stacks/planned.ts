import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Plan, planProgram } from "../../cli/plan/plan";
import { readStackFile, type StackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { platform } from "../../stacks";
import { fullStack } from "./full-stack";

// A whole stack takes seconds, and more beside other tests.
jest.setTimeout(60_000);

/**
 * A sample stack as its file and a change of it say, under mocks. It is planned once in a run of tests/run.js, whose workers share
 * a folder. Each caller gets a copy of its own. Call it only in slow tests, so that CI plans each sample once.
 */
export const planned = (stack: string, change: object = {}, isPreview = true): Promise<Plan> =>
  sharedPlan(stack, readStackFile(projectRoot, stack), change, isPreview);

/** The same for full-stack.yaml. */
export const plannedFullStack = (change: object = {}, isPreview = true): Promise<Plan> =>
  sharedPlan("dev", fullStack(), change, isPreview);

async function sharedPlan(
  stack: string,
  { config, secrets }: StackFile,
  change: object,
  isPreview: boolean,
): Promise<Plan> {
  const file = { config: { ...config, ...change }, secrets };
  const text = await once(JSON.stringify([stack, file, isPreview]), async () => {
    const plan = await plannedFile(stack, file, isPreview);
    return JSON.stringify(plan);
  });
  const fingerprint = () => {
    throw new Error("A shared plan has no fingerprint: use plannedFile");
  };
  return { ...(JSON.parse(text) as Plan), fingerprint };
}

async function once(key: string, make: () => Promise<string>): Promise<string> {
  const folder = process.env.OMEGA_TEST_FOLDER;
  if (folder === undefined) return make();
  const path = join(folder, `plan-${createHash("sha256").update(key).digest("hex")}.json`);
  if (!existsSync(path)) {
    // Another worker sees all of the file, or none.
    writeFileSync(`${path}.${process.pid}`, await make());
    renameSync(`${path}.${process.pid}`, path);
  }
  return readFileSync(path, "utf8");
}

/** A stack that has no file here. @param outputsOf other stacks */
export const plannedFile = (
  stack: string,
  file: StackFile,
  isPreview = true,
  outputsOf?: Parameters<typeof planProgram>[4],
): Promise<Plan> => quietly(() => planProgram(() => platform(projectRoot), stack, file, isPreview, outputsOf));

/** Only a stack that inherits needs the samples beside it. */
export const projectOf = (sections: object): string =>
  "inherits" in sections ? projectRoot : join(__dirname, "no-stacks");

/** The smallest stack with a feature, from its sections. It takes a fraction of a sample's time. */
export function plannedSections(stack: string, sections: object, isPreview = true): Promise<Plan> {
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  const file = { config, secrets: [], directory: projectOf(sections) };
  return quietly(() => planProgram(() => platform(file.directory), stack, file, isPreview));
}

const { stackTraceLimit } = Error;
const { warn } = console;

/** Makes a plan quickly, and without the warnings that the sample's own stacks have. */
export async function quietly<Result>(plan: () => Promise<Result>): Promise<Result> {
  // Pulumi's SDK makes an error for each promise. Their stack traces would take much of a plan's time.
  Error.stackTraceLimit = 0;
  console.warn = () => undefined;
  try {
    return await plan();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    console.warn = warn;
  }
}
