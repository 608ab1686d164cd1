// What the operator 2.17 and the kubelet give Vitess' processes: flags, MySQL's options and mounted files.
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import { serverOptions } from "../../cli/rehearsal/operators/vitess-settings";
import { provideTools } from "./tools";
import type { DeclaredKeyspace } from "./vitess-declared";
import type { Workplace } from "./workplace";

const messageSizeFlag = `--grpc-max-message-size=${64 * 2 ** 20}`;

/**
 * The operator's flags of a tablet, without addresses and paths. The stack's flags must follow them, because the last value wins.
 * https://github.com/planetscale/vitess-operator/tree/v2.17.0/pkg/operator/vttablet: `flags.go` and `datastore.go`
 */
export const operatorTabletFlags: readonly string[] = [
  "--service-map=grpc-queryservice,grpc-tabletmanager,grpc-updatestream",
  messageSizeFlag,
  "--health-check-interval=5s",
  "--queryserver-config-max-result-size=100000",
  "--queryserver-config-query-timeout=900s",
  "--queryserver-config-pool-size=96",
  "--queryserver-config-stream-pool-size=96",
  "--queryserver-config-transaction-cap=300",
  "--db-charset=utf8mb4",
  "--enforce-strict-trans-tables",
  "--enable-replication-reporter",
];

/** The same for a gateway: https://github.com/planetscale/vitess-operator/blob/v2.17.0/pkg/operator/vtgate/deployment.go */
export const operatorGatewayFlags: readonly string[] = [
  "--service-map=grpc-vtgateservice",
  messageSizeFlag,
  // The operator also waits for replicas, which most fixtures lack.
  "--tablet-types-to-wait=PRIMARY",
  "--enable-buffer",
  "--buffer-min-time-between-failovers=20s",
  "--buffer-max-failover-duration=10s",
  "--buffer-size=1000",
  "--mysql-auth-server-impl=static",
  "--mysql-auth-static-reload-interval=30s",
];

/**
 * Returns the options of a tablet's MySQL as `name=value` or `name`, in mysqlctld's order: Vitess' own `my.cnf`, the operator's, and
 * the stack's. The fixture's small buffers come last. Paths, ports and ids are left to the caller.
 */
export async function readMySqlOptions({ configOverrides }: DeclaredKeyspace): Promise<string[]> {
  const tools = await provideTools(["vitess-mycnf"]);
  const folder = join(tools["vitess-mycnf"], "config/mycnf");
  const vitessFiles = ["default.cnf", "mysql84.cnf"].map((file) => readFileSync(join(folder, file), "utf8"));
  const lines = [...vitessFiles, "binlog_format=row", configOverrides].flatMap((text) => text.split("\n"));
  const settings = lines.filter((line) => /^\w/.test(line) && !line.includes("{{"));
  const fixtureOptions = serverOptions.filter((option) => option.includes("=")).map((option) => option.slice(2));
  return [...settings.map((line) => line.replace(/\s*=\s*/, "=")), ...fixtureOptions];
}

/** Mounts a keyspace's volumes below a folder, or updates them. Returns its tablets' flags, with the paths of these mounts. */
export function mountVolumes(
  place: Workplace,
  podFolder: string,
  { tabletFlags, mounts }: DeclaredKeyspace,
): Record<string, string> {
  for (const { mountPath, files } of mounts) mountFiles(place, join(podFolder, mountPath), files);
  const resolvePath = (value: string): string =>
    mounts.some(({ mountPath }) => value.startsWith(mountPath)) ? join(place.root, podFolder, value) : value;
  return Object.fromEntries(Object.entries(tabletFlags).map(([flag, value]) => [flag, resolvePath(value)]));
}

/**
 * Writes a volume's files as the kubelet does, and returns its path. Each file is a link through `..data`, and an update swaps only
 * that link. So a process that watches a file's name notices nothing.
 */
export function mountFiles(place: Workplace, name: string, files: Record<string, string>): string {
  const volume = place.folder(name);
  const dataLink = join(volume, "..data");
  const oldFolder = existsSync(dataLink) ? readlinkSync(dataLink) : undefined;
  const newFolder = mkdtempSync(join(volume, "..version"));
  for (const [file, text] of Object.entries(files)) writeFileSync(join(newFolder, file), text);
  place.own(newFolder, true);
  symlinkSync(basename(newFolder), `${dataLink}_tmp`);
  renameSync(`${dataLink}_tmp`, dataLink);

  const links = readdirSync(volume).filter((entry) => !entry.startsWith(".."));
  const addedFiles = Object.keys(files).filter((file) => !links.includes(file));
  const removedFiles = links.filter((link) => !(link in files));
  for (const file of addedFiles) symlinkSync(join("..data", file), join(volume, file));
  for (const file of removedFiles) rmSync(join(volume, file));
  if (oldFolder !== undefined) rmSync(join(volume, oldFolder), { recursive: true });
  return volume;
}
