import { isListening } from "../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { provideTools } from "../../harness/tools";

/** Real Redis on a port of loopback, without snapshots. */
export async function startRedis(folder: string, port: number, ...options: string[]): Promise<RunningProgram> {
  const { "redis-server": command } = await provideTools(["redis-server"]);
  const listening = options.includes("--tls-port") ? ["--port", "0"] : ["--port", String(port)];
  const program = new RunningProgram({
    command,
    args: [...listening, "--bind", "127.0.0.1", "--save", "", ...options],
    folder,
    logFile: `${folder}/log-${port}`,
  });
  await program.until(() => isListening(port));
  return program;
}
