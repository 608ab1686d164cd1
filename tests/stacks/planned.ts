import { type Plan, planProgram } from "../../plan/plan";
import { readStackFile, type StackFile } from "../../plan/stack-file";
import { projectRoot } from "../../plan/shared/paths";
import { readConfiguration, writtenSections } from "../../stacks/read";
import { gatewayAddresses } from "../../stacks/global";
import { buildPlatform } from "../../stacks/platform";
import { previousLayout } from "../../stacks/configuration/previous";
import { findRelatedStacks } from "../../stacks/teams/related-stacks";

// A whole stack takes seconds, and more beside other tests.
jest.setTimeout(60_000);

const known = new Map<string, Promise<Plan>>();

/** A stack as its file and a change of it say, under mocks. Plans without a change are kept: many files ask for them. */
export function planned(stack: string, change: Record<string, unknown> = {}, isPreview = true): Promise<Plan> {
  if (Object.keys(change).length > 0) return planAnew(stack, change, isPreview);
  const question = JSON.stringify([stack, isPreview]);
  const plan = known.get(question) ?? planAnew(stack, change, isPreview);
  known.set(question, plan);
  return plan;
}

const { stackTraceLimit } = Error;
const { warn } = console;

function planAnew(stack: string, change: Record<string, unknown>, isPreview: boolean): Promise<Plan> {
  const { config, secrets } = readStackFile(projectRoot, stack);
  return plannedFile(stack, { config: { ...config, ...change }, secrets }, isPreview);
}

/** A stack that has no file here. @param outputsOf other stacks */
export const plannedFile = (
  stack: string,
  file: StackFile,
  isPreview = true,
  outputsOf?: Parameters<typeof planProgram>[4],
): Promise<Plan> => quietly(() => planUnderMocks(stack, file, isPreview, outputsOf));

/** Makes a plan quickly, and without the warnings that the sample's own stacks have. */
export async function quietly(plan: () => Promise<Plan>): Promise<Plan> {
  // Pulumi's SDK makes an error for each promise: with jest's 100 frames these take a third of a plan's time.
  Error.stackTraceLimit = 0;
  console.warn = () => undefined;
  try {
    return await plan();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    console.warn = warn;
  }
}

function planUnderMocks(
  stack: string,
  file: StackFile,
  isPreview: boolean,
  outputsOf?: Parameters<typeof planProgram>[4],
): Promise<Plan> {
  const program = async () => {
    const relatedStacks = await findRelatedStacks(writtenSections(projectRoot));
    const configuration = readConfiguration(projectRoot, await previousLayout(), relatedStacks);
    return { ...buildPlatform(configuration, await gatewayAddresses(configuration)) };
  };
  return planProgram(program, stack, file, isPreview, outputsOf);
}
