/** What a Global Database allows, and what fails under load or after a change of the writer. */

import { roleOf } from "../../database/aurora/aurora-cluster";
import type { AuroraSettings } from "../../database/aurora/on-aws";
import { forwardingQuota } from "../../database/aurora/sizes";
import { databaseDefaults, withDefaults } from "../../database/database-args";
import { excessOf } from "../../database/pools";
import { type ArgumentProblem, placed } from "../../shared/arguments";
import { type StoredState, valueAt } from "../../shared/stored-state";
import { databaseShape } from "../database";
import type { DatabaseModel } from "../model";
import type { Subject } from "./rule";

const path = "aurora.writeForwarding";
const manual = "docs/components/databases.md#stop-forwarding-writes";

export function globalDatabaseWarnings({ model, history }: Subject): ArgumentProblem[] {
  return model.databases.flatMap((database, index) => {
    const { name, aurora } = database;
    if (aurora?.globalName === undefined) return [];
    const state = history.of(database);
    return placed(`databases[${index}]`, [
      ...quotaWarnings(database, aurora),
      ...passwordWarnings(name, aurora, state),
      ...orderWarnings(name, aurora, state),
    ]);
  });
}

/** All regions that forward share one quota at the writer. */
function quotaWarnings(database: DatabaseModel, aurora: AuroraSettings): ArgumentProblem[] {
  if (roleOf(aurora).hasOneWriter) return [];
  const { regions, size = databaseDefaults.size, instanceClass } = database.settings;
  const quota = forwardingQuota(size, instanceClass);
  const share = Math.floor(quota / (regions.length - 1));
  const { clients } = withDefaults(databaseShape(database));
  const excess = excessOf(clients, share, `set it to false (${manual})`);
  if (excess === undefined) return [];
  const limit = `the writer of "${database.name}" takes ${quota} forwarded sessions, which is ${share} for each other region`;
  return [{ path, reason: `is true, and ${limit}. In each region ${excess}` }];
}

/** A cluster gets its password only when the Global Database is created. */
function passwordWarnings(name: string, aurora: AuroraSettings, state: StoredState): ArgumentProblem[] {
  const { hasMaster, hasOneWriter, ownsGlobal } = roleOf(aurora);
  const isCreated = ownsGlobal && state.outputsOf("Cluster", `${name}-cluster`) === undefined;
  if (!hasMaster || isCreated || state.outputsOf("Secret", `${name}-master`) !== undefined) return [];
  const fault = `this update creates the master's Secret of "${name}" with a password that the cluster doesn't have, so migrations and drills fail`;
  const fix =
    "rotate the password once the Secret exists (docs/operations/disaster-recovery.md#database-on-aurora), and update again";
  if (hasOneWriter) return [{ path, reason: `is false, and ${fault}: ${fix}` }];
  return [{ path, reason: `is true, and ${fault}: ${fix}. With false, a change of the writer needs no new Secret` }];
}

/** Until the edge sends writes to the writer's region, this region's visitors need forwarding. */
function orderWarnings(name: string, aurora: AuroraSettings, state: StoredState): ArgumentProblem[] {
  const didForward = valueAt(state.outputsOf("Cluster", `${name}-cluster`), "enableGlobalWriteForwarding") === true;
  if (!didForward || !roleOf(aurora).hasOneWriter) return [];
  const reason = `is false, so "${name}" stops taking writes in this region: first update the shared stack, and then the primary region's (${manual})`;
  return [{ path, reason }];
}
