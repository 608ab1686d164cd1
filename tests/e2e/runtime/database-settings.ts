import type { DatabaseSettings } from "../../../runtime/service/settings";
import type { Store } from "../kafka/store";

/** A database whose tables tenants share, as the stack says it to a service. */
export function databaseSettings({ dialect, connection }: Store): DatabaseSettings {
  const { host, port, user, password, database } = connection;
  return {
    ...{ DATABASE_DIALECT: dialect, DATABASE_USERNAME: user, DATABASE_PASSWORD: password, DATABASE_TLS: false },
    ...{ DATABASE_WRITER_HOST: host, DATABASE_WRITER_PORT: port, DATABASE_NAME: database },
    ...{ DATABASE_READER_HOST: host, DATABASE_READER_PORT: port, DATABASE_READER_NAME: database },
    ...{ DATABASE_POOL_SIZE: 5, DATABASE_POOL_BY_BULKHEAD: { standard: 4, background: 1 } },
    DATABASE_TENANT_ISOLATION: "shared-database",
  };
}

/** The same as a container's variables. */
export const databaseVariables = (settings: DatabaseSettings): Record<string, string> =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [
      name,
      typeof value === "object" ? JSON.stringify(value) : String(value),
    ]),
  );
