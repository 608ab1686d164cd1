import { existsSync } from "node:fs";
import { messageOf } from "../../shared/errors";
import { cachedFolder } from "./cache";
import { findOnPath } from "./command";
import type { Checksums, Source, Tool } from "./tool";
import { usableVersion } from "./version";

/** Where a tool is, or from where it can be provided. */
export interface Located {
  from: "PATH" | "cached" | Source["from"] | "nowhere";
  /** The pinned version, or the one found on PATH. */
  version: string;
  /** Its path, if it is on PATH. */
  path?: string;
  /** Usable sources in order, if the tool is neither on PATH nor in the cache. */
  sources: readonly Source[];
  /** Why earlier places aren't used. */
  notes: readonly string[];
}

/** Looks without downloading or building anything. A usable source may still be unreachable. */
export async function locate(name: string, tool: Tool, checksums: Checksums): Promise<Located> {
  const { version } = tool;
  const notes: string[] = [];
  if (tool.askVersion !== undefined) {
    const path = findOnPath(name);
    try {
      if (path === undefined) throw new Error("not found");
      return { from: "PATH", path, version: await usableVersion(path, tool), sources: [], notes };
    } catch (error) {
      notes.push(`PATH: ${messageOf(error)}`);
    }
  }
  if (existsSync(cachedFolder(name, tool))) return { from: "cached", version, sources: [], notes };
  const sources: Source[] = [];
  for (const source of tool.sources) {
    const reason = source.whyUnavailable({ name, version, checksums });
    if (reason === undefined) sources.push(source);
    // One registry is enough.
    else if (sources.every(({ from }) => from !== "registry")) notes.push(`not ${source.how}: ${reason}`);
  }
  return { from: sources[0]?.from ?? "nowhere", version, sources, notes };
}
