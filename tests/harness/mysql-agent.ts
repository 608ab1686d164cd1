import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { provideTools } from "./tools";
import type { Workplace } from "./workplace";

/** Lines of `my.cnf` for a small server on loopback. All other settings stay Vitess' own. */
export const smallServer = [
  "bind-address = 127.0.0.1",
  "innodb_buffer_pool_size = 32M",
  "innodb_redo_log_capacity = 16M",
  "innodb_flush_method = nosync",
  "performance_schema_digests_size = 0",
].join("\n");

/** The variables with which mysqlctld and its tablet find MySQL, as Vitess' image has them. */
export async function agentEnvironment(place: Workplace, dataFolder: string): Promise<Record<string, string>> {
  const { mysqld } = await provideTools(["mysqld"]);
  // In place of mysqladmin.
  const hook = place.file("vthook/mysqld_shutdown", '#!/bin/sh\nkill "$(cat "$VTDATAROOT"/vt_*/mysql.pid)"\n');
  chmodSync(hook, 0o755);
  return { VTROOT: place.root, VTDATAROOT: dataFolder, VT_MYSQL_ROOT: dirname(dirname(place.installed(mysqld))) };
}

/** The server that mysqlctld has started outlives it. */
export function signalServer(dataFolder: string, signal: NodeJS.Signals): void {
  const files = readdirSync(dataFolder).map((tablet) => join(dataFolder, tablet, "mysql.pid"));
  for (const file of files.filter(existsSync)) process.kill(Number(readFileSync(file, "utf8")), signal);
}
