import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Plan } from "../../cli/plan/plan";
import { typeOf } from "../../cli/shared/urn";
import { projectRoot } from "../../cli/shared/paths";
import { immutableInputs } from "./immutable-inputs";

/** Properties of a resource that an upgrade must keep. */
export interface ListedResource {
  urn: string;
  /** Inputs that can only change by a replacement, by path. Long values have only their digest. */
  immutable: Record<string, string>;
  /** Former URNs, which older states may still have. */
  formerUrns: string[];
}

export const listFile = (stack: string): string => join(projectRoot, "tests/upgrades", `${stack}.urns.txt`);

/** From an update's plan, because a preview doesn't know some names. */
export function listOf({ resources }: Plan): ListedResource[] {
  return resources
    .map((resource) => ({
      urn: resource.engineUrn,
      immutable: immutableInputs(resource),
      formerUrns: resource.formerUrns.filter((urn) => !isOtherVersion(urn, resource.type)),
    }))
    .sort(({ urn: one }, { urn: other }) => (one < other ? -1 : 1));
}

/** The Kubernetes SDK's own aliases for other API versions, such as `apps/v1beta1` for `apps/v1`. */
function isOtherVersion(urn: string, type: string): boolean {
  const former = typeOf(urn);
  const [group = ""] = (former.split(":")[1] ?? "").split("/");
  return former !== type && former.startsWith("kubernetes:") && (!group.includes(".") || group.endsWith(".k8s.io"));
}

/** A line for each URN. Below it are its immutable inputs and its former URNs. */
export function written(stack: string, list: readonly ListedResource[]): string {
  const entries = list.flatMap(({ urn, immutable, formerUrns }) => [
    urn,
    ...Object.entries(immutable)
      .sort(([one], [other]) => (one < other ? -1 : 1))
      .map(([path, value]) => `  ${path} = ${value}`),
    ...formerUrns.map((former) => `  was ${former}`),
  ]);
  return `# Resources of ${stack}; "npm run urns" writes this file, and tests/upgrades compares the program with it.\n${entries.join("\n")}\n`;
}

export function parsed(text: string): ListedResource[] {
  const list: ListedResource[] = [];
  for (const line of text.split("\n")) {
    const last = list.at(-1);
    const [, path, value] = /^ {2}(\S+) = (.*)$/.exec(line) ?? [];
    if (line.startsWith("urn:")) list.push({ urn: line, immutable: {}, formerUrns: [] });
    else if (line.startsWith("  was ")) last?.formerUrns.push(line.slice("  was ".length));
    else if (last !== undefined && path !== undefined && value !== undefined) last.immutable[path] = value;
    else if (line !== "" && !line.startsWith("#")) throw new Error(`a list of URNs has no such line: ${line}`);
  }
  return list;
}

/** Stacks with a committed list. */
export const listedStacks = (): string[] =>
  readdirSync(join(projectRoot, "tests/upgrades"))
    .flatMap((file) => /^(.+)\.urns\.txt$/.exec(file)?.[1] ?? [])
    .sort();

/** Empty without a committed list. */
export function readList(stack: string): ListedResource[] {
  const file = listFile(stack);
  return existsSync(file) ? parsed(readFileSync(file, "utf8")) : [];
}

export const writeList = (stack: string, list: readonly ListedResource[]): void =>
  writeFileSync(listFile(stack), written(stack, list));
