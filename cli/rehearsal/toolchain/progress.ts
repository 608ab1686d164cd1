/** Progress of a tool. */
export interface ToolProgress {
  name: string;
  /** Waiting: for its turn, or for another process that makes it. */
  state: "waiting" | "under way" | "ready" | "failed";
  /** Progress of the current step, e.g. "3 of 25 MB". */
  progress?: string | undefined;
}

/** One line for all tools: how many are ready, which are being made, and which are waiting. */
export function describeProgress(tools: readonly ToolProgress[]): string {
  const inState = (state: ToolProgress["state"]): ToolProgress[] => tools.filter((tool) => tool.state === state);
  const measuredFirst = inState("under way").sort(
    (one, other) => Number(other.progress !== undefined) - Number(one.progress !== undefined),
  );
  const now = measuredFirst.map(({ name, progress }) => (progress === undefined ? name : `${name} (${progress})`));
  const next = inState("waiting").map(({ name }) => name);
  return [
    `${inState("ready").length} of ${tools.length} tools ready`,
    ...(now.length > 0 ? [`now ${shortened(now)}`] : []),
    ...(next.length > 0 ? [`next ${shortened(next)}`] : []),
  ].join("; ");
}

const maxNames = 3;

function shortened(names: readonly string[]): string {
  const more = names.length - maxNames;
  return `${names.slice(0, maxNames).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}
