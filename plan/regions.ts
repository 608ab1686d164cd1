import { availableParallelism, totalmem } from "node:os";
import { optionName } from "./shared/command-line";
import { UserError } from "./shared/errors";
import { projectRoot } from "./shared/paths";
import { type RegionalStack, regionalStacks } from "./stack-file";

/**
 * The regions' stacks for a command, in addition to the shared one. OMEGA_REGIONS has them: all by default, `none`, or names
 * separated by commas.
 */
export function chosenRegions(stack: string): RegionalStack[] {
  const all = regionalStacks(projectRoot, stack);
  const chosen = (process.env.OMEGA_REGIONS || "all").split(/[\s,]+/).filter((name) => name !== "");
  if (all.length === 0 || chosen.includes("all")) return all;
  if (chosen.includes("none")) return [];
  const unknown = chosen.filter((name) => !all.some(({ region }) => region === name));
  if (unknown.length > 0) {
    const known = all.map(({ region }) => region).join(", ");
    throw new UserError(
      `${optionName("regions")}: "${unknown.join('", "')}" is no region of ${stack}: all, none, or some of ${known}`,
    );
  }
  return all.filter(({ region }) => chosen.includes(region));
}

/** Memory for one region's run: API server with controllers, engine and plug-ins. */
const regionBytes = 3 * 2 ** 30;

/** OMEGA_PARALLEL_REGIONS. Default: one for each core, limited by the memory. */
export function parallelRegions(): number {
  const given = process.env.OMEGA_PARALLEL_REGIONS;
  if (given === undefined || given === "") {
    return Math.max(1, Math.min(availableParallelism(), Math.floor(totalmem() / regionBytes)));
  }
  const parallel = Number(given);
  if (!Number.isInteger(parallel) || parallel < 1) {
    throw new UserError(`OMEGA_PARALLEL_REGIONS: "${given}" must be a whole number from 1`);
  }
  return parallel;
}
