import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Operation } from "../stand-in";
import type { Properties } from "../../../shared/properties";
import { chartName } from "../../cluster/definitions/charts";
import { objectAt, stringAt } from "./objects";
import { isVitessChart } from "./vitess-release";

/** Arguments of a release that are passed on to Helm, and what becomes of them. */
const options: Record<string, (value: unknown) => string[]> = {
  atomic: (value) => (value === true ? ["--atomic"] : []),
  createNamespace: (value) => (value === true ? ["--create-namespace"] : []),
  maxHistory: (value) => ["--history-max", String(value)],
  skipAwait: (value) => (value === true ? [] : ["--wait"]),
  skipCrds: (value) => (value === true ? ["--skip-crds"] : []),
  timeout: (value) => ["--timeout", `${String(value)}s`],
  waitForJobs: (value) => (value === true ? ["--wait-for-jobs"] : []),
};

/**
 * Where Helm gets a release's chart: from its repository, or on nodes that were made here from the folder of charts whose programs
 * these nodes have.
 *
 * @returns arguments of Helm. Undefined: the release is only recorded
 */
function chartArguments(inputs: Properties): string[] | undefined {
  const { OMEGA_HELM: helm = "", OMEGA_CHARTS_DIR: folder = "", OMEGA_RECORDED_CHART: except } = process.env;
  const chart = stringAt(inputs, "chart");
  if (isVitessChart(chart)) return undefined;
  const own = join(folder, chartName(chart));
  if (helm === "" || chartName(chart) === except || (folder !== "" && !existsSync(own))) return undefined;
  if (folder !== "") return [own];
  const repository = stringAt(inputs, "repositoryOpts", "repo");
  return [chart, ...["--version", stringAt(inputs, "version")], ...(repository === "" ? [] : ["--repo", repository])];
}

/** Whether the cluster has nodes that were made here to run containers. */
export const hasRealNodes = (): boolean => (process.env.OMEGA_CHARTS_DIR ?? "") !== "";

export const isInstalled = (inputs: Properties): boolean => chartArguments(inputs) !== undefined;

/** Helm itself, for a release that isn't only recorded. */
export class HelmProgram {
  /** @param kubeconfig its contents, with the cluster as current context */
  constructor(private readonly kubeconfig: string) {}

  /** Installs or upgrades. */
  async upgrade(inputs: Properties, operation: Operation): Promise<void> {
    const { skipAwait = false, ...given } = inputs;
    const argv = Object.entries({ skipAwait, ...given }).flatMap(([name, value]) => options[name]?.(value) ?? []);
    const release = ["--install", stringAt(inputs, "name"), ...(chartArguments(inputs) ?? [])];
    const values = JSON.stringify(objectAt(inputs, "values"));
    await this.run(["upgrade", ...release, ...argv, "--values", "-"], inputs, operation, values);
  }

  /** CRDs stay: removing them would remove every object of their kinds. */
  async uninstall(release: Properties, operation: Operation): Promise<void> {
    await this.run(["uninstall", stringAt(release, "name"), "--wait", "--ignore-not-found"], release, operation);
  }

  private async run(argv: string[], release: Properties, { signal }: Operation, input = ""): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), "omega-helm-"));
    try {
      const kubeconfig = join(folder, "kubeconfig");
      writeFileSync(kubeconfig, this.kubeconfig, { mode: 0o600 });
      const where = ["--kubeconfig", kubeconfig, "--namespace", stringAt(release, "namespace")];
      // Variables such as HELM_KUBEAPISERVER would win over the kubeconfig.
      const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("HELM_KUBE")));
      const child = spawn(process.env.OMEGA_HELM ?? "", [...argv, ...where], { env, signal });
      let printed = "";
      child.stderr.on("data", (chunk) => (printed += String(chunk)));
      child.stdout.resume();
      child.stdin.end(input);
      const code = await new Promise((resolve, reject) => child.once("error", reject).once("close", resolve));
      if (code !== 0) throw new Error(`helm ${argv[0]} failed: ${printed.trim()}`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}
