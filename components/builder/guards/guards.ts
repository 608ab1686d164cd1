/** Compares a region with its last update, before anything is registered. */

import { keyProblems } from "../../database/key-problems";
import { type ArgumentProblem, placed } from "../../shared/arguments";
import { derived } from "../../shared/inputs";
import { databaseShape } from "../database";
import { formerLayout } from "../history/database";
import { formerPartitions } from "../history/events";
import type { History } from "../history/history";
import { brokerVolumes, snapshotVolumes } from "../history/volumes";
import type { CacheModel, EventsModel, RegionModel } from "../model";
import { brokerVolumeProblems, partitionProblems, shardChangeProblems, snapshotVolumeProblems } from "./layout";
import { losses } from "./losses";
import { type Rename, renames } from "./renames";
import { replicationProblems } from "./replication";
import { tableEdits } from "./table-edits";

/** Tells the user, in a front end's own terms. Paths begin at the model, e.g. `databases[0].keyspaces[1].shards`. */
export interface Reporter {
  /** The setting that names the services which a service calls. */
  callsKey: string;
  refusal(problems: readonly ArgumentProblem[]): Error;
  /** @param headline a line before the problems. Default none */
  warn(problems: readonly ArgumentProblem[], headline?: string): void;
}

/** Above warnings that compare with the last update. A rehearsal finds them by the first two words. */
export const riskyChange = "This change puts data or running pods at risk:";

/**
 * Returns the model to build. A setting that is an Output is checked when it has a value, and its store waits for that.
 *
 * @throws the reporter's refusal, with each change that is unsafe
 */
export function guarded(model: RegionModel, history: History, reporter: Reporter): RegionModel {
  const problems = model.databases.flatMap((database, index) =>
    placed(`databases[${index}]`, shardChangeProblems(formerLayout(database, history), databaseShape(database))),
  );
  for (const [index, database] of model.databases.entries()) {
    problems.push(...placed(`databases[${index}]`, replicationProblems(database, history)));
  }
  let isReported = false;
  const report = (found: ArgumentProblem[]): void => {
    if (isReported && found.length > 0) throw reporter.refusal(found);
    problems.push(...found);
  };
  const events = model.events && guardedEvents(model.events, history, report);
  const cache = model.cache && guardedCache(model.cache, history, report);
  const weakKeys = model.databases.flatMap((database, index) =>
    placed(`databases[${index}]`, keyProblems(databaseShape(database))),
  );
  if (model.defaults.strictKeys) problems.push(...weakKeys);
  const found = [...renames(model, history), ...tableEdits(model, history)];
  const refused = found.filter((rename) => isRefused(rename, model));
  const consent = "To go on all the same, set allowDataRenames to true for one update";
  problems.push(...refused.map(({ path, reason }) => ({ path, reason: `${reason}. ${consent}` })));
  isReported = true;
  if (problems.length > 0) throw reporter.refusal(problems);
  if (weakKeys.length > 0) reporter.warn(weakKeys);
  const risks = [...found, ...losses(model, history, found)];
  if (risks.length > 0) reporter.warn(risks, riskyChange);
  return { ...model, events, cache };
}

function isRefused({ deletesData = false, mayBeUndo = false }: Rename, model: RegionModel): boolean {
  if (mayBeUndo) return false;
  const isAllowed = model.allowDataRenames ?? model.defaults.allowDataRenames;
  return isAllowed === undefined ? deletesData && model.protectData : !isAllowed;
}

type Report = (problems: ArgumentProblem[]) => void;

function guardedEvents(events: EventsModel, history: History, report: Report): EventsModel {
  const { settings } = events;
  report(placed("events", partitionProblems(formerPartitions(events, history), events.topics)));
  const stored = brokerVolumes(history.of("events"), events.name);
  if (stored === undefined) return events;
  const given = settings.brokers?.storageClassName;
  const checked = derived(given, (storageClassName) => {
    const brokers = { ...settings.brokers, storageClassName };
    report(placed("events", brokerVolumeProblems(stored, { ...settings, brokers })));
    return storageClassName ?? "";
  });
  const brokers = { ...settings.brokers, storageClassName: checked };
  return given === undefined ? events : { ...events, settings: { ...settings, brokers } };
}

function guardedCache(cache: CacheModel, history: History, report: Report): CacheModel {
  const { settings } = cache;
  const stored = snapshotVolumes(history.of("cache"), cache.name);
  if (stored === undefined || settings.snapshots === undefined) return cache;
  const snapshots = derived({ gibibytes: settings.gibibytes, snapshots: settings.snapshots }, (known) => {
    // Without the argument, the volumes may have their class from a user's transform.
    const { storageClassName = stored.storageClassName } = known.snapshots;
    const wanted = { ...settings, ...known, snapshots: { ...known.snapshots, storageClassName } };
    report(placed("cache", snapshotVolumeProblems(stored, wanted)));
    return known.snapshots;
  });
  return { ...cache, settings: { ...settings, snapshots } };
}
