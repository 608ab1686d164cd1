// Policies don't apply to a table's owner unless they are forced, and after a load the services own all tables.

/** What a load does with policies that wouldn't apply to the services. Without a choice it stops. */
export const rowSecurityChoices = ["force", "bypass"] as const;
export type RowSecurity = (typeof rowSecurityChoices)[number];

const secured = "SELECT oid FROM pg_class WHERE relrowsecurity AND pg_get_userbyid(relowner) = current_user";
const unforced = `${secured} AND NOT relforcerowsecurity`;

// Each of these queries has the column `name`.

const unforcedTables = `SELECT oid::regclass::text AS name FROM (${unforced}) tables`;

const policiesOfOthers = `SELECT format('%I on %s', polname, polrelid::regclass) AS name FROM pg_policy
  WHERE polrelid IN (${secured})
    AND NOT EXISTS (SELECT FROM unnest(polroles) role WHERE CASE WHEN role = 0 THEN true ELSE pg_has_role(role, 'USAGE') END)`;

/** Without a permissive policy the services see fewer rows. Without a restrictive one they see more. */
const restrictionsOfOthers = `${policiesOfOthers} AND NOT polpermissive`;

/** Views and partitions that have rows of a table with policies, at any depth. */
const derived = `WITH RECURSIVE link(source, target) AS (
    SELECT refobjid, ev_class FROM pg_depend JOIN pg_rewrite ON pg_rewrite.oid = objid
      WHERE classid = 'pg_rewrite'::regclass AND refclassid = 'pg_class'::regclass AND ev_type = '1'
    UNION SELECT inhparent, inhrelid FROM pg_inherits
  ), reached(oid) AS (${secured} UNION SELECT target FROM link JOIN reached ON source = reached.oid)
  SELECT oid::regclass::text AS name FROM pg_class JOIN reached USING (oid) WHERE NOT relrowsecurity`;

const barrierViews = `SELECT oid::regclass::text AS name FROM pg_class, pg_options_to_table(reloptions)
  WHERE pg_get_userbyid(relowner) = current_user AND CASE WHEN option_name = 'security_barrier' THEN option_value::boolean END`;

const definers = `SELECT oid::regprocedure::text AS name FROM pg_proc WHERE prosecdef AND pg_get_userbyid(proowner) = current_user`;

/** Runs a statement if the query finds something. The variable `names` then lists it. */
const ifFound = (query: string, statement: string): string => `DO $$
DECLARE
  names text := (SELECT string_agg(name, ', ' ORDER BY name) FROM (${query}) listed);
BEGIN
  IF names IS NOT NULL THEN ${statement}; END IF;
END $$;`;

const warning = (query: string, text: string): string => ifFound(query, `RAISE WARNING '${text}: %', names`);

const waysOn = [
  "The services own all tables here, and policies apply to an owner only if they are forced.",
  "If your application relies on the policies, add --row-security force. They then apply to migrations too.",
  "A restrictive policy for another role must first be changed in the old database: ALTER POLICY ... TO PUBLIC.",
  "If your application was the owner before, or may see all rows, add --row-security bypass.",
].join("\n");

const defeated = `${unforcedTables} UNION ALL ${restrictionsOfOthers}`;
const refusal = ifFound(
  defeated,
  `RAISE 'row-level security would not apply to the services: %', names USING HINT = '${waysOn}'`,
);

const forcing = `DO $$
DECLARE
  name regclass;
BEGIN
  FOR name IN ${unforced} LOOP
    EXECUTE format('ALTER TABLE %s FORCE ROW LEVEL SECURITY', name);
  END LOOP;
END $$;`;

function decision(choice: RowSecurity | undefined): string[] {
  if (choice === "bypass") return [warning(defeated, "row-level security does not apply to the services")];
  if (choice === "force") return [warning(unforcedTables, "row-level security is now forced"), forcing, refusal];
  return [refusal];
}

/** Statements for the end of a load, as the new owner. They fail, or warn of each access that may differ from the old server's. */
export const accessChecks = (choice: RowSecurity | undefined): string[] => [
  ...decision(choice),
  warning(`${policiesOfOthers} AND polpermissive`, "these policies are for other roles, and give the services no rows"),
  warning(`${derived} AND relkind = 'v'`, "these views now show the rows that the services may see"),
  warning(
    `${derived} AND relkind <> 'v'`,
    "the services can read these partitions and materialized views without a policy",
  ),
  warning(barrierViews, "the services can read the tables behind these security barriers"),
  warning(definers, "these SECURITY DEFINER functions now run as the owner of all tables"),
];
