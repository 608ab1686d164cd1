import { randomBytes } from "node:crypto";
import { constants } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "../../plan/shared/errors";
import { selectorOf, type Workload, workloadNamed } from "./deployed";
import { type Kubectl, type Live, ofKind, type Pod } from "./kubectl";
import { containersOf, joined, reasonOf } from "./reasons";
import { claimsIn, type RunArgs, runPod, type Template } from "./run-pod";
import type { Target } from "./targets";

const startSeconds = 300;
const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Runs a command, or a shell, in a pod of its own. The exit code is the command's. */
export async function run(
  target: Target,
  [name, ...given]: string[],
  flags: { stdin: boolean; tty: boolean },
): Promise<void> {
  const workload = workloadNamed(name, target.workloads);
  if (target.withoutContainers !== undefined) throw new UserError(target.withoutContainers);
  const kubectl = target.kubectl.in(workload.namespace);
  const template = await templateOf(workload, kubectl);
  if (claimsIn(template).length > 0) console.error(`The volumes of ${name} are left out. kubectl exec reaches them.`);
  const isShell = given.length === 0;
  const tty = (isShell || flags.tty) && process.stdin.isTTY && process.stdout.isTTY;
  const args = {
    podName: `${workload.name}-run-${randomBytes(3).toString("hex")}`,
    command: isShell ? ["sh"] : given,
    stdin: isShell || flags.stdin || flags.tty,
    tty: Boolean(tty),
  };
  const interruption = new AbortController();
  const { signal } = interruption;
  const interrupt = (by: (typeof signals)[number]) => interruption.abort(128 + constants.signals[by]);
  for (const each of signals) process.on(each, interrupt);
  // Detached, so that Ctrl-C can't end them: a creation could finish after the deletion.
  const detached = { detached: true };
  try {
    await kubectl.ask(["create", "--filename=-"], detached, JSON.stringify(runPod(template, workload, args)));
    process.exitCode = await follow(kubectl, workload.name, args, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = Number(signal.reason);
  } finally {
    await kubectl.ask(["delete", "pod", args.podName, "--ignore-not-found", "--wait=false"], detached);
  }
}

async function templateOf(workload: Workload, kubectl: Kubectl): Promise<Template> {
  const objects = await kubectl.get("deployments,cronjobs,jobs", `--selector=${selectorOf(workload)}`);
  const [owner] = [
    ...ofKind("Deployment", objects),
    ...ofKind("CronJob", objects).map(({ spec }) => spec?.jobTemplate),
    ...ofKind("Job", objects),
  ];
  const template = owner?.spec?.template;
  if (template !== undefined) return template;
  throw new UserError(
    `${workload.name} has no pod template in the cluster: it is stopped, or no update has reached it`,
  );
}

/** Reasons for which waiting doesn't help. */
const hopeless = /^(ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer|CrashLoopBackOff)/;

/** Connects the command to this process until it ends, and returns its exit code. */
async function follow(kubectl: Kubectl, container: string, args: RunArgs, signal: AbortSignal): Promise<number> {
  const { podName, stdin, tty } = args;
  const stateIn = (pod: Live<Pod>) => containersOf(pod).find(({ name }) => name === container)?.state ?? {};
  const waitUntil = async (isDone: (pod: Live<Pod>) => boolean, deadline = Infinity): Promise<Live<Pod>> => {
    for (let wait = 100; ; wait = Math.min(2 * wait, 1000)) {
      await sleep(wait, undefined, { signal });
      const [pod] = ofKind("Pod", await kubectl.get("pod", podName));
      if (pod === undefined) throw new UserError(`the pod ${podName} was deleted`);
      if (isDone(pod)) return pod;
      const isStuck = containersOf(pod).some(({ state }) => hopeless.test(state?.waiting?.reason ?? ""));
      if (isStuck || pod.status?.phase === "Failed" || Date.now() > deadline) {
        throw new UserError(`the pod ${podName} doesn't run: ${reasonOf(pod)}`);
      }
    }
  };
  const hasEnded = (pod: Live<Pod>) => stateIn(pod).terminated !== undefined;
  const started = await waitUntil(
    (pod) => hasEnded(pod) || stateIn(pod).running !== undefined,
    Date.now() + startSeconds * 1000,
  );
  const { reason, message } = stateIn(started).terminated ?? {};
  if (reason === "StartError") throw new UserError(joined(`${args.command[0]} can't be started`, message));
  const ofContainer = [podName, `--container=${container}`];
  const attach = ["attach", ...ofContainer, "--stdin"];
  // `attach` misses what was printed before it. The log has everything.
  if (tty) {
    await kubectl.show(["logs", ...ofContainer], { signal });
    if (!hasEnded(started)) await kubectl.show([...attach, "--tty"], { signal });
  } else {
    await Promise.all([
      kubectl.show(["logs", ...ofContainer, "--follow"], { signal, stdio: ["ignore", "inherit", "inherit"] }),
      stdin && !hasEnded(started) && kubectl.show(attach, { signal, stdio: ["inherit", "ignore", "ignore"] }),
    ]);
  }
  return stateIn(await waitUntil(hasEnded)).terminated?.exitCode ?? 1;
}
