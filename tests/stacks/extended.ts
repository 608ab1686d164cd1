import { type Plan, planProgram } from "../../cli/plan/plan";
import { projectRoot } from "../../cli/shared/paths";
import { platform, type PlatformArgs } from "../../stacks";
import { quietly } from "./planned";

type Sections = Record<string, unknown>;

export const image = `registry.example.com/web:1.0.0@sha256:${"0".repeat(64)}`;

/** A program's plan of a stack with these sections. */
export function planOf(
  sections: Sections,
  args: PlatformArgs = {},
  outputs: Record<string, Sections> = {},
  stack = "own",
) {
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  const program = async () => ({ ...(await platform(projectRoot, args)) });
  return quietly(() => planProgram(program, stack, { config, secrets: [] }, true, (other) => outputs[other]));
}

/** The errors that a plan is refused with. */
export const errorsOf = (plan: Promise<Plan>): Promise<string[]> =>
  plan.then(
    () => [],
    (error: Error) =>
      [...new Set(error.message.split("\n").filter((line) => line.startsWith("  ")))].map((line) => line.trim()),
  );

/* eslint-disable @typescript-eslint/no-explicit-any -- tests read any field */
export const objectsOf = ({ resources }: Plan, kind: string): any[] =>
  resources.filter(({ type }) => type.endsWith(`:${kind}`) && !type.startsWith("omega:")).map(({ props }) => props);

export const objectOf = (plan: Plan, kind: string, name: string): any =>
  objectsOf(plan, kind).find((object) => (object.metadata ?? object).name === name);
