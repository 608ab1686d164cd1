import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { TLSSocket } from "node:tls";
import type { Site } from "./site";

/**
 * The words are from https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/rds-proxy-gdb.html
 * The spelling is that of the twin error, as users have published it: "Target group doesnt have any associated read-only instances".
 */
const noWriter = "Target group doesnt have any associated read/write instances";

/** A message of PostgreSQL's protocol. */
function message(type: string, content: string): Buffer {
  const bytes = Buffer.from(`${type}....${content}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}

const signedIn = Buffer.concat([message("R", "\0\0\0\0"), message("Z", "I")]);

/**
 * Stands in for the read/write endpoint of RDS Proxy. AWS documents the error on a secondary cluster, but neither its code nor its
 * moment. So it has a code that says nothing, and comes in turns at the sign-in and at the first statement.
 */
export class RdsProxy {
  private refusals = 0;

  /** @param writer gives the port of the cluster's writer, if it has one */
  constructor(
    private readonly site: Site,
    readonly port: number,
    writer: () => number | undefined,
    private readonly refusal: string = noWriter,
  ) {
    const server = createServer({ noDelay: true }, (client) => {
      client.on("error", () => undefined);
      const target = writer();
      if (target === undefined) this.refuse(client).catch(() => client.destroy());
      else pass(client, target);
    });
    server.listen(port, "127.0.0.1");
    site.atEnd(() => server.close());
  }

  private async refuse(client: Socket): Promise<void> {
    this.refusals += 1;
    const signsIn = this.refusals % 2 === 0;
    const { certificate: cert, key } = this.site.identity;
    // The client asks for TLS, and then signs in.
    await once(client, "data");
    client.write("S");
    const secured = new TLSSocket(client, { isServer: true, cert, key }).on("error", () => undefined);
    await once(secured, "data");
    if (signsIn) {
      secured.write(signedIn);
      await once(secured, "data");
    }
    secured.end(message("E", `SFATAL\0CXX000\0M${this.refusal}\0\0`));
  }
}

export function pass(client: Socket, port: number): void {
  const server = connect({ host: "127.0.0.1", port, noDelay: true });
  server.on("error", () => client.destroy());
  client.on("close", () => server.destroy());
  client.pipe(server).pipe(client);
}
