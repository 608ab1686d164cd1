/** Databases may be older than the stack's ability to install Vitess' operator. They keep the operator that they have. */

import { vitess } from "../../foundation/operators/vitess";
import type { Reporter } from "../reporter";
import type { History } from "../history/history";
import type { OperatorsModel, RegionModel } from "../model";
import { needs } from "../operator-needs";
import type { Placement } from "../placement";
import { installations, isStored, storedRelease } from "./installations";

/**
 * Switches Vitess' operator off if the region's databases have another installation. The state tells that, so it needs no cluster.
 *
 * @throws if `operators.vitess` is true, but a database expects the operator in another namespace
 */
export function withoutOthersVitess(
  model: RegionModel,
  placement: Placement,
  history: History,
  reporter: Reporter,
): RegionModel {
  const { operators, databases } = model;
  if (!operators.mayInstall("vitess") || !needs("vitess", model, placement.cluster.cloud !== undefined)) return model;
  const otherNamespace = databases
    .map(({ settings }) => settings.vitess?.operatorNamespace ?? vitess.namespace)
    .find((namespace) => namespace !== vitess.namespace);
  if (operators.insistsOnVitess === true) {
    if (otherNamespace === undefined) return model;
    const fact = `vitess: true installs the operator in ${vitess.namespace}, but the database admits it only from ${otherNamespace}`;
    throw reporter.refusal([
      { path: "operators", reason: `${fact}. Remove that key, or the database's vitess.operatorNamespace` },
    ]);
  }
  if (otherNamespace !== undefined) return switchedOff(model);

  const isRunning = databases.some(
    (database) => history.of(database).outputsOf("VitessCluster", `${database.name}-cluster`) !== undefined,
  );
  if (!isRunning || isOwner(history, placement)) return model;
  const reason =
    `${vitess.title} stays as it is, because the database already runs on an installation that isn't this stack's. ` +
    "Add vitess: false to keep it so, or vitess: true if the cluster no longer has it";
  reporter.warn([{ path: "operators", reason }]);
  return switchedOff(model);
}

function isOwner({ stack, namespace }: History, placement: Placement): boolean {
  // A mesh that has a database and no history of its own was renamed. Its release still has the former name.
  const isRenamed = namespace === undefined;
  return isRenamed
    ? storedRelease(stack, installations.vitess.release) !== undefined
    : isStored("vitess", stack, placement);
}

function switchedOff(model: RegionModel): RegionModel {
  const mayInstall: OperatorsModel["mayInstall"] = (name) => name !== "vitess" && model.operators.mayInstall(name);
  return { ...model, operators: { ...model.operators, mayInstall } };
}
