import { backupTimeScript } from "./bucket";
import { backupCommand, controlScript, withRetries } from "./control-script";
import { controlPort, controlService } from "./objects";

const commands = `${controlScript}hint="If the database doesn't exist yet, remove reshardTo and reshardStep"
reshard() { control Reshard --target-keyspace "$keyspace" --workflow "$WORKFLOW" "$@"; }
vdiff() { control VDiff --target-keyspace "$keyspace" --workflow "$WORKFLOW" "$@"; }
has_workflow() {
  workflows="$(ask control Workflow --keyspace "$keyspace" list)" || exit 1
  has "$workflows" "\\"$WORKFLOW\\""
}
`;

/**
 * A switch locks its workflow for a day, and a lost vtctld leaves that lock behind. vtctldclient can't delete it, so this uses
 * etcd's HTTP API. While a switch changes anything, it also holds the keyspace's lock, which expires two minutes after its vtctld.
 */
const locks = `etcd() { curl --fail --silent --show-error --max-time 10 --data "$2" "http://$TOPOLOGY/v3/kv/$1"; }
encoded() { printf '%s' "$TOPOLOGY_ROOT/$1" | base64 -w 0; }
entries() { etcd range "{\\"key\\": \\"$(encoded "$1")\\", \\"range_end\\": \\"$(encoded "$1~")\\"}"; }
# Also those of the reverse workflow, but not those of a comparison.
switch_locks() {
  entries "internal/named_locks/$keyspace/$WORKFLOW" | grep -Eo '"(key|value)": *"[^"]*"' |
    while IFS='"' read -r _ _ _ key _ && IFS='"' read -r _ _ _ value _; do
      if printf '%s' "$value" | base64 -d | grep -q WorkflowSwitchTraffic; then echo "$key"; fi
    done
}
remove_lost_locks() {
  seen="" idle=0
  while held="$(switch_locks)" && [ -n "$held" ]; do
    if [ -z "$seen" ]; then say "waiting for an earlier switch to end"; fi
    if [ "$held" = "$seen" ] && others="$(entries "keyspaces/$keyspace/locks/")" && ! has "$others" '"kvs"'; then
      idle=$((idle + 1))
    else
      idle=0
    fi
    if [ "$idle" = 3 ]; then
      for key in $held; do etcd deleterange "{\\"key\\": \\"$key\\"}" > /dev/null; done
      say "removed the lock of a switch whose vtctld was lost"
      return
    fi
    seen="$held"
    sleep 5
  done
}
`;

/**
 * Reads from the routing of all cells which shards serve. `writes` and `reads` become old, new or mixed. `stopped` is yes if a
 * switch has stopped writes and not allowed them again.
 */
const traffic = `read_traffic() {
  routing="$(ask control GetSrvKeyspaces "$keyspace")"
  writes="" reads="" stopped=no is_primary=no is_list=no
  while read -r key value; do
    value="\${value%,}"
    case "$key" in
      '"served_type":') case "$value" in 1 | '"PRIMARY"') is_primary=yes ;; *) is_primary=no ;; esac ;;
      '"shard_references":') is_list=yes ;;
      ']' | '],') is_list=no ;;
      '"query_service_disabled":') if [ "$is_primary $value" = "yes true" ]; then stopped=yes; fi ;;
      '"name":')
        if [ "$is_list" = no ]; then continue; fi
        value="\${value#?}"
        side=mixed
        case ",$OLD_SHARDS," in *",\${value%?},"*) side=old ;; esac
        case ",$NEW_SHARDS," in *",\${value%?},"*) side=new ;; esac
        if [ "$is_primary" = yes ]; then
          if [ "\${writes:-$side}" = "$side" ]; then writes="$side"; else writes=mixed; fi
        elif [ "\${reads:-$side}" = "$side" ]; then reads="$side"; else reads=mixed; fi ;;
    esac
  done << END
$routing
END
}
serves() { [ "$writes $reads $stopped" = "$1 $1 no" ]; }
traffic() { echo "writes go to \${writes:-no} shards, reads to \${reads:-no} shards"; }
# Writes pause until the other shards have caught up, so it waits for a low lag.
move_traffic() {
  waited=0
  until obstacle="$(reshard "$@" --max-replication-lag-allowed 5s --dry-run 2>&1)"; do
    waited=$((waited + 1))
    if [ "$waited" = 60 ]; then fail "traffic can't be moved: $obstacle"; fi
    sleep 2
  done
  say "running $1"
  reshard "$@" --max-replication-lag-allowed 5s
}
# Vitess 24 can't continue such a switch: it first refreshes all tablets, and a stopped primary never ends a refresh. So this rolls
# it back. That is safe until the switch has written its journal, before which it creates the streams of the opposite direction.
resume_writes() {
  remove_lost_locks
  others="$(entries "keyspaces/$keyspace/locks/")" || others=unknown
  read_traffic
  if [ "$stopped" = no ]; then return; fi
  say "an interrupted switch has stopped writes"
  if has "$others" '"kvs"|^unknown$'; then fail "can't tell whether that switch has ended"; fi
  manual="writes stay stopped, because it may be too late for a rollback. See If a switch is interrupted, in docs/vitess.md"
  case "$writes" in
    old) sources="$OLD_SHARDS" running="$WORKFLOW" ;;
    new) sources="$NEW_SHARDS" running="\${WORKFLOW}_reverse" ;;
    *) refuse "$manual" ;;
  esac
  sources="$(IFS=,; printf '%s ' $sources)"
  for shard in $sources; do
    primary="$(ask primary_of "$shard")"
    streams="$(ask sql "SELECT CONCAT('found:', id) FROM _vt.vreplication WHERE workflow LIKE '$WORKFLOW%' AND NOT message <=> 'FROZEN'")"
    if has "$streams" 'found:[0-9]'; then refuse "$manual"; fi
  done
  control Workflow --keyspace "$keyspace" start --workflow "$running" > /dev/null
  for shard in $sources; do control SetShardTabletControl "$keyspace/$shard" primary > /dev/null; done
  for shard in $sources; do control RefreshStateByShard "$keyspace/$shard" > /dev/null; done
  say "the $writes shards take writes again"
}
`;

