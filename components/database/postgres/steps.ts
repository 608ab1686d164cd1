import { type ContentArgs, type DatabaseUser, type MigrationStep, postgreSqlSteps, roleStep } from "../content/steps";
import { Consistency } from "../capabilities";
import { Dialect, quoted } from "../dialect";
import { applySteps } from "../migration";
import { databasesOf, partsOf } from "../tenancy";

const name = (value: string) => quoted(Dialect.PostgreSql, value);

/** Names of services have no underscore, so no login can have the name of one of these roles. */
const ownerOf = (keyspace: string): string => `owner_${keyspace}`;
/** Has no rights. It tells the platform's logins from those that people made. */
const services = "omega_services";

/**
 * Databases, logins and declared tables. A keyspace has an owner role, as which all its logins act, so a table of one is a table of
 * all. A keyspace with tenants has none, because row-level security doesn't hold against owners.
 *
 * The folder in `LOGINS` has a file for each login, with its SCRAM verifier.
 */
export function postgresSteps(args: ContentArgs): MigrationStep[] {
  const owned = args.keyspaces.filter(({ tenantIsolation }) => tenantIsolation === undefined);
  const isOwner = ({ keyspace }: DatabaseUser) => owned.some((each) => each.name === keyspace);
  const owners = owned.map(({ name: keyspace }) => ({
    name: ownerOf(keyspace),
    keyspace,
    consistency: Consistency.Strong,
  }));
  return [
    roleStep(services, "NOLOGIN"),
    ...owners.flatMap(({ name: owner }) => [
      roleStep(owner, "NOLOGIN"),
      { statement: `GRANT ${name(owner)} TO CURRENT_USER WITH INHERIT TRUE, SET TRUE` },
    ]),
    ...args.users.flatMap((user) => loginSteps(user, isOwner(user))),
    ...postgreSqlSteps({ ...args, keyspaces: owned, users: owners }, false),
    // The owner of a database also owns its schema `public`.
    ...owners.map((owner) => ({ statement: `ALTER DATABASE ${name(owner.keyspace)} OWNER TO ${name(owner.name)}` })),
    ...postgreSqlSteps(
      {
        ...args,
        keyspaces: args.keyspaces.filter((keyspace) => !owned.includes(keyspace)),
        users: args.users.filter((user) => !isOwner(user)),
      },
      false,
    ),
    withdrawal(args, isOwner),
  ];
}

function loginSteps({ name: user, keyspace }: DatabaseUser, isOwner: boolean): MigrationStep[] {
  const [login, owner] = [name(user), name(ownerOf(keyspace))];
  const statements = [
    `\\set verifier \`cat "$LOGINS/${user}"\`\nALTER ROLE ${login} LOGIN PASSWORD :'verifier'`,
    `GRANT ${services} TO ${login}`,
    ...(isOwner
      ? [`GRANT ${owner} TO ${login} WITH INHERIT TRUE`, `ALTER ROLE ${login} SET role TO ${owner}`]
      : [`ALTER ROLE ${login} RESET role`]),
  ];
  return [roleStep(user, "LOGIN"), { statement: statements.join(";\n") }];
}

/** Locks the logins of former services, and takes from each login the keyspaces that it had before. Data stays. */
function withdrawal(args: ContentArgs, isOwner: (user: DatabaseUser) => boolean): MigrationStep {
  const { users, keyspaces, tenants, tenantIsolations = {} } = args;
  const list = (texts: string[]) => `ARRAY[${texts.map((text) => `'${text}'`).join(", ")}]::text[]`;
  const kept = users.filter(isOwner).map((user) => `${user.name} ${ownerOf(user.keyspace)}`);
  const parts = keyspaces.flatMap((keyspace) => partsOf(keyspace, tenants, tenantIsolations));
  const reached = users.flatMap((user) =>
    parts
      .flatMap((part) => (part.name === user.keyspace ? databasesOf(part, part.tenants) : []))
      .map((database) => `${user.name} ${database}`),
  );
  return {
    statement: `DO $$
DECLARE
  login text;
  owner text;
  db text;
BEGIN
  FOR login IN SELECT pg_get_userbyid(member) FROM pg_auth_members
    WHERE roleid = '${services}'::regrole AND pg_get_userbyid(member) <> current_user
  LOOP
    IF login <> ALL (${list(users.map((user) => user.name))}) THEN
      EXECUTE format('ALTER ROLE %I NOLOGIN PASSWORD NULL', login);
    END IF;
    FOR owner IN SELECT pg_get_userbyid(roleid) FROM pg_auth_members
      WHERE pg_get_userbyid(member) = login AND starts_with(pg_get_userbyid(roleid), '${ownerOf("")}')
    LOOP
      IF login || ' ' || owner <> ALL (${list(kept)}) THEN
        EXECUTE format('REVOKE %I FROM %I', owner, login);
      END IF;
    END LOOP;
    FOR db IN SELECT datname FROM pg_database, aclexplode(datacl) WHERE pg_get_userbyid(grantee) = login
    LOOP
      IF login || ' ' || db <> ALL (${list([...new Set(reached)])}) THEN
        EXECUTE format('REVOKE ALL ON DATABASE %I FROM %I', db, login);
      END IF;
    END LOOP;
  END LOOP;
END $$`,
  };
}

/** Applies the steps. A new server may refuse the administrator for a while, so it tries for five minutes first. */
export const setupScript = (run: string): string => `answers() {
${run}
}
tries=1
until answers /dev/null "$ADMIN_DATABASE"; do
  [ "$tries" -lt 150 ]
  tries=$((tries + 1))
  sleep 2
done
${applySteps(run)}`;
