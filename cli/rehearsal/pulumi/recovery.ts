import { exportState, needsRecovery, type Pulumi, settle } from "../../shared/pending-operations";
import type { RehearsalPaths } from "../shared/paths";
import { runWithInput } from "./command";
import { removeStaleLock } from "./lock";
import { isInCloud, knownId, type PossibleOrphan, possibleOrphan } from "./orphans";
import type { Session } from "./session";
import { storedState } from "../../plan/stored-state";
import { readUnanswered, writeUnanswered } from "./unanswered";

/**
 * Prepares a stack for the next run after an interrupted one: removes the old lock, and finds out which pending operations were
 * done.
 *
 * @returns resources that may exist in a real cloud without an entry in the state
 * @throws UserError if the other run is still active
 */
export async function recover(paths: RehearsalPaths, session: Session): Promise<PossibleOrphan[]> {
  await removeStaleLock(paths, session);
  const stored = storedState(paths, session.stack.name) ?? {};
  if (!needsRecovery(stored) && readUnanswered(session).length === 0) return [];
  const pulumi = pulumiOf(session);
  const state = await exportState(pulumi);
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
  await settle(pulumi, state, found);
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

function pulumiOf({ stack, pulumi, workDirectory, environment }: Session): Pulumi {
  const flags = ["--stack", stack.name, "--non-interactive"];
  return (argv, input) => runWithInput(pulumi, [...argv, ...flags], workDirectory, environment, input);
}
