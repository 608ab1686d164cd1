import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";

interface ContainerState {
  terminated?: { exitCode: number; reason?: string };
}

interface ContainerStatus {
  name: string;
  ready: boolean;
  restartCount: number;
  state: ContainerState;
  lastState: ContainerState;
}

export interface Pod {
  metadata: { name: string; deletionTimestamp?: string };
  status: { containerStatuses?: ContainerStatus[] };
}

export function isReady({ metadata, status }: Pod): boolean {
  return metadata.deletionTimestamp === undefined && (status.containerStatuses?.every(({ ready }) => ready) ?? false);
}

/** Undefined unless a container has restarted or has exited with an error. */
export function crashOf({ status }: Pod): string | undefined {
  for (const { name, restartCount, state, lastState } of status.containerStatuses ?? []) {
    const { exitCode = 0, reason = "no reason" } = lastState.terminated ?? state.terminated ?? {};
    if (exitCode === 0 && restartCount === 0) continue;
    return `${name} exited with ${exitCode} (${reason}), restarts: ${restartCount}`;
  }
  return undefined;
}

/** Sees each state of some pods, also the last one of a pod that is deleted. */
export class PodWatch {
  /** By the pod's name. */
  readonly crashes: Record<string, string> = {};
  private readonly child: ChildProcessByStdio<null, Readable, null>;
  private readonly closed: Promise<unknown>;

  /** @param kubectl its command line, with the pods' namespace */
  constructor([command = "", ...flags]: string[], pods: readonly Pod[]) {
    const names = new Set(pods.map(({ metadata }) => metadata.name));
    const argv = [...flags, "get", "pods", "--watch", String.raw`--output=jsonpath={@}{"\n"}`];
    this.child = spawn(command, argv, { stdio: ["ignore", "pipe", "inherit"] });
    this.closed = once(this.child, "close");
    createInterface(this.child.stdout).on("line", (line) => {
      const pod = JSON.parse(line) as Pod;
      const crash = crashOf(pod);
      if (crash !== undefined && names.has(pod.metadata.name)) this.crashes[pod.metadata.name] = crash;
    });
  }

  /** @throws if the watch has ended by itself, and may have missed a crash */
  async stop(): Promise<void> {
    if (this.child.exitCode !== null) throw new Error("The watch of the pods has ended too early.");
    this.child.kill("SIGKILL");
    await this.closed;
  }
}
