import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "../shared/errors";
import { addressRows, addressTable } from "./addresses";
import { workloadNamed } from "./deployed";
import type { Health } from "../../components/kubernetes/rollouts";
import type { HealthRow } from "./health";
import { storeRows, storeTable } from "./store-status";
import { storesIn } from "./stores";
import type { Target } from "./targets";
import { unreadyRows } from "./unready-objects";
import { liveWorkloadRows, platformRows, workloadTable } from "./workload-status";

const pollMilliseconds = 5000;

interface Report {
  text: string;
  rows: HealthRow[];
}

/** Prints the state of all services, jobs and stores, or of the services and jobs with these names. */
export async function status(target: Target, names: string[]): Promise<void> {
  console.log((await reportOf(target, names)).text);
}

/**
 * `status`, once all is healthy.
 *
 * @throws UserError if something has failed, or isn't healthy in time
 */
export async function awaitHealth(target: Target, names: string[], timeoutSeconds: number): Promise<void> {
  const deadline = Date.now() + 1000 * timeoutSeconds;
  let report = await reportOf(target, names);
  const namesOf = (health: Health): string =>
    report.rows
      .filter((row) => row.health === health)
      .map(({ cells }) => cells[0])
      .join(", ");
  let announced = "";
  while (namesOf("pending") !== "" && namesOf("failed") === "" && Date.now() < deadline) {
    if (announced !== namesOf("pending")) console.error(`Waiting for ${namesOf("pending")}`);
    announced = namesOf("pending");
    await sleep(Math.min(pollMilliseconds, deadline - Date.now()));
    try {
      report = await reportOf(target, names);
    } catch (error) {
      // A canary outlasts a restart of the API server.
      if (!(error instanceof UserError)) throw error;
      console.error(error.message);
    }
  }
  console.log(report.text);
  if (namesOf("failed") !== "") throw new UserError(`\nFailed: ${namesOf("failed")}`);
  if (namesOf("pending") !== "") throw new UserError(`\nNot healthy after ${timeoutSeconds} s: ${namesOf("pending")}`);
}

/** A duration as kubectl takes it, e.g. `90s` or `1h30m`. */
export function secondsOf(duration: string, flag = "--timeout"): number {
  const parts = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(duration === "0" ? "0s" : duration);
  if (parts === null) throw new UserError(`${flag}: "${duration}" must be a duration such as 90s, 10m or 1h`);
  const [, hours = 0, minutes = 0, seconds = 0] = parts;
  return 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds);
}

async function reportOf(target: Target, names: string[]): Promise<Report> {
  const isWhole = names.length === 0;
  const workloads = isWhole ? target.workloads : names.map((name) => workloadNamed(name, target.workloads));
  const ofWorkloads = await liveWorkloadRows(workloads, target);
  if (isWhole) ofWorkloads.push(...(await platformRows(target)), ...(await unreadyRows(target)));
  const ofStores = isWhole ? await storeRows(storesIn(target.resources), target, Date.now()) : [];
  const addresses = isWhole ? await addressRows(target) : [];
  const tables = [
    ...(ofWorkloads.length === 0 ? [] : [workloadTable(ofWorkloads)]),
    ...(ofStores.length === 0 ? [] : [storeTable(ofStores)]),
    ...(addresses.length === 0 ? [] : [addressTable(addresses)]),
    ...(isWhole && target.localAddresses !== undefined ? [target.localAddresses] : []),
  ];
  // Simulated operators create no pods to wait for.
  const rows = target.withoutContainers === undefined ? [...ofWorkloads, ...ofStores] : ofWorkloads;
  return { text: tables.join("\n\n") || "The stack has no services or stores.", rows };
}
