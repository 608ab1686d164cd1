import type { Socket } from "node:net";
import { Redis } from "ioredis";
import { freePort } from "../../../../cli/rehearsal/shared/ports";
import { startCache } from "../two-regions/cache";
import { Broker } from "../two-regions/kafka";
import type { Planned } from "../two-regions/planned";
import { Postgres } from "../two-regions/postgres";
import { pass } from "../two-regions/rds-proxy";
import type { Site } from "../two-regions/site";
import { catalogOf, stack } from "./plans";
import { Vpc } from "./vpc";

/** AWS's names of the stores of `catalog`. */
export interface Hosts {
  writer: string;
  reader: string;
  cache: string;
  /** A broker's own name is the first. */
  kafka: string[];
}

export function hostsIn(today: Planned, released: Planned): Hosts {
  const { variables } = catalogOf(today);
  const servers = [today, released].flatMap((plan) =>
    String(catalogOf(plan).variables.KAFKA_BOOTSTRAP_SERVERS).split(","),
  );
  return {
    writer: String(variables.DATABASE_WRITER_HOST),
    reader: String(variables.DATABASE_READER_HOST),
    cache: String(variables.CACHE_HOST),
    kafka: servers.map((server) => server.replace(/:\d+$/, "")),
  };
}

const ports = { database: 5432, cache: 6379, cacheReader: 6380, kafka: 9098 };

/** PostgreSQL with a standby, Redis and one Kafka broker, with TLS under AWS's names and ports. */
export class Stores {
  readonly broker: Broker;
  primary!: Postgres;
  standby!: Postgres;
  /** What the host for writes does with a connection. Undefined: it leads to the primary. */
  atWriter: ((client: Socket) => void) | undefined;

  constructor(
    private readonly site: Site,
    private readonly hosts: Hosts,
  ) {
    this.broker = new Broker(site, "kafka", `${hosts.kafka[0]}:${ports.kafka}`);
  }

  async start(planned: Planned, coredns: string): Promise<void> {
    const { site, hosts, broker } = this;
    const vpc = new Vpc(site);
    const toPrimary = (client: Socket) => pass(client, this.primary.port);
    vpc.serve(hosts.writer, ports.database, (client) => (this.atWriter ?? toPrimary)(client));
    vpc.serve(hosts.reader, ports.database, (client) => pass(client, this.standby.port));
    for (const port of [ports.cache, ports.cacheReader])
      vpc.serve(hosts.cache, port, (client) => pass(client, ports.cache));
    for (const host of hosts.kafka) vpc.serve(host, ports.kafka, (client) => pass(client, broker.ports.client));
    await vpc.startDns(coredns);
    await Promise.all([
      broker.create(planned),
      startCache(site, "cache", ports.cache, hosts.cache),
      this.startDatabase(planned),
    ]);
  }

  async inCache<Result>(work: (client: Redis) => Promise<Result>): Promise<Result> {
    const client = new Redis({ host: "127.0.0.1", port: ports.cache, tls: { ca: this.site.identity.authority } });
    return work(client).finally(() => client.disconnect());
  }

  private async startDatabase(planned: Planned): Promise<void> {
    this.primary = new Postgres(this.site, "primary", await freePort());
    this.standby = new Postgres(this.site, "standby", await freePort());
    await this.primary.startAsAurora();
    await this.primary.migrate(planned.stepsOf(stack));
    await this.standby.copy(this.primary);
    await this.standby.follow(this.primary.port);
  }
}
