import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { cachedFolder } from "./cache";
import { catalog, type ToolName } from "./catalog";
import pinnedChecksums from "./checksums.json";
import { locate, type Located } from "./locate";
import type { Checksums, Tool } from "./tool";

export interface ExaminedTool extends Pick<Located, "from" | "version" | "notes"> {
  name: string;
  /** Size in our cache: measured if it is there, otherwise from the catalogue, and 0 for a tool on PATH. */
  diskMegabytes: number;
}

export interface Examination {
  tools: readonly ExaminedTool[];
  /** Size of all tools, and of Go's own caches if one must still be built. */
  diskMegabytes: number;
  /** For one running instance of each, which is one control plane. */
  memoryMegabytes: number;
}

/** Finds out where `provideTools` would get each tool, without downloading or building anything. */
export function examineTools(names: readonly ToolName[]): Promise<Examination> {
  return examineFrom(catalog, names, pinnedChecksums);
}

/** The same for any catalogue. */
export async function examineFrom<Name extends string>(
  tools: Readonly<Record<Name, Tool>>,
  names: readonly Name[],
  checksums: Checksums,
): Promise<Examination> {
  let cachesMegabytes = 0;
  const examine = async (name: Name): Promise<ExaminedTool> => {
    const { from, version, notes, sources } = await locate(name, tools[name], checksums);
    cachesMegabytes = Math.max(cachesMegabytes, sources[0]?.cachesMegabytes ?? 0);
    const wanted = from === "PATH" ? 0 : tools[name].diskMegabytes;
    const diskMegabytes = from === "cached" ? await sizeOf(cachedFolder(name, tools[name])) : wanted;
    return { name, from, version, notes, diskMegabytes };
  };
  const examined = await Promise.all(names.map(examine));
  return {
    tools: examined,
    diskMegabytes: sum(examined.map((tool) => tool.diskMegabytes)) + cachesMegabytes,
    memoryMegabytes: sum(names.map((name) => tools[name].memoryMegabytes ?? 0)),
  };
}

/** Names the tools that this machine neither has nor can get from any source, with the reasons. Uses no network. */
export async function obstacleOfTools(names: readonly ToolName[]): Promise<string | undefined> {
  const lacking: ToolName[] = [];
  const reasons = new Set<string>();
  for (const name of new Set(names)) {
    const { from, notes } = await locate(name, catalog[name], pinnedChecksums);
    if (from !== "nowhere") continue;
    lacking.push(name);
    // The last source is the one that works on most machines.
    reasons.add(notes.at(-1) ?? "");
  }
  if (lacking.length === 0) return undefined;
  return `${lacking.join(", ")} can't be installed here (${[...reasons].join("; ")})`;
}

async function sizeOf(folder: string): Promise<number> {
  const sizes = (await readdir(folder)).map(async (name) => (await stat(join(folder, name))).size);
  return Math.ceil(sum(await Promise.all(sizes)) / 1_000_000);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
