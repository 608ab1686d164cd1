import { spawn } from "node:child_process";
import { chmodSync, existsSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import type { MySqlServers } from "./mysql";
import type { Workplace } from "./workplace";
import { freePort, isListening } from "../../cli/rehearsal/shared/ports";

/** A MySQL that its tablet stops and starts, as backups and restores need it. Hooks stand in for mysqlctld. */
export interface ManagedMySql {
  socket: string;
  /** Of its tablet. */
  flags: string[];
  environment: Record<string, string>;
  kill(): void;
}

/** @param podOptions from `readMySqlOptions` */
export async function startManagedMySql(
  place: Workplace,
  stores: MySqlServers,
  uid: number,
  podOptions: readonly string[],
): Promise<ManagedMySql> {
  const name = `mysql-${uid}`;
  const data = await stores.emptyData(name);
  // A backup takes all files of these folders.
  const [pages, redoLog] = [place.folder(`${name}/pages`), place.folder(`${name}/redo`)];
  for (const file of readdirSync(data).filter((each) => /^(#?ib|#innodb_redo)/.test(each))) {
    renameSync(join(data, file), join(file === "#innodb_redo" ? redoLog : pages, file));
  }
  const own = (file: string) => join(dirname(data), file);
  const options = {
    "server-id": uid,
    port: await freePort(),
    "bind-address": "127.0.0.1",
    ...{ datadir: data, innodb_data_home_dir: pages, innodb_log_group_home_dir: redoLog },
    ...{ socket: own("socket"), "pid-file": own("pid"), "log-error": own("error.log") },
    ...{ tmpdir: place.folder(`${name}/tmp`), "secure-file-priv": own("tmp") },
    "log-bin": join(place.folder(`${name}/binlog`), "binlog"),
    "relay-log": join(place.folder(`${name}/relay`), "relay"),
    "relay-log-index": own("relay/relay.index"),
  };
  const lines = [
    "[mysqld]",
    ...podOptions,
    ...Object.entries(options).map(([option, value]) => `${option} = ${value}`),
  ].join("\n");
  const file = place.file(`${name}/my.cnf`, `${lines}\n`);
  const hooks = { mysqld_shutdown: `kill "$(cat ${own("pid")})"`, make_mycnf: `cat << 'END'\n${lines}\nEND` };
  for (const [hook, script] of Object.entries(hooks)) {
    chmodSync(place.file(`${name}/vthook/${hook}`, `#!/bin/sh\n${script}\n`), 0o755);
  }
  spawn(stores.program, [`--defaults-file=${file}`], { stdio: "ignore", ...place.identity }).unref();
  await waitFor("MySQL", () => isListening(options.socket), 300);
  return {
    socket: options.socket,
    flags: [`--mycnf-file=${file}`],
    environment: { VTROOT: dirname(data), VT_MYSQL_ROOT: dirname(dirname(stores.program)) },
    kill: () => void (existsSync(own("pid")) && process.kill(Number(readFileSync(own("pid"), "utf8")), "SIGKILL")),
  };
}
