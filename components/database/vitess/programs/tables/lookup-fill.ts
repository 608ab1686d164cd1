import { Obstacle, waitFor } from "../../../programs/wait";
import { pollSeconds } from "../control";
import type { LiveKeyspace } from "./keyspace";
import { duplicatesReason, LookupCheck } from "./lookup-check";
import { quoted } from "./pages";
import { type Lookup, lookupSuffix, lookupVindex, primaryVindex, type VSchema } from "./vschema";

/** For a workflow that has stopped, or lags. */
const recoverySeconds = 300;

/**
 * Fills a lookup that the live VSchema lacks, and then lets the gateways search by it. Until then they only write to it.
 * Vitess' workflow skips a duplicate without an error, so the Job compares the result with the table.
 */
export async function fillLookup(keyspace: LiveKeyspace, declared: VSchema, lookup: Lookup): Promise<void> {
  const { control } = keyspace;
  const check = new LookupCheck(keyspace, declared, lookup);
  const command = ["LookupVindex", `--name=${lookup.name}`, `--table-keyspace=${keyspace.name}`];

  async function refuseDuplicates(): Promise<void> {
    const count = await check.duplicates();
    if (count === 0) return;
    throw keyspace.refusal(`${duplicatesReason(lookup, count)}. Change those rows, or remove the unique index`);
  }

  async function missObstacle(): Promise<Obstacle | undefined> {
    const count = await check.misses();
    if (count === 0) return undefined;
    await refuseDuplicates();
    const explanation = { detail: String(count), fix: "Update again" };
    return new Obstacle(`${keyspace.name}: ${lookup.name} lacks values`, recoverySeconds, explanation);
  }

  await refuseDuplicates();
  await emptyLookup(keyspace, lookup);
  await control.change([
    ...command,
    "create",
    `--keyspace=${keyspace.name}`,
    `--type=${lookupVindex}`,
    `--table-owner=${lookup.owner}`,
    `--table-owner-columns=${lookup.column}`,
    `--table-vindex-type=${primaryVindex}`,
    "--ignore-nulls",
  ]);
  keyspace.log(`filling ${lookup.name}`);
  await waitFor(control.system, () => copyObstacle(keyspace, lookup), { pollSeconds, settleSeconds: pollSeconds });
  await keyspace.findPrimaries();
  for (const shard of keyspace.serving) await awaitOpenTransactions(keyspace, shard);
  await waitFor(control.system, missObstacle, { pollSeconds });
  await control.change([...command, "externalize", "--delete"]);
  keyspace.log(`${lookup.name} finds every row`);
}

/** An interrupted fill starts again, because its index may have changed since. */
export async function deleteUnfinishedFills(keyspace: LiveKeyspace): Promise<void> {
  for (const name of await keyspace.workflowNames("CreateLookupIndex")) {
    if (!name.endsWith(lookupSuffix)) continue;
    const flags = [`--workflow=${name}`, "--keep-data", "--keep-routing-rules"];
    await keyspace.control.change(["Workflow", `--keyspace=${keyspace.name}`, "delete", ...flags]);
  }
}

/** The table may be left from an earlier index or fill. */
async function emptyLookup({ control, name, serving }: LiveKeyspace, lookup: Lookup): Promise<void> {
  for (const shard of serving) {
    const primary = await control.primaryOf(name, shard);
    await control.change(["ExecuteFetchAsDBA", "--json", primary, `TRUNCATE TABLE ${quoted(lookup.name)}`]);
  }
}

async function copyObstacle(keyspace: LiveKeyspace, { name }: Lookup): Promise<Obstacle | undefined> {
  const workflow = await keyspace.workflow(name);
  const streams = Object.values(workflow?.shard_streams ?? {}).flatMap((shard) => shard.streams);
  // Each shard reads from each shard.
  const areAllThere = streams.length === keyspace.serving.length ** 2;
  if (!areAllThere || streams.some(({ state }) => state === "Error" || state === "Stopped")) {
    const fix = `See vtctldclient Workflow --keyspace ${keyspace.name} show --workflow ${name}`;
    return new Obstacle(`${keyspace.name}: the workflow ${name} doesn't run`, recoverySeconds, { fix });
  }
  const isCopied = streams.every(
    (stream) => stream.state === "Running" && stream.position !== "" && stream.copy_states.length === 0,
  );
  return isCopied ? undefined : new Obstacle(`${keyspace.name}: copying into ${name}`, Infinity);
}

/** A transaction from before the lookup may still commit rows, which only the workflow would enter. Tablets limit its time. */
async function awaitOpenTransactions(keyspace: LiveKeyspace, shard: string): Promise<void> {
  const query = "SELECT CAST(trx_id AS CHAR) FROM information_schema.innodb_trx WHERE trx_rows_modified > 0";
  const openNow = async (): Promise<string[]> => (await keyspace.select(shard, query)).flat();
  const earlier = new Set(await openNow());
  async function obstacle(): Promise<Obstacle | undefined> {
    const isOpen = (await openNow()).some((id) => earlier.has(id));
    return isOpen ? new Obstacle(`${keyspace.name}: shard ${shard} has open transactions`, Infinity) : undefined;
  }
  if (earlier.size > 0) await waitFor(keyspace.control.system, obstacle, { pollSeconds });
}
