import { execFileSync } from "node:child_process";
import type { RunningProgram } from "../../cli/rehearsal/shared/processes";

type Kubectl = (command: string, input?: object) => string;

/** KWOK's stages answer for operators: not where the operator of these kinds runs. */
export function removeStages(kubectl: Kubectl, kinds: string[]): void {
  kubectl(`delete ${kinds.flatMap((kind) => [`stage/${kind}`, `stage/${kind}-fail`]).join(" ")}`);
}

/** Addresses on which a program listens. */
export function addressesOf({ pid }: RunningProgram): string[] {
  if (pid === undefined) throw new Error("The program has ended.");
  const sockets = execFileSync("ss", ["-Htulnp"], { encoding: "utf8" }).split("\n");
  return sockets.flatMap((line) => (line.includes(`pid=${pid},`) ? (line.split(/\s+/)[4] ?? "") : []));
}
