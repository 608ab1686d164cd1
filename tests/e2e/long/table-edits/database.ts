import { join } from "node:path";
import { buildSync } from "esbuild";
import { programFile } from "../../../../components/database/program-bundle";
import { ShardedDatabase } from "../../../../components/database/sharded-database";
import type { TableDefinition } from "../../../../components/database/tables";
import { type DeclaredDatabase, declaredDatabase } from "../../../harness/vitess-declared";

/** The keyspace `shop`, with two shards. */
export const databaseWith = (...tables: TableDefinition[]): Promise<DeclaredDatabase> =>
  declaredDatabase(() => {
    new ShardedDatabase("database", {
      engine: "vitess",
      namespace: "database",
      clientsNamespace: "shop",
      keyspaces: [{ name: "shop", shards: 2, tables }],
      clients: [{ service: "shop", keyspace: "shop", replicas: 1 }],
      issuer: { kind: "ClusterIssuer", name: "stores" },
      vitess: {
        zones: ["us-east-1a", "us-east-1b", "us-east-1c"],
        backups: { bucket: "backups", region: "us-east-1", intervalHours: 6, retentionDays: 30 },
      },
    });
  });

/**
 * The database's Job with one of the programs.
 *
 * @param recordAs with `RECORD=true` the program's calls are saved under this name
 */
export function jobOf(
  { migration }: DeclaredDatabase,
  program: string,
  recordAs?: string,
): DeclaredDatabase["migration"] {
  const job = structuredClone(migration);
  job.variables.PROGRAM = program;
  if (recordAs === undefined || process.env.RECORD !== "true") return job;
  const entryPoints = [join(__dirname, "../resharding/recorder.ts")];
  const { outputFiles } = buildSync({ entryPoints, write: false, bundle: true, platform: "node" });
  job.files[programFile] = outputFiles[0]!.text;
  job.variables.RECORDING = join(__dirname, `../../../components/database/programs/recorded/${recordAs}.json`);
  return job;
}
