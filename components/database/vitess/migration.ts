import type * as pulumi from "@pulumi/pulumi";
import type { WithInputs } from "../engine";
import { DatabaseMigration } from "../migration";
import { vitessContent, type VitessKeyspaceContent } from "./content";
import type { VitessEngineArgs } from "./engine-args";
import type { ProgramJobs } from "./program-jobs";
import { lookupsIn } from "./programs/tables/vschema";

/** Most seconds for a Job that reads whole tables. */
export const scanSeconds = 24 * 3600;

/** Files of the job: the tables of each keyspace and how their rows are sharded. */
export function vitessFiles(contents: readonly VitessKeyspaceContent[]): Record<string, string> {
  return Object.fromEntries(
    contents.flatMap(({ keyspace, ddl, vschema }) => [
      [`${keyspace}.sql`, ddl.map((statement) => `${statement};\n`).join("")],
      [`${keyspace}.vschema.json`, `${JSON.stringify(vschema, undefined, 2)}\n`],
    ]),
  );
}

/** A Job that ends when each shard has the declared tables. */
export function migrationJob(
  cluster: string,
  { keyspaces, tenants, namespace }: WithInputs<VitessEngineArgs>,
  programs: ProgramJobs,
  options: pulumi.CustomResourceOptions,
): DatabaseMigration {
  const contents = vitessContent(keyspaces, tenants);
  const job = programs.withClient("migration", { KEYSPACES: contents.map(({ keyspace }) => keyspace).join(" ") });
  const hasLookups = contents.some(({ vschema }) => lookupsIn(vschema).length > 0);
  const deadlineSeconds = hasLookups ? scanSeconds : undefined;
  return new DatabaseMigration(
    `${cluster}-migration`,
    { namespace, files: vitessFiles(contents), job, deadlineSeconds },
    options,
  );
}
