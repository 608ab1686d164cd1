import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "../../shared/errors";
import { runProgram } from "../kubectl";
import type { Store } from "../stores";
import { table } from "../table";

interface Snapshot {
  DBSnapshotIdentifier: string;
  Status: string;
  SnapshotCreateTime?: string;
  PercentProgress?: number;
}

interface Answer {
  DBInstances?: { DbiResourceId: string; LatestRestorableTime?: string; BackupRetentionPeriod: number }[];
  DBSnapshots?: Snapshot[];
}

/** Runs a command of `aws rds`. */
export type Rds = (...argv: string[]) => Promise<Answer>;

/** With the user's credentials, in the instance's region. */
const rdsOf =
  ({ resource }: Store): Rds =>
  async (...argv) => {
    const region = String(resource.outputs?.arn).split(":")[3];
    const { code, output, errors } = await runProgram("aws", ["rds", ...argv, `--region=${region}`, "--output=json"]);
    if (code !== 0) throw new UserError(`aws rds ${argv[0]} failed: ${errors.trim()}`);
    return JSON.parse(output) as Answer;
  };

/** @throws UserError if the credentials are of another account, which may have an instance with the same name */
async function instanceOf(store: Store, rds: Rds): Promise<NonNullable<Answer["DBInstances"]>[number]> {
  const { DBInstances: [instance] = [] } = await rds("describe-db-instances", `--db-instance-identifier=${store.name}`);
  if (instance !== undefined && instance.DbiResourceId === store.resource.outputs?.resourceId) return instance;
  throw new UserError(
    `the instance ${store.name} that aws finds isn't the stack's: choose its account with AWS_PROFILE, or run pulumi refresh`,
  );
}

/** Returns when the snapshot is available. */
export async function takeSnapshot(store: Store, name: string, rds = rdsOf(store), pollSeconds = 10): Promise<void> {
  await instanceOf(store, rds);
  const named = `--db-snapshot-identifier=${name}`;
  await rds("create-db-snapshot", `--db-instance-identifier=${store.name}`, named);
  for (; ; await sleep(pollSeconds * 1000)) {
    const { DBSnapshots: [{ Status = "missing", PercentProgress = 0 } = {}] = [] } = await rds(
      "describe-db-snapshots",
      named,
    );
    if (Status === "available") break;
    if (Status !== "creating") throw new UserError(`the snapshot ${name} is ${Status}`);
    console.error(`${name}: ${PercentProgress} %`);
  }
  console.log(`The snapshot ${name} can be restored. It stays until you delete it.`);
}

export async function listSnapshots(store: Store, rds = rdsOf(store)): Promise<string> {
  const { LatestRestorableTime: latest, BackupRetentionPeriod: days } = await instanceOf(store, rds);
  const { DBSnapshots: all = [] } = await rds("describe-db-snapshots", `--db-instance-identifier=${store.name}`);
  const rows = all
    .map(({ DBSnapshotIdentifier, Status, SnapshotCreateTime = "-" }) => ({
      cells: [DBSnapshotIdentifier, Status, SnapshotCreateTime],
    }))
    .sort((one, other) => String(one.cells[2]).localeCompare(String(other.cells[2])));
  const window =
    latest === undefined
      ? "can't be restored to a point in time yet"
      : `can be restored to any time until ${latest}, up to ${days} days back`;
  return `${table(["SNAPSHOT", "STATUS", "TAKEN"], rows)}\n${store.name} ${window}.`;
}
