/** A rehearsal's cluster in containers of Docker or Podman, made by kind: https://kind.sigs.k8s.io */

import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { commandLine } from "../../../shared/command-line";
import { messageOf, UserError } from "../../../shared/errors";
import { createOnce, readFileIfExists, writePrivateFile } from "../../../shared/files";
import { runningEngine } from "../../builder/programs";
import type { RehearsalPaths } from "../../shared/paths";
import { provideTools } from "../../toolchain";
import { kindNodeImage } from "../../toolchain/catalog";
import { run } from "../../toolchain/command";
import { waitFor } from "../api/wait";
import { apiOf } from "../control-plane/kubeconfig";
import { withLock } from "../control-plane/processes";
import type { RunningNodes } from "./local-images";
import { realCluster, realNodesOf, stopForwarding } from "./nodes";

type Made = { name: string; engine: string };
type Log = (line: string) => void;
export type KindCluster = RunningNodes & { name: string; kubeconfig: string };

export const kindFolder = (paths: RehearsalPaths): string => join(paths.root, "kind");
const madeFile = (folder: string): string => join(folder, "cluster.json");
const madeIn = (folder: string): Made | null => JSON.parse(readFileIfExists(madeFile(folder)) ?? "null");

/** Docker or Podman: the one that has the cluster, or will get it. @throws UserError if it doesn't answer */
export const kindEngine = (paths: RehearsalPaths): Promise<string> =>
  runningEngine(madeIn(kindFolder(paths))?.engine ?? process.env.KIND_EXPERIMENTAL_PROVIDER);

export const needsNewCluster = (problem: string): UserError =>
  new UserError(`${problem}: ${commandLine("rehearse reset")} deletes all stacks here, for a new cluster`);

/** One node is its own control plane. Beside several, that has no zone and runs no pod of a stack. */
function kindConfiguration(count: number): string {
  const role = count === 1 ? "control-plane" : "worker";
  const zoned = realNodesOf(realCluster, count).map(({ metadata: { labels = {} } }) => ({
    role,
    labels: Object.fromEntries(Object.entries(labels).filter(([key]) => key.startsWith("topology."))),
  }));
  const nodes = count === 1 ? zoned : [{ role: "control-plane" }, ...zoned];
  return stringify({ kind: "Cluster", apiVersion: "kind.x-k8s.io/v1alpha4", nodes });
}

/** Creates the cluster with so many nodes for pods, or starts the one that is there. */
export async function startKind(paths: RehearsalPaths, count: number, log: Log): Promise<KindCluster> {
  const folder = kindFolder(paths);
  const kubeconfig = join(folder, "kubeconfig");
  const config = join(folder, "config.yaml");
  // Random, so that no cluster of the user's or of another rehearsal has the name.
  const fresh = { name: `omega-${randomBytes(4).toString("hex")}`, engine: await kindEngine(paths) };
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  createOnce(madeFile(folder), JSON.stringify(fresh));
  const { name, engine } = madeIn(folder) ?? fresh;
  const create = async (): Promise<void> => {
    log(`creating the kind cluster ${name} in ${engine}`);
    // What an interrupted run has left: kind writes the kubeconfig last.
    await kind(folder, "delete", "cluster");
    writePrivateFile(config, kindConfiguration(count));
    await kind(folder, "create", "cluster", "--config", config, "--image", kindNodeImage, "--wait", "5m");
  };
  await withLock(join(folder, "lock"), async () => existsSync(kubeconfig) || create(), 900);
  const nodes = await nodesOf(folder);
  // In a new cluster, an update would take the state's objects for granted.
  if (nodes.length === 0) throw needsNewCluster(`${engine} no longer has the kind cluster ${name}`);
  await run(engine, ["start", ...nodes]);
  const api = apiOf(kubeconfig);
  await waitFor(`the API server of ${name} (logs: ${engine} logs ${name}-control-plane)`, () => api.isReady(), 180);
  // Not `kind load`: it can't name an image by its id, and fails if Docker has only one of an image's platforms.
  const ctr = (node: string) => [engine, "exec", "--privileged", "-i", node, "ctr", "--namespace=k8s.io"];
  const forPods = nodes.filter((node) => nodes.length === 1 || !node.endsWith("-control-plane"));
  return { name, folder, kubeconfig, containerds: forPods.map(ctr) };
}

/** `stop` keeps its data. Returns its name, if there is one. */
export async function endKind(paths: RehearsalPaths, how: "stop" | "delete"): Promise<string[]> {
  const folder = kindFolder(paths);
  const made = madeIn(folder);
  if (made === null) return [];
  await stopForwarding(folder, "");
  // An engine that doesn't answer runs no node, but still has them.
  const obstacle = await kindEngine(paths).then(() => undefined, messageOf);
  if (obstacle && how === "delete") throw new UserError(`${obstacle}. If ${made.name} is gone too, delete ${folder}`);
  if (how === "delete") await kind(folder, "delete", "cluster");
  else if (!obstacle) await Promise.all((await nodesOf(folder)).map((node) => run(made.engine, ["stop", node])));
  return [made.name];
}

const nodesOf = async (folder: string): Promise<string[]> => (await kind(folder, "get", "nodes")).match(/\S+/g) ?? [];

/** Without a kubeconfig it would change ~/.kube/config, and without a name the user's cluster. */
async function kind(folder: string, ...argv: string[]): Promise<string> {
  const { name, engine }: Made = JSON.parse(readFileSync(madeFile(folder), "utf8"));
  const environment = { KIND_EXPERIMENTAL_PROVIDER: engine };
  if (argv[1] === "cluster") argv.push("--kubeconfig", join(folder, "kubeconfig"));
  const { kind: program } = await provideTools(["kind"]);
  const logFile = join(folder, "kind.log");
  return run(program, [...argv, "--name", name], { environment, logFile }).catch((error: unknown) => {
    throw new UserError(`${messageOf(error)}\nSee ${logFile}, and https://kind.sigs.k8s.io/docs/user/known-issues/`);
  });
}
