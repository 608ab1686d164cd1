import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { constants } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { messageOf, UserError } from "../shared/errors";
import { type Live, ofKind, type Pod } from "../../components/kubernetes/live";
import type { Kubectl } from "./kubectl";
import { ownOutput, pipe, started, type Streams } from "./pipe";
import { containersOf, reasonOf } from "../../components/kubernetes/reasons";
import { copyName, type RunArgs, runPod, shellOf, type Template } from "./run-pod";

/** Runs commands in a container. Each returns its exit code, and throws a UserError if its output is cut short. */
export interface Session {
  pipe(command: readonly string[], streams: Streams): Promise<number>;
  /** With this process' streams. */
  attach(command: readonly string[], flags: { stdin: boolean; tty: boolean }): Promise<number>;
}

export const hasTerminal = (): boolean => Boolean(process.stdin.isTTY && process.stdout.isTTY);

const startSeconds = 300;
const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** So that Ctrl-C can't end kubectl: a creation could finish after the deletion. */
const detached = { detached: true };

/** The cluster refuses BusyBox's image, or can't pull it. */
class NoBusybox extends UserError {}

export function warnOfOwnShell(error: unknown): undefined {
  console.error(`warning: BusyBox can't be had, so the image needs its own /bin/sh and sleep. ${messageOf(error)}`);
}

/** Starts a pod for `use`, and deletes it afterwards. After a signal it sets the exit code, and returns. */
export async function inPod(
  kubectl: Kubectl,
  template: Template,
  given: Omit<RunArgs, "podName">,
  use: (session: Session) => Promise<void>,
): Promise<void> {
  const args = { ...given, podName: `${given.container}-run-${randomBytes(3).toString("hex")}` };
  const [interruption, children] = [new AbortController(), new Set<ChildProcess>()];
  const { signal } = interruption;
  const interrupt = (by: (typeof signals)[number]) => interruption.abort(128 + constants.signals[by]);
  for (const each of signals) process.on(each, interrupt);
  let withoutBusybox: NoBusybox | undefined;
  try {
    await start(kubectl, template, args, signal);
    const session = await sessionIn(kubectl, args, signal, children);
    signal.throwIfAborted();
    await Promise.race([use(session), new Promise((_, reject) => signal.addEventListener("abort", reject))]);
  } catch (error) {
    if (signal.aborted) process.exitCode = Number(signal.reason);
    else if (error instanceof NoBusybox) withoutBusybox = error;
    else throw error;
  } finally {
    // The pod goes first: a command would take the end of its connection for the end of its input.
    await kubectl
      .ask(["delete", "pod", args.podName, "--ignore-not-found", "--wait=false"], detached)
      .catch((error: unknown) => console.error(`warning: the pod ${args.podName} may be left. ${messageOf(error)}`));
    for (const child of children) disconnect(child);
    for (const each of signals) process.off(each, interrupt);
    // Output that nobody reads would keep this process alive.
    if (signal.aborted) setTimeout(() => process.exit(), 1000).unref();
  }
  if (withoutBusybox === undefined) return;
  warnOfOwnShell(withoutBusybox);
  await inPod(kubectl, template, { ...given, busybox: undefined }, use);
}

function disconnect(child: ChildProcess): void {
  child.kill("SIGKILL");
  for (const stream of child.stdio) stream?.destroy();
}

/** Reasons for which waiting doesn't help. */
const hopeless = /^(ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer|CrashLoopBackOff)/;

const stateIn = (pod: Live<Pod>, container: string) =>
  containersOf(pod).find(({ name }) => name === container)?.state ?? {};

/** Returns when the container runs. */
async function start(kubectl: Kubectl, template: Template, args: RunArgs, signal: AbortSignal): Promise<void> {
  const { podName, container, busybox } = args;
  await kubectl
    .ask(["create", "--filename=-"], detached, JSON.stringify(runPod(template, args)))
    .catch((error: unknown) => {
      throw busybox !== undefined && /denied|busybox/.test(messageOf(error)) ? new NoBusybox(messageOf(error)) : error;
    });
  const deadline = Date.now() + startSeconds * 1000;
  for (let wait = 100; ; wait = Math.min(2 * wait, 1000)) {
    await sleep(wait, undefined, { signal });
    const [pod] = ofKind("Pod", await kubectl.get("pod", podName));
    if (pod === undefined) throw new UserError(`the pod ${podName} was deleted`);
    const { running, terminated } = stateIn(pod, container);
    if (running !== undefined) return;
    const isStuck = (name = "") => hopeless.test(stateIn(pod, name).waiting?.reason ?? "");
    if (isStuck(copyName)) throw new NoBusybox(reasonOf(pod));
    const hasFailed = terminated !== undefined || pod.status?.phase === "Failed";
    if (hasFailed || containersOf(pod).some(({ name }) => isStuck(name)) || Date.now() > deadline) {
      throw new UserError(`the pod ${podName} doesn't run: ${reasonOf(pod)}`);
    }
  }
}

async function sessionIn(
  kubectl: Kubectl,
  args: RunArgs,
  signal: AbortSignal,
  children: Set<ChildProcess>,
): Promise<Session> {
  const shell = shellOf(args);
  const exec = ["exec", args.podName, `--container=${args.container}`];
  // Over WebSockets kubectl gives up when a reader pauses for 61 seconds. Over SPDY it waits, but some proxies refuse SPDY.
  const bySpdy = { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: "false", ...process.env };
  const probe = await kubectl.show([...exec, "--", ...shell.sh, "-c", ":"], { env: bySpdy, stdio: "ignore", signal });
  const env = probe === 0 ? bySpdy : process.env;
  const session: Session = {
    pipe: async (command, streams) => {
      let child: ChildProcess | undefined;
      const connect = (argv: string[]) => {
        signal.throwIfAborted();
        const process = kubectl.start([...exec, "--stdin", "--", ...argv], env);
        children.add((child = process));
        return process;
      };
      const code = await pipe(connect, shell, command, streams);
      if (child !== undefined) disconnect(child);
      if (code !== undefined) return code;
      throw new UserError(
        `the output is cut short: ${(await endOf(kubectl, args)) ?? "the connection to the pod ended"}`,
      );
    },
    attach: async (command, { stdin, tty }) => {
      if (tty) return kubectl.show([...exec, "--stdin", "--tty", "--", ...started(shell, command)], { signal });
      try {
        return await session.pipe(command, { input: stdin ? process.stdin : undefined, ...ownOutput() });
      } finally {
        if (stdin) process.stdin.destroy();
      }
    },
  };
  return session;
}

/** Why a pod has ended. Undefined if it hasn't, or if the cluster doesn't answer. */
async function endOf(kubectl: Kubectl, { podName, container }: RunArgs): Promise<string | undefined> {
  // The kubelet reports an end a moment after it.
  await sleep(2000);
  const found = await kubectl.get("pod", podName).catch(() => undefined);
  if (found === undefined) return undefined;
  const [pod] = ofKind("Pod", found);
  if (pod === undefined || pod.metadata?.deletionTimestamp !== undefined) return `the pod ${podName} was deleted`;
  return stateIn(pod, container).running === undefined ? reasonOf(pod) : undefined;
}
