import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type ControlPlaneOptions,
  type ControlPlaneTools,
  kubectlCommand,
  startControlPlanes,
  stopControlPlanes,
} from "../../cli/rehearsal/cluster";
import { controlPlaneOptions } from "../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../cli/rehearsal/shared/paths";

/** Control planes in a folder of their own, beside the user's rehearsal. */
export class LocalClusters {
  readonly paths = rehearsalPaths(mkdtempSync(join(tmpdir(), "omega-clusters-")));
  protected options: ControlPlaneOptions | undefined;

  /**
   * Without operators' CRDs, unless files or folders with some are named.
   *
   * @param programs instead of the usual ones
   */
  async startClusters(
    regions: string[],
    customResourceDefinitions: string[] = [],
    programs: Partial<ControlPlaneTools> = {},
  ): Promise<ControlPlaneOptions> {
    const { tools, paths } = await controlPlaneOptions(this.paths, console.log);
    this.options = { paths, tools: { ...tools, ...programs, customResourceDefinitions } };
    await startControlPlanes(regions, this.options);
    return this.options;
  }

  /** What kubectl prints; against the first region unless `--context` says otherwise. */
  kubectl(command: string, input?: object): string {
    if (this.options === undefined) throw new Error("There is no cluster.");
    const [file = "", ...argv] = kubectlCommand(command.split(" "), this.options);
    const printed = execFileSync(file, argv, {
      encoding: "utf8",
      stdio: "pipe",
      maxBuffer: 64 * 2 ** 20,
      input: JSON.stringify(input) ?? "",
    });
    return printed.trim();
  }

  async remove(): Promise<void> {
    await stopControlPlanes(this.paths);
    rmSync(this.paths.root, { recursive: true, force: true });
  }
}
