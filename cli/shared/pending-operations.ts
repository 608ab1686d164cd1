/** A resource in the engine's state. */
export interface StateResource {
  urn: string;
  type: string;
  custom: boolean;
  id?: string;
  inputs?: Record<string, unknown>;
  outputs?: Record<string, unknown>;
  parent?: string;
  provider?: string;
  /** Time of its creation. */
  created?: string;
  /** Already replaced, and still to be deleted. */
  delete?: boolean;
  /** Already deleted, and still to be created again. */
  pendingReplacement?: boolean;
  /** Why it isn't ready. The next update applies it again and waits for it, even without a change. */
  initErrors?: string[];
}

/** What the engine was doing when it was killed. */
export interface PendingOperation {
  /** E.g. `creating`, `updating` or `deleting`. */
  type: string;
  resource: StateResource;
}

export interface ExportedState {
  deployment: { resources?: StateResource[]; pending_operations?: PendingOperation[] };
}

/** Runs a command of Pulumi's CLI on one stack, and returns what it prints. */
export type Pulumi = (argv: string[], input?: string) => Promise<string>;

export async function exportState(pulumi: Pulumi, ...flags: string[]): Promise<ExportedState> {
  const state = JSON.parse(await pulumi(["stack", "export", ...flags])) as Partial<ExportedState>;
  return { ...state, deployment: state.deployment ?? {} };
}

/** Marks the resources of a recovery until they are refreshed, so that a recovery that fails can be repeated. */
const unread = "its update was interrupted, and its state isn't refreshed yet";
const notAwaited = "its update was interrupted before it was ready";

const isUnread = ({ initErrors = [] }: StateResource): boolean => initErrors.includes(unread);

export const needsRecovery = ({ resources = [], pending_operations = [] }: ExportedState["deployment"]): boolean =>
  pending_operations.length > 0 || resources.some(isUnread);

/**
 * Replaces the pending operations by what really happened. `pulumi refresh --import-pending-creates` can't: it forgets the creates,
 * and imports nothing.
 *
 * @param adopted resources of pending creates, with their ids
 */
export async function settle(pulumi: Pulumi, state: ExportedState, adopted: StateResource[]): Promise<void> {
  const { resources = [], pending_operations: pending = [] } = state.deployment;
  const changed = pending
    .filter(({ type }) => type === "updating" || type === "deleting")
    .map(({ resource }) => resource);
  const interrupted = new Set([...changed, ...adopted, ...resources.filter(isUnread)].map(({ urn }) => urn));
  const isInterrupted = ({ urn, custom, type }: StateResource): boolean =>
    interrupted.has(urn) && custom && !type.startsWith("pulumi:");
  const all = withAdopted(resources, adopted);
  await importState(
    pulumi,
    state,
    all.map((each) => (isInterrupted(each) ? { ...each, initErrors: [unread] } : each)),
  );
  const targets = all.filter(isInterrupted).flatMap(({ urn }) => ["--target", urn]);
  if (targets.length === 0) return;
  // This removes resources that don't exist.
  await pulumi(["refresh", "--yes", "--skip-preview", ...targets]);
  // The state now has the new release. Without a mark the next update would find no change, and pass although its pods crash.
  const marked = (resource: StateResource): StateResource => {
    if (!isInterrupted(resource)) return resource;
    return { ...resource, initErrors: resource.type.startsWith("kubernetes:") ? [notAwaited] : undefined };
  };
  const refreshed = await exportState(pulumi);
  await importState(pulumi, refreshed, (refreshed.deployment.resources ?? []).map(marked));
}

async function importState(pulumi: Pulumi, state: ExportedState, resources: StateResource[]): Promise<void> {
  const deployment = { ...state.deployment, resources, pending_operations: [] };
  await pulumi(["stack", "import"], JSON.stringify({ ...state, deployment }));
}

/** The state as if the creates had been answered. A new object may replace one with the same URN. */
export function withAdopted(resources: readonly StateResource[], adopted: readonly StateResource[]): StateResource[] {
  const all = [...resources];
  for (const resource of adopted) {
    const index = all.findIndex((other) => other.urn === resource.urn && other.delete !== true);
    const old = all[index];
    if (old === undefined) all.push(resource);
    // It takes the old one's place, because what depends on it must come later. Its own new dependencies were written first.
    else if (old.pendingReplacement) all[index] = resource;
    else if (old.id !== resource.id) all.splice(index, 1, resource, { ...old, delete: true });
  }
  return all;
}
