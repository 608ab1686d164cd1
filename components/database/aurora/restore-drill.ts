import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { AwsStatement } from "../../shared/store-connection";
import { ignoringDisruptions } from "../../shared/jobs";
import { drillName, drillSchedule, drillTimes, restoreSeconds, rowsScript } from "../drills";
import type { EngineArgs, WithInputs } from "../engine";
import { jobPod, withFinish } from "../jobs";
import { databasesOf, partsOf, TenantIsolation, tenantIdentifier } from "../tenancy";
import { derived } from "../../shared/inputs";
import type { AuroraConnection } from "./aurora-cluster";

interface DrillArgs extends Pick<EngineArgs, "namespace" | "keyspaces" | "tenants" | "tenantIsolations"> {
  connection: AuroraConnection;
  masterSecretArn: pulumi.Output<string>;
  image: pulumi.Input<string>;
  serviceAccountName: pulumi.Input<string>;
}

/**
 * Restores the newest state of each keyspace every week into a cluster of its own, and compares its tables with those in use, for
 * all tenants. The cluster is deleted afterwards. While it exists it costs as much as one instance.
 */
export function restoreDrills(
  database: string,
  args: WithInputs<DrillArgs>,
  options: pulumi.CustomResourceOptions,
): void {
  const { namespace, keyspaces, connection } = args;
  keyspaces.forEach((keyspace, index) => {
    const name = drillName(database, keyspace.name);
    const env = {
      AWS_REGION: connection.region,
      SOURCE: connection.clusterName,
      SOURCE_ARN: connection.clusterArn,
      COPY: derived(connection.clusterName, (source) => copyName(source, keyspace.name)),
      SECRET_ARN: args.masterSecretArn,
      SUBNETS: connection.subnetGroupName,
      SECURITY_GROUP: connection.securityGroupId,
      KEY: connection.keyArn,
      INSTANCE_CLASS: connection.instanceClass,
      SCHEMAS: schemasOf(keyspace, args).join(" "),
      TABLES: keyspace.tables.map((table) => table.name).join(" "),
    };
    new kubernetes.batch.v1.CronJob(
      name,
      {
        metadata: { name, namespace },
        spec: {
          ...drillTimes,
          schedule: drillSchedule(index),
          jobTemplate: {
            spec: {
              ...ignoringDisruptions,
              backoffLimit: 0,
              // Time for a second try.
              activeDeadlineSeconds: 2 * restoreSeconds,
              template: jobPod({
                name,
                image: args.image,
                script: drillScript,
                serviceAccountName: args.serviceAccountName,
                podDeadlineSeconds: restoreSeconds,
                env: Object.entries(env).map(([variable, value]) => ({ name: variable, value })),
              }),
            },
          },
        },
      },
      options,
    );
  });
}

/** Schemas that have the keyspace's tables, each after the name of its database. */
function schemasOf(
  keyspace: DrillArgs["keyspaces"][number],
  { tenants, tenantIsolations }: Pick<DrillArgs, "tenants" | "tenantIsolations">,
): string[] {
  return partsOf(keyspace, tenants, tenantIsolations).flatMap((part) => {
    const schemas =
      part.tenantIsolation === TenantIsolation.SchemaPerTenant ? part.tenants.map(tenantIdentifier) : ["public"];
    return databasesOf(part, part.tenants).flatMap((database) => schemas.map((schema) => `${database}.${schema}`));
  });
}

const copyName = (clusterName: string, keyspace: string) =>
  `${clusterName}-drill-${keyspace.replaceAll("_", "-")}`.slice(0, 60).replace(/-+$/, "");

/** Rights of a drill: it may read the database, and create and delete only its own copies. */
export function drillStatements({ clusterArn }: AuroraConnection): AwsStatement[] {
  const copies = clusterArn.apply((arn) => `${arn}-drill-*`);
  const instances = copies.apply((arn) => arn.replace(":cluster:", ":db:"));
  const settings = ["subgrp", "cluster-pg", "pg", "og"].map((kind) =>
    clusterArn.apply((arn) => arn.replace(/:cluster:.*$/, `:${kind}:*`)),
  );
  return [
    { actions: ["rds:DescribeDBClusters", "rds:DescribeDBInstances"], resources: ["*"] },
    { actions: ["rds:RestoreDBClusterToPointInTime"], resources: [clusterArn, copies, ...settings] },
    { actions: ["rds:CreateDBInstance"], resources: [copies, instances, ...settings] },
    { actions: ["rds:DeleteDBInstance"], resources: [instances] },
    { actions: ["rds:DeleteDBCluster", "rds:EnableHttpEndpoint", "rds-data:ExecuteStatement"], resources: [copies] },
    { actions: ["rds:AddTagsToResource"], resources: [copies, instances] },
  ];
}

/** AWS refuses to delete a cluster before its instance, and an instance that is still being created. */
const remove = `remove() {
  until answer="$(aws rds delete-db-cluster --db-cluster-identifier "$COPY" --skip-final-snapshot --query DBCluster.Status --output text 2>&1)"
    case "$answer" in *DBClusterNotFoundFault*) true ;; *) false ;; esac; do
    echo "Deleting $COPY: $answer"
    aws rds delete-db-instance --db-instance-identifier "$COPY-0" --skip-final-snapshot > /dev/null 2>&1 || true
    sleep 10
  done
}
`;

/** Counts the rows of all tables in use. */
const work = `# A drill that was lost with its node has left one.
remove
echo "Restoring the newest moment of $SOURCE"
aws rds restore-db-cluster-to-point-in-time --source-db-cluster-identifier "$SOURCE" --use-latest-restorable-time \\
  --db-cluster-identifier "$COPY" --db-subnet-group-name "$SUBNETS" --vpc-security-group-ids "$SECURITY_GROUP" \\
  --kms-key-id "$KEY" --no-deletion-protection > /dev/null
aws rds create-db-instance --db-instance-identifier "$COPY-0" --db-cluster-identifier "$COPY" \\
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
    echo "$schema.$table: \${restored:-no} rows restored, $1 in use"
    # The newest moment that can be restored is some minutes ago.
    if [ -z "$restored" ] || lacks_rows "$restored" "$1"; then lacking="$lacking $schema.$table"; fi
    shift
  done
done
if nothing_came_back; then echo "No table has any rows"; exit 1; fi
if [ -n "$lacking" ]; then echo "Lacks rows:$lacking"; exit 1; fi
`;

export const drillScript = `${rowsScript}${remove}count() {
  aws rds-data execute-statement --resource-arn "$1" --secret-arn "$SECRET_ARN" --database "\${2%.*}" \\
    --sql "SELECT count(*) FROM \\"\${2#*.}\\".\\"$3\\"" --query 'records[0][0].longValue' --output text
}
# Before the restore, which takes an hour: what is written meanwhile isn't in it.
set --
for schema in $SCHEMAS; do
  for table in $TABLES; do
    there="$(count "$SOURCE_ARN" "$schema" "$table")"
    set -- "$@" "$there"
  done
done
${withFinish("  remove\n", work)}`;
