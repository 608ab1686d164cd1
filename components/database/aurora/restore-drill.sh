#!/bin/sh -eu
# Runs between ../drill-rows.sh and ../run-drill.sh.

# AWS refuses to delete a cluster before its instance, and an instance that is still being created.
remove() {
  until answer="$(aws rds delete-db-cluster --db-cluster-identifier "$COPY" --skip-final-snapshot --query DBCluster.Status --output text 2>&1)"
    case "$answer" in *DBClusterNotFoundFault*) true ;; *) false ;; esac; do
    echo "Deleting $COPY: $answer"
    aws rds delete-db-instance --db-instance-identifier "$COPY-0" --skip-final-snapshot > /dev/null 2>&1 || true
    sleep 10
  done
}
finish() { remove; }
# Its arguments are the numbers of rows in use, one for each table.
work() {
  # A drill that was lost with its node has left one.
  remove
  echo "Restoring the newest moment of $SOURCE"
  aws rds restore-db-cluster-to-point-in-time --source-db-cluster-identifier "$SOURCE" --use-latest-restorable-time \
    --db-cluster-identifier "$COPY" --db-subnet-group-name "$SUBNETS" --vpc-security-group-ids "$SECURITY_GROUP" \
    --kms-key-id "$KEY" --no-deletion-protection > /dev/null
  aws rds create-db-instance --db-instance-identifier "$COPY-0" --db-cluster-identifier "$COPY" \
    --db-instance-class "$INSTANCE_CLASS" --engine aurora-postgresql --no-publicly-accessible > /dev/null
  # The CLI's own "wait" gives up after half an hour.
  until [ "$(aws rds describe-db-instances --db-instance-identifier "$COPY-0" --query 'DBInstances[0].DBInstanceStatus' --output text)" = available ]; do
    sleep 30
  done
  copy_arn="$(aws rds describe-db-clusters --db-cluster-identifier "$COPY" --query 'DBClusters[0].DBClusterArn' --output text)"
  aws rds enable-http-endpoint --resource-arn "$copy_arn" > /dev/null
  lacking=""
  for schema in $SCHEMAS; do
    for table in $TABLES; do
      restored="$(count "$copy_arn" "$schema" "$table" || true)"
      echo "$schema.$table: ${restored:-no} rows restored, $1 in use"
      # The newest moment that can be restored is some minutes ago.
      if [ -z "$restored" ] || lacks_rows "$restored" "$1"; then lacking="$lacking $schema.$table"; fi
      shift
    done
  done
  if nothing_came_back; then echo "No table has any rows"; exit 1; fi
  if [ -n "$lacking" ]; then echo "Lacks rows:$lacking"; exit 1; fi
}
count() {
  aws rds-data execute-statement --resource-arn "$1" --secret-arn "$SECRET_ARN" --database "${2%.*}" \
    --sql "SELECT count(*) FROM \"${2#*.}\".\"$3\"" --query 'records[0][0].longValue' --output text
}
# Before the restore, which takes an hour: what is written meanwhile isn't in it.
set --
for schema in $SCHEMAS; do
  for table in $TABLES; do
    there="$(count "$SOURCE_ARN" "$schema" "$table")"
    if ! is_count "$there"; then echo "$schema.$table can't be counted"; exit 1; fi
    set -- "$@" "$there"
  done
done
