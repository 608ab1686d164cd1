import { messageOf } from "../../../../components/database/programs/errors";
import type { HttpRequest, System } from "../../../../components/database/programs/system";

/** A command, a request or an access to a file, with its result. */
export interface Exchange {
  call: string;
  output?: string;
  status?: number;
  error?: string;
}

/** One run of a program. */
export interface Recording {
  env: System["env"];
  startedAt: number;
  exchanges: Exchange[];
  /** The message with which it failed. */
  failure?: string;
}

export const commandCall = (file: string, args: string[]): string => [file, ...args].join(" ");
export const requestCall = ({ method, url, body = "" }: HttpRequest): string => `${method} ${url} ${body}`.trim();

export async function record(
  program: (system: System) => Promise<void>,
  system: System,
  save: (recording: Recording) => void,
): Promise<void> {
  const recording: Recording = { env: system.env, startedAt: system.now(), exchanges: [] };
  const { exchanges } = recording;
  const failed = (call: string) => (error: unknown) => {
    exchanges.push({ call, error: messageOf(error) });
    throw error;
  };
  const watched: System = {
    ...system,
    async run(file, args, seconds) {
      const call = commandCall(file, args);
      const output = await system.run(file, args, seconds).catch(failed(call));
      // Indentation would be half of the file.
      exchanges.push({ call, output: output.replace(/\n +/g, "") });
      return output;
    },
    async send(request, seconds) {
      const call = requestCall(request);
      const response = await system.send(request, seconds).catch(failed(call));
      exchanges.push({ call, status: response.status, output: response.text });
      return response;
    },
    readFile(path) {
      const output = system.readFile(path);
      if (path !== system.env.TOKEN_FILE) exchanges.push({ call: `read ${path}`, output });
      return output;
    },
    writeFile(path, text) {
      system.writeFile(path, text);
      exchanges.push({ call: `write ${path} ${text}`, output: "" });
    },
  };
  try {
    await program(watched);
  } catch (error) {
    recording.failure = messageOf(error);
    throw error;
  } finally {
    save(recording);
  }
}
