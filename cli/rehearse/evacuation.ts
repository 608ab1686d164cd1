import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { stackFilePath } from "../../plan/project";
import { commandLine, option } from "../../plan/shared/command-line";
import { again, drained, readmitted } from "./drained";
import { readStackFile } from "../../plan/stack-file";
import { messageOf, UserError } from "../../plan/shared/errors";
import { writePrivateFile } from "../../plan/shared/files";
import { projectRoot } from "../../plan/shared/paths";
import { up } from "./stack";

/** Takes a region out of traffic: changes the stack file, and updates only the stack that the regions share. */
export async function evacuate(stack: string, given: string | undefined): Promise<void> {
  await change(stack, given, drained, (region) => [
    `In this rehearsal ${region} gets no requests any more (a real account: pulumi up --stack ${stack}). Its health checks continue. Tenants with staysInRegion get 503.`,
    'If the region is lost, you still have to do this (docs/disaster-recovery.md, "A region is lost"):',
    ...databaseSteps(stack, region),
    "  - events: read its replicated topics in other regions, if customers wait for them",
    `Back: ${commandLine("readmit", { stack, region })}. Commit Pulumi.${stack}.yaml only if the real region must lose its traffic too.`,
  ]);
}

/** Puts the region back into traffic. */
export async function readmit(stack: string, given: string | undefined): Promise<void> {
  await change(stack, given, readmitted, (region) => [
    `In this rehearsal ${region} gets requests again where it is healthy (a real account: pulumi up --stack ${stack}). Commit Pulumi.${stack}.yaml if it has changed.`,
  ]);
}

type Change = (text: string, stack: string, region: string) => string;

async function change(
  stack: string,
  region: string | undefined,
  by: Change,
  next: (region: string) => string[],
): Promise<void> {
  const { config } = readStackFile(projectRoot, stack);
  if (region === undefined) throw new UserError(`which one? ${option("region")}`);
  const file = stackFilePath(projectRoot, stack);
  const name = basename(file);
  // A stack without the scope `global` is a region itself, or has only one.
  if (config["omega:scope"] !== "global")
    throw new UserError(`${name} is no stack that regions share (${option("stack")})`);
  writePrivateFile(file, by(readFileSync(file, "utf8"), stack, region), 0o644);
  console.log(`\n${name}\n  edge.drained: ${listed(stack)}`);
  try {
    await up(stack, true);
  } catch (error) {
    throw new UserError(`${messageOf(error)}\n${name} has the change already. Once this is fixed: ${again(stack)}`);
  }
  console.log(["", ...next(region)].join("\n"));
}

function listed(stack: string): string {
  const edge = readStackFile(projectRoot, stack).config["omega:edge"] as { drained?: string[] };
  return edge.drained?.join(", ") ?? "none";
}

/** Steps that a person must decide on, because they may lose the newest writes. */
function databaseSteps(stack: string, region: string): string[] {
  const database = readStackFile(projectRoot, stack).config["omega:database"] as { engine?: string } | undefined;
  const steps: Record<string, string> = {
    aurora: `if ${region} writes, promote another region`,
    vitess: `only ${region} has its rows: bring it back, or restore them from its backups`,
    postgres: `only ${region} has its rows: bring it back, or restore them from its backups`,
    external: "as its provider says",
  };
  const step = steps[database?.engine ?? ""];
  return step === undefined ? [] : [`  - database: ${step}`];
}
