import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";
import { pipeline } from "node:stream";

/** Stands in for a Service in front of etcd. Like kube-proxy, it chooses a member for each new connection, and closes no old one. */
export class EtcdService {
  /** Ports of the ready members, by their zones. */
  readonly members = new Map<string, number>();
  private readonly servers: Server[] = [];
  private turn = 0;

  constructor(private readonly trafficDistribution: string | undefined) {}

  /** Opens the socket at which the processes of one zone reach the Service. */
  async listen(zone: string, path: string): Promise<void> {
    const server = createServer((client) => {
      const member = connect(this.portFor(zone), "127.0.0.1");
      pipeline(client, member, client, () => member.destroy());
    });
    this.servers.push(server);
    await once(server.listen({ path, writableAll: true }), "listening");
  }

  close(): void {
    for (const server of this.servers) server.close();
  }

  private portFor(zone: string): number {
    const own = this.members.get(zone);
    if (this.trafficDistribution === "PreferClose" && own !== undefined) return own;
    const all = [...this.members.values()];
    this.turn += 1;
    return all[this.turn % all.length] ?? 0;
  }
}