const copy = `# An interrupted start leaves empty tables, which Vitess wouldn't create again.
clear_new_shards() {
  for shard in $(IFS=,; printf '%s ' $NEW_SHARDS); do
    primary="$(ask primary_of "$shard")"
    streams="$(ask sql "SELECT CONCAT('found:', workflow) FROM _vt.vreplication")"
    if has "$streams" "found:[a-zA-Z0-9]"; then refuse "shard $shard belongs to another workflow. Cancel that one first"; fi
    tables="$(ask sql "SELECT CONCAT('found:', table_name) FROM information_schema.tables WHERE table_schema = DATABASE()")"
    for table in $(printf '%s\\n' "$tables" | grep -Eo 'found:[a-zA-Z0-9_]+'); do
      table="\${table#found:}"
      rows="$(ask sql "SELECT CONCAT('found:', 1) FROM \\\`$table\\\` LIMIT 1")"
      if has "$rows" found:1; then
        refuse "new shard $shard already has rows in $table. If it restored the backup of an earlier shard, set reshardStep: cancel, and move that backup away"
      fi
      control ExecuteFetchAsDBA --reload-schema "$primary" "DROP TABLE \\\`$table\\\`" > /dev/null
    done
  done
}
primary_of() { control GetTablets --keyspace "$keyspace" --shard="$1" --tablet-type primary | grep -Eo '^[^ ]+'; }
sql() { control ExecuteFetchAsDBA "$primary" "$1"; }
count() { printf '%s\\n' "$1" | grep -Ec "$2" || true; }
start_copy() {
  if has_workflow; then
    status="$(ask reshard status)"
    if [ "$(count "$status" ': Status: ')" = "$STREAMS" ]; then say "continuing the copy"; return; fi
    say "the start of the copy was interrupted"
    reshard cancel
  fi
  clear_new_shards
  say "starting the copy"
  # Reshard's own copy of the tables fails its check: MySQL words a column's collation differently in the copy.
  for shard in $(IFS=,; printf '%s ' $NEW_SHARDS); do
    control CopySchemaShard --skip-verify "$keyspace/\${OLD_SHARDS%%,*}" "$keyspace/$shard"
  done
  reshard create --source-shards="$OLD_SHARDS" --target-shards="$NEW_SHARDS" --all-cells --skip-schema-copy \\
    --tablet-types rdonly,replica,primary > /dev/null
}
await_copy() {
  # An unfinished comparison stops and starts the streams.
  vdiff delete all > /dev/null
  errors=0 polls=0
  while true; do
    status="$(ask reshard status)"
    if [ "$(count "$status" ': Status: Running')" = "$STREAMS" ] && ! has "$status" 'has not started|Table Copy Status'; then return; fi
    if has "$status" ': Status: (Error|Stopped)'; then
      errors=$((errors + 1))
      if [ "$errors" = 12 ]; then fail "the copy doesn't run: $(printf '%s\\n' "$status" | grep -E -m 3 ': Status: (Error|Stopped)')"; fi
      reshard start > /dev/null
    else
      errors=0
    fi
    if [ $((polls % 12)) = 0 ]; then say "copying"; printf '%s\\n' "$status" | grep RowsCopied || true; fi
    polls=$((polls + 1))
    sleep 5
  done
}
`;

/**
 * VDiff reads replicas, which spares the primaries. But it waits only for a new shard's primary, so a replica's lag looks like a
 * difference. The report has numbers only: rows don't belong in a log.
 */
