import { basename } from "node:path";
import { regionsOf } from "../plan/regions";
import { commandLine, option } from "../shared/command-line";
import { messageOf, UserError } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { checkedStack } from "../plan/stack-checks";
import { editFile } from "../../stack-file/edit";
import type { Stack } from "../../stack-file/stack";
import { itemsOf, recordOf } from "../../stack-file/values";
import { up } from "./stack";

interface Flags {
  region: string | undefined;
  kubeconfig: string | undefined;
}

/** Takes a region out of traffic: changes the stack file, and updates only the stack that the regions share. */
export async function evacuate(stack: string, flags: Flags): Promise<void> {
  const { region } = flags;
  const { sections } = await change(stack, flags, true);
  const lines = [
    `In this rehearsal ${region} gets no requests any more (a real account: pulumi up --stack ${stack}). Its health checks continue. Tenants with staysInRegion get 503.`,
    ...stepsAfterLoss(sections, String(region)),
    `Back: ${commandLine("rehearse readmit", { stack, region: String(region) })}. Commit Pulumi.${stack}.yaml only if the real region must lose its traffic too.`,
  ];
  console.log(["", ...lines].join("\n"));
}

/** Puts the region back into traffic. */
export async function readmit(stack: string, flags: Flags): Promise<void> {
  await change(stack, flags, false);
  console.log(
    `\nIn this rehearsal ${flags.region} gets requests again where it is healthy (a real account: pulumi up --stack ${stack}). Commit Pulumi.${stack}.yaml if it has changed.`,
  );
}

async function change(name: string, { region, kubeconfig }: Flags, isOut: boolean): Promise<Stack> {
  const stack = await checkedStack(projectRoot, name);
  const [{ file }] = stack.layers;
  const drained = drainedAfter(stack, region, isOut);
  editFile(file, [{ path: ["edge", "drained"], value: drained.length === 0 ? undefined : drained }]);
  console.log(`\n${basename(file)}\n  edge.drained: ${drained.join(", ") || "none"}`);
  try {
    await up(name, { kubeconfig, part: true });
  } catch (error) {
    throw new UserError(
      `${messageOf(error)}\n${basename(file)} has the change already. Once this is fixed: ${again(name)}`,
    );
  }
  return stack;
}

/** Updates only the stack that the regions share. */
const again = (stack: string): string => commandLine("rehearse up", { stack, regions: "none" });

/**
 * The regions that are out of traffic after the change.
 *
 * @throws UserError if there is no such region, if nothing would change, or if no region would be left
 */
export function drainedAfter(
  { name, sections, layers: [own], originOf }: Stack,
  region: string | undefined,
  isOut: boolean,
): string[] {
  const file = basename(own.file);
  if (region === undefined) throw new UserError(`which one? ${option("region")}`);
  // A stack without the scope `global` is a region itself, or has only one.
  if (sections.scope !== "global") throw new UserError(`${file} is no stack that regions share (${option("stack")})`);
  if (originOf("edge").file !== own.file) {
    throw new UserError(
      `${file} has no omega:edge, so ${name} has no traffic to move. Choose another stack with ${option("stack")}`,
    );
  }
  const regions = regionsOf(sections).map((each) => String(each.name));
  if (!regions.includes(region)) {
    throw new UserError(`"${region}" is no region of ${name}: ${option("region", `<${regions.join(", ")}>`)}`);
  }
  const out = itemsOf(recordOf(sections.edge).drained).map(String);
  if (out.includes(region) === isOut) {
    const state = isOut ? "is out of traffic already" : "is not out of traffic";
    throw new UserError(`${region} ${state} (edge.drained in ${file}). If the update of that failed: ${again(name)}`);
  }
  if (!isOut) return out.filter((each) => each !== region);
  if (regions.some((each) => each !== region && !out.includes(each))) return [...out, region];
  throw new UserError(`${region} is the last region that gets requests: without it nobody would answer`);
}

/** What the stack's stores need if the region doesn't come back, under a heading. Empty for a stack without such stores. */
export function stepsAfterLoss({ database, events }: Stack["sections"], region: string): string[] {
  const steps = databaseSteps(String(recordOf(database).engine), region);
  if (events !== undefined) {
    steps.push("  - events: read its replicated topics in other regions, if customers wait for them");
  }
  const heading =
    'If the region is lost, you still have to do this (docs/operations/disaster-recovery.md, "A region is lost"):';
  return steps.length === 0 ? [] : [heading, ...steps];
}

/** Steps that a person must decide on, because they may lose the newest writes. */
function databaseSteps(engine: string, region: string): string[] {
  const steps: Record<string, string> = {
    aurora: `if ${region} writes, promote another region`,
    vitess: `only ${region} has its rows: bring it back, or restore them from its backups`,
    postgres: `only ${region} has its rows: bring it back, or restore them from its backups`,
    external: "as its provider says",
  };
  const step = steps[engine];
  return step === undefined ? [] : [`  - database: ${step}`];
}
