import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";

const table = z.object({
  name: z.string(),
  /** Without the tenant's. */
  columns: z.array(z.object({ name: z.string(), type: z.string() })),
  primaryKey: z.array(z.string()).min(1),
});

const file = z.object({
  isEnforced: z.boolean(),
  /** Answers with what each tenant has in each store, in the format of Prometheus' queries. */
  totalsUrl: z.url().optional(),
  /** Tiers by tenant. */
  tiers: z.record(z.string(), z.string()),
  keyspaces: z.array(z.object({ name: z.string(), services: z.array(z.string()), tables: z.array(table) })),
});

export type CountedTable = z.infer<typeof table>;

/** What a service counts, and for whom. */
export interface StorageSettings extends Omit<z.infer<typeof file>, "keyspaces"> {
  keyspace: string;
  tables: CountedTable[];
}

/**
 * Reads the file beside that of the tenants. Both change while the service runs.
 *
 * @returns undefined if the stack counts nothing in the service's keyspace
 */
export async function readStorageSettings(tenantsFile: string, service: string): Promise<StorageSettings | undefined> {
  const text = await readFile(join(dirname(tenantsFile), "storage.json"), "utf8").catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  });
  if (text === undefined) return undefined;
  const { keyspaces, ...settings } = file.parse(JSON.parse(text));
  const own = keyspaces.find(({ services }) => services.includes(service));
  return own && { ...settings, keyspace: own.name, tables: own.tables };
}
