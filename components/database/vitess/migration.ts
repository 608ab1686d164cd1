import type * as pulumi from "@pulumi/pulumi";
import type { WithInputs } from "../engine";
import { DatabaseMigration } from "../migration";
import { vitessContent, type VitessKeyspaceContent } from "./content";
import type { VitessEngineArgs } from "./engine-args";
import type { ProgramJobs } from "./program-jobs";

/** Files of the job: the tables of each keyspace and how their rows are sharded. */
function vitessFiles(contents: readonly VitessKeyspaceContent[]): Record<string, string> {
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
  return new DatabaseMigration(`${cluster}-migration`, { namespace, files: vitessFiles(contents), job }, options);
}
