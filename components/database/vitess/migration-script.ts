import type { VitessKeyspaceContent } from "./content";
import { migrationsCaller } from "./access";

/** Files of the job: the tables of each keyspace and how their rows are sharded. */
export function vitessFiles(contents: readonly VitessKeyspaceContent[]): Record<string, string> {
  return Object.fromEntries(
    contents.flatMap(({ keyspace, ddl, vschema }) => [
      [`${keyspace}.sql`, ddl.map((statement) => `${statement};\n`).join("")],
      [`${keyspace}.vschema.json`, `${JSON.stringify(vschema, undefined, 2)}\n`],
    ]),
  );
}

/**
 * Vitess compares each table with its new description and changes it while it is in use. It keeps the old table for a week.
 * `CONTROL` is the address of vtctld.
 *
 * A change is done when each shard says so. Vitess leaves out a shard whose primary it doesn't find, so the answers are counted. A
 * failed poll is repeated until the Job's deadline.
 */
export const vitessMigrationScript = `control() { vtctldclient --server "$CONTROL" "$@"; }
fail() { echo "$keyspace: $*"; exit 1; }
count() { printf '%s\\n' "$1" | grep -Ec "^ *$2" || true; }
await_change() {
  while :; do
    answer="$(control OnlineDDL show --json "$keyspace" "$1")" || answer=""
    if [ "$(count "$answer" '"status": +"(FAILED|CANCELLED)"')" -gt 0 ]; then fail "change $1 failed"; fi
    if [ "$(count "$answer" '"status": +"COMPLETE"')" -eq "$shards" ]; then return; fi
    sleep 5
  done
}
for vschema in "$CONTENT"/*.vschema.json; do
  keyspace="$(basename "$vschema" .vschema.json)"
  until control GetKeyspace "$keyspace" > /dev/null 2>&1; do
    echo "$keyspace is not there yet"
    sleep 10
  done
  if [ -s "$CONTENT/$keyspace.sql" ]; then
    listing="$(control FindAllShardsInKeyspace "$keyspace")"
    shards="$(count "$listing" '"primary_alias":')"
    [ "$shards" -gt 0 ] || fail "Vitess lists no shard"
    changes="$(control ApplySchema --caller-id ${migrationsCaller} --ddl-strategy "vitess --declarative --retain-artifacts=168h" \\
      --sql-file "$CONTENT/$keyspace.sql" "$keyspace")"
    [ -n "$changes" ] || fail "Vitess names no change"
    for change in $changes; do await_change "$change"; done
  fi
  control ApplyVSchema --vschema-file "$vschema" "$keyspace"
done
`;
