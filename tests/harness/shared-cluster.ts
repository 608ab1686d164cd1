import { copyFileSync, existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { startControlPlanes, stopControlPlanes } from "../../cli/rehearsal/cluster";
import { controlPlaneOptions } from "../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../cli/rehearsal/shared/paths";
import { LocalClusters } from "./clusters";

const region = "shared";
const ofKubernetes = ["default", "kube-node-lease", "kube-public", "kube-system"];

/** Has a folder for each of jest's workers. Undefined outside tests/run.js, where nobody would stop them. */
const sharedFolder = (): string | undefined =>
  process.env.OMEGA_TEST_FOLDER ? join(process.env.OMEGA_TEST_FOLDER, "clusters") : undefined;

/**
 * A control plane that the files of a jest worker use one after the other. Each file must keep its objects in namespaces of its
 * own, which are deleted after it. CRDs stay.
 */
export class SharedCluster extends LocalClusters {
  /** @param customResourceDefinitions files or folders with those that the file needs */
  async start(customResourceDefinitions: string[]): Promise<void> {
    const folder = sharedFolder();
    if (folder === undefined) return void (await this.startClusters([region], customResourceDefinitions));
    const { tools, paths } = await controlPlaneOptions(rehearsalPaths(join(folder, process.env.JEST_WORKER_ID ?? "1")));
    await startControlPlanes([region], { paths, tools: { ...tools, customResourceDefinitions } });
    copyFileSync(paths.kubeconfig, this.paths.kubeconfig);
    this.options = { paths: this.paths, tools };
    this.deleteNamespaces("--timeout=120s");
  }

  /** Creates it, and makes it kubectl's default. */
  useNamespace(name: string): void {
    this.kubectl(`create namespace ${name}`);
    this.kubectl(`config set-context --current --namespace=${name}`);
  }

  override async remove(): Promise<void> {
    // The next file waits for their end.
    if (this.options !== undefined) this.deleteNamespaces("--wait=false");
    await super.remove();
  }

  private deleteNamespaces(flag: string): void {
    const others = ofKubernetes.map((name) => `metadata.name!=${name}`).join();
    this.kubectl(`delete namespaces --field-selector=${others} --ignore-not-found ${flag}`);
  }
}

export async function stopSharedClusters(): Promise<void> {
  const folder = sharedFolder();
  if (folder === undefined || !existsSync(folder)) return;
  await Promise.all(readdirSync(folder).map((worker) => stopControlPlanes(rehearsalPaths(join(folder, worker)))));
}
