import { parseAnswer } from "../../../programs/json";
import type { System } from "../../../programs/system";
import { variable } from "../../../programs/variables";
import { Obstacle, retry, waitFor } from "../../../programs/wait";
import { pollSeconds, timeouts } from "../control";
import type { Workflow } from "./workflow";

// A switch locks its workflow for a day, and a lost vtctld leaves that lock behind. vtctldclient can't delete it, so this uses
// etcd's HTTP API. While a switch changes anything, it also holds the keyspace's lock, which expires two minutes after its vtctld.

/** Key and value are in base64. */
interface Entry {
  key: string;
  value?: string;
}

interface EtcdAnswer {
  header: object;
  kvs?: Entry[];
}

const requestSeconds = 10;
const noAnswer = new Obstacle("etcd doesn't answer", 20);
/** A living switch takes the keyspace's lock sooner. */
const idleSeconds = 10;

function callEtcd(system: System, action: "range" | "deleterange", content: object): Promise<EtcdAnswer> {
  const url = `http://${variable(system, "TOPOLOGY")}/v3/kv/${action}`;
  return retry(system, noAnswer, async () => {
    const { status, text } = await system.send({ method: "POST", url, body: JSON.stringify(content) }, requestSeconds);
    if (status !== 200) throw new Error(`status ${status} ${text}`);
    return parseAnswer<EtcdAnswer>(text, ({ header }) => header !== undefined);
  });
}

async function entriesAt(system: System, prefix: string): Promise<Entry[]> {
  const path = `${variable(system, "TOPOLOGY_ROOT")}/${prefix}`;
  const { kvs = [] } = await callEtcd(system, "range", { key: btoa(path), range_end: btoa(`${path}~`) });
  return kvs;
}

/** Their keys. Those of the reverse workflow count too, but not those of a comparison. */
async function switchLocks({ system, keyspace, name }: Workflow): Promise<string[]> {
  const locks = await entriesAt(system, `internal/named_locks/${keyspace}/${name}`);
  return locks.filter(({ value = "" }) => atob(value).includes("WorkflowSwitchTraffic")).map(({ key }) => key);
}

export async function isKeyspaceLocked({ system, keyspace }: Workflow): Promise<boolean> {
  const locks = await entriesAt(system, `keyspaces/${keyspace}/locks/`);
  return locks.length > 0;
}

/** Waits until an earlier switch has ended or is known to be lost. */
export async function removeLostLocks(workflow: Workflow): Promise<void> {
  let held = await switchLocks(workflow);
  if (held.length === 0) return;
  async function runningSwitch(): Promise<Obstacle | undefined> {
    const before = held;
    held = await switchLocks(workflow);
    const isIdle = held.join() === before.join() && !(await isKeyspaceLocked(workflow));
    return isIdle ? undefined : new Obstacle(`${workflow.keyspace}: an earlier switch hasn't ended`, timeouts.change);
  }
  await waitFor(workflow.system, runningSwitch, { pollSeconds, settleSeconds: idleSeconds });
  for (const key of held) {
    await callEtcd(workflow.system, "deleterange", { key });
    workflow.log("removed the lock of a switch whose vtctld was lost");
  }
}
