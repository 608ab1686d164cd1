import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { freePort } from "../../../../cli/rehearsal/shared/ports";
import { Link } from "./link";
import type { SqlStep } from "./planned";
import { Postgres } from "./postgres";
import { RdsProxy } from "./rds-proxy";
import type { Site } from "./site";

/** One region's part of a Global Database. */
export interface Cluster {
  identifier: string;
  /** The writer, or the standby of the other region's. */
  main: Postgres;
  /** Follows `main`, and is behind the reader endpoints. */
  reader: Postgres;
  proxy: RdsProxy;
  /** To `main`, from the other region. */
  link: Link;
}

/** Stands in for an Aurora Global Database: a PostgreSQL primary in one region, and its streaming standby in the other. */
export class GlobalDatabase {
  /** Also while it is down. */
  primary!: Cluster;
  secondary!: Cluster;

  constructor(
    private readonly site: Site,
    readonly identifier: string,
  ) {}

  get clusters(): Cluster[] {
    return [this.primary, this.secondary];
  }

  /** @param primary identifier of that cluster, like `secondary` */
  async start(primary: string, secondary: string, steps: readonly SqlStep[]): Promise<void> {
    this.primary = await this.cluster(primary);
    this.secondary = await this.cluster(secondary);
    await this.primary.main.startAsAurora();
    await this.migrate(steps);
    await Promise.all([startReader(this.primary), this.rebuildSecondary()]);
  }

  async migrate(steps: readonly SqlStep[]): Promise<void> {
    await this.primary.main.migrate(steps);
  }

  /** From a copy of the primary, as AWS does when a lost region is back. */
  async rebuildSecondary(): Promise<void> {
    const { primary, secondary } = this;
    await secondary.main.copy(primary.main);
    await secondary.main.follow(primary.link.port);
    await startReader(secondary);
  }

  /** What hasn't arrived is lost. */
  async failOver(): Promise<void> {
    await this.secondary.main.query("SELECT pg_promote()");
    [this.primary, this.secondary] = [this.secondary, this.primary];
  }

  /** Starts a server on the files of the killed primary, like AWS's snapshot of it. Nothing else reaches that server. */
  async snapshot(): Promise<Postgres> {
    const server = new Postgres(this.site, `${this.identifier}-snapshot`, await freePort());
    server.takeFiles(this.secondary.main);
    await server.start();
    return server;
  }

  async switchOver(): Promise<void> {
    await this.primary.main.shutDown();
    await this.failOver();
    await this.secondary.main.follow(this.primary.link.port);
  }

  /** All replicas show old rows while the work runs. */
  async holdingBack(work: () => Promise<void>): Promise<void> {
    for (const replica of this.replicas) await replica.query("SELECT pg_wal_replay_pause()");
    try {
      await work();
    } finally {
      for (const replica of this.replicas) await replica.query("SELECT pg_wal_replay_resume()");
    }
  }

  /** Waits until all replicas show what is written now. */
  async replicated(): Promise<void> {
    const [written] = await this.primary.main.query<{ position: string }>(
      "SELECT pg_current_wal_flush_lsn() AS position",
    );
    const sql = `SELECT 1 WHERE pg_last_wal_replay_lsn() >= '${written?.position}'`;
    for (const replica of this.replicas) {
      await waitFor(`the replicas of ${this.identifier}`, async () => (await replica.query(sql)).length > 0, 120);
    }
  }

  private get replicas(): Postgres[] {
    return [this.primary.reader, this.secondary.main, this.secondary.reader].filter(({ isRunning }) => isRunning);
  }

  private async cluster(identifier: string): Promise<Cluster> {
    const { site } = this;
    const main = new Postgres(site, identifier, await freePort());
    const reader = new Postgres(site, `${identifier}-reader`, await freePort());
    const proxy = new RdsProxy(site, await freePort(), () => (this.primary.main === main ? main.port : undefined));
    return { identifier, main, reader, proxy, link: new Link(site, await freePort(), main.port) };
  }
}

async function startReader({ main, reader }: Cluster): Promise<void> {
  await reader.copy(main);
  await reader.follow(main.port, true);
}
