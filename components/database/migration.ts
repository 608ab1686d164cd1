import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { disposable, disposableByDefault } from "../shared/protection";
import { shellFunction, shellScript } from "../shared/script-files";
import type { MigrationStep } from "./content/steps";
import { type DatabaseJob, runJob } from "./jobs";

export interface DatabaseMigrationArgs {
  /** Name of the database's namespace. */
  namespace: pulumi.Input<string>;
  job: Omit<DatabaseJob, "name" | "configMapName">;
  /** Files that it applies, by name. */
  files: pulumi.Input<Record<string, string>>;
  /** Seconds after which the job counts as failed. @default 3600 */
  deadlineSeconds?: number | undefined;
}

/**
 * Brings a database to the state that the configuration describes: tables, roles, grants and sharding. It runs after each change
 * of that, and can be repeated at any time.
 */
export class DatabaseMigration extends pulumi.ComponentResource {
  constructor(name: string, args: DatabaseMigrationArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:DatabaseMigration", name, {}, disposableByDefault(options));
    const { namespace, files, job, deadlineSeconds = 3600 } = args;
    const child = { parent: this };
    const content = new kubernetes.core.v1.ConfigMap(
      `${name}-content`,
      { metadata: { name: `${name}-content`, namespace }, data: files },
      { ...child, ...disposable },
    );
    const run = { namespace, content: [files, job.script], deadlineSeconds };
    runJob(name, { ...run, job: { ...job, configMapName: content.metadata.name } }, child);
    this.registerOutputs({});
  }
}

/** A migration's steps as ordered files: the statement, and where needed its database and the query that makes it unnecessary. */
export function stepFiles(steps: readonly MigrationStep[]): Record<string, string> {
  return Object.fromEntries(
    steps.flatMap(({ database, statement, unless }, index) => {
      const number = String(index + 1).padStart(4, "0");
      return [
        [`${number}.sql`, `${statement};\n`],
        ...(database === undefined ? [] : [[`${number}.database`, database]]),
        ...(unless === undefined ? [] : [[`${number}.unless`, `${unless};\n`]]),
      ];
    }),
  );
}

/**
 * Applies these files.
 *
 * @param run body of a shell function that runs the SQL of file `$1` in database `$2`, and prints the result
 */
export const applySteps = (run: string): string => shellFunction("run", run) + shellScript("database/apply-steps.sh");
