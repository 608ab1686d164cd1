import { tenantColumn } from "../tables";
import { TenantIsolation } from "../tenancy";
import type { KeyspaceInVitess } from "./keyspaces";
import { textsWithout } from "./texts-without";

/** A rule in the format of the tablets' option `filecustomrules`. */
export interface QueryRule {
  Name: string;
  /** Error message for a client whose statement is refused. */
  Description: string;
  Plans?: string[];
  /** A regular expression of RE2, which must match the whole statement. */
  Query?: string;
  BindVarConds?: { Name: string; OnAbsent: boolean; Operator: "" }[];
  Action: "FAIL";
}

/**
 * Returns the rules of a keyspace's tablets. A tablet reads them only at its start, so they must name no table: otherwise a new table
 * would have none until the next restart.
 */
export function selectQueryRules(
  keyspace: Pick<KeyspaceInVitess, "ownMigrations" | "partOf" | "tenantIsolation">,
): QueryRule[] {
  if (keyspace.partOf !== undefined) return [...serverRules, ...shardedTableRules];
  if (keyspace.ownMigrations === true) return [...serverRules, ...ownTableRules];
  if (keyspace.tenantIsolation === TenantIsolation.SharedDatabase) return [...serverRules, ...sharedTableRules];
  return serverRules;
}

const createRule = (
  Name: string,
  Description: string,
  conditions: Pick<QueryRule, "Plans" | "Query" | "BindVarConds">,
): QueryRule => ({ Name, Description, ...conditions, Action: "FAIL" });

/** Matches whatever may stand between two keywords: spaces, comments, and the marks and version of an executable comment. */
const keywordGap = String.raw`(?:[^a-z]|/\*.*\*/|(?:--|#|//).*\n)*`;

/** The subjects that `SHOW` may not list: other sessions' statements and errors, the server's logs, its replication and its accounts. */
const serverSubjects = [
  `(?:full${keywordGap})?processlist`,
  "engine",
  "errors",
  "warnings",
  "profiles?",
  "binary",
  "binlog",
  "relaylog",
  "master",
  "replicas?",
  "slave",
  `create${keywordGap}user`,
];

const serverReason =
  "The statement affects or shows the whole server. Ask an administrator to run it with vtctldclient";

/**
 * Rejects statements that pass the table ACLs, mostly because they name no table. Any login can send them to any keyspace's tablets. A rule can't
 * tell logins apart, so it holds for the keyspace's own too. The platform's Jobs and backups don't use the tablets' query service for these.
 */
const serverRules: QueryRule[] = [
  createRule("server-plans", serverReason, {
    Plans: ["Flush", "ShowMigrations", "ShowMigrationLogs", "ShowThrottledApps", "ShowThrottlerStatus"],
  }),
  // These share their plans with statements that clients need, and a gateway may pass them on as written.
  createRule("server-listings", serverReason, {
    Query: String.raw`(?is)${keywordGap}show${keywordGap}(?:${serverSubjects.join("|")})\b.*`,
  }),
  // The ACLs exempt this name. A foreign key of such a table would reveal another table's keys, and block its deletes.
  createRule("no-dual-table", "A table can't be named dual: choose another name", {
    Plans: ["DDL"],
    Query: String.raw`(?is)${keywordGap}create.*(?:table|view|exists)${keywordGap}(?:\w+${keywordGap})?(?:\b|!\d+)dual\b.*`,
  }),
];

const tenant = tenantColumn.name;
const nested = "\\((?:[^()]|\\((?:[^()]|\\([^()]*\\))*\\))*\\)";
/** Text at the same depth of parentheses, up to three levels. */
const beside = `(?:[^()]|${nested})*`;
const named = `${tenant} = :`;
const mustName = `Name one tenant: WHERE ${tenant} = ? AND …`;
const useParentheses = `Put alternatives in parentheses: ${tenant} = ? AND (… OR …)`;
const unnamed = textsWithout(named);

/** Matches each name but `dual`. */
const tableName = String.raw`(?:\w{1,3}|\w{5,}|[^\Wd]\w{3}|\w[^\Wu]\w\w|\w\w[^\Wa]\w|\w{3}[^\Wl])`;
/**
 * Matches the start of a `FROM` clause that may read a table, as gateways spell it. It leaves out `from dual`, and the values in
 * `extract(year from now())` and `trim('x' from :value)`.
 */
const fromTable = String.raw` from (?:[(\x60]|json_table\(|${tableName}(?:[^\w(]|$))`;

/**
 * Statements that a tablet refuses where tenants share tables. Gateways normalize values to `:name` before. The gateways' own
 * `no-scatter` doesn't stop writes, hints and sessions on one shard. The engine doesn't know which tenant a statement may name:
 * the service must check that.
 */
const sharedTableRules: QueryRule[] = [
  createRule("tenant-named", mustName, {
    Plans: ["Update", "UpdateLimit", "Delete", "DeleteLimit", "SelectStream", "MessageStream"],
    Query: unnamed,
  }),
  createRule("tenant-named-in-reads", mustName, {
    Plans: ["Select", "SelectNoLimit", "SelectLockFunc"],
    Query: unnamed + fromTable + unnamed,
  }),
  createRule("nothing-instead-of-tenant", useParentheses, { Query: `(?s).*${tenant} = ${beside} (?:or|xor) .*` }),
  createRule("nothing-or-tenant", useParentheses, { Query: `(?s).* (?:or|xor) ${beside}${tenant} = .*` }),
  createRule("one-tenant", "Name one tenant alone", {
    BindVarConds: [{ Name: `${tenant}1`, OnAbsent: false, Operator: "" }],
  }),
  createRule("rows-by-value", "Insert values, not what a SELECT finds", {
    Plans: ["Insert"],
    Query: "(?s).* select .*",
  }),
];

/**
 * For a keyspace whose access rules allow every table. They ignore a table's schema, and a row in Vitess' own schema `_vt` could start
 * a copy from another keyspace.
 */
const ownTableRules: QueryRule[] = [
  {
    Name: "own-tables",
    Description: "The schemas _vt and mysql belong to the server",
    Query: "(?is).*\\b(?:_vt\\b|mysql`?\\.).*",
    Action: "FAIL",
  },
];

/** For an application's sharded tables. Gateways spell a statement in this way. */
const shardedTableRules: QueryRule[] = [
  ...ownTableRules,
  {
    Name: "same-names",
    Description: "A sharded table can't be renamed, because the gateways find it by its name",
    Plans: ["DDL"],
    Query: "(?s)rename table .*|alter table .* rename [^ ]+(?:, .*)?",
    Action: "FAIL",
  },
];
