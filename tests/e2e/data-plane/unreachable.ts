import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { freePort } from "../../../cli/rehearsal/shared/ports";

/** A port of loopback that answers no connection, like the address of a node that is gone: its process is stopped, and its queue full. */
export class Unreachable {
  port = 0;
  private process: ChildProcess | undefined;
  private readonly queued: Socket[] = [];

  async start(): Promise<this> {
    this.port = await freePort();
    const program = `require("node:net").createServer().listen(${this.port}, "127.0.0.1", 1, () => console.log("ready"))`;
    const process = spawn(globalThis.process.execPath, ["-e", program], { stdio: ["ignore", "pipe", "inherit"] });
    this.process = process;
    await once(process.stdout, "data");
    process.kill("SIGSTOP");
    for (let each = 0; each < 4; each++) {
      this.queued.push(createConnection(this.port, "127.0.0.1").on("error", () => undefined));
    }
    // The first ones are in the queue, which then is full.
    await Promise.all(this.queued.slice(0, 2).map((socket) => once(socket, "connect")));
    return this;
  }

  stop(): void {
    for (const socket of this.queued) socket.destroy();
    this.process?.kill("SIGKILL");
  }
}