const compare = `run_vdiff() {
  vdiff create "$@" > /dev/null
  errors=0
  while true; do
    report="$(ask vdiff show last)"
    if has "$report" '^State: +completed'; then break; fi
    if has "$report" '^State: +(error|stopped)'; then errors=$((errors + 1)); else errors=0; fi
    if [ "$errors" = 24 ]; then fail "the comparison doesn't run: $report"; fi
    sleep 5
  done
}
differing_tables() {
  printf '%s\\n' "$report" | while read -r key value; do
    case "$key" in
      Table) table="\${value%:}," ;;
      MismatchedRows: | ExtraRows*) printf '%s' "$table"; table="" ;;
    esac
  done
}
is_equal() { has "$report" '^HasMismatch: +false'; }
compare() {
  say "comparing"
  run_vdiff
  if ! is_equal; then
    tables="$(differing_tables)"
    say "comparing again on the primaries, because replicas may lag: \${tables%,}"
    run_vdiff --tablet-types primary --tables="\${tables%,}"
  fi
  if is_equal; then
    say "old and new shards are equal. $(printf '%s\\n' "$report" | grep '^RowsCompared')"
    return
  fi
  printf '%s\\n' "$report" | grep -B 6 -E 'MismatchedRows|ExtraRows' | grep -E '^Table |MismatchedRows|ExtraRows' >&2 || true
  refuse "old and new shards differ, so traffic stays on the old ones. To start again, set reshardStep: cancel"
}
`;

/** An init container has listed the complete backups. The new shards' streams were last updated by the switch. */
const backups = `${backupTimeScript}find_missing_backups() {
  # Without the workflow, this step has passed before.
  if ! has_workflow; then return; fi
  for shard in $(IFS=,; printf '%s ' $NEW_SHARDS); do
    primary="$(ask primary_of "$shard")"
    switched="$(ask sql "SELECT DATE_FORMAT(TIMESTAMPADD(SECOND, MAX(time_updated), '1970-01-01'), '%Y%m%d%H%i%S') FROM _vt.vreplication WHERE workflow = '$WORKFLOW'")"
    switched="$(printf '%s\\n' "$switched" | grep -Eo '[0-9]{14}')" || fail "shard $shard doesn't know when it was switched to"
    is_missing=yes
    for backup in $(grep -F "/$keyspace/$shard/" "$HOME/backups" || true); do
      if [ "$(time_of "$backup")" -ge "$switched" ]; then is_missing=no; fi
    done
    if [ "$is_missing" = yes ]; then missing="$missing $keyspace/$shard"; fi
  done
}
need_backups() {
  missing=""
  each find_missing_backups
  if [ -z "$missing" ]; then return; fi
  refuse "the old shards stay, because new ones have no complete backup from after the switch. Wait for the next scheduled one, or run:
kubectl -n $NAMESPACE exec service/${controlService} -- sh -ec 'for shard in$missing; do vtctldclient --server localhost:${controlPort} ${backupCommand} \\$shard; done'"
}
`;

const steps = `each() { for keyspace in $KEYSPACES; do "$1"; done; }
need_workflow() { has_workflow || refuse "has no workflow $WORKFLOW, and $(traffic). $1"; }

to_old_shards() {
  resume_writes
  if serves old; then start_copy; copied="$copied $keyspace"; return; fi
  need_workflow "Nothing can be reversed"
  if [ "$writes" = old ]; then
    # Vitess reverses only a type of reads that was switched, and an interrupted switch may have reached only one.
    for type in rdonly replica; do reshard reversetraffic --tablet-types "$type" --max-replication-lag-allowed 8760h || true; done
  else
    move_traffic reversetraffic
  fi
  read_traffic
  serves old || fail "$(traffic)"
  say "the old shards serve again"
}
check_copy() { await_copy; compare; }
step_copy() {
  copied=""
  each to_old_shards
  KEYSPACES="$copied"
  each check_copy
}

check_before_switch() {
  need_workflow "Set reshardStep: copy first"
  # Traffic has moved only if a comparison has passed.
  read_traffic
  if serves old; then check_copy; fi
}
to_new_shards() {
  move_traffic switchtraffic
  read_traffic
  serves new || fail "$(traffic)"
  say "the new shards serve"
}
step_switch() { each resume_writes; each check_before_switch; each to_new_shards; }

need_new_shards() { read_traffic; serves new || refuse "the old shards stay, because $(traffic). Set reshardStep: switch first"; }
end_workflow() {
  # Reshard's own command would delete the shards' records, from which the operator learns that they are idle.
  if has_workflow; then control MoveTables --target-keyspace "$keyspace" --workflow "$WORKFLOW" complete --keep-data; fi
  say "the old shards can be removed"
}
step_complete() { each need_new_shards; need_backups; each end_workflow; }

need_old_shards() { read_traffic; serves old || refuse "the new shards stay, because $(traffic). Set reshardStep: copy first"; }
cancel_workflow() {
  if has_workflow; then reshard cancel; fi
  say "the new shards can be removed"
}
step_cancel() { each need_old_shards; each cancel_workflow; }
`;

/**
 * Takes the step `STEP` in each of `KEYSPACES`. It keeps no state: it asks Vitess how far the work is, so it can be killed and
 * started again at any point. `OLD_SHARDS` and `NEW_SHARDS` are lists with commas, `STREAMS` is the number of pairs of them that
 * overlap, and `CONTROL` and `TOPOLOGY` are the addresses of vtctld and etcd.
 */
export const reshardScript = `${commands}${locks}${traffic}${copy}${compare}${backups}${steps}${withRetries('"step_$STEP"')}`;
