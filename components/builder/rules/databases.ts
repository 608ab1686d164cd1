import { regionProblems } from "../../database/amazon-rds/authorities";
import { DatabaseEngine } from "../../database/capabilities";
import { engineFacts } from "../../database/engines";
import { keyProblems } from "../../database/key-problems";
import { excessOf } from "../../database/pools";
import { rdsProblems } from "../../database/postgres/rds/rds-postgres";
import { databaseProblems } from "../../database/problems";
import { bulkheads } from "../../mesh/bulkheads";
import { isSingle } from "../../service/autoscaling";
import { podsInRollout } from "../../service/availability";
import { type ArgumentProblem, listPlaces, placed } from "../../shared/arguments";
import { auroraProblems, spansRegions } from "../aws/stores";
import { serverConnections } from "../connection-limits";
import { databaseShape, defaultPool } from "../database";
import { scheduleOf } from "../job-order";
import type { DatabaseModel, RegionModel } from "../model";
import { awsEngineProblems, below, clientPaths, type Mistake, type Subject, toleratedIn } from "./rule";

export function databaseMistakes(subject: Subject): Mistake[] {
  const { model } = subject;
  const paths = clientPaths(model);
  return model.databases.flatMap((database, index) => {
    const uses = database.users.map(({ name }) => `${paths.get(name)}.database`);
    const places = { "": `databases[${index}]`, identifier: "environment", ...listPlaces("clients", uses) };
    const problems = [...databaseProblems(databaseShape(database)), ...awsProblems(database, subject)];
    return [...placed(places, problems), ...toleratedIn("program", rdsRegionProblems(database, model))];
  });
}

function awsProblems({ settings, rds, auroraChoices = {} }: DatabaseModel, subject: Subject): ArgumentProblem[] {
  if (rds !== undefined) return rdsProblems(rds);
  if (settings.engine !== DatabaseEngine.Aurora) return [];
  const spread = { isInSeveral: settings.regions.length > 1, isGlobal: spansRegions(settings) };
  return [
    ...awsEngineProblems(settings.engine, subject),
    ...auroraProblems(auroraChoices, subject.model.deployment.regions, spread),
  ];
}

function rdsRegionProblems({ rds }: DatabaseModel, { deployment }: RegionModel): ArgumentProblem[] {
  if (rds === undefined) return [];
  return deployment.regions.flatMap(({ aws }, index) =>
    aws === undefined ? [] : regionProblems(`regions[${index}].aws`, aws),
  );
}

/** The dated defaults decide whether these are errors. */
export const weakKeys = ({ model }: Subject): ArgumentProblem[] =>
  model.databases.flatMap((database, index) => placed(`databases[${index}]`, keyProblems(databaseShape(database))));

export function databaseWarnings({ model }: Subject): ArgumentProblem[] {
  return model.databases.flatMap((database, index) =>
    below(`databases[${index}]`, [
      ...smallPoolWarnings(database),
      ...rolloutWarnings(database, model),
      ...preloadWarnings(database),
      ...sharedVitessWarnings(database),
    ]),
  );
}

/** A replica needs a connection for each class of requests. */
function smallPoolWarnings({ settings, users }: DatabaseModel): ArgumentProblem[] {
  const connections = defaultPool(settings, users);
  const [largest] = users
    .filter(({ database }) => database.connectionsPerReplica === undefined)
    .sort((one, other) => other.replicas.max - one.replicas.max);
  if (largest === undefined || connections >= bulkheads.length) return [];
  const fixes = ["lower its replicas.max", engineFacts(settings).moreConnections ?? []].flat();
  const reason =
    `leaves each replica only ${connections} of the database's connections, because ` +
    `${largest.name} may have ${largest.replicas.max} replicas: ${fixes.join(", or ")}`;
  return [{ path: "budget", reason }];
}

/** A rollout starts new pods before old ones stop. If the database refuses them, it never ends. */
function rolloutWarnings(database: DatabaseModel, { workloads }: RegionModel): ArgumentProblem[] {
  const { settings, users } = database;
  const limit = serverConnections(database);
  if (limit === undefined) return [];
  const byDefault = defaultPool(settings, users);
  // These jobs run before or after the rollouts.
  const apart = workloads.filter(({ job }) => job !== undefined && scheduleOf(job) === undefined);
  const demands = users
    .filter((user) => apart.every(({ name }) => name !== user.name))
    .map(({ name, replicas, database: use }) => ({
      service: name,
      replicas: isSingle(replicas) ? 1 : podsInRollout(replicas.max),
      connectionsPerReplica: use.connectionsPerReplica ?? byDefault,
    }));
  const excess = excessOf(demands, limit, engineFacts(settings).moreConnections);
  const reason = `allows ${limit} connections, and in a rollout at replicas.max ${excess}`;
  return excess === undefined ? [] : [{ path: "budget", reason }];
}

/**
 * Warns where keyspaces or tenants share a Vitess, because `VSTREAM` reads across them. Vitess 24 has no setting that rejects the
 * statement: https://github.com/vitessio/vitess/issues/21146
 */
function sharedVitessWarnings({ settings: { engine, keyspaces } }: DatabaseModel): ArgumentProblem[] {
  if (engine !== DatabaseEngine.Vitess) return [];
  const tenantIndex = keyspaces.findIndex(({ tenantIsolation }) => tenantIsolation !== undefined);
  const names = keyspaces.map(({ name }) => name).join(", ");
  const exposedRows = [
    ...(keyspaces.length > 1 ? [`all its keyspaces (${names})`] : []),
    ...(tenantIndex >= 0 ? ["all tenants"] : []),
  ];
  if (exposedRows.length === 0) return [];
  const path = keyspaces.length > 1 ? "keyspaces" : `keyspaces[${tenantIndex}].tenantIsolation`;
  const reason =
    `each login of this database can read the rows of ${exposedRows.join(" and of ")}, because Vitess' statement VSTREAM ignores access rules. ` +
    "Give those who must not trust each other a database each, and run no SQL that users write (docs/components/vitess.md, Limits)";
  return [{ path, reason }];
}

const needPreloading = ["pgaudit", "pg_cron", "pglogical"];

/** It is no error, because a program may have changed the instance's parameter group. */
function preloadWarnings({ settings, rds }: DatabaseModel): ArgumentProblem[] {
  if (rds === undefined) return [];
  const fault =
    "fails on RDS until it is in shared_preload_libraries of the parameter group, and the instance has rebooted";
  return settings.keyspaces.flatMap(({ extensions = [] }, index) =>
    extensions
      .filter((name) => needPreloading.includes(name))
      .map((name) => ({
        path: `keyspaces[${index}].extensions`,
        reason: `${name} ${fault}. The platform does neither`,
      })),
  );
}
