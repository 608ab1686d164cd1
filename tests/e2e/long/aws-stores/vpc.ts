import { lookup } from "node:dns/promises";
import { createServer, type Socket } from "node:net";
import type { Site } from "../two-regions/site";

/** Stands in for the VPC: each of AWS's names has an address of loopback. CoreDNS knows no other name, and asks nobody. */
export class Vpc {
  private readonly addresses = new Map<string, string>();

  constructor(private readonly site: Site) {}

  serve(host: string, port: number, accept: (client: Socket) => void): void {
    const address = this.addresses.get(host) ?? `127.0.1.${this.addresses.size + 1}`;
    this.addresses.set(host, address);
    const server = createServer({ noDelay: true }, (client) => {
      client.on("error", () => undefined);
      this.site.atEnd(() => client.destroy());
      accept(client);
    });
    server.listen(port, address);
    this.site.atEnd(() => server.close());
  }

  async startDns(coredns: string): Promise<void> {
    const { site, addresses } = this;
    site.place.file("dns/hosts", [...addresses].map(([host, address]) => `${address} ${host}\n`).join(""));
    site.place.file("dns/Corefile", [". {", "bind 127.0.0.53", "hosts hosts", "}"].join("\n"));
    const server = site.start({ name: "dns", command: coredns, args: [] });
    const [first = ""] = addresses.keys();
    await server.until(() => lookup(first).then(Boolean, () => false), 60);
  }
}
