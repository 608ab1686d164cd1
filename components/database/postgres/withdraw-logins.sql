-- `withdrawal` in steps.ts fills in the names that begin with a colon.
DO $$
DECLARE
  login text;
  owner text;
  db text;
BEGIN
  FOR login IN SELECT pg_get_userbyid(member) FROM pg_auth_members
    WHERE roleid = :services::regrole AND pg_get_userbyid(member) <> current_user
  LOOP
    IF login <> ALL (:logins) THEN
      EXECUTE format('ALTER ROLE %I NOLOGIN PASSWORD NULL', login);
    END IF;
    FOR owner IN SELECT pg_get_userbyid(roleid) FROM pg_auth_members
      WHERE pg_get_userbyid(member) = login AND starts_with(pg_get_userbyid(roleid), :owner_prefix)
    LOOP
      IF login || ' ' || owner <> ALL (:kept_owners) THEN
        EXECUTE format('REVOKE %I FROM %I', owner, login);
      END IF;
    END LOOP;
    FOR db IN SELECT datname FROM pg_database, aclexplode(datacl) WHERE pg_get_userbyid(grantee) = login
    LOOP
      IF login || ' ' || db <> ALL (:kept_databases) THEN
        EXECUTE format('REVOKE ALL ON DATABASE %I FROM %I', db, login);
      END IF;
    END LOOP;
  END LOOP;
END $$
