/** Compares what a region would install with what its cluster has. */

import type { ArgumentProblem } from "../../shared/arguments";
import { append } from "../../shared/grouping";
import type { StoredState } from "../../shared/stored-state";
import {
  type InstallationKey,
  installations,
  type Needs,
  storedObject,
  storedRelease,
  switchesOff,
  titlesOf,
} from "./installations";

/** What a cluster has of the installations. What the credentials may not read is missing. */
export interface Found {
  /** Owners by `<kind>/<name>`. Empty for an object that names none. */
  objects: ReadonlyMap<string, string>;
  /** Each as `<namespace>/<name>`. */
  releases: readonly string[];
}

export interface Claimant extends Needs {
  /** As `<project>/<stack>`. */
  name: string;
  state: StoredState;
  /** Whether it has no switch for the priority classes. */
  needsOwnCluster: boolean;
}

/** Whether the state lacks a part of an installation, so that the update would create that. */
export function isNew(key: InstallationKey, state: StoredState): boolean {
  const { objects, release } = installations[key];
  const lacksRelease = release !== undefined && storedRelease(state, release) === undefined;
  return lacksRelease || objects.some((object) => storedObject(state, object) === undefined);
}

interface Conflict {
  key: InstallationKey;
  /** Empty if the cluster doesn't say. */
  owner: string;
  /** Whether the update could only fail, or take what isn't its own. An empty namespace without an owner may be the stack's. */
  isCertain: boolean;
}

function conflictOf(key: InstallationKey, { name, state }: Claimant, found: Found): Conflict[] {
  const { objects, release = "", sign = "" } = installations[key];
  const owners = objects.flatMap((object) => found.objects.get(object) ?? []);
  // A killed update has left it, and `recover` takes care of that.
  if (owners.includes(name)) return [];
  const owner = owners.find((each) => each !== "") ?? "";
  const isInstalled = found.releases.includes(release) || found.objects.has(sign);
  const hasOthersRelease = isInstalled && storedRelease(state, release) === undefined;
  // An object of its own may still have the stack's former name.
  const foreign = objects.filter((object) => found.objects.has(object) && storedObject(state, object) === undefined);
  const isCertain = hasOthersRelease || (foreign.length > 0 && owner !== "");
  return isCertain || foreign.length > 0 ? [{ key, owner, isCertain }] : [];
}

/** What the update would install although the cluster has it, with the owners and the setting. Undefined if there is nothing. */
export function claimProblem(claimant: Claimant, found: Found): (ArgumentProblem & { isRefused: boolean }) | undefined {
  const { installed, state, needsOwnCluster } = claimant;
  const conflicts = installed.filter((key) => isNew(key, state)).flatMap((key) => conflictOf(key, claimant, found));
  if (conflicts.length === 0) return undefined;
  const byOwner = new Map<string, InstallationKey[]>();
  for (const { key, owner } of conflicts) append(byOwner, owner, key);
  const facts = [...byOwner].map(([owner, keys]) =>
    owner === ""
      ? `the cluster has ${titlesOf(keys)} already, from another stack or tool`
      : `the stack ${owner} has installed ${titlesOf(keys)} in this cluster`,
  );
  const shared = conflicts.map(({ key }) => key);
  const fix =
    needsOwnCluster && shared.includes("priorityClasses")
      ? "A stack of this scope needs a cluster of its own: choose another one, or the scope services"
      : `To use what is there, set operators to ${switchesOff(shared, claimant)}`;
  // Release 0.4.0 advised to adopt the namespace. Switching the operator off would then delete it.
  const adopted = shared
    .flatMap((key) => installations[key].objects)
    .flatMap((each) => storedObject(state, each) ?? []);
  const sentences = [
    facts.join(", and "),
    fix,
    ...adopted.map(({ urn }) => `Before that, run pulumi state delete '${urn}', or this stack deletes that object`),
    ...(byOwner.has("")
      ? ["Only if a killed update of this stack has left it, run omega-platform recover instead"]
      : []),
  ];
  return { path: "operators", reason: sentences.join(". "), isRefused: conflicts.some(({ isCertain }) => isCertain) };
}

/** Stacks whose operators a region uses, by the operators' keys. */
export type Owners = Partial<Record<InstallationKey, string>>;

/**
 * Follows the owners of what a region uses and doesn't install. Helm leaves CRDs behind, so only a namespace that is gone shows that
 * its owner has removed an operator.
 *
 * @param before as the last update has recorded them
 * @returns the record for the next update, which keeps those that are gone
 */
export function followOwners(
  used: readonly InstallationKey[],
  before: Owners,
  objects: Found["objects"],
): { owners: Owners; problems: ArgumentProblem[] } {
  const owners: Owners = {};
  const gone = new Map<string, InstallationKey[]>();
  for (const key of used) {
    const now = objects.get(installations[key].objects[0] ?? "");
    const owner = now ?? before[key] ?? "";
    if (owner === "") continue;
    owners[key] = owner;
    if (now === undefined) append(gone, owner, key);
  }
  const problems = [...gone].map(([owner, keys]) => ({
    path: "operators",
    reason:
      `the stack ${owner} has removed ${titlesOf(keys)} from the cluster, which this stack still needs. ` +
      "Let one stack install what is gone: take its false out of operators. " +
      (keys.includes("vitess") ? "Set vitess to true there. " : "") +
      "Then run pulumi up --refresh in each stack of the cluster, that one first. See docs/operations/ownership.md",
  }));
  return { owners, problems };
}
