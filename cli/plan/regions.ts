import { availableParallelism, totalmem } from "node:os";
import { stackNames } from "../../stack-file/project";
import { isRecord, itemsOf, type Settings } from "../../stack-file/values";
import { optionName } from "../shared/command-line";
import { UserError } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { stackIn } from "./stack-file";

/** A region's stack, which inherits missing settings from the shared stack's file. */
export interface RegionalStack {
  stack: string;
  region: string;
}

/** Without a name the stack has one region. */
export const regionsOf = ({ regions = [{ name: "default" }] }: Settings): Settings[] =>
  itemsOf(regions).filter(isRecord);

/** Stacks of regions that inherit from this one, in the order of its regions. */
export function regionalStacks(directory: string, stack: string): RegionalStack[] {
  const { sections } = stackIn(directory, stack);
  if (sections.scope !== "global") return [];
  const order = regionsOf(sections).map(({ name }) => name);
  const all = stackNames(directory).map((name) => stackIn(directory, name));
  const shared = all.filter((each) => each.sections.scope === "global").map(({ name }) => name);
  return all
    .flatMap(({ name, sections: { scope }, layers: [own, ...ancestors] }) => {
      const { region } = own.sections;
      // A shared stack may inherit from another, whose regions are other ones.
      const nearest = ancestors.find((each) => shared.includes(each.stack))?.stack;
      return typeof region === "string" && scope === "region" && nearest === stack ? [{ stack: name, region }] : [];
    })
    .sort((one, other) => order.indexOf(one.region) - order.indexOf(other.region));
}

/** The regions' stacks for a command, in addition to the shared one. @param given `all`, `none`, or names with commas */
export function chosenRegions(stack: string, given = "all"): RegionalStack[] {
  const all = regionalStacks(projectRoot, stack);
  const chosen = given.split(/[\s,]+/).filter((name) => name !== "");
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
