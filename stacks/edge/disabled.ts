import { filtered, recordOf, type Settings } from "../../stack-file/values";

/** With `edge.enabled: false`, the sections as if the file had no edge. The shared stack needs its account for the assets' bucket. */
export function withoutDisabledEdge(sections: Settings): Settings {
  if (recordOf(sections.edge).enabled !== false) return sections;
  const unused = sections.scope === "global" ? ["edge"] : ["edge", "cloudflareAccountId"];
  return filtered(sections, (key) => !unused.includes(key));
}
