import type * as pulumi from "@pulumi/pulumi";
import { applyDefaults, type ArgumentProblem, boundsProblems } from "../../shared/arguments";
import { images } from "../../shared/images";
import { missingExtensions } from "../cloudnative-pg/extensions";
import { cloudNativePgProblems } from "../cloudnative-pg/settings";
import type { EngineDefinition } from "../definition";
import { Dialect } from "../dialect";
import type { EngineArgs, WithInputs } from "../engine";
import { PostgresEngine } from "./engine";
import { inClusterServer } from "./in-cluster";
import type { RdsConnection } from "./rds/rds-postgres";
import { rdsServer } from "./rds/server";
import type { PostgresServerArgs } from "./server";
import { postgresBounds, postgresDefaults, type PostgresSettings } from "./settings";
import { postgresSize } from "./sizes";

interface OwnArgs {
  postgres?: PostgresSettings;
  rds?: RdsConnection;
  /** A stack file is checked before it has `rds`. */
  isOnAws?: boolean;
  isMonitored?: boolean;
  priorityClassName?: pulumi.Input<string>;
}

/** By the server's version, because pg_dump refuses a newer server. */
const clientImages: Readonly<Record<number, string>> = { 16: images.postgres16, 18: images.postgres18 };

const ofCloudNativePg = [
  "storageClassName",
  "postgres.backups",
  "postgres.restore",
  "postgres.image",
  "postgres.operatorNamespace",
];

export const postgresDefinition: EngineDefinition<OwnArgs> = {
  facts: ({ size, isOnAws }) => ({
    dialect: Dialect.PostgreSql,
    connectionBudget: postgresSize(size).connectionBudget,
    // The default pool of HikariCP and node-postgres.
    usualConnections: 10,
    usualMaxReplicas: postgresSize(size).replicas,
    operators: isOnAws ? [] : ["certManager", "cloudNativePg"],
    namespace: { hasData: !isOnAws, metricsPorts: isOnAws ? [] : [9187] },
    unusedSettings: ["drillDays", ...(isOnAws ? ofCloudNativePg : ["postgres.instanceClass", "postgres.minorVersion"])],
    awsBackupResources: ["arn:aws:rds:*:*:db:*"],
    // RDS would accept only the dedicated nodes, and the Job that creates the logins doesn't run there.
    canBeDedicated: !isOnAws,
  }),
  problems: (args) => [
    ...boundsProblems("postgres.", args.postgres ?? {}, postgresBounds),
    ...cloudNativePgProblems(args.postgres ?? {}, versionOf(args)).map(({ path, reason }) => ({
      path: `postgres.${path}`,
      reason,
    })),
    ...nameProblems(args),
    // Only an update shows what RDS or another image has.
    ...(args.rds !== undefined || args.isOnAws === true || args.postgres?.image !== undefined
      ? []
      : missingExtensions(args, versionOf(args))),
  ],
  requires: ({ rds }) => (rds === undefined ? ["issuer"] : []),
  create: (name, { postgres: settings = {}, rds, isMonitored = false, image, ...args }, options) => {
    const filled: WithInputs<PostgresServerArgs> = {
      ...args,
      ...applyDefaults(postgresDefaults, settings),
      settings,
      isMonitored,
    };
    const { issuer } = args;
    const server = rds
      ? rdsServer(name, filled, rds, options)
      : issuer && inClusterServer(name, { ...filled, issuer }, options);
    const client = image ?? clientImages[filled.version] ?? images.postgres;
    return server && new PostgresEngine(name, { ...args, server, image: client }, options);
  },
};

const versionOf = ({ postgres }: OwnArgs): number => postgres?.version ?? postgresDefaults.version;

const ownDatabases = /^(postgres|template[01]|rdsadmin)$/;
const ownRoles = /^(postgres|public|none|rds(admin|repladmin|topmgr))$/;

function nameProblems({ keyspaces, clients }: Pick<EngineArgs, "keyspaces" | "clients">): ArgumentProblem[] {
  return [
    ...keyspaces.flatMap(({ name }, index) =>
      ownDatabases.test(name)
        ? {
            path: `keyspaces[${index}].name`,
            reason: `"${name}" is a database of PostgreSQL itself: choose another name`,
          }
        : [],
    ),
    ...clients.flatMap(({ service }, index) =>
      ownRoles.test(service)
        ? {
            path: `clients[${index}]`,
            reason: `needs a login "${service}", which PostgreSQL reserves: rename the service`,
          }
        : [],
    ),
  ];
}
