import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Plan, planProgram } from "../../cli/plan/plan";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { platform } from "../../stacks";
import { quietly } from "./planned";

export const shardedFolder = join(projectRoot, "examples/sharded");

/** Plans a stack of examples/sharded beside the files that it inherits, with all values known. */
export async function shardedPlan(stack: string): Promise<Plan> {
  const folder = mkdtempSync(join(tmpdir(), "omega-sharded-"));
  try {
    cpSync(shardedFolder, folder, { recursive: true });
    for (const file of ["Pulumi.shop.yaml", "Pulumi.prod.yaml"]) cpSync(join(projectRoot, file), join(folder, file));
    symlinkSync(join(projectRoot, "examples"), join(folder, "examples"));
    return await quietly(() => planProgram(() => platform(folder), stack, readStackFile(folder, stack), false));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
