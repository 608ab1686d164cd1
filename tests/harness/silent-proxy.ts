import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** What is lost first. After it nothing passes in either direction, not even the connection's end. */
export type Loss = "request" | "answer";

interface Fault {
  isMeant: (request: string) => boolean;
  loss: Loss;
  report: (request: string) => void;
}

/** A TCP proxy on loopback whose connections can go silent, as when a host or a NAT's entry is lost. */
export class SilentProxy {
  private readonly server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => this.link(client));
  private readonly sockets = new Set<Socket>();
  private fault: Fault | undefined;
  /** While it is set, each connection that sends something goes silent. */
  isCutOff = false;

  constructor(private readonly targetPort: number) {}

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  async start(): Promise<this> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    return this;
  }

  /** Silences the connection of the next such request. @returns that request */
  silence(isMeant: Fault["isMeant"], loss: Loss): Promise<string> {
    return new Promise((report) => (this.fault = { isMeant, loss, report }));
  }

  stop(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private link(client: Socket): void {
    const target = connect({ host: "127.0.0.1", port: this.targetPort, noDelay: true });
    let isSilent = false;
    client.on("data", (bytes: Buffer) => {
      isSilent ||= this.isCutOff;
      if (isSilent) return;
      const { fault } = this;
      if (fault?.isMeant(bytes.toString("latin1")) === true) {
        this.fault = undefined;
        isSilent = true;
        fault.report(bytes.toString("latin1"));
        if (fault.loss === "request") return;
      }
      target.write(bytes);
    });
    target.on("data", (bytes: Buffer) => isSilent || client.write(bytes));
    for (const socket of [client, target]) {
      const other = socket === client ? target : client;
      this.sockets.add(socket);
      socket.on("error", () => isSilent || other.destroy());
      socket.on("end", () => isSilent || other.end());
      socket.on("close", () => this.sockets.delete(socket));
    }
  }
}
