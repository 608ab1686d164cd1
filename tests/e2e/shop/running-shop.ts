import { join } from "node:path";
import { Network } from "../../../cli/rehearsal/cluster/nodes/network";
import { realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { insideCluster } from "../../../cli/rehearsal/cluster/nodes/inside";
import { provideTools } from "../../harness/tools";
import { ProjectCopy, run, succeeded } from "../support";

interface Pod {
  metadata: { name: string };
}

/** `make shop`, in a copy of this project. */
export class RunningShop {
  private readonly project = new ProjectCopy();
  /** Where a browser finds it. */
  address = "";

  private get rehearsal(): string {
    return join(this.project.rehearsal, "shop/.rehearsal");
  }

  get network(): Network {
    return new Network(join(this.rehearsal, "control-planes", realCluster));
  }

  async start(): Promise<void> {
    const printed = await succeeded(this.project.omega("shop"));
    console.log(printed);
    this.address = /^Open (\S+)$/m.exec(printed)?.[1] ?? "";
  }

  async release(): Promise<void> {
    console.log(await succeeded(this.project.omega("shop", { argv: ["release"] })));
  }

  async stop(): Promise<void> {
    await this.project.remove();
    if (this.network.exists()) throw new Error("make stop has left the shop's nodes.");
  }

  async kubectl(...argv: string[]): Promise<string> {
    const { kubectl } = await provideTools(["kubectl"]);
    return succeeded(run(kubectl, ["--kubeconfig", join(this.rehearsal, "kubeconfig"), ...argv]));
  }

  /** Names of a service's pods. */
  async podsOf(service: string): Promise<string[]> {
    const listed = await this.kubectl(
      "get",
      "pods",
      "--all-namespaces",
      "-l",
      `app.kubernetes.io/name=${service}`,
      "-o",
      "json",
    );
    return (JSON.parse(listed) as { items: Pod[] }).items.map(({ metadata }) => metadata.name);
  }

  /** Runs the program in inside.ts, in the cluster's network. */
  inside(...argv: string[]): Promise<string> {
    const folder = join(this.rehearsal, "control-planes", realCluster);
    const program = [process.execPath, "--require", require.resolve("tsx/cjs"), join(__dirname, "inside.ts")];
    const [command = "", ...words] = insideCluster(folder, [...program, ...argv]);
    return succeeded(run(command, words, { cwd: folder }));
  }

  /** As its page does it. */
  async kill(service: string): Promise<void> {
    await fetch(`${this.address}/platform/services/${service}/kill`, { method: "POST" });
  }
}
