import { isPortFree } from "../../shared/ports";
import { provideTools } from "../../toolchain";
import { waitFor } from "../api/wait";
import { ProcessGroup } from "../control-plane/processes";
import type { KindCluster } from "./kind";
import { type Forwarded, forwardingOf } from "./nodes";

/**
 * Makes a Service answer on the loopback address through the API server, because a Mac and a rootless engine reach no node. kubectl
 * stays with one pod, and ends with it: so it starts again after each update, at the same port, and whenever it has ended.
 *
 * @param what is waited for, for an error
 */
export async function forwardByKubectl(
  { folder, kubeconfig }: KindCluster,
  target: Forwarded & { service: { name: string; namespace: string } },
  what: string,
): Promise<number> {
  const { kubectl } = await provideTools(["kubectl"]);
  const processes = new ProcessGroup(folder);
  const prefix = forwardingOf(target);
  const { service, port } = target;
  const running = processes.names().find((name) => name.startsWith(prefix));
  let own = running === undefined ? port : Number(running.slice(prefix.length));
  if (running !== undefined) await processes.stop(running);
  while (!(await isPortFree(own))) own++;
  const where = [`--kubeconfig=${kubeconfig}`, `--namespace=${service.namespace}`, "--address=127.0.0.1"];
  const forward = [kubectl, "port-forward", ...where, `service/${service.name}`, `${own}:${port}`];
  // With the trap, the shell outlives kubectl, so the port is free once it has stopped.
  const loop = 'trap exit TERM; while :; do "$@"; sleep 2; done';
  const name = `${prefix}${own}`;
  await processes.start({ name, command: "/bin/sh", args: ["-c", loop, "sh", ...forward] });
  // A connection would reach the pod, and kubectl ends if that refuses it. If this check takes its port, the loop tries again.
  await waitFor(`${what} (log: ${processes.logFile(name)})`, async () => !(await isPortFree(own)), 120);
  return own;
}
