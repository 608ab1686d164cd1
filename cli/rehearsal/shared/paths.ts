import { existsSync, mkdirSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { inProject } from "../../plan/project";
import { backendIn, rehearsalFolder } from "../../shared/paths";

/** All files of a rehearsal, in one folder that only its owner can read. */
export interface RehearsalPaths {
  root: string;
  /** PULUMI_HOME, with plug-ins and workspaces. The user's own ~/.pulumi never changes. */
  pulumiHome: string;
  /** File backend: stack states and checkpoints. */
  state: string;
  passphraseFile: string;
  /** A folder for each region, with etcd's data, certificates, logs and process ids. */
  controlPlanes: string;
  /** Contains the clusters of all regions. Each context has its region's name. */
  kubeconfig: string;
  /** Content of the simulated clouds, in a folder for each package. */
  clouds: string;
  logs: string;
}

/** Creates no folder. */
export function rehearsalPlaces(root = rehearsalFolder()): RehearsalPaths {
  return {
    root,
    pulumiHome: join(root, "pulumi"),
    state: backendIn(root),
    passphraseFile: join(root, "passphrase"),
    controlPlanes: join(root, "control-planes"),
    kubeconfig: join(root, "kubeconfig"),
    clouds: join(root, "clouds"),
    logs: join(root, "logs"),
  };
}

/** The same, and creates the folders. */
export function rehearsalPaths(root = rehearsalFolder()): RehearsalPaths {
  const paths = rehearsalPlaces(root);
  for (const folder of [root, paths.pulumiHome, paths.state, paths.controlPlanes, paths.clouds, paths.logs]) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  }
  return paths;
}

/** Where the kubeconfig of a stack's cluster is, after its first run. */
export const stackKubeconfig = (paths: RehearsalPaths, stack: string): string =>
  join(workPlace(paths, stack), "kubeconfig");

/** Projects can share a rehearsal, by OMEGA_REHEARSAL_DIR. */
export const workPlace = (paths: RehearsalPaths, stack: string): string => join(paths.root, "stacks", inProject(stack));

/** Folder of one stack, with its rehearsed stack file, its kubeconfig, and data about its last run. */
export function workFolder(paths: RehearsalPaths, stack: string): string {
  const folder = workPlace(paths, stack);
  const ownersOnly = { recursive: true, mode: 0o700 };
  // Where 0.1.0 had it.
  const former = join(paths.root, "work", stack);
  if (!existsSync(folder) && existsSync(former)) {
    mkdirSync(dirname(folder), ownersOnly);
    renameSync(former, folder);
  }
  mkdirSync(folder, ownersOnly);
  return folder;
}
