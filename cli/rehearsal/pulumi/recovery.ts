import type { RehearsalPaths } from "../shared/paths";
import { runWithInput } from "./command";
import { removeStaleLock } from "./lock";
import { isInCloud, knownId, type PossibleOrphan, possibleOrphan } from "./orphans";
import type { Session } from "./session";
import { storedState } from "../../plan/stored-state";
import { readUnanswered, type StateResource, writeUnanswered } from "./unanswered";

interface ExportedState {
  deployment: {
    resources?: StateResource[];
    pending_operations?: { type: string; resource: StateResource }[];
  };
}

/**
 * Prepares a stack for the next run after an interrupted one: removes the old lock, and finds out which pending operations were
 * done.
 *
 * @returns resources that may exist in a real cloud without an entry in the state
 * @throws UserError if the other run is still active
 */
export async function recover(paths: RehearsalPaths, session: Session): Promise<PossibleOrphan[]> {
  await removeStaleLock(paths, session);
  const unfinished = storedState(paths, session.stack.name)?.pending_operations ?? [];
  if (unfinished.length === 0 && readUnanswered(session).length === 0) return [];
  const state = JSON.parse(await pulumi(session, ["stack", "export"])) as ExportedState;
  const { resources = [], pending_operations: pending = [] } = state.deployment;
  const creates = [
    ...pending.filter(({ type }) => type === "creating").map(({ resource }) => resource),
    ...readUnanswered(session),
  ];
  // They are saved first, so that they stay known until they are settled.
  writeUnanswered(session, creates);
  const found = creates.flatMap((resource) => {
    const id = knownId(resource);
    return id === undefined ? [] : [{ ...resource, id }];
  });
  const settled = withFound(resources, found);
  // In this version, `refresh --import-pending-creates` forgets the create and imports nothing.
  const imported = { ...state, deployment: { ...state.deployment, resources: settled, pending_operations: [] } };
  await pulumi(session, ["stack", "import"], JSON.stringify(imported));
  const interrupted = new Set([...pending.map(({ resource }) => resource.urn), ...found.map(({ urn }) => urn)]);
  const targets = [...interrupted].filter((urn) => settled.some((resource) => resource.urn === urn));
  if (targets.length > 0) {
    // Resources that don't exist are removed from the state again.
    await pulumi(session, ["refresh", "--yes", "--skip-preview", ...targets.flatMap((urn) => ["--target", urn])]);
  }
  const lost = creates.filter((resource) => isInCloud(resource) && knownId(resource) === undefined);
  writeUnanswered(session, lost);
  const byUrn = new Map(lost.map((resource) => [resource.urn, resource]));
  return [...byUrn.values()].map((resource) => {
    const isMadeAnew = resources.some(({ urn }) => urn === resource.urn);
    return possibleOrphan(resource, session.stack.name, isMadeAnew);
  });
}

/** They are not listed again: the user has seen them, and the stack is complete without them. */
export function forgetOrphans(session: Session): void {
  writeUnanswered(session, []);
}

/** The state as if the creates had been answered. A new object may replace one with the same URN. */
function withFound(resources: StateResource[], found: StateResource[]): StateResource[] {
  const missing = found.filter(
    ({ urn, id }) => !resources.some((other) => other.urn === urn && other.id === id && !other.pendingReplacement),
  );
  const replaced = new Set(missing.map(({ urn }) => urn));
  const kept = resources
    .filter(({ urn, pendingReplacement }) => !(replaced.has(urn) && pendingReplacement))
    .map((resource) => (replaced.has(resource.urn) ? { ...resource, delete: true } : resource));
  return [...kept, ...missing];
}

function pulumi({ stack, ...session }: Session, argv: string[], input?: string): Promise<string> {
  const command = [...argv, "--stack", stack.name, "--non-interactive"];
  return runWithInput(session.pulumi, command, session.workDirectory, session.environment, input);
}
