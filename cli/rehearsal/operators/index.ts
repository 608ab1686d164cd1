import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../../shared/errors";
import { readConfiguration } from "../providers/kubernetes/configuration";
import { connect, loadKubeconfig } from "../providers/kubernetes/connection";
import { OperatedCluster } from "./cluster";
import { DragonflyOperator } from "./dragonfly";
import { Strimzi } from "./strimzi";
import { VitessOperator } from "./vitess-operator";

const pauseMilliseconds = 1_000;

/**
 * Runs stand-ins for operators that are in no registry, in the cluster of KUBECONFIG.
 *
 * @param folder gets the brokers' authority
 * @param callers blocks of addresses that this process has in the cluster's network
 */
export async function runOperators(folder: string, callers: readonly string[]): Promise<void> {
  const client = await connect(loadKubeconfig(readConfiguration({})));
  const cluster = new OperatedCluster(client, callers);
  const log = (line: string) => console.log(line);
  const operators = [
    new Strimzi(cluster, folder, log),
    new DragonflyOperator(cluster, log),
    new VitessOperator(cluster, process.env.VTCTLDCLIENT ?? "vtctldclient", log),
  ];
  await Promise.all(operators.map((operator) => keepReconciling(operator)));
}

async function keepReconciling(operator: { reconcile: () => Promise<void> }): Promise<never> {
  for (let last = ""; ; await sleep(pauseMilliseconds)) {
    try {
      await operator.reconcile();
      last = "";
    } catch (error) {
      const message = messageOf(error);
      if (message !== last) console.error(`${operator.constructor.name}: ${message}`);
      last = message;
    }
  }
}
