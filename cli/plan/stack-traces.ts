import { findSourceMap } from "node:module";

/**
 * Makes errors cheaper for the rest of this process. Pulumi's SDK creates one for each promise and each resource, only to read
 * its stack, which takes a third of a plan's time. They have no message, and get no formatted stack. Others are formatted as in
 * Node.
 */
export function formatStacksWithMessages(): void {
  Error.prepareStackTrace = (error, sites) => {
    const text = String(error);
    return text === "Error" ? text : [text, ...sites.map((site) => `    at ${describe(site)}`)].join("\n");
  };
}

/** Position in the source file, before compilation. */
function describe(site: NodeJS.CallSite): string {
  const [line, column] = [site.getLineNumber(), site.getColumnNumber()];
  const map = findSourceMap(site.getFileName() ?? "");
  if (map === undefined || line === null || column === null) return String(site);
  const entry = map.findEntry(line - 1, column - 1);
  if (!("originalSource" in entry)) return String(site);
  const { originalSource, originalLine, originalColumn } = entry;
  return `${site.getFunctionName() ?? "<anonymous>"} (${originalSource}:${originalLine + 1}:${originalColumn + 1})`;
}
