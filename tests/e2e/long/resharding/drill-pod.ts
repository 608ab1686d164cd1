import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { type Outcome, run } from "../../../../cli/rehearsal/shared/outcome";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import { initDatabaseScript } from "../../../../components/database/vitess/init-database";
import { scratchFolders } from "../../../../components/database/vitess/scratch-tablet";
import { agentEnvironment, signalServer, smallServer } from "../../../harness/mysql-agent";
import { provideTools } from "../../../harness/tools";
import { loopback } from "../../../harness/vitess";
import { Workplace } from "../../../harness/workplace";
import type { Container, Updates } from "./updates";

/** The planned containers of a restore drill as processes. Only folders, addresses and MySQL's memory differ from a pod's. */
export class DrillPod {
  private readonly place = new Workplace();
  private readonly data = this.place.folder(scratchFolders.data);
  private variables: Record<string, string> = {};

  constructor(
    private readonly updates: Updates,
    private readonly containers: Container[],
  ) {}

  async startSidecars(): Promise<void> {
    const { place, updates } = this;
    const tools = await provideTools(["mysqlctld", "vttablet", "mysql-client"]);
    const programs = place.folder("programs");
    place.program(tools.mysqlctld);
    place.program(tools.vttablet);
    symlinkSync(tools["mysql-client"], join(programs, "mysql"));
    place.file(`${scratchFolders.init}/init_db.sql`, initDatabaseScript);
    place.folder("tmp");
    const sockets = place.folder(scratchFolders.socket);
    this.variables = {
      ...(await agentEnvironment(place, this.data)),
      ...updates.bucket.environment,
      PATH: `${programs}:${updates.control.PATH}:/usr/bin:/bin`,
      CONTROL: updates.control.CONTROL,
      SOCKETS: sockets,
      CELL: "cell",
      POD_IP: "127.0.0.1",
      JOB_COMPLETION_INDEX: "0",
      MEMORY_OPTIONS: smallServer,
    };

    const [agent, tablet] = this.containers;
    const ofAgent = [`--mysql-port=${await freePort()}`, "--bind-address=127.0.0.1"];
    await this.start("mysqlctld", agent!, ofAgent, () => isListening(join(sockets, "mysqlctl.sock")));
    const grpc = await freePort();
    const ofTablet = [...loopback(await freePort(), grpc), `--topo-global-server-address=${updates.control.TOPOLOGY}`];
    await this.start("vttablet", tablet!, ofTablet, () => isListening(grpc));
  }

  /** Runs the container that judges the restored tables. */
  judge(): Promise<Outcome> {
    const container = this.containers.at(-1)!;
    const [shell, ...args] = container.command;
    return run(shell, args, { env: this.environmentOf(container) });
  }

  remove(): Promise<void> {
    signalServer(this.data, "SIGKILL");
    return this.place.remove();
  }

  private async start(
    name: string,
    container: Container,
    further: string[],
    isReady: () => boolean | Promise<boolean>,
  ): Promise<void> {
    const [shell, ...script] = container.command;
    const planned = [...script, ...(container.args ?? [])];
    const args = planned.map((text) => text.replaceAll(/(?<=[ =])(?=\/(tmp|vt|init)\/)/g, this.place.root));
    await this.place.start(name, shell, [...args, ...further], isReady, this.environmentOf(container));
  }

  private environmentOf({ env }: Container): Record<string, string> {
    return { ...Object.fromEntries(env.map(({ name, value }) => [name, value])), ...this.variables };
  }
}
